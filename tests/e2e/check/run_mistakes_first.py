#!/usr/bin/env python3
"""`check` lists every mistake before its advice, and leaves out findings that nobody acts on."""
import re
import unittest

from harness import ProjectCase, block


def parameter(value):
    return block('resource "aws_ssm_parameter" "mail_password"', 'type = "SecureString"', f"value = {value}")


class MistakesFirst(ProjectCase):
    def listed(self, *arguments):
        return re.findall(r"\[([a-z-]+)\]$", self.pravoc("check", "-fail-on=error", *arguments).stderr, re.M)

    def test_order(self):
        self.write("main.tf", 'resource "random_password" "a" { length = 8 }\n' +
                   parameter("random_password.a.result") +
                   "".join(f'output "o{i}" {{ value = {{ a = 1, a = 2 }} }}\n' for i in range(12)) +
                   block('resource "terraform_data" "a"', "count = 2", 'input = ["a"][count.index]'))
        self.assertEqual(self.listed()[:14], ["plan-would-fail", *["repeated-key"] * 12, "secret-in-state"])

    def test_a_repeated_error_names_each_place(self):
        self.write("main.tf", "".join(f'output "o{i}" {{ value = var.a }}\n' for i in range(6)))
        self.assertEqual(re.findall(r"main.tf:(\d)", self.pravoc("check", code=1).stderr), list("123456"))

    def test_placeholders(self):
        for value, count in (("SET_BY_HAND", 0), ("to-be-rotated", 0), ("#{Word}#", 0), ("PleaseChange1", 0),
                             ("SUNSET_BOULEVARD", 1), ("set-x7Kq92mZ", 1), ("Exchange2024!", 1)):
            self.write("main.tf", parameter(f'"{value}"'))
            self.assertEqual(self.listed().count("hard-coded-secret"), count, value)

    def test_build_products(self):
        for path, wanted in ("job.zip", []), ("dist/index.js", []), ("src/index.js", ["missing-file"]):
            self.write({".gitignore": "dist/\n", "main.tf": f'output "o" {{ value = filemd5("{path}") }}\n'})
            self.assertEqual(self.listed(), wanted, path)
            self.pravoc("validate", code=1)

    def test_uninstalled_modules(self):
        self.write("main.tf", "".join(f'module "m{i}" {{ source = "a/b/c" }}\n' for i in range(30)))
        text = self.pravoc("check", "-all", "-compact").stderr
        self.assertIn("29 more", text)
        self.assertEqual(text.count("main.tf:"), 5)

    def test_a_file_that_terragrunt_copies(self):
        self.write({".git/HEAD": "", "shared/common.tf": 'variable "stage" {}\n', "shared/own.tf": "locals { a = 1 }\n",
                    "unit/main.tf": 'output "o" { value = var.stage }\n',
                    "unit/terragrunt.hcl": block('generate "a"', 'path = "a.tf"',
                                                 'contents = file("../shared/common.tf")')})
        self.assertEqual(self.listed("-all", "./..."), ["unused-local"])

    def test_a_field_that_refers_to_itself(self):
        self.write("main.cue", 'package p\nimport "pravo.dev/pravo"\n'
                               '#A: {name!: string, e: pravo.#Env & {name: name}}\na: #A & {name: "A"}\n')
        self.assertIn("refers to the field that it defines", self.pravoc("check", code=1).stderr)


if __name__ == "__main__":
    unittest.main()
