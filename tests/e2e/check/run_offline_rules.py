#!/usr/bin/env python3
"""`check` and the editor apply the pre-flight rules that need no request."""
import ipaddress
import random
import unittest

from harness import ProjectCase, block
from lsp_client import Client

VPCS = block('resource "aws_vpc" "v"', "count = 2", 'cidr_block = "10.0.0.0/16"')
BUCKET = 'resource "aws_s3_bucket" "b" {}\n'
RULES = 'resource "aws_lb_listener" "l" {}\n' + block(
    'resource "aws_lb_listener_rule" "r"', "for_each = { shop = 40, blog = 40 }",
    "listener_arn = aws_lb_listener.l.arn", "priority = each.value")


def subnet(name, vpc, cidr, *more):
    return block(f'resource "aws_subnet" "{name}"', f"vpc_id = {vpc}", f'cidr_block = "{cidr}"', *more)


def policy(expression):
    return BUCKET + block('resource "aws_iam_policy" "p"', f"policy = {expression}")


class OfflineRules(ProjectCase):
    def found(self, text, others=None):
        self.write({"main.tf": text} | (others or {}))
        return [d["summary"] for d in self.json("check", "-fail-on=error", "-json")["diagnostics"]
                if d["code"] == "apply-would-fail"]

    def test_a_repeated_priority(self):
        self.assertIn('priority `40` conflicts with `aws_lb_listener_rule.r["blog"]`', self.found(RULES)[0])
        with Client(self.path) as editor:
            editor.open("main.tf")
            self.assertIn("apply-would-fail", str(editor.codes()))
            editor.replace("main.tf", "blog = 40", "blog = 50")
            self.assertNotIn("apply-would-fail", str(editor.codes()))
        for setting in 'skip = ["listener-rule-priority"]', 'mode = "off"':
            self.assertEqual(self.found(RULES, {"pravoc.hcl": block("preflight", setting)}), [])

    def test_subnets_overlap_only_within_one_vpc(self):
        rng = random.Random(1)
        ways = ["aws_vpc.v[%d].id", "local.all[%d].id", "module.m[%d].id", 'true ? aws_vpc.v[%d].id : "a"',
                "local.named.v%d"]
        shared = VPCS + block('module "m"', 'source = "./m"', "count = 2", "vpc = aws_vpc.v[count.index]") + block(
            "locals", "all = aws_vpc.v", "named = { v0 = aws_vpc.v[0].id, v1 = aws_vpc.v[1].id }")
        self.write("m/main.tf", 'variable "vpc" {}\noutput "id" { value = var.vpc.id }\n')
        for _ in range(40):
            chosen = [(rng.randrange(2),
                       ipaddress.ip_network(f"10.0.{rng.randrange(6)}.0/{rng.randint(22, 25)}", False))
                      for _ in range(5)]
            text = "".join(subnet(f"s{i}", rng.choice(ways) % vpc, cidr) for i, (vpc, cidr) in enumerate(chosen))
            wanted = [f"aws_subnet.s{i}" for i, (vpc, cidr) in enumerate(chosen)
                      if any(vpc == other and cidr.overlaps(earlier) for other, earlier in chosen[:i])]
            self.assertEqual([one.split("(in `")[1].split("`")[0] for one in self.found(shared + text)], wanted, text)

    def test_too_many_values_get_a_note(self):
        for count in 5000, 5001:
            self.write("main.tf", block('resource "aws_lb_listener_rule" "r"', f"count = {count}",
                                        'listener_arn = "l${count.index}"', "priority = 1"))
            self.assertEqual("[evaluation-incomplete]" in self.pravoc("check", "-all").stderr, count > 5000)

    def test_what_proves_no_conflict(self):
        first = VPCS + 'variable "n" {}\n' + subnet("a", "aws_vpc.v[0].id", "10.0.1.0/24")
        for vpc, line in (("aws_vpc.v[var.n].id", ""), ("aws_vpc.v[0].id", "count = var.n"),
                          ("aws_vpc.v[0].id", "lifecycle { ignore_changes = [cidr_block] }"),
                          ('true ? "${aws_vpc.v[count.index].id}-" : ""', "count = 2"),
                          ("element(aws_vpc.v[*].id, count.index)", "count = 2")):
            self.assertEqual(self.found(first + subnet("b", vpc, "10.0.1.0/24", line)), [], vpc)

    def test_a_range_outside_its_vpc(self):
        text = VPCS + subnet("a", "aws_vpc.v[0].id", "10.1.0.0/24")
        self.assertIn("is outside the network", self.found(text)[0])
        self.assertEqual(self.found(text + 'resource "aws_vpc_ipv4_cidr_block_association" "more" {}\n'), [])
        self.assertIn("prefix length", self.found(subnet("a", '"vpc-1"', "10.1.0.0/29"))[0])

    def test_the_known_parts_of_a_policy(self):
        statement = '{ "Effect": "Allow", "Action": "s3.Get", "Resource": "${aws_s3_bucket.b.arn}/*" }'
        document = block('data "aws_iam_policy_document" "d"',
                         block("statement", 'actions = ["s3.Get"]', "resources = [aws_s3_bucket.b.arn]"))
        for text in (policy(f"jsonencode({{ Statement = [{statement}] }})"),
                     policy(f'<<E\n{{ "Statement": {statement} }}\nE'),
                     policy("local.p") + document + "locals { p = data.aws_iam_policy_document.d.json }\n"):
            self.assertIn("the action `s3.Get`", self.found(text)[0])
            self.assertEqual(self.found(text.replace("s3.Get", "s3:Get")), [])
        self.assertEqual(len(self.found(text + block('resource "aws_iam_policy" "second"', "policy = local.p"))), 1)

    def test_the_elements_depend_on_the_use(self):
        uses = {("aws_iam_policy", "policy"): 'Resource = "*"',
                ("aws_iam_role", "assume_role_policy"): 'Principal = { AWS = "1" }',
                ("aws_s3_bucket_policy", "policy"): 'Resource = "*", Principal = "*"'}
        for (kind, argument), valid in uses.items():
            for elements in uses.values():
                document = f'jsonencode({{ Statement = {{ Effect = "Deny", Action = "*", {elements} }} }})'
                found = self.found(block(f'resource "{kind}" "a"', f"{argument} = {document}"))
                self.assertEqual(found == [], elements == valid, (kind, found))

    def test_no_secret_is_quoted(self):
        for name, line in ("plain", "sensitive = true"), ("password", ""):
            for resource in '"*"', "aws_s3_bucket.b.arn":
                text = block(f'variable "{name}"', line) + policy(
                    f'jsonencode({{ Statement = {{ Effect = "Allow", Action = var.{name}, Resource = {resource} }} }})')
                finding, = self.found(text, {"terraform.tfvars": f'{name} = "canary"'})
                self.assertNotIn("canary", finding)


if __name__ == "__main__":
    unittest.main()
