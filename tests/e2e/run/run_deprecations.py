#!/usr/bin/env python3
# ctest-labels: core terraform
"""Warnings for deprecated variables, outputs and attributes, also against Terraform 1.15."""
import json
import unittest

from harness import ProjectCase, needs

CHILD = """
variable "old" {
  default    = 1
  deprecated = "Set new."
}
variable "passed" { default = {} }
output "old" {
  value      = "x${var.old}"
  deprecated = "Read new."
}
output "new" { value = "n" }
"""
MIDDLE = """
variable "whole" {}
module "inner" {
  source = "../m"
  old    = 2
}
output "forwarded" { value = module.inner.old }
output "also_old" {
  value      = module.inner.old
  deprecated = "Gone soon."
}
resource "terraform_data" "of_caller" { input = var.whole.old }
resource "terraform_data" "quiet" { input = var.whole.new }
"""
ROOT = """
variable "input" {
  default    = 1
  deprecated = "Not needed."
}
variable "flag" { default = true }
module "m" {
  source = "./m"
  old    = var.input
}
module "null" {
  source = "./m"
  old    = 1
  count  = 0
}
module "each" {
  source   = "./m"
  for_each = toset(["a"])
  passed   = module.m.old
}
module "middle" {
  source = "./middle"
  whole  = module.m
}
resource "random_string" "s" { length = 3 }
data "null_data_source" "d" {}
locals {
  function  = upper(module.m.old)
  object    = { a = module.m.old, b = 1 }
  count     = length(module.m)
  keys      = keys(module.m)
  arm       = var.flag ? "a" : module.m.old
  fallback  = try(module.m.new, module.m.old)
  loop      = [for each in module.each : each.old]
  loop_new  = [for each in module.each : each.new]
  instance  = module.each["a"].old
  encoded   = jsonencode(module.m)
  looked_up = lookup(module.m, "new")
  merged    = merge(module.m, {}).new
  values    = values(module.each)[0].old
  tested    = can(module.m.old)
  template  = "a${module.m.old}"
  resource  = random_string.s
  attribute = local.resource.number
  current   = local.resource.result
  type      = data.null_data_source.d
}
resource "terraform_data" "object" { input = local.object }
resource "terraform_data" "other_part" { input = local.object.b }
resource "terraform_data" "reported_before" { input = local.function }
resource "terraform_data" "loop" { input = local.loop }
resource "terraform_data" "counted" { count = length(module.m.old) }
resource "terraform_data" "ordered" { depends_on = [module.m.old] }
resource "terraform_data" "each" {
  for_each         = module.each
  input            = each.value.new
  triggers_replace = each.value.old
  lifecycle {
    replace_triggered_by = [random_string.s.number]
    precondition {
      condition     = module.m.old != ""
      error_message = "Empty."
    }
  }
  provisioner "local-exec" { command = "true ${module.m.old}" }
}
output "whole" { value = module.m }
output "resource" { value = random_string.s }
output "splat" { value = values(module.each)[*].old }
output "forwarded" { value = module.middle.forwarded }
output "also_old" { value = module.middle.also_old }
"""
FILES = {"main.tf": ROOT, "m/main.tf": CHILD, "middle/main.tf": MIDDLE}
IDS = ("deprecated-variable", "deprecated-value")


def events(text):
    return [event["diagnostic"] for event in map(json.loads, text.splitlines()) if "diagnostic" in event]


def located(diagnostics):
    return sorted({(d["range"]["filename"], d["range"]["start"]["line"], d["range"]["start"]["column"], d["detail"],
                    d.get("deprecation_origin_description", "")) for d in diagnostics})


@needs("terraform-1.15")
class AgainstTerraform(ProjectCase):
    providers = ("random", "null")

    def test_the_same_warnings_as_a_plan_of_terraform(self):
        self.write(FILES)
        self.pravoc("init")
        run = self.terraform("plan", "-json", "-var=input=2")
        summaries = ("Deprecated value", "Deprecated variable")
        wanted = located(d for d in events(run.stdout) if d["summary"].startswith(summaries))
        self.assertGreater(len(wanted), 20)
        found = events(self.out("plan", "-json", "-var=input=2"))
        self.assertEqual(located(d for d in found if d["code"] in IDS), wanted)


