#!/usr/bin/env python3
# ctest-labels: terraform
"""The place of a secret's unmarked copy in a real provider's set of blocks, in both languages."""
import json
import unittest

import aws_server
from harness import ProjectCase

PROVIDER = {"region": "eu-west-1", "access_key": "x", "secret_key": "x"}


def resources(secret):
    return {"aws_ssm_parameter": {"name": "app", "type": "SecureString", "value": secret},
            "aws_db_parameter_group": {"name": "app", "family": "postgres16", "parameter": [
                {"name": secret, "value": "1"}, {"name": "middle", "value": "2"}]}}


class SetBlocks(ProjectCase):
    providers = ("aws",)

    def check_places(self):
        self.environment["AWS_ENDPOINT_URL"] = self.enterContext(aws_server.Server()).url
        self.pravoc("init")
        self.pravoc("plan", "-out=saved")
        self.says("show -markdown saved", ".parameter[*].name`")
        self.pravoc("apply", "saved")
        for file in (["saved"], []):
            secrets = self.json("audit", "-json", *file)["secrets"]
            self.assertEqual([each["path"] for each in secrets if each["reason"] == "copy"], [".parameter[*].name"])

    def test_the_terraform_language(self):
        blocks = {kind: {"r": body} for kind, body in resources("a-marmot-glacier").items()}
        self.write("main.tf.json", json.dumps({"provider": {"aws": PROVIDER}, "resource": blocks}))
        self.check_places()

    def test_a_specification(self):
        fields = "".join(f"{kind}: $aws.#Resource.{kind} & {json.dumps(body)}\n"
                         for kind, body in resources("z-marmot-glacier").items())
        self.write("main.cue", 'package app\nimport "pravo.dev/providers/hashicorp/aws"\n'
                   f"$aws: aws.#Provider & {json.dumps(PROVIDER)}\n{fields}")
        self.check_places()


if __name__ == "__main__":
    unittest.main()
