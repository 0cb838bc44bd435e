#!/usr/bin/env python3
# ctest-labels: core terraform
"""What tfcmt reads in a plan, the commands of tfmigrate, and the variables that Terragrunt passes to a saved plan.

Terraform must pass the same tests.
"""
import json
import re
import unittest

import fixture_http
from depot import item
from harness import ProjectCase, block, needs, peers

RULE = "\n─────"


def data(name, *lines):
    return block(f'resource "terraform_data" "{name}"', *lines)


class Wrappers(ProjectCase):
    plugins = {"depot": "PRAVOC_PROVIDER"}

    def tool(self):
        return self.link("terraform")

    def setUp(self):
        super().setUp()
        self.project.program = self.tool()
        self.environment["TF_CLI_ARGS"] = "-no-color"

    def test_tfcmt_finds_the_end_of_the_drift_note(self):
        self.write(item("one", "one") + item("many", "many", "count = 1")
                   + data("copy", "input = [depot_item.one.contents, depot_item.many[*].id]"))
        self.out("init")
        self.apply()
        self.write({"depot/main/item/one": "edited", "depot/main/item/many": "edited"})
        note = re.search(r"(?ms)^Note: Objects have changed outside of Terraform$(.*)"
                         r"^Unless you have made equivalent changes to your configuration", self.out("plan"))
        self.assertEqual(re.findall(r"# (.*)(?: has changed| will be)", note[1]), ["depot_item.one"])

    def test_tfcmt_finds_tainted_moved_and_imported_objects(self):
        self.write(data("broken") + data("old", "triggers_replace = 1"))
        self.apply()
        self.out("taint", "terraform_data.broken")
        self.write(data("broken") + data("new", "triggers_replace = 2") + data("found", "triggers_replace = 1")
                   + block("moved", "from = terraform_data.old", "to = terraform_data.new")
                   + block("import", "to = terraform_data.found", 'id = "x"'))
        changes, _, rest = self.out("plan", "-out=saved").partition("following actions:\n")[2].partition(RULE)
        self.assertIn("# terraform_data.broken is tainted, so must be replaced\n", changes)
        self.assertIn("# terraform_data.new must be replaced\n  # (moved from terraform_data.old)\n", changes)
        self.assertIn('# terraform_data.found must be replaced\n  # (imported from "x")\n', changes)
        self.assertIn("Saved the plan to: saved", rest)

    def test_tfcmt_separates_warnings_from_changes(self):
        self.write({"main.tf": data("a"), "terraform.tfvars": "other = 1\n"})
        text = self.out("-c", '"$0" plan 2>&1', self.tool(), program="sh")
        self.assertNotIn("will be created", text[text.index("Warning: "):].partition(RULE)[0])

    def test_tfmigrate_edits_a_copy_of_a_remote_state(self):
        store = self.enterContext(fixture_http.Fixture())
        self.environment |= store.environment()
        self.write({"backend.tf.json": json.dumps({"terraform": {"backend": {"http": store.settings("s")}}}),
                    "main.tf": data("old") + data("gone")})
        self.assertRegex(self.out("version"), r"\ATerraform v[\d.]+\n")
        self.out("init", "-input=false")
        self.apply()
        before = store.stored("s")
        self.write({"main.tf": data("new") + data("found"), "copy": self.out("state", "pull"), "next": "", "saved": "",
                    "_tfmigrate_override.tf": block("terraform", 'backend "local" {}')})
        workspace = self.path / "terraform.tfstate.d/default"
        workspace.mkdir(parents=True)
        self.out("init", "-input=false", "-reconfigure")
        self.out("state", "mv", "-state=copy", "-backup=/dev/null", "terraform_data.old", "terraform_data.new")
        self.out("state", "rm", "-state=copy", "-backup=/dev/null", "terraform_data.gone")
        self.out("import", "-state=copy", "-state-out=next", "-backup=/dev/null", "terraform_data.found", "x")
        self.out("plan", "-state=next", "-out=saved", "-input=false", "-detailed-exitcode")
        self.remove("_tfmigrate_override.tf")
        workspace.rmdir()
        workspace.parent.rmdir()
        self.out("init", "-input=false", "-reconfigure")
        self.assertEqual(store.stored("s"), before)
        self.out("state", "push", "next")
        self.assertEqual(self.out("state", "list").split(), ["terraform_data.found", "terraform_data.new"])

    def test_a_saved_plan_overrides_the_environment_and_automatic_files(self):
        self.write('variable "zones" { type = list(number) }\noutput "zones" { value = var.zones }\n')
        for given, warns in (("[1]", False), ("[2]", True), ('["x"]', True)):
            self.out("plan", "-out=saved", TF_VAR_zones="[1]")
            text = self.says("apply saved", TF_VAR_zones=given)
            self.assertEqual(("Warning: " in text, self.outputs()), (warns, {"zones": [1]}), text)
        self.write("terraform.tfvars", 'zones = "x"\n')
        self.out("plan", "-out=saved", "-var=zones=[3]")
        self.assertNotIn("Warning", self.says("apply saved"))
        self.assertEqual(self.outputs(), {"zones": [3]})


@needs("terraform-1.15")
class WithTerraform(Wrappers):
    def tool(self):
        return peers.program("terraform-1.15")


if __name__ == "__main__":
    unittest.main()
