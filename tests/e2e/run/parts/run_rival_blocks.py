#!/usr/bin/env python3
"""`check` reports two blocks that undo each other, and no pair that may agree."""
import unittest

from harness import ProjectCase, block
from parts import ROLE, resource

SSH = block("ingress", "from_port = 22", "to_port = 22", 'protocol = "tcp"', 'cidr_blocks = ["10.1.0.0/16"]')
NO_RULES = block('dynamic "ingress"', "for_each = []", SSH.replace("ingress", "content"))
POLICY = resource("aws_iam_policy.a", "policy = var.text") + block('variable "text"', "type = string")
ADMIN = '"arn:aws:iam::aws:policy/AdministratorAccess"'
IN_GROUP = 'resource_group_name = "main"'


def rules(*lines, port=5432, of="a"):
    return resource("aws_security_group.a", *lines) + resource("aws_security_group.b") + resource(
        "aws_security_group_rule.a", f"security_group_id = aws_security_group.{of}.id", 'type = "ingress"',
        f"from_port = {port}", f"to_port = {port}", 'protocol = "tcp"', 'cidr_blocks = ["10.1.0.0/16"]')


def attached(listed, role="name"):
    return POLICY + ROLE.replace('name = "orders"', f'name = "orders"\n  managed_policy_arns = {listed}') + resource(
        "aws_iam_role_policy_attachment.a", f"role = aws_iam_role.a.{role}", "policy_arn = aws_iam_policy.a.arn")


def binding(role="viewer", member="b", *more):
    return resource("google_project_iam_binding.a", 'project = "p"', 'role = "roles/viewer"',
                    'members = ["user:a@example.com"]') + resource(
        "google_project_iam_member.a", 'project = "p"', f'role = "roles/{role}"',
        f'member = "user:{member}@example.com"', *more)


def notifications(second):
    return "".join(resource(f"aws_s3_bucket_notification.{name}", f'bucket = "{bucket}"', block(
        "queue", 'events = ["s3:ObjectCreated:*"]', f'queue_arn = "arn:aws:sqs:eu-west-1:1:{name}"'))
        for name, bucket in (("a", "uploads"), ("b", second)))


def routes(*more):
    hop = ('address_prefix = "10.0.0.0/8"', 'next_hop_type = "None"')
    return resource("azurerm_route_table.a", 'name = "Main"', 'location = "x"', IN_GROUP, *more) + resource(
        "azurerm_route.a", 'name = "two"', IN_GROUP, 'route_table_name = "main"', *hop)


RIVALS = [rules(SSH), rules("ingress = []"), attached(f"[{ADMIN}]"), attached("[]", role="id"), binding(),
          notifications("uploads"), routes(block("route", 'name = "one"', 'address_prefix = "0.0.0.0/0"',
                                                 'next_hop_type = "None"')),
          POLICY + resource("aws_iam_policy_attachment.a", "count = 2", 'name = "a"', 'roles = ["r${count.index}"]',
                            "policy_arn = aws_iam_policy.a.arn")]
PEACEFUL = [rules(), rules(NO_RULES), rules(SSH, port=22), rules(SSH, of="b"), rules(SSH.replace("ingress", "egress")),
            rules(SSH, "lifecycle { ignore_changes = [ingress] }"), attached("[aws_iam_policy.a.arn]"),
            attached("null"), binding("editor"), binding(member="A"), notifications("other"), routes(),
            binding("viewer", "b", block("condition", 'title = "until May"', 'expression = "true"')),
            rules(SSH, "provider = aws.other") + block('provider "aws"', 'alias = "other"')]


class Rivals(ProjectCase):
    def check(self, text, code):
        self.write(text)
        return self.says("check -fail-on=mistake", code=code)

    def test_rivals(self):
        for text in RIVALS:
            with self.subTest(text):
                self.assertIn("[rival-blocks]", self.check(text, 1))

    def test_blocks_that_may_agree(self):
        for text in PEACEFUL:
            with self.subTest(text):
                self.check(text, 0)

    def test_through_a_module(self):
        self.write("group/main.tf", resource("aws_security_group.a", SSH) +
                   block('output "id"', "value = aws_security_group.a.id"))
        text = block('module "group"', 'source = "./group"')
        text += rules().replace("aws_security_group.a.id", "module.group.id")
        self.assertIn("`module.group.aws_security_group.a` removes", " ".join(self.check(text, 1).split()))
        text = text.replace('source = "./group"', 'source = "./group"\n  for_each = toset(["x"])').replace(
            "security_group_id = module.group.id", "for_each = module.group\n  security_group_id = each.value.id")
        self.assertIn('`module.group["x"].aws_security_group.a` removes', " ".join(self.check(text, 1).split()))


if __name__ == "__main__":
    unittest.main()
