#!/usr/bin/env python3
"""Completion and hover from the schema index, and in `backend` blocks."""
import unittest

from sample_workspace import WorkspaceTest

INSTANCE = 'resource "aws_instance" "web" {\n  %s\n}\n'
SPECIFICATION = ('package e\nimport "pravo.dev/providers/hashicorp/aws"\n$aws: aws.#Provider\n'
                 'web: $aws.#Resource.aws_instance & {\n  tenancy: %s\n}\n')
BACKEND = 'terraform {\n  backend "%s" {\n    %s\n  }\n}\n'


class BeforeInit(WorkspaceTest):
    def complete(self, text):
        self.client.open("main.tf", text.replace("|", ""))
        return {item["label"]: item for item in self.client.ask("completion", "main.tf", text.index("|"))["items"]}

    def test_completion(self):
        self.start({})
        for text, wanted, unwanted in [
            (INSTANCE % 'ami = "a"\n  |', {"instance_type", "root_block_device", "count"}, {"ami", "arn"}),
            (INSTANCE % "root_block_device {\n    |\n  }", {"volume_size"}, {"ami"}),
            (INSTANCE % 'dynamic "|" {}', {"ebs_block_device"}, {"ami"}),
            (INSTANCE % "" + 'output "o" {\n  value = aws_instance.web.|\n}\n', {"arn", "ami"}, {"count"}),
            ('resource "aws_security_group" "a" {\n  ingress {\n    |\n  }\n}\n', {"from_port"}, {"vpc_id"}),
            ('data "azurerm_resource_group" "a" {\n  |\n}\n', {"name"}, {"location"}),
            ('provider "google" {\n  |\n}\n', {"project", "alias"}, set()),
            (BACKEND % ("s3", 'key = "a"\n    |'), {"bucket", "region", "use_lockfile"}, {"key", "dynamic"}),
            (BACKEND % ("s3", "assume_role = {\n      |\n    }"), {"role_arn"}, {"bucket"}),
            (BACKEND % ("pg", "|"), {"conn_str"}, {"bucket"}),
            (BACKEND % ("local", "|"), {"path", "workspace_dir"}, {"bucket"}),
        ]:
            with self.subTest(text):
                labels = set(self.complete(text))
                self.assertEqual((wanted - labels, unwanted & labels), (set(), set()))
        self.assertEqual(self.complete(BACKEND % ("oss", "|")), {})

    def test_completion_follows_the_release(self):
        self.start({})
        for version, has_region in ("~> 5.0", False), ("~> 6.0", True):
            requirement = 'terraform {\n  required_providers {\n    aws = { version = "%s" }\n  }\n}\n' % version
            labels = self.complete(requirement + INSTANCE % "|")
            self.assertEqual(("region" in labels, "cpu_core_count" in labels), (has_region, not has_region))
        self.assertIn("chart", self.complete('resource "helm_release" "a" {\n  |\n}\n'))

    def test_values_follow_the_release_and_replace_the_whole_string(self):
        self.start({})
        text = 'resource "aws_lambda_function" "a" {\n  runtime = "python3.|8"\n}\n'
        for version, is_known in ("~> 4.0", False), ("~> 6.0", True):
            requirement = 'terraform {\n  required_providers {\n    aws = { version = "%s" }\n  }\n}\n' % version
            items = self.complete(requirement + text)
            self.assertEqual("python3.13" in items, is_known)
            self.assertEqual(self.client.excerpt("main.tf", items["python3.9"]["textEdit"]["range"]), "python3.8")
        labels = list(self.complete(INSTANCE % "tenancy = |"))
        self.assertEqual(labels[:4], ['"dedicated"', '"default"', '"host"', "var"])

    def test_values_in_both_languages(self):
        client = self.start({"a/main.tf": INSTANCE % 'tenancy = "host"', "b/main.cue": SPECIFICATION % '"host"'})
        for name in "a/main.tf", "b/main.cue":
            client.open(name)
            self.assertIn("In release 6.46.0, the value must be `dedicated`, `default` or `host`.",
                          client.ask("hover", name, "tenancy")["contents"]["value"])
        for typed, first in ("", '"dedicated"'), ('"de', "dedicated"):
            client.change("b/main.cue", SPECIFICATION % typed)
            self.assertEqual(client.ask("completion", "b/main.cue", f"tenancy: {typed}|")["items"][0]["label"], first)

    def test_required_arguments_come_first(self):
        self.start({})
        items = self.complete('resource "aws_subnet" "a" {\n  |\n}\n')
        self.assertEqual((next(iter(items)), items["vpc_id"]["detail"]), ("vpc_id", "string, required"))
        self.assertEqual(items["tags"]["detail"], "map(string)")

    def test_hover(self):
        client = self.start({"main.tf": 'resource "aws_db_instance" "a" {\n  password = "hunter22"\n}\n' +
                             BACKEND % ("s3", 'secret_key = "hunter22"')})
        for name in "password", "secret_key":
            text = client.ask("hover", "main.tf", name)["contents"]["value"]
            self.assertIn("Optional, sensitive.", text)
            self.assertNotIn("hunter22", text)


if __name__ == "__main__":
    unittest.main(warnings="ignore")
