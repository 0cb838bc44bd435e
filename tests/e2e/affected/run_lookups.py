#!/usr/bin/env python3
"""The links that `affected` infers from the names that data sources look up, and those that `reads` declares."""
import unittest

from harness import ProjectCase, block

ROLE = block('resource "aws_iam_role" "a"', 'name = "deploy"')
READER = block('data "aws_iam_role" "a"', 'name = "deploy"')
BACKEND = 'terraform {\n  backend "local" {}\n}\n'


class Lookups(ProjectCase):
    def links(self, files):
        self.fresh_directory()
        self.write({name if "." in name else f"{name}/main.tf": text if "." in name else BACKEND + text
                    for name, text in files.items()})
        listing = self.json("affected", "-all", "-json")
        self.assertTrue(listing["order_proved"])
        return {root["directory"]: root["after"] for root in listing["roots"] if root["after"]}

    def test_a_name_links_roots(self):
        for declared, read in (
                (ROLE, READER),
                (block('resource "aws_db_instance" "a"', 'identifier = "shop"'),
                 block('data "aws_db_instance" "a"', 'db_instance_identifier = "shop"')),
                (block('resource "aws_vpc" "a"', 'tags = { Name = "main" }'),
                 block('data "aws_vpc" "a"', block("filter", 'name = "tag:Name"', 'values = ["main"]'))),
                (block('resource "kubernetes_secret_v1" "a"', 'metadata { name = "tls" }'),
                 block('data "kubernetes_secret" "a"', 'metadata { name = "tls" }')),
                (block('resource "aws_kms_alias" "a"', 'name = "alias/data"', 'target_key_id = "1"'),
                 block('data "aws_kms_key" "a"', 'key_id = "alias/data"')),
                (ROLE, 'variable "stage" { default = "de" }\n' + READER.replace("de", "${var.stage}"))):
            self.assertEqual(self.links({"base": declared, "app": read}), {"app": ["base"]}, read)

    def test_a_similar_name_does_not(self):
        for files in (
                {"base": ROLE.replace("role", "user"), "app": READER},
                {"base": ROLE.replace("deploy", "deployer"), "app": READER},
                {"base": ROLE.replace("name =", "count = 0\nname ="), "app": READER},
                {"base": ROLE, "app": READER + ROLE},
                {"one": ROLE, "two": ROLE, "app": READER},
                {"account": ROLE, "members/bootstrap": ROLE, "members/app": READER},
                {"base": block('resource "aws_ssm_parameter" "a"', 'name = "a"', 'region = "eu-west-1"'),
                 "app": block('data "aws_ssm_parameter" "a"', 'name = "a"', 'region = "us-east-1"')}):
            self.assertEqual(self.links(files), {}, files)

    def test_the_nearest_copy_is_meant(self):
        self.assertEqual(self.links({"dev/base": ROLE, "dev/app": READER, "prod/base": ROLE, "prod/app": READER}),
                         {"dev/app": ["dev/base"], "prod/app": ["prod/base"]})

    def test_no_link_closes_a_cycle(self):
        self.assertEqual(len(self.links({"a": ROLE + READER.replace("deploy", "other"),
                                         "b": READER + ROLE.replace("deploy", "other")})), 1)
        self.assertEqual(len(self.links({"a": ROLE, "b": ROLE, "pravoc.hcl": 'roots "*" { reads = ["../*"] }\n'})), 1)


if __name__ == "__main__":
    unittest.main()
