#!/usr/bin/env python3
# ctest-labels: terraform
"""`-generate-config-out` finds the provider of an import as a resource would: through `required_providers`."""
import shutil
import unittest

import peers
from harness import ProjectCase, block


def importing(*lines):
    return block("import", "to = time_static.found", 'id = "2020-02-12T06:36:13Z"', *lines)


def requires(name, source):
    return block("terraform", block("required_providers", f'{name} = {{ source = "{source}" }}'))


class GeneratedProviders(ProjectCase):
    providers = ("time",)

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        mirror = cls.shared["TF_CLI_CONFIG_FILE"].replace("settings.tfrc", "mirror")
        for publisher in ("registry.terraform.io/acme", "example.test/acme"):
            shutil.copytree(peers.MIRROR / "registry.terraform.io/hashicorp/time", f"{mirror}/{publisher}/time")

    def imported_with(self, text):
        """The provider that the state records."""
        self.fresh_directory()
        self.write(text)
        self.pravoc("init")
        self.pravoc("plan", "-generate-config-out=found.tf")
        self.says("apply -auto-approve", "1 imported")
        return self.state()["resources"][0]["provider"].split('"')[1]

    def test_another_publisher(self):
        for source in ("registry.terraform.io/acme/time", "example.test/acme/time"):
            self.assertEqual(self.imported_with(requires("time", source) + importing()), source)

    def test_another_local_name(self):
        self.assertEqual(self.imported_with(requires("clock", "acme/time") + importing("provider = clock")),
                         "registry.terraform.io/acme/time")

    def test_an_import_is_the_only_use_of_its_provider(self):
        self.assertEqual(self.imported_with(importing()), "registry.terraform.io/hashicorp/time")

    def test_a_declared_target_needs_only_its_own_provider(self):
        self.write(requires("clock", "acme/time") + importing()
                   + block('resource "time_static" "found"', "provider = clock"))
        self.pravoc("init")
        self.assertNotIn("hashicorp", self.read(".terraform.lock.hcl"))


if __name__ == "__main__":
    unittest.main()