class Warnings(ProjectCase):
    def warnings(self, *arguments):
        text = self.out(*arguments, "-json")
        found = events(text) if arguments[0] == "plan" else json.loads(text)["diagnostics"]
        return sorted((d["range"]["filename"].split("/")[-2:][0], d["code"]) for d in found if d["code"] in IDS)

    def test_ignore_nested_deprecations_silences_only_the_inside(self):
        root = ('module "a" {\n  source = "./middle"\n  whole = { old = 1, new = 2 }\n%s}\n'
                'output "o" { value = module.a.also_old }\n')
        self.write(FILES | {"main.tf": root % ""})
        inside = [("middle", "deprecated-value"), ("middle", "deprecated-variable")]
        self.assertEqual(self.warnings("check"), [("main.tf", "deprecated-value"), *inside])
        self.write(root % "  ignore_nested_deprecations = true\n")
        self.assertEqual(self.warnings("check"), [("main.tf", "deprecated-value")])
        self.write({"override.tf": 'module "a" {\n  ignore_nested_deprecations = false\n}\n'})
        self.assertEqual(len(self.warnings("check")), 3)

    def test_the_flag_selects_modules(self):
        self.write({"main.tf": 'module "near" {\n  source = "./m"\n  old = 1\n}\n'
                               'module "far" {\n  source = "example/far/null"\n}\n'
                               'output "o" { value = module.far.old }\n',
                    "m/main.tf": CHILD, ".terraform/modules/far/main.tf": CHILD,
                    ".terraform/modules/modules.json": json.dumps({"Modules": [
                        {"Key": "near", "Source": "./m", "Dir": "m"},
                        {"Key": "far", "Source": "registry.terraform.io/example/far/null", "Version": "1.0.0",
                         "Dir": ".terraform/modules/far"}]})})
        for command in ("validate", "plan"):
            self.assertEqual(len(self.warnings(command, "-deprecation=module:all")), 2)
            self.assertEqual(self.warnings(command, "-deprecation=module:local"), [("main.tf", "deprecated-variable")])
            self.assertEqual(self.warnings(command, "-deprecation=module:none"), [])
        self.assertIn("module:local", self.pravoc("plan", "-deprecation=none", code=1).stderr)

    def test_null_and_defaults_are_no_values(self):
        self.write({"main.tf": 'variable "v" {\n  default = 1\n  deprecated = "No."\n}\n'
                               'module "m" {\n  source = "./m"\n  old = null\n  passed = var.v\n}\n',
                    "m/main.tf": CHILD.replace("x${var.old}", "x")})
        self.assertEqual(self.warnings("plan"), [])
        self.assertEqual(self.warnings("plan", "-var=v=2"), [("main.tf", "deprecated-variable")])

    def test_whole_resources_give_one_warning_for_a_place(self):
        self.write("".join(f'resource "random_string" "{name}" {{ length = 3 }}\n' for name in "abc")
                   + 'output "all" { value = [random_string.a, random_string.b, random_string.c] }\n')
        self.assertEqual(self.warnings("plan"), [("main.tf", "deprecated-value")])
        self.says("plan", *(f"`random_string.{name}.number`" for name in "abc"))

    def test_a_root_output_cannot_be_deprecated(self):
        self.write(CHILD)
        self.pravoc("init")
        self.refused("deprecated-root-output", "plan")
        self.pravoc("plan", PRAVO_DIALECT="opentofu")

    def test_a_long_chain_and_values_that_double(self):
        chain = "".join(f"  v{i + 1} = {{ a = local.v{i}.a }}\n" for i in range(3000))
        doubled = "".join(f"  d{i + 1} = [local.d{i}, local.d{i}]\n" for i in range(12))
        self.write({"m/main.tf": CHILD,
                    "main.tf": 'module "m" { source = "./m" }\nlocals {\n  v0 = { a = [module.m.old] }\n'
                               f'  d0 = local.v0\n{chain}{doubled}}}\n'
                               'output "v" { value = local.v3000 }\noutput "d" { value = local.d12 }\n'})
        self.assertEqual(len(self.warnings("check")), 2)


if __name__ == "__main__":
    unittest.main()
