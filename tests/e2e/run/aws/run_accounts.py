#!/usr/bin/env python3
# ctest-labels: aws services
"""A saved plan is not applied with the credentials of another account."""
import unittest

from aws_server import Server
from harness import ProjectCase

MAIN = """
variable "role" {
  type      = string
  ephemeral = true
}
provider "aws" {
  region     = "eu-west-1"
  access_key = "test"
  secret_key = "test"
  assume_role { role_arn = "arn:aws:iam::${var.role}" }
}
resource "aws_cloudwatch_log_group" "audit" { name = "audit" }
resource "terraform_data" "other" {}
"""


class Accounts(ProjectCase):
    providers = ("aws",)

    def test_another_account_is_refused_and_another_role_is_not(self):
        self.environment["AWS_ENDPOINT_URL"] = self.enterContext(Server()).url
        self.write(MAIN)
        self.pravoc("init")
        self.apply("-var=role=111111111111:role/deploy")
        self.pravoc("plan", "-destroy", "-out=saved", "-var=role=111111111111:role/read")
        refusal = self.refused("plan-of-other-account", "apply", "-var=role=222222222222:role/deploy", "saved")
        self.assertNotIn("222222222222", refusal.stderr)
        self.assertIn("2 destroyed", self.out("apply", "-var=role=111111111111:role/deploy", "saved"))

    def test_the_caller_identity_binds_a_first_plan(self):
        self.environment["AWS_ENDPOINT_URL"] = self.enterContext(Server()).url
        self.write(MAIN + 'data "aws_caller_identity" "this" {}\n')
        self.pravoc("init")
        self.pravoc("plan", "-out=saved", "-var=role=111111111111:role/read")
        self.refused("plan-of-other-account", "apply", "-var=role=222222222222:role/deploy", "saved")
        self.assertIn("2 added", self.out("apply", "-var=role=111111111111:role/deploy", "saved"))


if __name__ == "__main__":
    unittest.main()
