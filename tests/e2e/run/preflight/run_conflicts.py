#!/usr/bin/env python3
"""`must_not_exist`: what is a conflict and what is none, at plan, at apply and in `check`."""
import json
import unittest

from depot import RULES, Depot, item, later

EXISTS = ("error", "already-exists", "depot_item.a")
MAY_EXIST = ("warning", "already-exists", "depot_item.a")
CREATE_FIRST = "lifecycle { create_before_destroy = true }"
SPECIFICATION = """package estate
import "pravo.dev/providers/acme/depot"
$depot: depot.#Provider
site: a: $depot.#Resource.depot_%s & {
    name: "taken"
    %s
}
"""


class Existing(Depot):
    def test_error_at_the_attribute_with_a_block_that_adopts(self):
        name = 'two  words "${x}' + " long" * 30
        self.exists(name)
        self.write(item("a", name.replace("${", "$${")))
        plan = self.plan(code=1)
        self.assertEqual(plan.findings, [EXISTS])
        self.assertEqual(plan.diagnostics[0]["summary"], f"an item named `{name}` already exists")
        self.assertEqual(plan.diagnostics[0]["range"]["start"]["line"], 2)
        self.assertFalse((self.path / "terraform.tfstate").exists())
        text = self.pravoc("plan", code=1).stderr
        self.write("import.tf", text[text.index("import {"):text.rindex("}") + 1] + "\n")
        self.assertEqual(self.apply().findings, [])
        self.assertEqual(self.calls("create"), [])

    def test_modes(self):
        self.exists("taken")
        self.write(item("a", "taken"))
        self.assertEqual(self.plan("-preflight=warn").findings, [MAY_EXIST])
        self.assertIsNone(self.plan("-preflight=off").preflight)
        self.assertEqual(self.calls(), [])
        self.assertIn("the name is in use", self.apply("-preflight=off", code=1).text)
        self.assertIn("off, warn or error", self.pravoc("plan", "-preflight=maybe", code=None).stderr)
        self.write("pravoc.hcl", self.read("pravoc.hcl") + 'preflight { mode = "warn" }')
        self.assertEqual(self.plan().findings, [MAY_EXIST])
        self.assertEqual(self.plan("-preflight=error", code=1).findings, [EXISTS])

    def test_a_location_of_its_own_counts(self):
        self.exists("taken", zone="north")
        self.write(item("a", "taken", 'zone = "north"') + item("b", "taken", 'zone = "south"') + item("c", "taken"))
        plan = self.plan(code=1)
        self.assertEqual(plan.findings, [EXISTS])
        self.assertIn('id = "taken@north"', plan.diagnostics[0]["detail"])

    def test_an_identity_schema_alone_gives_a_warning(self):
        self.exists("taken", "blob")
        self.write(item("a", "taken", kind="blob") + item("b", "taken", 'zone = "north"', "blob"))
        plan = self.plan("-strict")
        self.assertEqual(plan.findings, [("warning", "name-in-use", "depot_blob.a")])
        self.assertIn('identity = { name = "taken" }', plan.diagnostics[0]["detail"])
        self.write("pravoc.hcl", 'preflight { skip = ["depot_blob"] }')
        self.assertEqual(self.plan().preflight["results"], [])

    def test_an_identity_is_not_looked_up_in_the_apply(self):
        self.write(later("crash") + item("a", "terraform_data.later.output", kind="blob"))
        self.assertEqual((self.apply().findings, self.calls()), ([], []))

    def test_a_change_set_is_not_refused_for_an_identity(self):
        self.use_plugins()
        self.write(item("a", "x", kind="blob"))
        self.pravoc("plan", "-out=changes.json", "./...")
        self.exists("x", "blob")
        self.says("apply changes.json", "[name-in-use]")

    def test_a_provider_that_overwrites_on_purpose(self):
        self.exists("taken")
        provider = 'provider "depot" { skip_import_check_on_create_and_allow_overwriting_existing_resources = %s }'
        self.write(item("a", "taken") + provider % "true")
        self.assertEqual(self.plan().findings, [MAY_EXIST])
        self.write(item("a", "taken") + provider % "false")
        self.assertEqual(self.plan(code=1).findings, [EXISTS])

    def test_another_owner(self):
        self.write(item("a", "foreign"))
        self.assertEqual(self.plan().findings, [("warning", "probably-taken", "depot_item.a")])

    def test_an_error_can_show_that_the_object_exists(self):
        self.write(item("a", "broken"))
        self.write("pravoc.hcl", RULES + 'read_errors "depot" { present = "^cannot parse" }')
        self.assertEqual(self.plan(code=1).findings, [EXISTS])

    def test_specification(self):
        for kind, code, field in (("item", 1, '$import: "taken"'), ("blob", 0, '$import: {name: "taken"}')):
            self.exists("taken", kind)
            self.write("main.cue", SPECIFICATION % (kind, ""))
            text = self.pravoc("plan", code=code).stderr
            for part in ("already exists", "main.cue:5:", field):
                self.assertIn(part, text)
            self.write("main.cue", SPECIFICATION % (kind, field))
            self.assertEqual(self.pravoc("plan").stderr, "")
        self.write("main.cue", SPECIFICATION % ("blob", ""))
        document = json.loads(self.out("plan", "-json"))
        results = document["preflight"]["results"]
        self.assertEqual([(r["address"], r["status"]) for r in results], [("site.a", "warned")])


