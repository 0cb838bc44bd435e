#!/usr/bin/env python3
# ctest-labels: services
# ctest-cost: 45
"""Identities of hashicorp/aws 6 (protocol 5, both of its SDKs) on moto_server, against Terraform 1.15."""
import shutil
import socket

from workplace import PRAVOC, Workplace, expect_equal, main, peers
import servers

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


class Moto(servers.Server):
    def command(self):
        self.port = servers.free_ports(1)[0]
        return [peers.program("moto_server"), "-H", servers.HOST, "-p", str(self.port)]

    def ready(self):
        with socket.create_connection((servers.HOST, self.port)):
            return True


def run(base):
    terraform = peers.program("terraform-1.15")
    environment = peers.environment("aws") | {"AWS_ACCESS_KEY_ID": "test", "AWS_SECRET_ACCESS_KEY": "test"}
    with Moto() as moto:
        environment["AWS_ENDPOINT_URL"] = f"http://{servers.HOST}:{moto.port}"
        ours = Workplace(base, "pravoc", PRAVOC, environment, FIRST + RULE)
        theirs = Workplace(base, "terraform", terraform, environment, FIRST + RULE + IMPORT)
        ours.run("apply -auto-approve")
        expect_equal("created", [row[0] for row in ours.recorded()], ["found", "group", "replaced", "rule", "updated"])
        ours.run("state rm aws_cloudwatch_log_group.found")
        ours.write("import.tf", IMPORT)
        shutil.copy(ours.path / "terraform.tfstate", theirs.path)
        expect_equal("the plan", ours.planned("-var=step=2"), theirs.planned("-var=step=2"))
        ours.run("apply saved")
        shutil.copy(ours.path / "terraform.tfstate", theirs.path)
        theirs.run("apply -auto-approve -refresh-only -var=step=2")
        expect_equal("the state, after Terraform has read each object", ours.recorded(), theirs.recorded())
        ours.run("destroy -auto-approve -var=step=2")


if __name__ == "__main__":
    raise SystemExit(main(run))
