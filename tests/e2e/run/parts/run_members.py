#!/usr/bin/env python3
# ctest-labels: terraform
"""A plan removes no member that another block declares, or that the configuration never listed."""
import json
import unittest

import parts
from harness import block
from parts import resource

SSH = block("ingress", "from_port = 22", "to_port = 22", 'protocol = "tcp"', 'cidr_blocks = ["10.1.0.0/16"]')
RULE = resource("aws_vpc_security_group_ingress_rule.app", "security_group_id = aws_security_group.a.id",
                "from_port = 5432", "to_port = 5432", 'ip_protocol = "tcp"', 'cidr_ipv4 = "10.2.0.0/16"')


def group(*lines):
    return resource("aws_security_group.a", 'name = "database"', *lines)


class Members(parts.OnServers):
    providers = ("aws",)

    def setUp(self):
        super().setUp()
        self.use_moto()
        self.iam = self.client("iam")
        self.shared = self.iam.create_policy(PolicyName="shared", PolicyDocument=json.loads(parts.policy("*")))[
            "Policy"]["Arn"]
        for name in "trial", "production":
            self.iam.create_role(RoleName=name, AssumeRolePolicyDocument="{}")
        self.iam.attach_role_policy(RoleName="production", PolicyArn=self.shared)

    def is_attached(self):
        return bool(self.iam.list_attached_role_policies(RoleName="production")["AttachedPolicies"])

    def test_inline_rules_and_a_separate_one(self):
        older = resource("aws_security_group_rule.app", "security_group_id = aws_security_group.a.id",
                         'type = "ingress"', "from_port = 80", "to_port = 80", 'protocol = "tcp"',
                         'cidr_blocks = ["10.2.0.0/16"]')
        self.start(group(SSH) + RULE + older)
        refusal = self.refused("declared-member-removed", "plan", "-allow-destroy=aws_security_group.a")
        self.assertIn("_rule.app", refusal.stderr)
        self.refused("declared-member-removed", "plan", "-target=aws_security_group.a")
        self.write(group(SSH) + older)
        self.refused("declared-member-removed", "plan")
        self.write(group(SSH))
        self.says("plan", "1 to change, 2 to destroy")

    def test_a_rule_that_moves_inline_is_not_destroyed(self):
        out = resource("aws_vpc_security_group_egress_rule.all", "security_group_id = aws_security_group.a.id",
                       'ip_protocol = "-1"', 'cidr_ipv4 = "0.0.0.0/0"')
        postgres = SSH.replace("22", "5432").replace("10.1.", "10.2.")
        egress = block("egress", "from_port = 0", "to_port = 0", 'protocol = "-1"', 'cidr_blocks = ["0.0.0.0/0"]')
        self.start(group() + RULE + out)
        self.write(group(postgres) + out)
        self.assertIn("destroy = false", self.refused("declared-member-removed", "plan").stderr)
        self.write(group(egress) + RULE)
        self.refused("declared-member-removed", "plan")
        for unclaimed in group(), group(postgres, "lifecycle { ignore_changes = [ingress] }"), group(
                block('dynamic "ingress"', "for_each = []", postgres.replace("ingress", "content"))):
            self.write(unclaimed + out)
            self.says("plan", "1 to destroy")

    def test_exclusive_rules_of_a_security_group(self):
        def exclusive(ids):
            return resource("aws_vpc_security_group_rules_exclusive.a", "security_group_id = aws_security_group.a.id",
                            f"ingress_rule_ids = {ids}", "egress_rule_ids = []")
        base = resource("aws_vpc.a", 'cidr_block = "10.0.0.0/16"') + group("vpc_id = aws_vpc.a.id") + RULE
        self.write(base + exclusive("[]"))
        self.pravoc("init")
        self.refused("declared-member-removed", "plan")
        self.start(base)
        self.write(base + exclusive("[]"))
        self.refused("declared-member-removed", "plan")
        self.write(base + exclusive("[for rule in [aws_vpc_security_group_ingress_rule.app] : rule.id]"))
        self.apply()
        self.write(base + exclusive("[]"))
        self.refused("declared-member-removed", "plan")
        self.write(base.replace(RULE, "") + exclusive("[]"))
        self.says("plan", "1 to destroy")

    def test_a_create_whose_next_update_would_remove_members(self):
        self.iam.create_group(GroupName="team")
        self.iam.create_user(UserName="theirs")
        self.iam.add_user_to_group(GroupName="team", UserName="theirs")
        text = resource("aws_iam_policy_attachment.a", 'name = "a"', 'roles = ["trial"]',
                        f'policy_arn = "{self.shared}"')
        text += resource("aws_iam_group_membership.a", 'name = "a"', 'group = "team"', "users = []")
        self.write(text)
        self.pravoc("init")
        self.says("plan", "role production attached", "group team user theirs", code=1)
        self.write(text.replace('"trial"', '"trial", "production"').replace("[]", '["theirs"]'))
        self.pravoc("plan", "-strict")

    def test_an_import_keeps_the_rules_that_it_finds(self):
        ec2 = self.client("ec2")
        made = ec2.create_security_group(GroupName="database", Description="Managed by Terraform")["GroupId"]
        ec2.authorize_security_group_ingress(GroupId=made, IpProtocol="tcp", FromPort=22, ToPort=22,
                                             CidrIp="10.1.0.0/16")
        imported = block("import", "to = aws_security_group.a", f'id = "{made}"')
        self.write(group("ingress = []") + imported)
        self.pravoc("init")
        self.assertIn("10.1.0.0/16 tcp 22 22", self.refused("unlisted-member-removed", "plan").stderr)
        self.assertNotIn("warning", self.says("plan -allow-destroy=aws_security_group.a", "1 to change"))
        self.write(group(SSH) + imported)
        self.pravoc("plan", "-strict")

    def test_a_destroy_detaches_only_what_was_listed(self):
        text = resource("aws_iam_policy_attachment.a", 'name = "a"', 'roles = ["trial"]',
                        f'policy_arn = "{self.shared}"', "lifecycle { ignore_changes = [roles] }")
        self.start(text)
        self.apply()  # which stores the other role
        self.write("")
        self.assertIn("role production", self.refused("unlisted-member-removed", "plan", "-preflight=off").stderr)
        self.write(text.replace("lifecycle { ignore_changes = [roles] }", ""))
        self.apply()
        self.assertFalse(self.is_attached(), "an update shows the removal, and corrects drift")
        self.pravoc("destroy", "-auto-approve")

    def test_a_create_of_an_exclusive_attachment(self):
        def exclusive(policies):
            return resource("aws_iam_role_policy_attachments_exclusive.a", 'role_name = "production"',
                            f"policy_arns = [{policies}]")
        self.write(exclusive(""))
        self.pravoc("init")
        self.assertIn(self.shared, self.refused("unlisted-member-removed", "plan").stderr)
        self.write(exclusive("aws_iam_policy.a.arn") + resource("aws_iam_policy.a", "policy = " + parts.policy("*")))
        self.says("apply -auto-approve", "[unlisted-member-removed]", code=1)
        self.assertTrue(self.is_attached())
        self.write(exclusive(f'"{self.shared}"'))
        self.pravoc("plan", "-strict")
        self.write(exclusive(""))
        self.apply("-allow-destroy=aws_iam_role_policy_attachments_exclusive.a")
        self.assertFalse(self.is_attached())

    def test_two_creates_of_one_new_buckets_notifications(self):
        def notification(name, bucket, line):
            return resource(f"aws_s3_bucket_notification.{name}", f"bucket = aws_s3_bucket.{bucket}", line)
        queue = block("queue", 'queue_arn = "arn:aws:sqs:eu-west-1:123456789012:a"', 'events = ["s3:ObjectRemoved:*"]')
        for name in 'bucket = "uploads"', 'bucket_prefix = "uploads"':
            text = resource("aws_s3_bucket.a", name) + resource("aws_s3_bucket.b", 'bucket_prefix = "other"')
            text += notification("events", "a.id", "eventbridge = true")
            self.write(text + notification("queue", "a.bucket", queue))
            self.pravoc("init")
            self.assertIn("[rival-blocks]", self.says("check", code=None))
            self.refused("declared-member-removed", "plan")
            self.write(text + notification("queue", "b.bucket", queue))
            self.pravoc("plan")

    def test_a_create_of_a_buckets_notifications(self):
        s3 = self.client("s3")
        s3.create_bucket(Bucket="uploads", CreateBucketConfiguration={"LocationConstraint": "eu-west-1"})
        self.write(resource("aws_s3_bucket_notification.a", 'bucket = "uploads"', "eventbridge = true"))
        self.pravoc("init")
        self.pravoc("plan", "-strict")
        s3.put_bucket_notification_configuration(Bucket="uploads", NotificationConfiguration={"QueueConfigurations": [
            {"QueueArn": "arn:aws:sqs:eu-west-1:123456789012:theirs", "Events": ["s3:ObjectCreated:*"]}]})
        self.write(resource("aws_s3_bucket_notification.a", 'bucket = "uploads"', block(
            "queue", 'queue_arn = "arn:aws:sqs:eu-west-1:123456789012:theirs"', 'events = ["s3:ObjectRemoved:*"]')))
        self.assertIn(":theirs", self.refused("unlisted-member-removed", "plan").stderr)


if __name__ == "__main__":
    unittest.main()
