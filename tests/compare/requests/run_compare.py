#!/usr/bin/env python3
# ctest-labels: services
"""`tools/dev compare` with real providers: what it finds, what it hides, and an empty `dynamic` block on moto."""
import json
import os
import unittest

import aws_server
from harness import PRAVOC, SOURCE, ProjectCase, needs, peers

CHOICES = """
variable "names" {
  type    = list(string)
  default = ["secret-a", "secret-b"]
}
variable "keepers" {
  type    = map(string)
  default = {}
}
variable "prefixes" {
  type    = list(string)
  default = ["p", "q"]
}
variable "size" { default = 3 }
resource "random_shuffle" "order" {
  input   = var.names
  keepers = var.keepers
}
resource "random_id" "named" {
  count       = 2
  byte_length = 2
  prefix      = var.prefixes[count.index]
}
resource "random_id" "equal" {
  count       = var.size
  byte_length = 4
}
resource "random_pet" "user" { prefix = random_id.equal[1].hex }
"""
SEPARATE_RULE = """
provider "aws" { region = "eu-west-1" }
variable "inline_ports" { default = [] }
resource "aws_security_group" "app" {
  name = "app"
  dynamic "ingress" {
    for_each = var.inline_ports
    content {
      from_port = ingress.value
      to_port   = ingress.value
      protocol  = "tcp"
    }
  }
}
resource "aws_security_group_rule" "https" {
  security_group_id = aws_security_group.app.id
  type              = "ingress"
  from_port         = 443
  to_port           = 443
  protocol          = "tcp"
  cidr_blocks       = ["10.1.0.0/16"]
}
"""


class Compare(ProjectCase):
    providers = ("random", "aws")

    def initialize(self, text):
        self.write(text)
        self.terraform("init")

    def compare(self, *arguments, code=0, pravoc=PRAVOC):
        return self.out("--pravoc", pravoc, "--terraform", peers.program("terraform-1.15"), ".", *arguments,
                        program=SOURCE / "tools/compare/compare.py", code=code)

    def with_variable(self, assignment, *arguments):
        """Compares with a pravoc that gets another value than Terraform."""
        self.write({"other": f"#!/bin/sh\nexport 'TF_VAR_{assignment}'\nexec '{PRAVOC}' \"$@\"\n"})
        os.chmod(self.path / "other", 0o755)
        return self.compare(*arguments, code=1, pravoc="./other")

    def test_equal_requests_get_their_own_objects(self):
        self.initialize(CHOICES)
        self.compare("--apply")
        self.compare("--apply", "--", "-replace=random_id.equal[1]", "-replace=random_id.equal[2]")
        self.compare("--apply", "--", "-destroy")
        self.assertEqual(json.loads(self.state_text())["resources"], [])

    def test_differences(self):
        self.initialize(CHOICES)
        self.assertIn("random_shuffle.order PlanResourceChange config.keepers: Terraform empty, pravoc null",
                      self.with_variable("keepers=null"))
        self.assertIn("random_id.equal[2]", self.with_variable("size=2").partition("planned:")[2])
        self.assertIn("planned: random_id.named[0] after.prefix", self.with_variable('prefixes=["q","p"]'))
        reordered = 'names=["secret-b","secret-a"]'
        self.assertIn("config.input[0]", output := self.with_variable(reordered))
        self.assertNotIn("secret", output)
        self.assertIn("secret-a", self.with_variable(reordered, "--show-values"))
        self.assertEqual(self.state_text(), "")

    def test_refusals(self):
        self.write(CHOICES)
        self.assertIn("run `terraform init`", self.compare(code=2))
        self.initialize(CHOICES + 'terraform {\n backend "local" { path = "elsewhere" }\n}')
        self.assertIn("without a backend", self.compare("--apply", code=2))
        self.assertIn("Terraform's plan fails", self.compare("--", "-var=size=-1", code=2))

    @needs("moto_server")
    def test_an_empty_dynamic_block_revokes_no_rule(self):
        self.initialize(SEPARATE_RULE)
        with aws_server.Server() as server:
            self.environment |= {"AWS_ACCESS_KEY_ID": "x", "AWS_SECRET_ACCESS_KEY": "y", "AWS_ENDPOINT_URL": server.url}
            self.compare("--apply")
            self.pravoc("plan", "-detailed-exitcode")


if __name__ == "__main__":
    unittest.main()
