#!/usr/bin/env python3
# ctest-labels: core terraform
"""States of Terraform 0.11 and 0.12: their outputs, and their provider addresses."""
import json
import unittest

from harness import PRAVOC, ProjectCase, peers

PROGRAMS = list(filter(None, (PRAVOC, peers.optional("terraform-1.15"))))
READER = """
data "terraform_remote_state" "old" {
  backend = "local"
  config  = { path = "old" }
}
output "all" { value = data.terraform_remote_state.old.outputs }
"""
# The type in format 3, the value, and the type that a reader gets.
OUTPUTS = {
    "text": ("string", "a", "string"),
    "names": ("list", ["a", "b"], ["list", "string"]),
    "empty": ("list", [], ["tuple", []]),
    "even": ("map", {"a": ["x"], "b": ["y"]}, ["map", ["list", "string"]]),
    "mixed": ("map", {"a": ["x"], "b": 1}, ["object", {"a": ["tuple", ["string"]], "b": "number"}]),
}
FORMAT_3 = json.dumps({"version": 3, "serial": 1, "modules": [
    {"path": ["root"], "outputs": {name: {"type": row[0], "value": row[1]} for name, row in OUTPUTS.items()}},
    {"path": ["root", "child"], "outputs": {"text": {"type": "string", "value": "of the child"}}}]})


class LegacyStates(ProjectCase):
    def test_other_roots_read_the_outputs_of_format_3(self):
        for program in PROGRAMS:
            self.fresh_directory()
            self.write({"main.tf": READER, "old": FORMAT_3})
            self.apply(program=program)
            self.assertEqual({key: self.state()["outputs"]["all"][key] for key in ("value", "type")},
                             {"value": {name: row[1] for name, row in OUTPUTS.items()},
                              "type": ["object", {name: row[2] for name, row in OUTPUTS.items()}]}, program)
        self.write("old", FORMAT_3[:-1])
        self.fails_with("cannot read the remote state", "plan")

    def test_format_3_is_not_planned_from(self):
        self.write({"main.tf": "", "terraform.tfstate": FORMAT_3})
        self.assertIn("Terraform 0.12", self.refused("state-version", "plan").stderr)

    def test_replace_provider_matches_the_legacy_namespace(self):
        old = {"a": "provider.null", "b": "module.provider.provider.null.east", "c": "provider.nullable"}
        new = 'provider["registry.terraform.io/hashicorp/null"]'
        for program in PROGRAMS:
            self.write("terraform.tfstate", json.dumps({"version": 4, "serial": 1, "lineage": "l", "resources": [
                {"module": "module.provider", "mode": "managed", "type": "null_resource", "name": name,
                 "provider": provider, "instances": [{"attributes": {"id": "1"}}]} for name, provider in old.items()]}))
            self.says("state replace-provider -auto-approve -- -/null hashicorp/null", "2 resources", program=program)
            self.assertEqual([resource["provider"] for resource in self.state()["resources"]][:2],
                             [new, f"module.provider.{new}.east"])


if __name__ == "__main__":
    unittest.main()
