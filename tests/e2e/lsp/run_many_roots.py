#!/usr/bin/env python3
"""After an edit of a module with many roots, the findings of the first come at once, and the others follow unasked."""
import unittest

from sample_workspace import WorkspaceTest

MODULE = 'variable "keys" {}\nresource "terraform_data" "a" {\n  for_each = var.keys\n}\n'
CALL = 'module "m" {\n  source = "../m"\n  keys   = %s\n}\n'
# Only the last root causes a finding in the module.
FILES = {"m/main.tf": MODULE, "z/main.tf": CALL % "sensitive({})", **{f"r{n}/main.tf": CALL % "{}" for n in range(8)}}


def errors(findings):
    return [(one["code"], one["range"]["start"]["line"]) for one in findings if one["severity"] == 1]


class ManyRoots(WorkspaceTest):
    def test_the_other_roots_follow(self):
        client = self.start(FILES)
        client.open("m/main.tf")
        self.assertEqual(errors(client.wait_for_version("m/main.tf")), [("sensitive-in-for-each", 2)])
        client.edit("m/main.tf", 0, 0, "\n")
        self.assertEqual(errors(client.wait_for_version("m/main.tf")), [])
        self.assertEqual(errors(client.wait_for_version("m/main.tf")), [("sensitive-in-for-each", 3)])

    def test_a_code_action_waits_for_all(self):
        client = self.start(FILES)
        client.open("m/main.tf")
        client.settle()
        for _ in range(5):
            client.edit("m/main.tf", 0, 0, "\n")
        self.assertEqual(errors(client.settle()["m/main.tf"]), [("sensitive-in-for-each", 7)])
        client.change("m/main.tf", MODULE.replace("keys", "names"))
        self.assertEqual({name for name, found in client.codes().items() if "unknown-module-argument" in found},
                         set(FILES) - {"m/main.tf"})


if __name__ == "__main__":
    unittest.main(warnings="ignore")
