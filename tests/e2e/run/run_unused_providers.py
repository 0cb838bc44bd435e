#!/usr/bin/env python3
"""An error in a default provider block stops a run only if an object resolves to that block."""
import unittest

from harness import ProjectCase

BROKEN = 'provider "tls" {\n  proxy { url = data.external.absent.result.url }\n}\n'
OWN = 'provider "tls" {\n  proxy { from_env = false }\n}\n'
KEY = 'resource "tls_private_key" "host" { algorithm = "ED25519" }\n'
CALL = 'module "m" { source = "./m" }\n'


class UnusedProviders(ProjectCase):
    def test_modules_that_do_not_inherit_it(self):
        for outer, inner in ((OWN + KEY, ""), (OWN, KEY), ("", OWN + KEY), ("", 'resource "terraform_data" "a" {}')):
            self.fresh_directory()
            self.write({"main.tf": BROKEN + CALL, "m/main.tf": outer + CALL, "m/m/main.tf": inner})
            self.says("validate", "[latent-fault]")
            self.says("apply -auto-approve", "1 added")

    def test_modules_that_inherit_it(self):
        for outer, inner in ((KEY, OWN + KEY), ("", KEY)):
            self.write({"main.tf": BROKEN + CALL, "m/main.tf": outer + CALL, "m/m/main.tf": inner})
            for command in ("validate", "plan"):
                self.refused("undeclared-resource", command)

    def test_a_removed_object_that_needs_it(self):
        self.write({"main.tf": OWN + CALL, "m/main.tf": KEY})
        self.apply()
        self.write({"main.tf": BROKEN + CALL, "m/main.tf": ""})
        self.fails_with("data.external.absent", "apply", "-auto-approve")
        self.assertEqual(self.names(), ["host"])


if __name__ == "__main__":
    unittest.main()
