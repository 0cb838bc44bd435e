#!/usr/bin/env python3
"""The fixed limits of the clouds: `check` accepts the last valid value, and reports the first invalid one."""
import json
import re
import unittest

import peers
from harness import ProjectCase

POLICY = {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "s3:GetObject", "Resource": "*"}]}


def policy(size, sid="a", **elements):
    """An indented document with this many characters apart from its white space."""
    def text(padding):
        statement = POLICY["Statement"][0] | elements | {"Sid": sid + "a" * padding}
        return json.dumps(POLICY | {"Statement": [statement]}, indent=8, ensure_ascii=False)
    return text(size - len(re.sub(r"\s", "", text(0))))


def sized(size):
    return "a" * size, "a" * (size + 1)


def sized_policy(size, **elements):
    return policy(size, **elements), policy(size + 1, **elements)


def variables(values):
    return [{"variables": values}]


# The type, the argument, a valid and an invalid value, and the other arguments that the rule reads.
LIMITS = {
    "security-group-text": ("aws_security_group", "description", "Jump host (SSH), port 22", "Jump host — SSH"),
    "waf-description": ("aws_wafv2_web_acl", "description", "Rules for a/b, c", "Rules (public)"),
    "tag-text": ("aws_iam_role", "tags", {"Owner": "Zoë a@b.c", "n": 1, "none": None}, {"Owner": "a, b"}),
    "policy-text": ("aws_iam_policy", "policy", policy(200, Resource="arn:é"), policy(200, Resource="arn:—")),
    "database-name": ("aws_rds_cluster", "database_name", "my_app", "my-app"),
    "lambda-reserved-variable": ("aws_lambda_function", "environment", variables({"MY_AWS_REGION": "a"}),
                                 variables({"A": "a", "AWS_REGION": "a"})),
    "managed-policy-size": ("aws_iam_policy", "policy", *sized_policy(6144)),
    "role-policy-size": ("aws_iam_role_policy", "policy", *sized_policy(10240)),
    "group-policy-size": ("aws_iam_group_policy", "policy", *sized_policy(5120)),
    "user-policy-size": ("aws_iam_user_policy", "policy", *sized_policy(2048)),
    "bucket-policy-size": ("aws_s3_bucket_policy", "policy", *sized_policy(20480, Principal="*")),
    "lambda-description-size": ("aws_lambda_function", "description", *sized(256)),
    "lambda-environment-size": ("aws_lambda_function", "environment",
                                *(variables({"A": text}) for text in sized(4095))),
    "parameter-size": ("aws_ssm_parameter", "insecure_value", *sized(8192)),
    "standard-parameter-size": ("aws_ssm_parameter", "insecure_value", *sized(4096), {"tier": "Standard"}),
    "launch-template-user-data-size": ("aws_launch_template", "user_data", *sized(21848)),
    "txt-string-size": ("aws_route53_record", "records", ["a" * 255 + '""' + "a" * 255], ["a" * 256], {"type": "TXT"}),
    "google-label-text": ("google_storage_bucket", "labels", {"cost_centre": "größe-1"}, {"team": "Platform"}),
    "google-identity-pool-display-name": ("google_iam_workload_identity_pool", "display_name", *sized(32)),
    "google-service-account-display-name": ("google_service_account", "display_name", *sized(100)),
    "google-connector-name": ("google_vpc_access_connector", "name", *sized(25)),
    "windows-computer-name": ("azurerm_windows_virtual_machine", "name", *sized(15)),
}


class FixedLimits(ProjectCase):
    def refused(self, kind, arguments):
        self.write("main.tf.json", json.dumps({"resource": {kind: {"a": arguments}}}))
        return [d for d in self.json("check", "-fail-on=error", "-json")["diagnostics"]
                if d["code"] == "apply-would-fail"]

    def test_each_rule_is_tried(self):
        catalogues = (peers.SOURCE / "frontend/settings/catalogue").glob("*.limits.hcl")
        self.assertEqual({name for path in catalogues for name in re.findall(r'must_hold "(.*)"', path.read_text())},
                         set(LIMITS))

    def test_both_sides_of_each_limit(self):
        for rule, (kind, argument, valid, invalid, *others) in LIMITS.items():
            with self.subTest(rule):
                self.assertEqual(self.refused(kind, dict(*others) | {argument: valid}), [])
                finding, = self.refused(kind, dict(*others) | {argument: invalid})
                self.assertEqual(finding["class"], "failure")
                self.assertRegex(finding["summary"], "accepts|at most|refuses")

    def test_an_inline_rule(self):
        self.write('resource "aws_security_group" "a" {\n  ingress {\n    description = "ALB -> app"\n  }\n}\n')
        self.says("check -fail-on=failure", "EC2 accepts only", code=1)

    def test_another_argument_lifts_a_limit(self):
        self.assertEqual(self.refused("azurerm_windows_virtual_machine", {"name": "a" * 16, "computer_name": "a"}), [])
        self.assertEqual(self.refused("aws_route53_record", {"type": "CNAME", "records": ["a" * 256]}), [])

    def test_a_repeated_text_is_judged_by_each_instance_and_rule(self):
        records = {"a": ["CNAME", "a" * 256], "b": ["TXT", "a"], "c": ["TXT", "a" * 256], "d": ["TXT", "a"]}
        finding, = self.refused("aws_route53_record",
                                {"for_each": records, "type": "${each.value[0]}", "records": ["${each.value[1]}"]})
        self.assertIn('aws_route53_record.a["c"]', finding["summary"])
        self.write('resource "aws_ssm_parameter" "a" {\n  tier = "Standard"\n  value = "%s"\n}\n' % ("a" * 256))
        self.assertEqual(len(self.refused("aws_route53_record", {"type": "TXT", "records": ["a" * 256]})), 1)

    def test_a_policy_that_is_not_json(self):
        finding, = self.refused("aws_iam_policy", {"policy": json.dumps(POLICY, indent=1)[:-2] + ",\n}"})
        self.assertIn("it is not JSON", finding["summary"])
        repeated_key = '{"Version": "2012-10-17",' + json.dumps(POLICY)[1:]
        self.assertEqual(self.refused("aws_iam_policy", {"policy": repeated_key}), [])

    def test_no_secret_is_quoted(self):
        self.write({"secret.tf": 'variable "a" { sensitive = true }\n',
                    "terraform.tfvars": f'a = "{"canary" * 2000}"\n'})
        self.assertNotIn("canary", str(self.refused("aws_ssm_parameter", {"value": "${var.a}"})[0]))


if __name__ == "__main__":
    unittest.main()