class SamePlan(Depot):
    def change(self, before, after, *arguments, **options):
        self.write(before)
        self.apply()
        self.write(after)
        return self.plan(*arguments, **options)

    def test_a_replacement_needs_no_request(self):
        self.assertEqual(self.change(item("a", "x"), item("a", "x", "generation = 2")).findings, [])
        self.assertEqual(self.calls(), ["item x"])  # the refresh

    def test_a_replacement_in_another_case(self):
        self.assertEqual(self.change(item("a", "x"), item("a", "X")).findings, [])
        self.apply()

    def test_create_before_destroy(self):
        plan = self.change(item("a", "x"), item("a", "x", "generation = 2\n" + CREATE_FIRST), code=1)
        self.assertEqual(plan.findings, [EXISTS])
        self.assertIn("create_before_destroy", plan.diagnostics[0]["detail"])
        self.assertEqual(self.plan("-refresh=false", code=1).findings, [EXISTS])
        self.apply("-preflight=off", code=1)
        self.write(item("a", "y", CREATE_FIRST))
        self.assertEqual(self.plan().findings, [])

    def test_a_rename_is_no_conflict_and_gets_a_hint(self):
        plan = self.change(item("old", "x"), item("a", "x"))
        self.assertEqual(plan.findings, [("warning", "move-missing", "depot_item.old")])
        self.says("plan", "from = depot_item.old")
        self.write("moved.tf", "moved {\n from = depot_item.old\n to = depot_item.a\n}\n")
        self.assertEqual(self.plan().findings, [])

    def test_a_dependency_frees_the_name_first(self):
        after = item("b", "y") + item("a", "x", "depends_on = [depot_item.b]")
        self.assertEqual(self.change(item("b", "x"), after).findings, [("warning", "move-missing", "depot_item.b")])
        self.apply()

    def test_a_forgotten_object_keeps_its_name(self):
        removed = "removed {\n from = depot_item.old\n lifecycle { destroy = false }\n}\n"
        self.assertIn(EXISTS, self.change(item("old", "x"), item("a", "x") + removed, code=1).findings)

    def test_a_provisioner_may_free_the_name(self):
        for command, findings in (("true", [EXISTS, MAY_EXIST]), ("rm depot/main/item/x", [MAY_EXIST])):
            self.exists("x")
            self.write(f'resource "terraform_data" "t" {{\n triggers_replace = "{command}"\n'
                       f' provisioner "local-exec" {{ command = "{command}" }}\n}}\n'
                       + item("a", "x", "depends_on = [terraform_data.t]"))
            self.assertEqual(self.apply(code=len(findings) - 1).findings, findings)


class Waiting(Depot):
    def test_an_unknown_name_is_checked_before_its_create(self):
        self.exists("taken")
        self.write(later("taken") + item("a", "terraform_data.later.output") + item("b", "free"))
        self.assertIn("Pre-flight: 1 checked, 1 waits for apply.", self.out("plan", "-out=saved"))
        self.assertEqual(json.loads(self.out("show", "-json", "saved"))["preflight"]["waiting"], 1)
        self.assertEqual(self.apply("saved", code=1).findings, [EXISTS])
        self.assertEqual((self.calls(), self.calls("create")), (["item taken", "item takenpravoqzx"], ["item free"]))

    def test_a_saved_plan_keeps_its_mode(self):
        self.exists("taken")
        self.write(later("taken") + item("a", "terraform_data.later.output"))
        self.plan("-preflight=warn", "-out=saved")
        self.assertIn(MAY_EXIST, self.apply("saved", code=1).findings)
        self.assertEqual(self.calls("create"), ["item taken"])

    def test_an_unknown_provider_is_not_asked(self):
        self.exists("taken")
        self.write(later("north") + 'provider "depot" { zone = terraform_data.later.output }\n' + item("a", "taken"))
        self.assertEqual(self.plan().statuses, {("depot_item.a", "item"): "waiting"})
        self.assertEqual(self.calls(), [])
        self.apply()
        self.assertEqual(self.calls(), ["item taken"])


