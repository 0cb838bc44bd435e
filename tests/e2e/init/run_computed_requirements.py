#!/usr/bin/env python3
"""Variables and local values in `required_providers`."""
import unittest

from harness import ProjectCase, block


def requires(arguments):
    return block("terraform", block("required_providers", f"fake = {{ {arguments} }}"))


class ComputedRequirements(ProjectCase):
    plugins = {"fake": "FAKE_PLUGIN"}

    def test_a_local_value_selects_the_version(self):
        self.write(requires("version = local.pin") + block("locals", 'pin = ">= ${var.least}"') +
                   'variable "least" { default = "0.1" }\nprovider "fake" {}\n')
        self.project.says("init -var least=9.0", ">= 9.0", code=1)
        self.pravoc("init")
        self.assertIn('">= 0.1.0"', self.read(".terraform.lock.hcl"))
        self.assertNotIn("unused", self.project.says("check"))
        self.project.says("plan -var least=9.0", ">= 9.0", code=1)
        self.pravoc("plan", "-var", "least=0.2", "-out=saved")
        self.pravoc("apply", "saved")

    def test_each_call_has_its_own_values(self):
        self.write("".join(block(f'module "{name}"', 'source = "./m"', f'owner = "{name}"') for name in ("one", "two")))
        self.write("m/main.tf", 'variable "owner" {}\n' + requires('source = "${var.owner}/fake"'))
        self.project.says("providers", "/one/fake", "/two/fake")

    def test_values_that_select_nothing(self):
        for argument, malformed in (("source", "invalid-provider-source"), ("version", "invalid-version-constraint")):
            for lines, error in ((['default = "a b"'], malformed), (["default = []"], "unsuitable-value"),
                                 (['default = "hush"', "sensitive = true"], "secret-in-static-value"),
                                 ([], "static-value-missing")):
                self.write(requires(f"{argument} = var.v") + block('variable "v"', *lines))
                self.assertNotIn("hush", self.refused(error, "init").stderr)
            self.project.says("check -all", "static-value-missing")
            self.write(requires(f"{argument} = terraform_data.a.id") + 'resource "terraform_data" "a" {}\n')
            self.refused("not-static", "init")


if __name__ == "__main__":
    unittest.main()
