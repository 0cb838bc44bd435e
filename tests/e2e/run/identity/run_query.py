#!/usr/bin/env python3
# ctest-labels: core terraform
"""`query` and `validate -query` with the provider `depot`, against Terraform 1.15."""
import json
import unittest

from zones import PRAVOC, Case, block, peers, zones

TERRAFORM = peers.program("terraform-1.15")
MAIN = """
terraform {
  required_providers {
    depot = { source = "hashicorp/depot" }
  }
}
variable "zone" { default = "main" }
"""
FILES = {"main/key/a": "hunter-a", "main/key/b": "hunter-b", "main/key/long-name": "hunter-c", "far/key/a": "hunter-d"}


def keys(label, *lines, provider="depot", **config):
    arguments = block("config", *(f"{name} = {value}" for name, value in config.items())) if config else ""
    return block(f'list "depot_key" "{label}"', f"provider = {provider}", *lines, arguments)


def events(answer):
    """The details of the lines about lists, by address; concurrent lists interleave."""
    lines = [json.loads(line) for line in answer.stdout.splitlines()]
    found = [(line["type"], line["@message"], line[line["type"]]) for line in lines if line["type"].startswith("list_")]
    return sorted(found, key=lambda event: event[2]["address"])


class Query(Case):
    def prepare(self, text, main=""):
        here = self.directory()
        for name, contents in FILES.items():
            here.write(contents, f"depot/{name}")
        here.write(MAIN + main)
        here.write(text, "find.tfquery.hcl")
        here.run(PRAVOC, "init")
        return here

    def test_results_are_terraforms(self):
        here = self.prepare(
            block('variable "limit"') + block("locals", 'far = "far"')
            + block('provider "depot"', 'alias = "far"', "zone = local.far")
            + keys("all") + keys("far", provider="depot.far") + keys("none", prefix='"z"')
            + keys("limited", "count = 2", "limit = var.limit", zone="var.zone")
            + keys("chained", "for_each = { for o in list.depot_key.far.data : o.display_name => o.identity }",
                   prefix="each.value.name")
            + keys("whole", "for_each = toset([jsonencode(list.depot_key.limited[0])])", "limit = 0"))
        ours, theirs = (here.run(program, "query", "-json", "-var", "limit=1") for program in (PRAVOC, TERRAFORM))
        self.assertEqual(events(ours), events(theirs))
        self.assertEqual(len(events(ours)), 21)
        ours, theirs = (here.run(program, "query", "-no-color", "-var", "limit=1") for program in (PRAVOC, TERRAFORM))
        self.assertEqual(*(sorted(line for line in answer.stdout.splitlines()
                                  if line.startswith("list.") and "   " in line)
                           for answer in (ours, theirs)))
        self.assertIn("found no objects [empty-list]", ours.text)
        self.assertFalse((here.path / "terraform.tfstate").exists())

    def test_generated_configuration_is_terraforms_and_imports(self):
        here = self.prepare(keys("k", 'for_each = toset(["far"])', zone="each.key"))
        here.run(TERRAFORM, "query", "-generate-config-out=theirs")
        here.run(PRAVOC, "query", "-generate-config-out=found.tf")
        self.assertEqual((here.path / "found.tf").read_text().strip(), (here.path / "theirs").read_text().strip())
        self.assertIn("already exists", here.run(PRAVOC, "query", "-generate-config-out=found.tf", code=1).text)
        self.assertEqual(here.plan(PRAVOC)[0], [("depot_key.k_0_0", "", ["no-op"], "")])

    def test_names_do_not_shift_under_imported_objects(self):
        here = self.prepare(keys("k", zone='"far"'))
        here.run(PRAVOC, "query", "-generate-config-out=found.tf")
        here.run(PRAVOC, "apply", "-auto-approve")
        (here.path / "found.tf").unlink()
        here.write("hunter-e", "depot/far/key/b")
        here.run(PRAVOC, "query", "-generate-config-out=same")
        here.write("hunter-f", "depot/far/key/0")
        refusal = here.run(PRAVOC, "query", "-generate-config-out=shifted", code=1).text
        self.assertIn("[generated-address-taken]", refusal)
        self.assertIn("`depot_key.k_0`", refusal)
        self.assertFalse((here.path / "shifted").exists())
        here.run(PRAVOC, "query")

    def test_both_refuse(self):
        cases = {"": "nothing-to-query",
                 keys("k", "limit = -1"): "invalid-list-argument",
                 keys("k", prefix="terraform_data.later.id"): "invalid-list-argument",
                 keys("k", typo='"a"'): "unknown-argument",
                 keys("k", prefix="list.depot_key.k.data[0].display_name"): "self-reference",
                 block('list "depot_key" "k"'): "missing-argument",
                 block('list "depot_item" "k"', "provider = depot"): "unknown-resource-type"}
        here = self.prepare("", 'resource "terraform_data" "later" {}')
        for text, diagnostic in cases.items():
            here.write(text, "find.tfquery.hcl")
            here.run(TERRAFORM, "query", code=1)
            self.assertIn(f"[{diagnostic}]", here.run(PRAVOC, "query", code=1).text)
        here.run(PRAVOC, "validate")
        here.run(PRAVOC, "validate", "-query", code=1)

    def test_a_failure_writes_nothing(self):
        here = self.prepare(keys("k"))
        here.write("", "depot/main/key/denied")
        self.assertIn("AccessDenied", here.run(PRAVOC, "query", "-generate-config-out=found.tf", code=1).text)
        self.assertFalse((here.path / "found.tf").exists())

    def test_secrets_reach_only_the_provider(self):
        here = self.prepare(block('variable "token"', "ephemeral = true", 'default = "long-n"')
                            + keys("k", "include_resource = true", prefix="var.token"))
        answer = here.run(PRAVOC, "query", "-json", "-generate-config-out=found.tf")
        start, found, _ = (event[2] for event in events(answer))
        self.assertEqual((start["input_config"]["prefix"], start["sensitive_attribute_paths"]), (None, [".prefix"]))
        self.assertEqual((found["resource_object"]["name"], found["resource_object"]["contents"]), ("long-name", None))
        self.assertNotIn("hunter", answer.text + (here.path / "found.tf").read_text())
        self.assertIn("the arguments of `list.depot_key.k`", here.run(PRAVOC, "check", "-query", "-prove").text)
        here.write(keys("j", "for_each = toset([list.depot_key.k.data[0].state.contents])")
                   + keys("i", "count = length(list.depot_key.k.config.prefix)"), "more.tfquery.hcl")
        text = here.run(PRAVOC, "check", "-query", code=1).text
        self.assertIn("[ephemeral-in-count]", text)
        self.assertIn("[sensitive-in-for-each]", text)

    def test_provider_instances_and_json_syntax(self):
        here = self.prepare("", zones("far", "main"))
        here.write(json.dumps({"list": {"depot_key": {"k": {
            "for_each": {"far": 1}, "provider": "depot.zone[each.key]", "config": {"prefix": "a"}}}}}),
                   "more.tfquery.json")
        self.assertIn("a in far", here.run(PRAVOC, "query", "-generate-config-out=found.tf").text)
        self.assertIn('provider = depot.zone["far"]', (here.path / "found.tf").read_text())


if __name__ == "__main__":
    unittest.main()
