#!/usr/bin/env python3
"""What an interrupted run has created is imported by a plan, or else not created a second time without a word."""
import json
import unittest

from depot import RULES, item, later
from interrupted import MOVED, SPECIFICATION, Interrupted

RECOVERED = ("warning", "create-recovered", "")
MAY_EXIST = ("warning", "possibly-created", "depot_item.a")


class LostAnswer(Interrupted):
    def test_a_named_object_is_imported(self):
        for text, then in ((item("a", "one"), None), (later("two") + item("a", "terraform_data.later.output"), None),
                           (item("a", "three", 'zone = "north"'), item("renamed", "three", 'zone = "north"')),
                           (item("a", "four", kind="blob"), None)):
            self.setUp()
            self.lose_answer(text, address="depot_blob.a" if "blob" in text else "depot_item.a")
            self.write(then or text)
            self.assertIn(RECOVERED, self.plan("-out=saved").findings)
            applied = self.pravoc("apply", "saved")
            self.assertIn("1 imported, 0 added", applied.stdout)
            self.assertNotIn("possibly-created", applied.stderr)
            self.assertIn("[possibly-unfinished]", applied.stderr)
            self.pravoc("recover", "-adopt=" + self.json("recover", "-json")["creates"][0]["address"])
            self.assert_settled()

    def test_a_create_that_never_arrived_is_repeated(self):
        self.lose_answer(item("a", "one"))
        self.remove("depot/main/item/one")
        self.assertNotIn(MAY_EXIST, self.apply().findings)
        self.assertEqual(len(self.instances("a")), 1)
        self.assert_settled()

    def test_an_object_that_somebody_has_imported_may_be_unfinished(self):
        self.lose_answer(item("a", "one"))
        self.write(item("b", "one"))
        self.pravoc("import", "depot_item.b", "one")
        self.assertEqual(self.apply().findings, [("warning", "possibly-unfinished", "depot_item.b")])
        self.apply("-replace=depot_item.b")
        self.assert_settled()

    def test_a_name_that_was_taken_before_is_not_adopted(self):
        self.exists("one", "blob")
        self.lose_answer(item("a", "one", kind="blob"), address="depot_blob.a")
        findings = self.plan(code=1).findings
        self.assertIn(("warning", "possibly-created", "depot_blob.a"), findings)
        self.assertNotIn(RECOVERED, findings)

    def test_only_a_read_that_shows_the_object_counts(self):
        self.write("pravoc.hcl", RULES.replace('noun    = "item"', 'exists = found.contents != ""'))
        self.lose_answer(item("a", "hollow"))
        self.assertIn(RECOVERED, self.plan().findings)
        self.remove("depot/main/item/hollow")
        self.assertFalse({RECOVERED, MAY_EXIST} & set(self.plan().findings))

    def test_an_empty_or_another_object_is_not_adopted(self):
        for name in ("hollow", "mistaken"):
            self.setUp()
            # The name was found free, but the read after the interruption proves nothing.
            self.write("pravoc.hcl", RULES.replace('noun    = "item"', 'exists = found.contents != ""'))
            self.lose_answer(item("a", name))
            self.remove(f"depot/main/item/{name}")
            self.write("pravoc.hcl", RULES)
            findings = self.plan(code=1).findings
            self.assertIn(MAY_EXIST, findings)
            self.assertNotIn(RECOVERED, findings)

    def test_another_name_leaves_the_warning(self):
        self.lose_answer(item("a", "one"))
        self.write(item("a", "two"))
        applied = self.apply()
        self.assertIn(MAY_EXIST, applied.findings)
        self.assertIn('\\"one\\"', applied.text)

    def test_a_create_with_more_than_its_arguments_is_not_adopted(self):
        self.lose_answer(item("a", "one", 'provisioner "local-exec" { command = "true" }'))
        self.write(item("a", "one"))
        self.fails_with("provisioners and actions have not run", "plan")
        self.setUp()
        self.lose_answer(item("a", "one", kind="key"), address="depot_key.a")
        self.fails_with("the secret in `contents`", "plan")

    def test_an_edit_does_not_hide_a_difference(self):
        self.lose_answer(item("a", "one", "size = 3"))
        self.write(item("a", "one"))
        self.fails_with("arguments have changed", "plan")
        self.write(item("a", "one", "size = 3\n  lifecycle { ignore_changes = all }"))
        self.fails_with("has another `size`", "plan")

    def test_another_endpoint_proves_nothing(self):
        self.lose_answer(item("a", "one"))
        self.fails_with("has another account, endpoint", "plan", DEPOT_ADDR="elsewhere")
        self.write("provider.tf", 'provider "depot" { zone = "north" }')
        self.fails_with("nothing was found, but", "apply", "-auto-approve")
        self.remove("provider.tf")
        self.assertIn(RECOVERED, self.plan(DEPOT_TOKEN="renewed").findings)

    def test_an_intent_of_an_earlier_release_proves_no_absence(self):
        self.lose_answer(item("a", "one"))
        self.apply("-refresh-only")
        entry = json.loads(self.read("terraform.tfstate.unconfirmed"))
        del entry["facts"]
        self.write("terraform.tfstate.unconfirmed", json.dumps(entry))
        self.assertIn(RECOVERED, self.plan().findings)
        self.remove("depot/main/item/one")
        self.fails_with("nothing was found, but", "plan")

    def test_a_name_is_shown_without_unset_arguments(self):
        self.write("pravoc.hcl", 'must_not_exist "kind" {\n  targets = ["depot_kind.name"]\n  data = "depot_kind"\n'
                                 '  arguments = { name = value }\n}\n')
        self.lose_answer(item("a", "one", kind="kind"), address="depot_kind.a")
        self.fails_with('planned as kind {"name":"one"} of', "plan")

    def test_an_object_without_a_name_stops_the_plan(self):
        for text, options in ((item("a", "one"), ["-preflight=off"]),
                              ('locals { name = sensitive("hidden") }\n' + item("a", "local.name"), [])):
            self.setUp()
            self.write(text)
            self.plan("-out=earlier")
            self.lose_answer(text, *options)
            self.assertNotIn("hidden", self.read("terraform.tfstate.journal"))
            for object_file in self.path.glob("depot/main/item/*"):
                object_file.unlink()
            for command in (["plan"], ["apply", "earlier"], ["apply", "-auto-approve"]):
                errors = self.fails_with("[create-unconfirmed]", *command)
            self.assertIn("`pravoc state dismiss depot_item.a`", " ".join(errors.split()))
            self.assertEqual(list(self.path.glob("depot/main/item/*")), [])
            self.pravoc("state", "dismiss", "depot_item.a")
            self.assertEqual(self.apply().findings, [])

    def test_the_stop_follows_moved_blocks(self):
        self.lose_answer(item("a", "one"), "-preflight=off")
        self.write(item("b", "one") + MOVED)
        errors = " ".join(self.fails_with("[create-unconfirmed]", "plan", "-preflight=off").split())
        self.assertIn("`depot_item.b` may exist already", errors)
        self.assertIn("`pravoc state dismiss depot_item.a`", errors)

    def test_the_stop_follows_the_from_of_a_specification(self):
        self.use_plugins()
        self.write("main.cue", SPECIFICATION % ("a", ""))
        self.pravoc("init")
        self.apply("-preflight=off", code=1)
        self.write("main.cue", SPECIFICATION % ("b", ', $from: "a"'))
        self.fails_with("`b` may exist already", "plan", "-preflight=off")


