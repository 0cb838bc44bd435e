#!/usr/bin/env python3
# ctest-labels: aws terraform
"""A rule, route or policy is drift exactly if no root manages it."""
import json
import unittest

import interrupted_network
import peers
from harness import block

POLICY = "policy = " + json.dumps(json.dumps({"Version": "2012-10-17", "Statement": [
    {"Effect": "Allow", "Action": "*", "Resource": "*"}]}))
PUBLIC = POLICY.replace(r'\"Action', r'\"Principal\": {\"AWS\": \"*\"}, \"Action')
IN_VPC = "vpc_id = aws_vpc.a.id"
PARENTS = {
    "vpc": ['cidr_block = "10.0.0.0/16"'], "internet_gateway": [IN_VPC], "security_group": [IN_VPC],
    "network_acl": [IN_VPC], "route_table": [IN_VPC], "iam_role": ['assume_role_policy = "{}"'], "iam_policy": [POLICY],
    "s3_bucket": [], "sns_topic": [], "secretsmanager_secret": [], "kms_key": [], "iam_user": ['name = "ci"'],
    "iam_group": ['name = "admins"']}
BUCKET = "bucket = local.id.s3_bucket"
GROUP = "security_group_id = local.id.security_group"
MEMBERS = [
    ("security_group_rule", GROUP, 'type = "ingress"', 'protocol = "6"', "from_port = 22", "to_port = 22",
     'cidr_blocks = ["0.0.0.0/0", "10.0.0.0/8"]'),
    ("security_group_rule", GROUP, 'type = "ingress"', 'protocol = "all"', "from_port = 0", "to_port = 65535",
     "self = true"),
    ("vpc_security_group_ingress_rule", GROUP, 'ip_protocol = "udp"', "from_port = 53", "to_port = 53",
     'cidr_ipv6 = "::/0"'),
    ("vpc_security_group_egress_rule", GROUP, 'ip_protocol = "-1"', 'cidr_ipv4 = "10.0.0.0/8"'),
    *[("network_acl_rule", "network_acl_id = local.id.network_acl", f"egress = {egress}", "rule_number = 5",
       'protocol = "-1"', 'rule_action = "allow"', 'cidr_block = "0.0.0.0/0"') for egress in ("true", "false")],
    ("route", "route_table_id = local.id.route_table", 'destination_cidr_block = "0.0.0.0/0"',
     "gateway_id = local.id.internet_gateway"),
    ("iam_role_policy_attachment", "role = local.id.iam_role", "policy_arn = local.id.iam_policy"),
    ("iam_role_policy", "role = local.id.iam_role", POLICY),
    *[(f"iam_{kind}_policy{suffix}", f"{kind} = local.id.iam_{kind}", line) for kind in ("user", "group")
      for suffix, line in (("", POLICY), ("_attachment", "policy_arn = local.id.iam_policy"))],
    ("iam_access_key", "user = local.id.iam_user"),
    ("iam_user_group_membership", "user = local.id.iam_user", "groups = [local.id.iam_group]"),
    ("s3_bucket_policy", BUCKET, PUBLIC),
    ("s3_bucket_acl", BUCKET, 'acl = "public-read"'),
    ("s3_bucket_cors_configuration", BUCKET,
     block("cors_rule", 'allowed_methods = ["GET"]', 'allowed_origins = ["*"]')),
    ("s3_bucket_website_configuration", BUCKET, block("index_document", 'suffix = "index.html"')),
    ("sns_topic_policy", "arn = local.id.sns_topic", PUBLIC),
    ("secretsmanager_secret_policy", "secret_arn = local.id.secretsmanager_secret", PUBLIC),
    ("kms_key_policy", "key_id = local.id.kms_key", PUBLIC)]
GAINED = {"security_group": ["egress", "ingress"], "network_acl": ["egress", "ingress"], "route_table": ["route"],
          "iam_role": ["inline_policy", "managed_policy_arns"],
          "s3_bucket": ["cors_rule", "grant", "policy", "website"],
          "sns_topic": ["policy"], "secretsmanager_secret": ["policy"], "kms_key": ["policy"]}
LISTED = {"iam_user": ["access_keys", "policy_arns", "policy_names"],
          "iam_group": ["policy_arns", "policy_names", "users"]}
