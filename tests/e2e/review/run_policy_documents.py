#!/usr/bin/env python3
# ctest-labels: terraform
"""A sensitive value that the AWS provider puts into a document, and that a data source reads back."""
import unittest

import aws_server
from harness import ProjectCase, block

DOCUMENT = block('data "aws_iam_policy_document" "trust"', block(
    "statement", 'actions = ["sts:AssumeRole"]', block("principals", 'type = "AWS"', 'identifiers = ["*"]'),
    block("condition", 'test = "StringEquals"', 'variable = "sts:ExternalId"', 'values = [sensitive("marmot-id")]')))
ROLE = block('resource "aws_iam_role" "r"', 'name = "r"',
             "assume_role_policy = data.aws_iam_policy_document.trust.json")
READER = block('data "aws_iam_role" "r"', "name = aws_iam_role.r.name") + block(
    'output "o"', "value = data.aws_iam_role.r.assume_role_policy")


class PolicyDocuments(ProjectCase):
    providers = ("aws",)

    def test_only_the_secret_is_hidden(self):
        self.environment["AWS_ENDPOINT_URL"] = self.enterContext(aws_server.Server()).url
        self.write("aws.tf", block('provider "aws"', 'region = "eu-west-1"', 'access_key = "x"', 'secret_key = "x"'))
        self.pravoc("init")
        for text in (DOCUMENT + ROLE, DOCUMENT + ROLE + READER, ""):
            self.write(text)
            for command in ("plan -out=saved", "show -markdown saved"):
                self.assertNotIn("marmot", self.says(command, "sts:AssumeRole"))
            self.assertNotIn("marmot", self.says("apply saved"))


if __name__ == "__main__":
    unittest.main()
