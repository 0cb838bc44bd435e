#!/usr/bin/env python3
# ctest-labels: services
"""Identities of hashicorp/aws 6 (protocol 5, both of its SDKs) on moto_server, against Terraform 1.15."""
import shutil

import aws_server
from harness import PRAVOC, expect_equal, main, peers
from identities import Identities

FIRST = """
terraform {
  required_providers {
    aws = { source = "hashicorp/aws", version = "~> 6.46" }
  }
}
provider "aws" {
  region                  = "us-east-1"
  skip_metadata_api_check = true
}
variable "step" { default = 1 }
resource "aws_cloudwatch_log_group" "updated" {
  name              = "updated"
  retention_in_days = 7 * var.step
}
resource "aws_cloudwatch_log_group" "replaced" { name = "replaced-${var.step}" }
resource "aws_cloudwatch_log_group" "found" { name = "found" }
resource "aws_security_group" "group" { name = "group" }
"""
RULE = """
resource "aws_vpc_security_group_ingress_rule" "rule" {
  security_group_id = aws_security_group.group.id
  cidr_ipv4         = "10.0.0.0/8"
  ip_protocol       = "tcp"
  from_port         = 80
  to_port           = 80
}
"""
IMPORT = """
import {
  to       = aws_cloudwatch_log_group.found
  identity = { name = "found" }
}
"""


def run(base):
    terraform = peers.program("terraform-1.15")
    environment = peers.environment("aws") | {"AWS_ACCESS_KEY_ID": "test", "AWS_SECRET_ACCESS_KEY": "test"}
    with aws_server.Server() as moto:
        environment["AWS_ENDPOINT_URL"] = moto.url
        ours = Identities(f"{base}/pravoc", FIRST + RULE, PRAVOC, environment)
        theirs = Identities(f"{base}/terraform", FIRST + RULE + IMPORT, terraform, environment)
        ours.apply()
        expect_equal("created", [row[0] for row in ours.recorded()], ["found", "group", "replaced", "rule", "updated"])
        ours.run("state", "rm", "aws_cloudwatch_log_group.found")
        ours.write("import.tf", IMPORT)
        shutil.copy(ours.path / "terraform.tfstate", theirs.path)
        expect_equal("the plan", ours.planned("-var=step=2"), theirs.planned("-var=step=2"))
        ours.run("apply", "saved")
        shutil.copy(ours.path / "terraform.tfstate", theirs.path)
        theirs.apply("-refresh-only", "-var=step=2")
        expect_equal("the state, after Terraform has read each object", ours.recorded(), theirs.recorded())
        ours.run("destroy", "-auto-approve", "-var=step=2")


if __name__ == "__main__":
    raise SystemExit(main(run))
