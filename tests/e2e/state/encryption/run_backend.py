#!/usr/bin/env python3
# ctest-labels: core terraform
"""An encrypted state in a remote backend, of a configuration and of a specification."""
import json
import unittest

from encrypted import RESOURCE, SECRET, SETTINGS, Encrypted
from fixture_http import Fixture
from harness import needs

SPECIFICATION = """package estate

import "pravo.dev/providers/hashicorp/random"

$random: random.#Provider
a: $random.#Resource.random_pet & {prefix: "%s"}
""" % SECRET


class Backend(Encrypted):
    def setUp(self):
        super().setUp()
        self.server = self.enterContext(Fixture())
        arguments = "".join(f" {name} = {json.dumps(value)}\n" for name, value in self.server.settings("s").items())
        self.backend = f'backend "http" {{\n{arguments}}}\n'

    def assert_nothing_in_clear(self):
        super().assert_nothing_in_clear()
        self.assertIn(b"encrypted_data", self.server.stored("s"))
        for request in self.server.requests:
            self.assertNotIn(SECRET.encode(), request.body or b"")

    @needs("tofu")
    def test_migration_and_turns(self):
        self.configure(SETTINGS)
        self.apply()
        self.configure(SETTINGS, RESOURCE + f"terraform {{\n{self.backend}}}\n")
        self.pravoc("init", "-migrate-state", "-force-copy")
        self.assertIn("0 added, 1 changed", self.apply("-var=n=1").stdout)
        self.assert_nothing_in_clear()
        (self.path / "terraform.tfstate").unlink(missing_ok=True)
        self.tofu("init", "-reconfigure")
        self.assertIn("0 added, 1 changed", self.tofu("apply", "-auto-approve", "-no-color", "-var=n=2").stdout)
        self.assertEqual(self.out("output", "-raw", "n"), "2")

    def test_specification(self):
        self.environment["PRAVO_OWN_PROVIDERS"] = "random"
        self.write({"main.cue": SPECIFICATION})
        self.pravoc("init")
        self.environment["TF_ENCRYPTION"] = SETTINGS
        self.write({"pravoc.hcl": self.backend})
        self.pravoc("init")
        self.pravoc("plan", "-out=p")
        self.pravoc("apply", "p")
        self.assertIn("0 added", self.apply().stdout)
        self.assert_nothing_in_clear()
        self.refused("decryption-failed", "plan", TF_ENCRYPTION="")


if __name__ == "__main__":
    unittest.main()