class AnotherWriter(Interrupted):
    def interrupt(self, text):
        """Somebody else writes the state after the kill."""
        self.write('resource "terraform_data" "first" {}')
        self.apply()
        self.write("first.tf", self.read("main.tf"))
        self.kill_apply(text)
        self.write("terraform.tfstate", json.dumps(self.state() | {"serial": 100}))

    def test_no_command_inserts_what_a_plan_would_destroy(self):
        for text in ("", item("a", "one", "count = 0"), item("a", "other")):
            self.setUp()
            self.interrupt(item("a", "one"))
            self.write(text)
            self.pravoc("taint", "terraform_data.first")
            self.assertEqual(self.instances("a"), [])
            self.assertIn(MAY_EXIST, self.apply().findings)
            self.assertIn(MAY_EXIST, self.apply("-destroy", code=1).findings)
            self.assertTrue((self.path / "depot/main/item/one").exists())

    def test_the_record_outlasts_the_journal_and_keeps_its_marks(self):
        self.interrupt(item("a", "one", "size = sensitive(4711)"))
        self.pravoc("apply", "-refresh-only", "-auto-approve")
        self.assertFalse((self.path / "terraform.tfstate.journal").exists())
        self.write(item("a", "one", "size = 4712"))
        applied = self.pravoc("apply", "-auto-approve")
        self.assertIn("1 imported, 0 added, 1 changed, 0 destroyed", applied.stdout)
        self.assertNotIn("4711", applied.stdout + applied.stderr)
        self.assert_settled()

    def test_the_first_state_may_be_another_programs(self):
        self.kill_apply(item("a", "one"))
        self.write("terraform.tfstate", '{"version": 4, "serial": 1, "lineage": "other", "resources": []}')
        self.assertIn("1 imported, 0 added", self.pravoc("apply", "-auto-approve").stdout)
        self.assertEqual(self.state()["lineage"], "other")
        self.assert_settled()

    def test_a_record_follows_moved_blocks(self):
        self.interrupt(item("a", "one"))
        self.write(item("b", "one") + MOVED)
        self.assertIn("1 imported, 0 added", self.pravoc("apply", "-auto-approve").stdout)
        self.assert_settled()

    def test_an_object_that_is_gone_is_created_again(self):
        self.interrupt(item("a", "one"))
        self.remove("depot/main/item/one")
        self.assertEqual(self.apply().findings, [])
        self.assertTrue((self.path / "depot/main/item/one").exists())
        self.assert_settled()


if __name__ == "__main__":
    unittest.main()
