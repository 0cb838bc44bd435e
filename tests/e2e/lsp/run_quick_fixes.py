#!/usr/bin/env python3
"""Suggestions are code actions that are not preferred, and each repairs its finding."""
import os
import unittest
from unittest import mock

from sample_workspace import WorkspaceTest

MODULE = """variable "a" {}
variable "b" {}
variable "c" {
  default = 1
}
output "all" {
  value = [var.a, var.b, var.c]
}
"""
DECLARED = """variable "region" {
  type = object({ name = string })
}
locals {
  prefix = var.region
}
module "network" {
  source = "./m"
  a      = local.prefix
  b      = 1
}
resource "terraform_data" "server" {}
"""


def output(value):
    return f'output "o" {{\n  value = {value}\n}}\n'


class QuickFixes(WorkspaceTest):
    def titles(self, name, where):
        return [action["title"] for action in self.client.actions(name, where)]

    def choose(self, name, where, title):
        """Applies an action, which must remove its finding."""
        self.assertIn(title, self.titles(name, where))
        [action] = [action for action in self.client.actions(name, where) if action["title"] == title]
        self.assertFalse(action["isPreferred"])
        self.assertEqual(self.client.actions(name, where, only=["source.fixAll"]), [])
        self.client.apply(action["edit"])
        left = [finding for findings in self.client.settle().values() for finding in findings]
        self.assertEqual([finding for finding in left
                          if finding["severity"] == 1 or finding["code"] == action["diagnostics"][0]["code"]], [])

    def test_a_misspelt_value_in_both_languages(self):
        root = 'resource "aws_instance" "a" {\n  tenancy = "dedicatd"\n}\n'
        specification = ('package e\nimport "pravo.dev/providers/hashicorp/aws"\n$aws: aws.#Provider\n'
                         'a: $aws.#Resource.aws_instance & {tenancy: "dedicatd"}\n')
        for name, text in ("main.tf", root), ("main.cue", specification):
            with self.subTest(name):
                client = self.start({name: text})
                client.open(name)
                self.assertIn("disallowed-value", [one["code"] for one in client.settle().get(name, [])])
                [title] = [title for title in self.titles(name, "dedicatd") if "dedicated" in title]
                self.choose(name, "dedicatd", title)
                self.assertEqual(client.text(name), text.replace("dedicatd", "dedicated"))

    def test_required_arguments_of_a_resource(self):
        others = ('terraform {\n  required_providers {\n    aws = { version = ">= 5" }\n  }\n}\n' +
                  "".join(f'variable "{name}" {{}}\n' for name in ("role", "policy", "device_name")))
        policy, disk = 'resource "aws_iam_role_policy" "a" {%s}\n', 'resource "aws_instance" "a" {\n  %s\n}\n'
        for before, where, title, after in [
            (policy % "", "{", "Add the 2 missing arguments", policy % "\n  policy = var.policy\n  role = var.role\n"),
            (policy % ' role = "a" ', "{", "Add argument `policy`", policy % '\n  role = "a"\n  policy = var.policy\n'),
            (disk % "ebs_block_device {}", "device |{", "Add argument `device_name`",
             disk % "ebs_block_device {\n    device_name = var.device_name\n  }"),
        ]:
            self.start({"main.tf": before, "others.tf": others}).open("main.tf")
            self.choose("main.tf", where, title)
            self.assertEqual(self.client.text("main.tf"), after)

    def test_required_arguments_in_a_specification(self):
        text = ('package p\nimport "pravo.dev/providers/hashicorp/local"\n$local: local.#Provider\n'
                'f: $local.#Resource.local_file & {\n%s\tcontent: "a"\n}\n')
        with mock.patch.dict(os.environ, PRAVO_OWN_PROVIDERS="local"):
            self.start({"main.cue": text % ""}).open("main.cue")
        self.client.apply(self.client.actions("main.cue", "local_file")[0]["edit"])
        self.assertEqual(self.client.text("main.cue"), text % "\tfilename: string\n")

    def test_similar_names(self):
        client = self.start({"declared.tf": DECLARED, "m/main.tf": MODULE})
        for text, written, meant, shown in [
            (output("var.regoin"), "regoin", "region", "var.region"),
            (output("var.region.nmae"), "nmae", "name", "name"),
            (output('"a${local.prefx.name}"'), "prefx", "prefix", "local.prefix"),
            (output("module.netwrok.all"), "netwrok", "network", "module.network"),
            (output("module.network.al"), "al\n", "all\n", "all"),
            (output("terraform_data.servr.id"), "servr", "server", "terraform_data.server"),
            (output("terraform_dta.server.id"), "dta", "data", "terraform_data.server"),
            (output('uper("a")'), "uper", "upper", "upper"),
            ('resource "terraform_dat" "a" {}\n', "terraform_dat", "terraform_data", "terraform_data"),
            ('resource "terraform_data" "a" {\n  inptu = 1\n}\n', "inptu", "input", "input"),
            ('resource "aws_sqs_qeueu" "a" {}\n', "qeueu", "queue", "aws_sqs_queue"),
            ('resource "aws_sqs_queue" "a" {\n  polcy = ""\n}\n', "polcy", "policy", "policy"),
        ]:
            with self.subTest(text):
                client.open("main.tf", text)
                self.choose("main.tf", written, f"Write `{shown}`")
                self.assertEqual(client.texts["main.tf"], text.replace(written, meant))

    def test_declarations(self):
        used = 'variable "a" {}\r\noutput "a" {\r\n  value = var.a\r\n}'
        client = self.start({"variables.tf": used, "main.tf": output("var.zone")})
        client.open("main.tf")
        self.choose("main.tf", "zone", "Declare variable `zone` in variables.tf")
        self.assertEqual(client.texts["variables.tf"], used + '\r\n\r\nvariable "zone" {}\r\n')
        client.change("main.tf", output("[var.zone, local.size]"))
        self.choose("main.tf", "size", "Declare local `size`")

    def test_missing_arguments(self):
        client = self.start({"m/main.tf": MODULE, "variables.tf": 'variable "b" {}\n'})
        for text, title, wanted in [
            ('module "m" { source = "./m" }\n', "Add the 2 missing arguments", "  a = null\n  b = var.b\n"),
            ('module "m" {\n  source = "./m"\n  a = 1 # one\n}\n', "Add argument `b`", "  a = 1 # one\n  b = var.b\n"),
        ]:
            client.open("main.tf", text)
            self.choose("main.tf", "{", title)
            self.assertEqual(client.texts["main.tf"], f'module "m" {{\n  source = "./m"\n{wanted}}}\n')

    def test_unused_declarations(self):
        call = 'module "m" {\n  source = "../m"\n%s}\n'
        data = 'data "aws_region" "here" {}\n'
        client = self.start({"m/main.tf": 'variable "old" {}\n\n' + output(1), "b/main.tf": call % "  old = 2\n",
                             "a/main.tf": call % "  old = 1\n" + data})
        client.open("m/main.tf")
        self.choose("m/main.tf", "variable", "Remove `var.old` and the arguments that set it")
        self.assertEqual((client.texts["m/main.tf"], client.texts["b/main.tf"]), (output(1), call % ""))
        self.choose("a/main.tf", "data", "Remove `data.aws_region.here`")
        self.assertEqual(client.texts["a/main.tf"], call % "")
        client.change("m/main.tf", 'variable "kept" {\n  default = 1 # for the next release\n}\n')
        self.assertEqual([title for title in self.titles("m/main.tf", "variable") if "Remove" in title], [])


if __name__ == "__main__":
    unittest.main(warnings="ignore")
