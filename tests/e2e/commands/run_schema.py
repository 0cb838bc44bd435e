#!/usr/bin/env python3
# ctest-labels: terraform
"""`pravoc schema TYPE` agrees with Terraform's schemas, in both languages."""
import json
import random
import re
import unittest

from harness import ProjectCase

SOURCES = {"main.tf": 'resource "aws_vpc" "a" { mistake = var.missing }\n',
           "main.cue": 'package e\nimport "pravo.dev/providers/hashicorp/aws"\n$aws: aws.#Provider\n'}
TRAITS = ("required", "sensitive", "write_only")


class Schema(ProjectCase):
    providers = ("aws",)

    def test_traits_are_those_of_the_provider(self):
        self.write('provider "aws" {}')
        self.terraform("init")
        [provider] = json.loads(self.terraform("providers", "schema", "-json").stdout)["provider_schemas"].values()
        types = provider["resource_schemas"]
        for file, source in SOURCES.items():
            self.fresh_directory()
            self.write(file, source)
            values = "schema aws_instance.metadata_options", "must be `optional` or `required`.", "from 1 to 64"
            self.says(*values, "hashicorp/aws 6.46.0 from the index", "pravoc init")
            self.says("schema aws_vpcc", "did you mean `aws_vpc`?", "`hashicorp/aws` is not installed", code=1)
            self.pravoc("init")
            self.says(*values)
            for name in ["aws_db_instance", *random.Random(1).sample(sorted(types), 15)]:
                shown = dict(re.findall(r'^  "?(\w+).* (?:#|//) (.*)', self.out("schema", name), re.M))
                block = types[name]["block"]
                self.assertEqual(set(shown), {*block["attributes"], *block.get("block_types", {})})
                for key, attribute in block["attributes"].items():
                    self.assertEqual([trait for trait in TRAITS if trait.replace("_", "-") in shown[key]],
                                     [trait for trait in TRAITS if attribute.get(trait)], f"{name}.{key}")
            self.says("schema aws_wafv2_web_acl", "see `pravoc schema aws_wafv2_web_acl.rule`")
            self.says("schema aws_wafv2_web_acl.rule", "priority")
        self.says("schema aws_subnet", "NAME: $aws.#Resource.aws_subnet & {", "vpc_id: string // required")

    def test_its_cue_can_be_filled_in(self):
        for name, field, value in (("random_pet", "prefix", '"web"'), ("null_resource", "triggers", '{a: "web"}')):
            self.write("main.cue", 'package e\nimport "pravo.dev/pravo"\n')
            form = re.sub(rf"^  (?!{field}).*\n", "", self.out("schema", name), flags=re.M)
            self.write("main.cue", "package e\n" + re.sub(rf"({field}\S*) .*", rf"\1 {value}", form))
            self.says("plan", '"web"')

    def test_its_cue_uses_the_provider_that_is_declared(self):
        start = 'package e\nimport "pravo.dev/providers/hashicorp/random"\n'
        for fields in ("$mine: random.#Provider", "east: $r: random.#Provider"):
            self.write({"main.cue": start + fields, "pet.cue": "package e\n"})
            form = re.sub(r"^  .*\n", "", self.out("schema", "random_pet"), flags=re.M)
            self.assertNotIn("#Provider", form)
            self.write("pet.cue", "package e\n" + form)
            self.says("plan", "1 to add")
        self.remove("pet.cue")
        for fields in ("$a: random.#Provider\n$b: random.#Provider", "$a: random.#Provider\nx: missing", ""):
            self.write("main.cue", start + fields)
            self.says("schema random_pet", "Replace PROVIDER", "NAME: PROVIDER.#Resource.random_pet")

    def test_built_in_types_and_mistakes(self):
        self.write("resource {")
        self.says("schema random_password", 'resource "random_password" "NAME" { ', "length = number # required",
                  "this must be at least 1.",
                  "see also `pravoc schema ephemeral.random_password`")
        self.says("schema data.terraform_remote_state", 'data "terraform_remote_state"', "backend = string")
        self.says("schema provider.tls", 'provider "tls" {', "built-in provider for hashicorp/tls")
        self.says("schema random_pasword", "did you mean `random_password`?", code=1)
        self.says("schema data.random_password", "has the type `data.random_password`", code=1)
        self.says("schema random_password.length", "no nested block `length`", code=1)


if __name__ == "__main__":
    unittest.main()
