#!/usr/bin/env python3
# ctest-labels: aws services
"""After a lost create of an object without a name, the plan searches for it before it makes another."""
import re
import unittest

from aws_server import Server
from harness import PRAVOC, ProjectCase

MAIN = """
provider "aws" {
  region     = "eu-west-1"
  access_key = "test"
  secret_key = "test"
}
"""
KILLER = """resource "terraform_data" "killer" {
  input = %s.id
  provisioner "local-exec" { command = "echo ${self.input} >id; kill -9 $(cat pid)" }
}
"""
VPC = 'resource "aws_vpc" "%s" { cidr_block = "10.%d.0.0/16" }\n'
ACL = VPC % ("a", 1) + """resource "aws_network_acl" "a" {
  vpc_id = aws_vpc.a.id
  tags   = { Name = "inner" }
}
"""


class Unnamed(ProjectCase):
    providers = ("aws",)

    def setUp(self):
        super().setUp()
        self.moto = self.enterContext(Server())
        self.environment["AWS_ENDPOINT_URL"] = self.moto.url

    def create(self, text):
        self.write(MAIN + text)
        self.pravoc("init")
        self.apply()

    def lose_answer(self, text, address):
        """Leaves only the intent of its create. Returns the object's id."""
        self.write({"main.tf": MAIN + text, "killer.tf": KILLER % address})
        before = self.state_text()
        self.project.run("-c", 'echo $$ >pid; exec "$0" apply -auto-approve', PRAVOC, program="sh", code=-9)
        for name in ("killer.tf", ".terraform.tfstate.lock.info"):
            self.remove(name)
        self.write("terraform.tfstate", before)
        lines = self.read("terraform.tfstate.journal").splitlines(keepends=True)
        self.write("terraform.tfstate.journal",
                   "".join(line for line in lines if not re.search(r'\.killer"|\{"state":|\{"result":', line)))
        return self.read("id").strip()

    def candidates(self):
        errors = " ".join(self.fails_with("[create-unconfirmed]", "plan").split())
        return re.findall(r"`([-\w]+)`", re.search(r"may be it: (.+?) (?:=|$)", errors)[1])

    def test_a_list_resource_names_the_object_or_proves_its_absence(self):
        self.create(VPC % ("managed", 1))
        lost = self.lose_answer(VPC % ("managed", 1) + VPC % ("a", 1), "aws_vpc.a")
        self.assertEqual(self.candidates(), [lost])
        self.moto.reset()
        self.assertNotIn("possibly-created", self.apply().stderr)
        self.assertFalse((self.path / "terraform.tfstate.unconfirmed").exists())

    def test_a_data_source_names_the_object_and_proves_nothing(self):
        self.create(VPC % ("a", 1))
        lost = self.lose_answer(ACL, "aws_network_acl.a")
        self.assertEqual(self.candidates(), [lost])
        self.moto.reset()
        self.fails_with("[create-unconfirmed]", "plan")


if __name__ == "__main__":
    unittest.main()
