#!/usr/bin/env python3
# ctest-labels: aws terraform
"""Secrets beside the changes of real providers."""
import signal
import unittest

import interrupted_network
import peers
from harness import ProjectCase, block

SECRET = "Lm48vRq2xZp7"


class Review(interrupted_network.OnSlowNetwork):
    providers = ()

    def setUp(self):
        super().setUp()
        mirror = peers.aws_5_mirror() or peers.skip("there is no mirror with hashicorp/aws 5")
        self.environment["TF_CLI_ARGS_init"] = f"-plugin-dir={mirror}"

    def test_an_import_into_a_write_only_argument(self):
        self.start('variable "p" { ephemeral = true }\n' + block("import", "to = aws_ssm_parameter.a", 'id = "db"') +
                   block('resource "aws_ssm_parameter" "a"', 'name = "db"', 'type = "SecureString"', "value_wo = var.p",
                         "value_wo_version = 1"))
        self.client("ssm").put_parameter(Name="db", Type="SecureString", Value=SECRET)
        self.assertNotIn(SECRET, self.says("apply -auto-approve", "1 imported", TF_VAR_p=SECRET) + self.state_text())
        self.assertEqual(self.client("ssm").get_parameter(Name="db", WithDecryption=True)["Parameter"]["Value"], SECRET)

    def test_a_plain_parameter_hides_no_other_value(self):
        self.start('variable "tier" { default = "production" }\n' +
                   block('resource "aws_ssm_parameter" "a"', 'name = "a"', 'type = "String"', "value = var.tier") +
                   block('resource "aws_sqs_queue" "a"', 'name = "ci-${var.tier}"'))
        self.pravoc("plan", "-out=saved")
        self.assertNotIn("withheld", self.says("show -markdown saved", "ci-production", "adds to the state (1)"))

    def test_the_free_text_of_a_candidate(self):
        self.start(block('resource "aws_iam_role" "a"', 'name = "app"', 'assume_role_policy = "{}"'))
        self.assertTrue(self.network.interrupt(
            self.project, lambda sent: "request" if "CreateRole" in sent else None, signal.SIGKILL))
        self.client("iam").create_role(RoleName="app", Path="/other/", Description=f"enter {SECRET}",
                                       AssumeRolePolicyDocument="{}")
        self.says("recover", 'description: found "(withheld 1)"', 'found "/other/"', code=None)

    def test_a_replacement_names_no_untouched_attribute(self):
        self.start('variable "n" {}\n' + block('resource "aws_vpc" "a"', 'cidr_block = "10.${var.n}.0.0/16"'))
        self.apply("-var=n=1")
        self.assertRegex(self.out("plan", "-summary", "-var=n=2"), r"cidr_block \(forces replacement\), \d+ known")


class Blocks(ProjectCase):
    providers = ("archive",)

    def test_hidden_blocks_are_counted(self):
        self.write('variable "n" {}\n' + block(
            'resource "archive_file" "a"', 'type = "zip"', 'output_path = "a.zip"', block(
                'dynamic "source"', "for_each = range(var.n)",
                block("content", "filename = source.value", f'content = sensitive("{SECRET}")'))))
        self.pravoc("init")
        self.apply("-var=n=3")
        self.assertNotIn(SECRET, self.says("plan -var=n=1", "# (blocks: 2 removed, 0 added, 1 unchanged)"))


if __name__ == "__main__":
    unittest.main()
