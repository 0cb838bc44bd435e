#!/usr/bin/env python3
# ctest-labels: aws terraform
"""The grammar of IAM policies agrees with moto's IAM, and `plan` and `check` apply it in both languages."""
import json
import random
import unittest

from aws_server import Server
from catalogue_objects import clients
from harness import ProjectCase, block

# For each element, the valid choices and the invalid ones. None leaves it out.
ELEMENTS = {
    "Sid": ([None, ""], ["same"]),
    "Effect": (["Allow", "Deny"], [None, "allow", "Permit"]),
    "Action": (["*", "s3:Get*", ["s3:*", "logs:PutLogEvents"]], [None, "s3.Get", ["s3::Get"], [["s3:*"]]]),
    "Resource": (["*", ["arn:aws:s3:::b/${aws:username}"]], [None, [], "/app/*", ["*", "bucket"]]),
    "NotResource": ([None], ["*"]),
    "Resources": ([None], ["*"]),
    "Condition": ([None, {"ForAnyValue:StringLike": {"a:b": "c"}}, {"BoolIfExists": {"a:b": "true"}}],
                  [{"StringEqual": {"a:b": "c"}}])}
SOURCES = {"main.tf": """
resource "aws_s3_bucket" "b" {}
resource "aws_iam_policy" "p" {
  policy = jsonencode({ Statement = [{ Effect = "Allow", Action = "s3.Get", Resource = aws_s3_bucket.b.arn }] })
}
""", "main.cue": """package estate
import "encoding/json"
import "pravo.dev/providers/hashicorp/aws"
$aws: aws.#Provider & {region: "eu-west-1"}
b: $aws.#Resource.aws_s3_bucket & {}
p: $aws.#Resource.aws_iam_policy & {
    policy: json.Marshal({Statement: [{Effect: "Allow", Action: "s3.Get", Resource: b.arn}]})
}
"""}


def statement(rng):
    chosen = {name: rng.choice(choices[rng.random() < 0.06]) for name, choices in ELEMENTS.items()}
    return {name: value for name, value in chosen.items() if value is not None}


class Policies(ProjectCase):
    providers = ("aws",)

    def test_generated_documents(self):
        rng = random.Random(1)
        documents = [json.dumps({"Version": "2012-10-17", "Statement": [statement(rng), statement(rng)]})
                     for _ in range(200)]
        for i, text in enumerate(documents):
            self.write({f"{i}.json": text,
                        f"{i}.tf": block(f'resource "aws_iam_policy" "p{i}"', f'policy = file("{i}.json")')})
        reported = {d["range"]["filename"] for d in self.json("check", "-fail-on=error", "-json")["diagnostics"]
                    if d["code"] == "apply-would-fail"}
        self.assertTrue(50 < len(reported) < 150, len(reported))
        iam = clients(self.enterContext(Server()).url)("iam")
        for i, text in enumerate(documents):
            try:
                iam.create_policy(PolicyName=f"p{i}", PolicyDocument=text)
                self.assertNotIn(f"{i}.tf", reported, text)
            except iam.exceptions.MalformedPolicyDocumentException:
                self.assertIn(f"{i}.tf", reported, text)

    def test_a_claim_holds_for_its_kind_of_policy(self):
        kinds = {"aws_iam_policy": ("policy", {"Resource": "*"}),
                 "aws_iam_role": ("assume_role_policy", {"Principal": "*"}),
                 "aws_s3_bucket_policy": ('bucket = "b"\n  policy', {"Principal": "*", "Resource": "arn:aws:s3:::b"})}
        for fault, refused in [({"Effect": "allow"}, {"aws_iam_policy"}), ({"Sid": "Same"}, {"aws_iam_policy"}),
                               ({"Sid": "a_b"}, {"aws_iam_policy", "aws_iam_role"}),
                               ({"Effect": "Permit"}, set(kinds))]:
            for kind, (argument, elements) in kinds.items():
                document = json.dumps({"Statement": [{"Effect": "Allow", "Action": "*"} | elements | fault] * 2})
                self.write(f"{kind}.tf", block(f'resource "{kind}" "p"', f"{argument} = jsonencode({document})"))
            self.assertEqual({d["range"]["filename"][:-3]
                              for d in self.json("check", "-fail-on=error", "-json")["diagnostics"]
                              if d["code"] == "apply-would-fail"}, refused, fault)

    def test_a_partly_unknown_document(self):
        self.environment |= {"AWS_ENDPOINT_URL": self.enterContext(Server()).url, "AWS_REGION": "eu-west-1",
                             "AWS_ACCESS_KEY_ID": "test", "AWS_SECRET_ACCESS_KEY": "test"}
        for name, text in SOURCES.items():
            self.fresh_directory()
            self.write(name, text)
            self.pravoc("init")
            for command, code in ("check", "[apply-would-fail]"), ("plan", "[malformed-policy]"):
                self.write(name, text)
                self.assertIn(code, self.pravoc(command, code=int(command == "check")).stderr)
                self.write(name, text.replace("s3.Get", "s3:Get"))
                self.assertNotIn(code, self.pravoc(command).stderr)


if __name__ == "__main__":
    unittest.main()
