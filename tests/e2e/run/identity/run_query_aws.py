#!/usr/bin/env python3
# ctest-labels: soak
"""`query` with hashicorp/aws 6 on moto_server: the results and the generated configuration of Terraform 1.15."""
import tempfile

import aws_server
import peers
from run_query import events
from zones import Directory

PROVIDER = """
terraform {
  required_providers {
    aws = { source = "hashicorp/aws", version = "~> 6.46" }
  }
}
provider "aws" {
  region                  = "us-east-1"
  skip_metadata_api_check = true
}
"""
OBJECTS = """
resource "aws_cloudwatch_log_group" "a" {
  count = 2
  name  = "group-${count.index}"
  tags  = { team = "a" }
}
"""
LISTS = """
list "aws_cloudwatch_log_group" "groups" {
  provider         = aws
  for_each         = toset(["eu-west-1", "us-east-1"])
  include_resource = true
  config { region = each.key }
}
"""


def main():
    terraform = peers.program("terraform-1.15")
    environment = peers.environment("aws") | {"AWS_ACCESS_KEY_ID": "test", "AWS_SECRET_ACCESS_KEY": "test"}
    with aws_server.Server() as moto, tempfile.TemporaryDirectory() as base:
        here = Directory(f"{base}/work", environment | {"AWS_ENDPOINT_URL": moto.url})
        here.write(PROVIDER + OBJECTS)
        here.run("init")
        here.run("apply", "-auto-approve")
        here.remove("terraform.tfstate")
        here.write(PROVIDER)
        here.write("find.tfquery.hcl", LISTS)
        theirs = events(here.run("query", "-json", "-generate-config-out=theirs", program=terraform))
        ours = events(here.run("query", "-json", "-generate-config-out=found.tf"))
        assert ours == theirs, f"{ours}\n{theirs}"
        assert "2 to import, 0 to add, 0 to change" in here.run("plan").text


if __name__ == "__main__":
    main()
