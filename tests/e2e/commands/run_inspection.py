#!/usr/bin/env python3
# ctest-labels: core terraform
"""console, modules, metadata and show, against Terraform 1.15 and OpenTofu."""
import json
import unittest

from harness import ProjectCase, needs, peers

PLANNED = """
variable "size" { default = 2 }
variable "unset" {}
variable "secret" {
  default   = "s3cret"
  sensitive = true
}
resource "terraform_data" "many" {
  count = var.size
  input = count.index
}
resource "terraform_data" "none" { count = 0 }
resource "terraform_data" "secret" { input = [var.secret, "plain"] }
module "m" {
  source   = "./m"
  for_each = toset(["x"])
}
"""
CHILD = 'resource "terraform_data" "a" { input = "in" }\noutput "o" { value = terraform_data.a.input }\n'
DESCRIBED = """
terraform {
  required_providers {
    random = { source = "example.com/acme/random", version = ">= 3" }
  }
}
provider "random" { alias = "x" }
ephemeral "random_password" "e" { length = 3 }
resource "random_pet" "p" {
  provider = random.x
  count    = 2
  provisioner "local-exec" { command = "true" }
}
module "absent" {
  source     = "a/b/c"
  version    = "~> 1.0"
  depends_on = [random_pet.p]
}
module "missing" { source = "./missing" }
"""
INTERFACE = """
variable "names" {
  type        = list(string)
  description = "Names."
}
variable "shape" {
  type    = object({ a = optional(number, 1) })
  default = {}
}
variable "token" { ephemeral = true }
output "o" {
  value     = var.names
  sensitive = true
}
"""


class Console(ProjectCase):
    def setUp(self):
        super().setUp()
        self.write(PLANNED)
        self.write("m/main.tf", CHILD)

    @needs("terraform-1.15")
    def test_plan_agrees_with_terraform(self):
        terraform = peers.program("terraform-1.15")
        self.out("init", program=terraform)
        question = ("[terraform_data.many, terraform_data.none, terraform_data.secret.input, module.m, var.unset, "
                    "timestamp()]\n")
        for size in (2, 3, 1):
            arguments = ("console", "-plan", f"-var=size={size}")
            self.assertEqual(self.out(*arguments, stdin=question),
                             self.out(*arguments, stdin=question, program=terraform))
            if size == 2:
                self.assertEqual(self.state_text(), "")
                self.out("apply", "-auto-approve", "-var=unset=1")

    def test_plan_follows_moves_and_survives_errors(self):
        self.write(CHILD)
        self.out("apply", "-auto-approve")
        identifier = self.out("console", stdin="terraform_data.a.id\n")
        self.write(CHILD.replace('"a"', '"b"').replace(".a.", ".b.") + """
moved {
  from = terraform_data.a
  to   = terraform_data.b
}
resource "terraform_data" "c" { count = terraform_data.d.id == "" ? 1 : 0 }
resource "terraform_data" "d" {}
""")
        answer = self.pravoc("console", "-plan", stdin="terraform_data.b.id\n")
        self.assertEqual(answer.stdout, identifier)
        self.assertIn("the plan is incomplete", answer.stderr)
        self.write("locals { a = var.none }\n")
        self.assertEqual(self.fails_with("none", "console", "-plan", stdin="1\n").count("error: "), 1)

    def test_expressions_of_several_lines(self):
        for text, value in (("sum([\n1, # )\r\n\n2,\n])\n", "3"), ("1 + \\\n2", "3"), ("/* a\nb */ 3\n", "3"),
                            ('trimspace(<<E\n]\\\nexit\nE\n)\n[\n]\nlength(\n"abc")\n', "3"),
                            ("length([\n" + "{ a = 1 },\n" * 20000 + "])\n", "20000")):
            self.assertEqual(self.out("console", stdin=text), value + "\n", text[:60])
        self.fails_with("<console-input>:1:1", "console", stdin="[1,\n2\n")


class Modules(ProjectCase):
    @needs("terraform-1.15")
    def test_agrees_with_terraform(self):
        terraform = peers.program("terraform-1.15")
        self.write(CHILD)
        self.assertEqual(self.out("modules", "-json"), '{"format_version":"1.0","modules":null}\n')
        self.write('module "r" {\n  source = "a/b/c"\n  version = "~> 1.0"\n}\n'
                   'module "l" { source = "./l" }\n')
        self.write("l/main.tf", "")
        self.fails_with("module-not-installed", "modules")
        self.write(".terraform/modules/r/main.tf", 'module "k" { source = "example.com/x/y/z//sub" }\n')
        self.write(".terraform/modules/r.k/main.tf", "")
        self.write(".terraform/modules/modules.json", json.dumps({"Modules": [
            {"Key": "l", "Source": "./l", "Dir": "l"}, {"Key": "old", "Source": "./old", "Dir": "old"},
            {"Key": "r", "Source": "registry.terraform.io/a/b/c", "Version": "1.2.0", "Dir": ".terraform/modules/r"},
            {"Key": "r.k", "Source": "example.com/x/y/z//sub", "Version": "2.0.0", "Dir": ".terraform/modules/r.k"}]}))
        self.assertEqual(self.out("modules"), self.out("modules", program=terraform))
        # Terraform's order varies from run to run.
        ours, theirs = (json.loads(self.out("modules", "-json", program=p))["modules"] for p in (None, terraform))
        self.assertCountEqual(ours, theirs)
        self.assertEqual(len(ours), 3)

    def test_metadata(self):
        self.assertEqual(self.out("metadata", "functions", "-json"), self.out("functions", "-json"))
        self.fails_with("-json", "metadata", "functions")


class Show(ProjectCase):
    def agrees(self, *arguments):
        ours, theirs = (json.loads(self.out("show", "-json", *arguments, program=program))
                        for program in (None, peers.program("tofu")))
        self.assertEqual(ours, theirs)

    @needs("tofu")
    def test_module(self):
        self.write("sub/main.tf", DESCRIBED + INTERFACE)
        self.agrees("-module=sub")
        self.fails_with("none", "show", "-json", "-module=none")
        self.write("sub/broken.tf", "variable {")
        self.fails_with("sub/broken.tf:1", "show", "-json", "-module=sub")

    @needs("tofu")
    def test_config(self):
        self.write(PLANNED + INTERFACE)
        self.write("m/main.tf", CHILD)
        self.out("init", program=peers.program("tofu"))
        self.agrees("-config")
        self.write(DESCRIBED.replace("./missing", "./m"))
        self.fails_with("module-not-installed", "show", "-json", "-config")

    def test_ephemeral_default_is_omitted(self):
        self.write('variable "t" {\n  ephemeral = true\n  default = "t0ken"\n}\n')
        for subject in ("-config", "-module=."):
            self.assertEqual(json.loads(self.out("show", "-json", subject))["root_module"],
                             {"variables": {"t": {"ephemeral": True}}})

    def test_state_and_plan(self):
        self.write(CHILD)
        self.out("apply", "-auto-approve")
        self.out("plan", "-destroy", "-out=saved")
        for flags in ([], ["-json"]):
            self.assertEqual(self.out("show", "-state", *flags), self.out("show", *flags))
            self.assertEqual(self.out("show", "-plan=saved", *flags), self.out("show", *flags, "saved"))
        self.fails_with("terraform.tfstate", "show", "-plan=terraform.tfstate")
        self.fails_with("mutually exclusive", "show", "-state", "saved")
        self.fails_with("require a path", "show", "-plan=")
        self.fails_with("require -json", "show", "-config")


if __name__ == "__main__":
    unittest.main()
