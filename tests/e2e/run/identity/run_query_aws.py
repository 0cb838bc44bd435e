#!/usr/bin/env python3
# ctest-labels: soak
"""`query` with hashicorp/aws 6 on moto_server: the results and the generated configuration of Terraform 1.15."""
import pathlib
import tempfile

from run_query import TERRAFORM, events
from zones import PRAVOC, Directory, peers
from run_aws import Moto, servers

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
    environment = peers.environment("aws") | {"AWS_ACCESS_KEY_ID": "test", "AWS_SECRET_ACCESS_KEY": "test"}
    with Moto() as moto, tempfile.TemporaryDirectory() as base:
        environment |= {"AWS_ENDPOINT_URL": f"http://{servers.HOST}:{moto.port}", "PRAVO_CACHE_DIR": f"{base}/cache"}
        here = Directory(pathlib.Path(base, "work"), environment)
        here.write(PROVIDER + OBJECTS)
        here.run(PRAVOC, "init")
        here.run(PRAVOC, "apply", "-auto-approve")
        (here.path / "terraform.tfstate").unlink()
        here.write(PROVIDER)
        here.write(LISTS, "find.tfquery.hcl")
        theirs = events(here.run(TERRAFORM, "query", "-json", "-generate-config-out=theirs"))
        ours = events(here.run(PRAVOC, "query", "-json", "-generate-config-out=found.tf"))
        assert ours == theirs, f"{ours}\n{theirs}"
        assert "2 to import, 0 to add, 0 to change" in here.run(PRAVOC, "plan").text


if __name__ == "__main__":
    main()