GAINED |= LISTED


class Members(interrupted_network.OnSlowNetwork):
    providers = ()

    def setUp(self):
        super().setUp()
        mirror = peers.aws_5_mirror() or peers.skip("there is no mirror with hashicorp/aws 5")
        self.environment |= {"TF_CLI_ARGS_init": f"-plugin-dir={mirror}", "AWS_ENDPOINT_URL": self.moto.url}

    def found(self, *arguments, code):
        root, = self.json("drift", "-json", *arguments, code=code)["roots"]
        return {one["address"][4:-2]: sorted(one["attributes"]) for one in root["drift"]}

    def test_each_relation(self):
        ids = ", ".join(f"{name} = aws_{name}.a.id" for name in PARENTS)
        self.start("".join(block(f'resource "aws_{name}" "a"', *lines) for name, lines in PARENTS.items()) +
                   block('output "id"', f"value = {{ {ids} }}"))
        self.write("rules/main.tf", block('data "terraform_remote_state" "a"', 'backend = "local"',
                                          'config = { path = "../terraform.tfstate" }') +
                   block("locals", "id = data.terraform_remote_state.a.outputs.id") + "".join(
                       block(f'resource "aws_{name}" "r{i}"', *lines) for i, (name, *lines) in enumerate(MEMBERS)))
        self.pravoc("init", "./...")
        self.apply("./...")
        self.assertEqual(self.found(code=0), {})
        elsewhere = self.read("rules/terraform.tfstate").replace(":123456789012:", ":999999999999:")
        self.write("rules/terraform.tfstate", elsewhere)
        self.assertEqual(self.found(code=2)["iam_role"], GAINED["iam_role"], "a role of that name in another account")
        self.remove("rules/terraform.tfstate")
        self.assertEqual(self.found(code=2), GAINED)
        self.apply()
        self.assertEqual(self.found(code=2), GAINED)
        self.write("pravoc.hcl", block("drift", 'exclude = ["aws_s3_bucket.a.grant"]'))
        self.assertEqual(self.found(*(f"-exclude=aws_{name}.a" for name in GAINED if name != "s3_bucket"), code=2),
                         {"s3_bucket": ["cors_rule", "policy", "website"]})
        self.apply("-refresh-only")
        self.assertEqual(self.found(code=2), LISTED)
        self.says("drift", "+ users: ci", code=2)
        self.assertEqual(self.found(*(f"-exclude=aws_{name}.a.{attribute}" for name in LISTED
                                      for attribute in LISTED[name]), code=0), {})

    def test_a_private_bucket_becomes_public(self):
        self.start(block('resource "aws_s3_bucket" "a"', 'bucket = "kept-private"') +
                   block('resource "aws_s3_bucket_acl" "a"', "bucket = aws_s3_bucket.a.id", 'acl = "private"'))
        self.apply()
        self.assertEqual(self.found(code=0), {})
        self.client("s3").put_bucket_acl(Bucket="kept-private", ACL="public-read")
        self.assertEqual(self.found(code=2), {"s3_bucket": ["grant"]})

    def test_members_that_cannot_be_listed_are_a_warning(self):
        self.start(block('resource "aws_iam_user" "a"', 'name = "unlisted"'))
        self.apply()
        self.write("pravoc.hcl", block("preflight", 'timeout = "1ms"'))
        self.says("drift", "`aws_iam_user.a` was not checked", "[members-not-listed]", "drift in 0 of 1")
        self.assertNotIn("[members-not-listed]", self.says("drift -exclude=aws_iam_user.a"))

    def test_an_attribute_that_an_older_provider_did_not_store(self):
        self.start('resource "aws_cloudwatch_log_group" "a" {}\noutput "o" { value = aws_cloudwatch_log_group.a }')
        self.apply()
        state = self.state()
        state["outputs"]["o"]["value"]["arn"] = None
        attributes = state["resources"][0]["instances"][0]["attributes"]
        attributes["arn"] = None
        self.write("terraform.tfstate", json.dumps(state))
        self.assertEqual(self.found(code=2), {"cloudwatch_log_group": ["arn"]})
        del attributes["arn"]
        self.write("terraform.tfstate", json.dumps(state))
        self.assertEqual(self.found(code=0), {})


if __name__ == "__main__":
    unittest.main()
