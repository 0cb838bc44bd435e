#!/usr/bin/env python3
# ctest-labels: aws services
"""Creates of the AWS provider whose requests or replies are lost."""
import signal
import unittest

import interrupted_network
from advice import follow

VPC = 'resource "aws_vpc" "a" { cidr_block = "10.1.0.0/16" }\n'
GROUP = 'resource "aws_security_group" "a" {\n  name = "sealed"\n  vpc_id = aws_vpc.a.id\n}\n'
ROLE = """resource "aws_iam_role" "a" {
  name               = "app"
  description        = "ours"
  assume_role_policy = "{}"
}
"""
PARAMETER = """ephemeral "random_password" "a" {
  length  = 32
  special = false
}
resource "aws_ssm_parameter" "a" {
  name             = "db"
  type             = "SecureString"
  value_wo         = ephemeral.random_password.a.result
  value_wo_version = 1
}
"""


class Network(interrupted_network.InterruptedNetwork):
    interruptions = 2


class OneCreate(interrupted_network.OnSlowNetwork):
    def lose(self, part, action, text, how=signal.SIGKILL):
        self.start(text)
        self.assertTrue(self.network.interrupt(self.project, lambda sent: part if action in sent else None, how))

    def test_a_cancelled_create_is_not_forgotten_in_another_account(self):
        self.lose("reply", "CreateVpc", VPC, signal.SIGTERM)
        self.network.headers = {"x-moto-account-id": "210987654321"}
        self.fails_with("has another account", "apply", "-auto-approve")
        self.network.headers = {}
        refusal = self.pravoc("recover", "-adopt=aws_vpc.a", code=1)
        follow(self.project, refusal, "created it: `pravoc recover -adopt={}{}`")
        self.assertEqual(self.pravoc("plan", "-detailed-exitcode").stderr, "")

    def test_a_stranger_keeps_the_name(self):
        self.lose("request", "CreateRole", ROLE)
        self.client("iam").create_role(RoleName="app", Description="theirs", AssumeRolePolicyDocument="{}")
        self.fails_with("has another `description`", "apply", "-auto-approve")
        self.says("recover -dismiss=aws_iam_role.a", 'description: found "theirs", configured "ours"')
        self.apply("-destroy")
        self.assertEqual(self.client("iam").get_role(RoleName="app")["Role"]["Description"], "theirs")

    def test_a_half_made_group_is_reported_until_it_is_replaced(self):
        self.lose("reply", "CreateSecurityGroup", VPC + GROUP)
        self.assertIn("1 imported", self.apply().stdout)
        self.says("plan", "[possibly-unfinished]")
        self.apply("-replace=aws_security_group.a")
        self.assertEqual(self.instances("a")[0]["attributes"]["egress"], [])
        self.assertFalse((self.path / "terraform.tfstate.unconfirmed").exists())

    def test_an_adopted_user_is_not_renamed_until_it_is_confirmed(self):
        self.lose("reply", "CreateUser", 'variable "name" { default = "old" }\n'
                  'resource "aws_iam_user" "a" { name = var.name }\n')
        self.apply()
        self.assertEqual(self.apply("-var=name=new", code=1).stderr.count("[possibly-unfinished]"), 1)
        self.pravoc("recover", "-adopt=aws_iam_user.a")
        self.assertIn("0 added, 1 changed", self.apply("-var=name=new").stdout)

    def test_a_write_only_value_is_not_read_back(self):
        self.lose("reply", "PutParameter", PARAMETER)
        secret = self.client("ssm").get_parameter(Name="db", WithDecryption=True)["Parameter"]["Value"]
        shown = self.says("plan -out=saved", "[create-unconfirmed]", code=1)
        shown += self.says("recover -adopt=aws_ssm_parameter.a", "delete it by other means", code=1)
        self.assertNotIn(secret, shown + "".join(file.read_text() for file in self.path.iterdir() if file.is_file()))
        self.client("ssm").delete_parameter(Name="db")
        self.assertIn("1 added", self.apply().stdout)


if __name__ == "__main__":
    unittest.main()
