#!/usr/bin/env python3
# ctest-labels: terraform
"""Objects without a name move to another root under other block names, with the real AWS provider."""
import unittest

import aws_server
from harness import block
from roots import Roots

PROVIDER = block('provider "aws"', 'region = "eu-west-1"', 'access_key = "x"', 'secret_key = "x"')


def network(name, cidr="10.0.0.0/16"):
    """Only its tags tell one route table from the other."""
    parent = f"vpc_id = aws_vpc.{name}.id"
    return block(f'resource "aws_vpc" "{name}"', f'cidr_block = "{cidr}"') + block(
        f'resource "aws_default_route_table" "{name}"',
        f"default_route_table_id = aws_vpc.{name}.default_route_table_id") + "".join(
        block(f'resource "aws_route_table" "{name}_{tier}"', parent, f'tags = {{ Tier = "{tier}" }}')
        for tier in ("public", "private"))


def key(name):
    return block(f'resource "aws_kms_key" "{name}"', 'description = "orders"')


class UnnamedMoves(Roots):
    providers = ("aws",)

    def ids(self, root):
        return sorted(resource["values"]["id"]
                      for resource in self.json("show", "-json", cwd=root)["values"]["root_module"]["resources"])

    def start(self, text):
        self.environment["AWS_ENDPOINT_URL"] = self.enterContext(aws_server.Server()).url
        self.write({"old/aws.tf": PROVIDER, "new/aws.tf": PROVIDER, "old/main.tf": text})
        self.pravoc("init", "./...")
        self.apply("old")
        return self.ids("old")

    def test_what_no_import_can_move(self):
        """Two keys look alike, and only the create of an access key returns its secret."""
        user = block('resource "aws_iam_user" "ci"', 'name = "ci"')
        access = block('resource "aws_iam_access_key" "ci"', 'user = "ci"', "%s")
        self.start(key("a") + key("b") + user + access % "depends_on = [aws_iam_user.ci]")
        self.write({"old/main.tf": user, "new/main.tf": key("one") + key("two") + access % ""})
        errors = [f"error: this plan destroys `aws_{name}`" for name in ("kms_key.a", "kms_key.b", "iam_access_key.ci")]
        self.assertNotIn("import {", self.says("plan ./...", "as an output", "one of `aws_kms_key.", *errors, code=1))
        known = self.json("show", "-json", cwd="old")["values"]["root_module"]["resources"][0]["values"]
        self.write({"old/main.tf": key("a") + key("b") + user + block(
            "removed", "from = aws_iam_access_key.ci", "lifecycle { destroy = false }"),
            "new/main.tf": access % "" + block("import", "to = aws_iam_access_key.ci", f'id = "{known["id"]}"')})
        self.assertNotIn(known["secret"], self.says("plan ./...", "without its `secret` [import-missing]", code=1))
        self.says("plan -allow-destroy=aws_iam_access_key.ci ./...", "Imports: 1. To forget: 1.")

    def test_types_whose_import_takes_more_than_the_id(self):
        def rule(name, *arguments):
            return block(f'resource "aws_security_group_rule" "{name}"', "security_group_id = aws_security_group.a.id",
                         *arguments)
        web = 'type = "ingress"', 'protocol = "tcp"', "from_port = 80", "to_port = 80"
        text = "".join([
            block('resource "aws_security_group" "a"', 'name = "a"'),
            block('resource "aws_security_group" "b"', 'name = "b"'),
            rule("ranges", *web, 'cidr_blocks = ["10.0.0.0/16", "10.1.0.0/16"]'),
            rule("group", *web, "source_security_group_id = aws_security_group.b.id"),
            rule("own", 'type = "egress"', 'protocol = "-1"', "from_port = 0", "to_port = 0", "self = true")])
        hidden = rule("hidden", *web, 'cidr_blocks = [sensitive("10.77.0.0/16")]')
        self.start(text + hidden)
        self.write({"old/main.tf": "", "new/main.tf": text + hidden})
        said = self.says("plan -generate-moves-out=moves.tf ./...", "has the proposed moves")
        self.assertNotIn("10.77.", said + self.read("new/moves.tf"))
        self.says("plan ./...", "Imports: 5. To forget: 5.")

    def test_a_network_and_a_key(self):
        before = self.start(network("main") + key("main"))

        self.write("new/main.tf", network("shared") + block(
            "import", "to = aws_vpc.shared", f'id = "{before[-1]}"'))
        self.says("plan -strict ./...", "`aws_vpc.shared` of the root `new` are one object", "[managed-twice]")

        # The route tables of another network are other objects, although their arguments are equal.
        self.write({"old/main.tf": key("main"), "new/main.tf": network("shared", "10.1.0.0/16")})
        self.assertNotIn("import {", self.says("plan -strict ./..."))

        self.write({"old/main.tf": "", "new/main.tf": network("shared") + key("orders")})
        self.says("apply -auto-approve ./...", "warning: this plan destroys `aws_vpc.main`",
                  "error: this plan destroys `aws_kms_key.main`", "[move-missing]", code=1)
        self.pravoc("plan", "-generate-moves-out=moves.tf", "./...")
        self.says("apply -strict -auto-approve ./...", "0 added, 0 changed, 0 destroyed, 5 imported", "5 forgotten")
        self.assertEqual(self.ids("new"), before)


if __name__ == "__main__":
    unittest.main()
