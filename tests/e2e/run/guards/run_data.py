#!/usr/bin/env python3
"""The destroy of an object that holds data stands first in every view, and `protect_data` refuses it."""
import shlex
import unittest

from advice import offered
from blocks import field, resource, spec
from depot import RULES, Depot, item
from harness import block

TITLE = "destroys objects that hold data or keys"
HOLDS_DATA = 'data_types = ["depot_item"]'
OTHER = item("a", "plain", kind="kind")


class Data(Depot):
    def change(self, before, after, *settings, options=()):
        self.setUp()
        self.write("pravoc.hcl", RULES + block("plan", HOLDS_DATA, *settings))
        self.write(before)
        self.apply(*options)
        self.write(after)

    def test_it_stands_first_in_every_view(self):
        for before, after, address in ((OTHER + item("z", "x"), item("z", "x", "generation = 2"), "depot_item.z"),
                                       (spec(field("a", kind="kind") + field("z")),
                                        spec(field("z", "generation: 2")), "z")):
            self.change(before, after)
            cause = f"{address} (because `generation` cannot be updated in place"
            allow = f"-allow-destroy={address}"
            for command in (f"plan -strict -out=saved {allow}", f"plan -summary {allow}", "show saved"):
                text = self.says(command, TITLE, cause)
                self.assertLess(text.index(TITLE), text.index("to destroy"))
            for command in ("show -markdown saved", "show -html saved", f"plan -markdown {allow} ./..."):
                self.says(command, TITLE)
            changes = self.json("plan", "-json", allow, "./...")["roots"][0]["changes"]
            self.assertEqual([one.get("holds_data") for one in changes], [True, None])
            self.assertEqual(changes[0]["address"], address)
            self.assertIn('"holds_data":true', self.out("show", "-json", "saved"))
            self.says("apply -protect-data saved", "destroys data or keys")

    def test_protect_data_judges_a_saved_plan_again(self):
        self.change(item("a", "x"), "")
        self.pravoc("plan", "-out=saved")
        self.pravoc("plan", "-out=changes", "./...")
        self.refused("option-not-planned", "apply", "-protect-data", "saved")
        self.refused("data-destroyed", "apply", "-protect-data", "changes")
        self.refused("option-not-planned", "apply", "-strict", "saved")

    def test_protect_data_needs_a_confirmation(self):
        for after in OTHER, OTHER + item("z", "x", "generation = 2"):
            self.change(OTHER + item("z", "x"), after, "protect_data = true")
            self.pravoc("plan", "-protect-data=false", code=int(after != OTHER))
            self.pravoc("why", "depot_item.z")
            self.pravoc("drift")
            self.refused("data-destroyed", "destroy", "-auto-approve")
            option = offered(self.refused("data-destroyed", "apply", "-auto-approve"), "pass `{}`, or list it")[1]
            self.pravoc("plan", *shlex.split(option))
            self.write("pravoc.hcl", block("plan", HOLDS_DATA, "protect_data = true",
                                           'allow_destroy = ["depot_item.z"]'))
            self.pravoc("plan", "-out=changes", "./...")
            self.says("apply changes", "1 destroyed")

    def test_other_types_pass(self):
        self.change(OTHER + item("z", "x"), item("z", "x", "size = 2"), "protect_data = true")
        self.assertNotIn(TITLE, self.says("apply -auto-approve -strict", "1 destroyed"))

    def test_a_misspelt_type(self):
        self.write(item("a", "x"))
        self.write("pravoc.hcl", block("plan", 'data_types = ["depot_itme", "other_thing"]'))
        self.assertEqual(self.plan().findings, [("warning", "unknown-data-type", "")])

    def test_roots_inherit_the_settings(self):
        self.write({"pravoc.hcl": block("plan", HOLDS_DATA, "protect_data = true"), "app/main.tf": item("a", "x")})
        self.pravoc("init", cwd="app")
        self.project.run("apply", "-auto-approve", cwd="app")
        self.assertIn("[data-destroyed]", self.project.run("destroy", "-auto-approve", cwd="app", code=1).stderr)

    def test_a_variable_that_has_fallen_back_to_its_default(self):
        unset = "`var.name` is not set, and has its default"
        for text in item("a", "var.name", 'count = var.name != "none" ? 1 : 0'), item("a", "var.name"):
            text += 'variable "name" { default = "none" }\n'
            self.change(text, text, options=["-var=name=x"])
            for command in "plan", "plan -markdown ./...", "why depot_item.a":
                output = self.says(command, code=int("why" not in command))
                self.assertIn(unset.replace("`", ""), output.replace("`", ""))
            self.assertNotIn("is not set", self.says("plan -var=name=none", code=None))

    def test_a_key_that_changes_with_the_name(self):
        text = item("a", "each.key", 'for_each = toset(["shop"])')
        self.change(text, text.replace("shop", "store"))
        self.says("plan -strict", 'if `depot_item.a["store"]` is this object under a new name')

    def test_a_deferred_read_alone_forces_the_replacement(self):
        def text(*lines):
            return (resource("terraform_data.role", f"input = {len(lines)}") +
                    block('data "depot_kind" "size"', 'name = "size"', *lines) +
                    item("a", "x", "generation = length(nonsensitive(data.depot_kind.size.secret))"))

        self.setUp()
        self.exists("size", "kind", contents="large")
        self.write("pravoc.hcl", RULES + block("plan", HOLDS_DATA))
        self.write(text())
        self.apply()
        self.write(text("depends_on = [terraform_data.role]"))
        self.says("plan", "only because `data.depot_kind.size` is read", "[replaced-by-deferred-read]", code=1)
        self.pravoc("plan", "-strict", "-allow-destroy=depot_item.a")
        self.apply("-target=terraform_data.role")
        self.says("plan -strict", "No changes")

    def test_only_a_trigger_is_harmless(self):
        def text(number):
            last = block('provisioner "local-exec"', "when = destroy", 'command = "true"')
            return (resource("terraform_data.plain", f"triggers_replace = {number}") +
                    resource("terraform_data.runs", f"triggers_replace = {number}", last) +
                    resource("random_id.a", f"byte_length = {number}"))

        self.change(text(1), text(2))
        self.pravoc("plan", "-out=changes", "./...")
        changes = self.json("show", "-json", "changes")["roots"][0]["changes"]
        self.assertEqual([one["address"] for one in changes if one.get("harmless")], ["terraform_data.plain"])


if __name__ == "__main__":
    unittest.main()
