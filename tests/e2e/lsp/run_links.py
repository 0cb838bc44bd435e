#!/usr/bin/env python3
"""Types and arguments link to their documentation, and diagnostics to their explanation."""
import os
import pathlib
import tempfile
import unittest
from unittest import mock

from sample_workspace import WorkspaceTest

ROLE = 'resource "aws_iam_role" "a" {\n  path = "/"\n}\ndata "aws_region" "r" {}\n'
LOCK = 'provider "registry.terraform.io/hashicorp/aws" {\n  version = "5.100.0"\n}\n'


class Links(WorkspaceTest):
    def hover(self, where, name="main.tf"):
        return str(self.client.ask("hover", name, where))

    def test_types_and_arguments(self):
        self.start({"main.tf": ROLE, ".terraform.lock.hcl": LOCK})
        for where, page in (("aws_iam_role", "resources/iam_role)"), ("path", "resources/iam_role#path-1)"),
                            ("aws_region", "data-sources/region)")):
            self.assertIn("/providers/hashicorp/aws/5.100.0/docs/" + page, self.hover(where))

    def test_a_private_provider_has_no_link(self):
        self.start({"main.tf": ROLE + 'terraform {\nrequired_providers {\naws = { source = "a.test/b/aws" }\n}\n}\n'})
        self.assertNotIn("https:", self.hover("aws_iam_role"))

    def test_specifications(self):
        self.start({"main.cue": 'package p\nimport "pravo.dev/providers/hashicorp/random"\n$r: random.#Provider\n'
                                "name: $r.#Resource.random_pet & {length: 2}\n"})
        self.assertIn("/hashicorp/random/latest/docs/resources/pet#length-1)", self.hover("length", "main.cue"))
        self.assertIn("/docs/resources/pet)", self.hover("random_pet", "main.cue"))

    def test_diagnostics(self):
        with tempfile.TemporaryDirectory() as cache, mock.patch.dict(os.environ, PRAVO_CACHE_DIR=cache):
            linking = {"textDocument": {"publishDiagnostics": {"codeDescriptionSupport": True}}}
            self.start({"main.tf": 'variable "a" {}\n'}, capabilities=linking).open("main.tf")
            [finding] = self.client.settle()["main.tf"]
            page = pathlib.Path(finding["codeDescription"]["href"].removeprefix("file://"))
            self.assertTrue(page.read_text().startswith("# unused-variable\n"))


if __name__ == "__main__":
    unittest.main()
