#!/usr/bin/env python3
# ctest-labels: core terraform
"""`query` and `validate -query` with the provider `depot`, against Terraform 1.15."""
import json
import unittest

from harness import PRAVOC, block, needs, peers
from zones import Case, zones

TERRAFORM = peers.optional("terraform-1.15")
MAIN = """
terraform {
  required_providers {
    depot = { source = "acme/depot" }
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
            here.write(f"depot/{name}", contents)
        here.write(MAIN + main)
        here.write("find.tfquery.hcl", text)
        here.run("init")
        return here

    @needs("terraform-1.15")
    def test_results_are_terraforms(self):
        here = self.prepare(
            block('variable "limit"') + block("locals", 'far = "far"')
            + block('provider "depot"', 'alias = "far"', "zone = local.far")
            + keys("all") + keys("far", provider="depot.far") + keys("none", prefix='"z"')
            + keys("limited", "count = 2", "limit = var.limit", zone="var.zone")
            + keys("chained", "for_each = { for o in list.depot_key.far.data : o.display_name => o.identity }",
                   prefix="each.value.name")
            + keys("whole", "for_each = toset([jsonencode(list.depot_key.limited[0])])", "limit = 0"))
        ours, theirs = (here.run("query", "-json", "-var", "limit=1", program=p) for p in (PRAVOC, TERRAFORM))
        self.assertEqual(events(ours), events(theirs))
        self.assertEqual(len(events(ours)), 21)
        ours, theirs = (here.run("query", "-no-color", "-var", "limit=1", program=p) for p in (PRAVOC, TERRAFORM))
        self.assertEqual(*(sorted(line for line in answer.stdout.splitlines()
                                  if line.startswith("list.") and "   " in line)
                           for answer in (ours, theirs)))
        self.assertIn("found no objects [empty-list]", ours.text)
        self.assertFalse((here.path / "terraform.tfstate").exists())

    @needs("terraform-1.15")
    def test_generated_configuration_is_terraforms_and_imports(self):
        here = self.prepare(keys("k", 'for_each = toset(["far"])', zone="each.key"))
        here.run("query", "-generate-config-out=theirs", program=TERRAFORM)
        here.run("query", "-generate-config-out=found.tf")
        self.assertEqual(here.read("found.tf").strip(), here.read("theirs").strip())
        self.assertIn("already exists", here.run("query", "-generate-config-out=found.tf", code=1).text)
        self.assertEqual(here.plan()[0], [("depot_key.k_0_0", "", ["no-op"], "")])

    def test_names_do_not_shift_under_imported_objects(self):
        here = self.prepare(keys("k", zone='"far"'))
        here.run("query", "-generate-config-out=found.tf")
        here.run("apply", "-auto-approve")
        here.remove("found.tf")
        here.write("depot/far/key/b", "hunter-e")
        here.run("query", "-generate-config-out=same")
        here.write("depot/far/key/0", "hunter-f")
        refusal = here.run("query", "-generate-config-out=shifted", code=1).text
        self.assertIn("[generated-address-taken]", refusal)
        self.assertIn("`depot_key.k_0`", refusal)
        self.assertFalse((here.path / "shifted").exists())
        here.run("query")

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
            here.write("find.tfquery.hcl", text)
            if TERRAFORM:
                here.run("query", code=1, program=TERRAFORM)
            self.assertIn(f"[{diagnostic}]", here.run("query", code=1).text)
        here.run("validate")
        here.run("validate", "-query", code=1)

    def test_a_failure_writes_nothing(self):
        here = self.prepare(keys("k"))
        here.write("depot/main/key/denied", "")
        self.assertIn("AccessDenied", here.run("query", "-generate-config-out=found.tf", code=1).text)
        self.assertFalse((here.path / "found.tf").exists())

    def test_secrets_reach_only_the_provider(self):
        here = self.prepare(block('variable "token"', "ephemeral = true", 'default = "long-n"')
                            + keys("k", "include_resource = true", prefix="var.token"))
        answer = here.run("query", "-json", "-generate-config-out=found.tf")
        start, found, _ = (event[2] for event in events(answer))
        self.assertEqual((start["input_config"]["prefix"], start["sensitive_attribute_paths"]), (None, [".prefix"]))
        self.assertEqual((found["resource_object"]["name"], found["resource_object"]["contents"]), ("long-name", None))
        self.assertNotIn("hunter", answer.text + here.read("found.tf"))
        self.assertIn("the arguments of `list.depot_key.k`", here.run("check", "-query", "-prove").text)
        here.write("more.tfquery.hcl", keys("j", "for_each = toset([list.depot_key.k.data[0].state.contents])")
                   + keys("i", "count = length(list.depot_key.k.config.prefix)"))
        text = here.run("check", "-query", code=1).text
        self.assertIn("[ephemeral-in-count]", text)
        self.assertIn("[sensitive-in-for-each]", text)

    def test_provider_instances_and_json_syntax(self):
        here = self.prepare("", zones("far", "main"))
        here.write("more.tfquery.json", json.dumps({"list": {"depot_key": {"k": {
            "for_each": {"far": 1}, "provider": "depot.zone[each.key]", "config": {"prefix": "a"}}}}}))
        self.assertIn("a in far", here.run("query", "-generate-config-out=found.tf").text)
        self.assertIn('provider = depot.zone["far"]', here.read("found.tf"))


if __name__ == "__main__":
    unittest.main()
