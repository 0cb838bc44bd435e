#!/usr/bin/env python3
# ctest-labels: terraform
"""A path of `ignore_changes` is an error, or ignores, as in Terraform. Otherwise an object would be replaced."""
import itertools
import json
import unittest

from harness import ProjectCase

RESOURCES = {
    'tls_cert_request|private_key_pem = "x"': ["subject", "dns_names", "private_key_pem", "missing"],
    "random_id|byte_length = 1": ["keepers"],
    "terraform_data|": ["input"],
}
STEPS = ["", "[0]", ".organization", '["organization"]', ".missing"]
REQUEST = """resource "tls_cert_request" "r%d" {
  private_key_pem = tls_private_key.key.private_key_pem
  dns_names       = [var.host]
  subject {
    organization = var.organization
    locality     = var.locality
  }
  lifecycle { ignore_changes = [%s] }
}
"""


def refused_lines(done):
    return {found["range"]["start"]["line"] for found in json.loads(done.stdout)["diagnostics"]
            if found["severity"] == "error"}


class IgnoredPaths(ProjectCase):
    providers = ("random", "tls")

    def test_errors(self):
        lines = []
        for resource, roots in RESOURCES.items():
            kind, arguments = resource.split("|")
            for path in sorted(set(map("".join, itertools.product(roots, STEPS, STEPS, STEPS)))):
                lines += [f'resource "{kind}" "r{len(lines)}" {{', arguments,
                          f"lifecycle {{ ignore_changes = [{path}] }}", "}"]
        self.write("\n".join(lines))
        self.terraform("init")
        expected = refused_lines(self.terraform("validate", "-json", code=1))
        self.assertTrue(0 < len(expected) < len(lines) / 4)
        found = refused_lines(self.pravoc("validate", "-json", code=1))
        self.assertEqual([lines[line - 1] for line in sorted(found - expected)], [])
        # Terraform also refuses some keys in place of attributes, and in lists.
        self.assertEqual([lines[line - 1] for line in expected - found if '["' not in lines[line - 1]], [])

    def test_plans(self):
        paths = ["subject", "subject[0]", "subject[1]", "subject.0.locality", "subject[0].organization", "dns_names[0]",
                 'subject["organization"]', 'subject["0"]', 'subject["0"].locality', 'dns_names["0"]']
        names = ("host", "organization", "locality")
        self.write('resource "tls_private_key" "key" { algorithm = "ED25519" }\n' +
                   "".join(f'variable "{name}" {{ default = "old" }}\n' for name in names) +
                   "".join(REQUEST % item for item in enumerate(paths)))
        self.terraform("init")
        self.terraform("apply", "-auto-approve")
        for name in names:
            actions = []
            for run in (self.terraform, self.pravoc):
                run("plan", "-out=plan", f"-var={name}=new")
                changes = json.loads(run("show", "-json", "plan").stdout)["resource_changes"]
                actions.append({change["address"]: change["change"]["actions"] for change in changes})
            self.assertEqual(*actions)


if __name__ == "__main__":
    unittest.main()