class Duplicates(Depot):
    TWICE = ("error", "duplicate-identity", "depot_item.b")

    def checked(self, code):
        diagnostics = json.loads(self.out("check", "-fail-on=error", "-json", code=code))["diagnostics"]
        return [(d["severity"], d["address"]) for d in diagnostics if d["code"] == "duplicate-identity"]

    def test_found_without_a_request(self):
        self.write('variable "v" { default = "x" }\n' + item("a", "x") + item("b", "var.v"))
        self.assertEqual(self.checked(0), [])
        self.assertEqual(self.plan(code=1).findings, [self.TWICE])
        self.assertEqual(self.calls(), ["item x"])
        self.apply("-var=v=y")
        self.assertEqual(self.plan("-replace=depot_item.b", code=1).findings, [self.TWICE])
        self.assertEqual(self.calls(), ["item x", "item y"])  # the refresh

    def test_check_follows_constants(self):
        self.write("m/main.tf", 'variable "name" {}\n' + item("m", "var.name"))
        call = 'module "m" {\n source = "./m"\n for_each = toset(["x", "y"])\n name = %s\n}\n'
        for text, wanted in ((item("a", "x") + item("b", "x"), ["depot_item.b"]),
                             (item("a", "x", "count = 3"), ["depot_item.a[1]"]),
                             (item("a", '"x${count.index}"', "count = 3") + item("b", "x2"), ["depot_item.b"]),
                             (item("a", "y") + call % "each.key", ['module.m["y"].depot_item.m']),
                             (item("a", "z") + call % "each.key", []),
                             (item("a", "x") + item("b", "x", 'zone = "north"'), []),
                             ('provider "depot" { alias = "o" }\n' + item("a", "x")
                              + item("b", "x", "provider = depot.o"), []),
                             ('variable "v" { default = 1 }\n' + item("a", "x", "count = var.v")
                              + item("b", "x", "count = 1 - var.v"), [])):
            self.write(text)
            self.pravoc("init")
            self.assertEqual(self.checked(len(wanted)), [("error", address) for address in wanted], text)

    def test_one_object_under_two_addresses_still_plans(self):
        self.exists("x")
        imports = "".join(f'import {{\n to = depot_item.{label}\n id = "x"\n}}\n' for label in "ab")
        self.write(item("a", "x") + item("b", "x") + imports)
        self.assertEqual(self.checked(0), [("warning", "depot_item.b")])
        self.assertEqual(self.apply().findings, [])


class Secrets(Depot):
    in_process = False  # the plugin logs what it reads

    def everything_written(self, *arguments, code):
        answer = self.pravoc(*arguments, code=code, TF_LOG="TRACE")
        files = [file.read_text(errors="replace") for file in self.path.glob("*")
                 if file.is_file() and file.suffix not in (".tf", ".log")]
        return answer.stdout + answer.stderr + "".join(files)

    def test_what_was_read_is_nowhere(self):
        for name, kind in (("taken", "item"), ("broken", "item"), ("late", "blob"), ("plain", "kind")):
            self.exists(name, kind, contents="hunter2")
        self.write(item("a", "taken") + item("b", "broken") + item("c", "free", 'kinds = ["plain"]'))
        text = self.everything_written("plan", "-preflight=warn", "-out=saved", code=0)
        self.assertIn("lines omitted", text)
        self.write(later("taken") + item("a", "terraform_data.later.output") + item("b", "late", kind="blob"))
        text += self.everything_written("apply", "-auto-approve", code=1)
        self.assertIn("[name-in-use]", text)
        self.assertEqual(text.count("[already-exists]"), 2)
        self.assertNotIn("hunter2", text)

    def test_no_view_of_either_language_has_what_was_read(self):
        for files in (item("a", "taken"), {"main.cue": SPECIFICATION % ("item", "")}):
            self.setUp()
            self.exists("taken", contents="hunter2")
            self.write(files)
            for command, code in (("plan -preflight=warn -out=saved", 0), ("show -json saved", 0),
                                  ("show -markdown saved", 0), ("show -html saved", 0), ("plan ./...", 1)):
                text = self.everything_written(*command.split(), code=code)
                self.assertIn("already exists", text)
                self.assertNotIn("hunter2", text)

    def test_a_sensitive_name_is_checked_but_not_shown(self):
        self.exists("hunter2")
        self.exists("hunter2", "blob")
        self.write('variable "v" { sensitive = true }\n' + item("a", "var.v") + item("b", "var.v")
                   + item("c", "var.v", kind="blob") + item("d", "free", 'kinds = ["${var.v}s"]'))
        plan = self.plan("-var=v=hunter2", code=1)
        self.assertEqual(len(plan.findings), 4)
        self.assertNotIn("hunter2", plan.text + self.pravoc("plan", "-var=v=hunter2", code=1).stderr)


if __name__ == "__main__":
    unittest.main()
