#!/usr/bin/env python3
"""Overrides of ephemeral resources, `[*]` in targets, and deprecated outputs in tests."""
import unittest

from harness import ProjectCase, block


def override(kind, target, values):
    return block(f"override_{kind}", f"target = {target}",
                 f"{'outputs' if kind == 'module' else 'values'} = {{ {values} }}")


def run(wanted, *lines):
    return block('run "r"', *lines, block("assert", f'condition = output.o == "{wanted}"', "error_message = output.o"))


class Overrides(ProjectCase):
    def passes(self, text):
        self.write("a.tftest.hcl", text)
        for dialect in ("terraform", "opentofu"):
            self.assertNotIn("warning", self.project.says("test", "1 passed", PRAVO_DIALECT=dialect))

    def test_ephemeral_resources(self):
        condition = block("postcondition", 'condition = (self.result == "told") == (count.index == 1)',
                          'error_message = "Wrong instance."')
        self.write(block('ephemeral "random_password" "p"', "count = 2", "length = 9", block("lifecycle", condition)) +
                   'resource "terraform_data" "a" { depends_on = [ephemeral.random_password.p] }\n')
        told = override("ephemeral", "ephemeral.random_password.p[1]", 'result = "told"')
        self.passes(told + 'run "r" {}\n')
        self.passes(block('run "r"', told))
        self.passes(block('mock_provider "random"', told) + 'run "r" {}\n')
        self.write("a.tftest.hcl", 'run "r" {}\n')
        self.project.says("test", "Wrong instance.", code=1)
        self.write("a.tftest.hcl", override("ephemeral", "terraform_data.a", ""))
        self.refused("override-kind", "test")

    def test_wildcards(self):
        self.write({
            "main.tf": block('module "m"', 'source = "./m"', 'for_each = toset(["a", "*"])') +
            'output "o" { value = "${module.m["a"].o} ${module.m["*"].o}" }\n',
            "m/main.tf": 'module "n" { source = "./n" }\noutput "o" { value = module.n.o }\n',
            "m/n/main.tf": 'resource "random_pet" "p" { count = 2 }\n'
            'output "o" { value = join("", random_pet.p[*].id) }\n'})

        def pet(module, key, value):
            return override("resource", f"module.m{module}.module.n.random_pet.p{key}", f'id = "{value}"')

        every = pet("[*]", "[*]", "x")
        self.passes(every + run("xx xx"))
        self.passes(every + pet("[*]", "[1]", "y") + pet('["*"]', "[*]", "z") + run("xy zz"))
        self.passes(every + run("yy yy", pet("[*]", "", "y")))
        for target in ("module.m[*]", "module.m[*].module.n"):
            self.passes(override("module", target, 'o = "w"') + run("w w"))
        self.write("a.tftest.hcl", override("resource", "module.m[*].random_pet.other[*]", ""))
        self.project.says("validate", "override-target-missing")
        self.refused("override-target-missing", "test")
        self.write("a.tftest.hcl", pet("", "", "x") + run("xx xx"))
        self.refused("override-target-missing", "test")
        self.write("a.tftest.hcl", pet("[var.key]", "[*]", "x"))
        self.refused("invalid-reference", "test")

    def test_a_key_that_no_instance_has(self):
        self.write({
            "main.tf": 'resource "random_pet" "p" { count = 2 }\noutput "o" { value = "x" }\n' +
            block('module "m"', 'source = "./m"', "count = 1") + 'resource "random_pet" "none" { count = 0 }\n',
            "m/main.tf": 'resource "random_pet" "p" {}\n'})
        for kind, target in (("resource", "random_pet.p[2]"), ("resource", "module.m[1].random_pet.p"),
                             ("module", "module.m[1]")):
            with self.subTest(target):
                self.write("a.tftest.hcl", override(kind, target, "") + run("x"))
                self.says("test", "[override-target-missing]", "would create a real object", code=1)
                self.passes(override(kind, target, "") + run("x", "command = plan"))
                self.passes('mock_provider "random" {}\n' + override(kind, target, "") + run("x"))
        self.passes(override("resource", "random_pet.p[1]", "") + override("resource", "random_pet.none[0]", "") +
                    override("module", "module.m[0]", "") + run("x"))

    def test_a_deprecated_output(self):
        self.write(block('output "o"', 'value = "a"', 'deprecated = "Use another."'))
        self.passes(run("a"))
        self.refused("deprecated-root-output", "plan")


if __name__ == "__main__":
    unittest.main()
