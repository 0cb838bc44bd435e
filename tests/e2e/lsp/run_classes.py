#!/usr/bin/env python3
"""The editor gets the class, the roots and the safety that `check -json` has, and notes without a remedy on request."""
import unittest

from lsp_client import Client
from sample_workspace import WorkspaceTest


class Classes(WorkspaceTest):
    def test_data(self):
        client = self.start({"app/main.tf": "locals {\n  old = 1\n}\n"})
        client.open("app/main.tf")
        finding, = client.settle()["app/main.tf"]
        self.assertEqual(finding["data"], {
            "class": "advice", "roots": [{"directory": str(self.directory / "app"), "environments": []}]})
        self.assertEqual(client.actions("app/main.tf", "old")[0]["data"], {"safety": "safe"})

    def test_a_failure_stands_at_the_argument(self):
        client = self.start({"main.tf": 'module "m" {\n  source = "./m"\n  names  = ["b"]\n}\n',
                             "m/main.tf": 'variable "names" {}\nresource "terraform_data" "a" {\n'
                                          "  for_each = toset(var.names)\n  input = { a = 1 }[each.key]\n}\n"})
        client.open("main.tf")
        self.assertEqual(client.codes(), {"main.tf": ["plan-would-fail"]})
        client.replace("main.tf", '"b"', '"a"')
        self.assertEqual(client.codes(), {})

    def test_notes_without_a_remedy(self):
        client = self.start({"main.tf": 'resource "random_password" "a" {\n  length = 8\n}\n'})
        client.open("main.tf")
        self.assertEqual(client.codes(), {})
        with Client(self.directory, allNotes=True) as asking:
            asking.open("main.tf")
            self.assertEqual(asking.codes(), {"main.tf": ["secret-stays-in-state"]})


if __name__ == "__main__":
    unittest.main(warnings="ignore")
