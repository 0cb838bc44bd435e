#!/usr/bin/env python3
"""A failure inside a module is one finding, which stands at the caller's argument and names its roots."""
import json
import unittest

from harness import ProjectCase, block

ACCESS = 'variable "teams" {}\nvariable "groups" {}\n' + "".join(
    block(f'resource "terraform_data" "{name}"', "for_each = toset(var.teams)", "input = var.groups[each.key]")
    for name in ("reader", "writer"))


def caller(groups, source="../../modules/access", comment=""):
    return block('module "access"', f'source = "{source}"', 'teams = ["billing"]', f"groups = {groups} {comment}")


class CommonCauses(ProjectCase):
    def setUp(self):
        super().setUp()
        (self.path / ".git").mkdir()
        self.write({"modules/access/main.tf": ACCESS, "live/north/main.tf": caller("{ billing = 1 }"),
                    "live/south/main.tf": caller("{ sales = 1 }")})

    def failures(self, *arguments):
        return [(d["range"]["filename"], d["range"]["start"]["line"],
                 {root["directory"]: root["environments"] for root in d["roots"]})
                for d in self.json("check", "-fail-on=error", "-json", *arguments,
                                   "./...")["diagnostics"] if d["class"] == "failure"]

    def test_the_argument_of_one_caller(self):
        self.assertEqual(self.failures(), [("live/south/main.tf", 4, {"live/south": []})])
        self.says("check ./...", "billing", "modules/access/main.tf:5", "modules/access/main.tf:9",
                  "root `live/south`", code=1)
        result, = self.json("check", "-fail-on=error", "-format=sarif", "./...")["runs"][0]["results"]
        self.assertEqual(result["properties"],
                         {"class": "failure", "roots": [{"directory": "live/south", "environments": []}]})

    def test_through_a_wrapper(self):
        self.write({"modules/outer/main.tf": 'variable "g" {}\n' + caller("var.g", "../access"),
                    "live/south/main.tf": block('module "o"', 'source = "../../modules/outer"', "g = {}")})
        self.assertEqual(self.failures(), [("live/south/main.tf", 3, {"live/south": []})])

    def test_many_arguments_leave_it_at_the_call(self):
        self.write({"modules/access/main.tf": "".join(f'variable "{name}" {{}}\n' for name in "abc") + block(
            'resource "terraform_data" "a"', "count = 1", "input = cidrsubnet(var.a, var.b, var.c)"),
            "live/north/main.tf": "", "live/south/main.tf": block(
                'module "m"', 'source = "../../modules/access"', 'a = "10.0.0.0/8"', "b = 1", "c = count.index + 9",
                "count = 1")})
        self.assertEqual(self.failures(), [("live/south/main.tf", 1, {"live/south": []})])

    def test_a_null_in_a_template_names_its_attribute(self):
        module = "".join(f'variable "{name}" {{}}\n' for name in "abc") + block(
            'variable "queues"', "type = map(object({ suffix = optional(string), kind = optional(string, \"q\") }))")
        arguments = block('module "m"', 'source = "../../modules/access"', 'a = "a"', "b = true", 'c = "c"',
                          "queues = { jobs = {} }")
        for part in "each.value.suffix", "local.queues[each.key].suffix":
            self.write({"live/north/main.tf": "", "live/south/main.tf": arguments, "modules/access/main.tf": (
                module + block("locals", "queues = { for k, v in var.queues : k => v if var.b }") +
                block('resource "terraform_data" "a"', "for_each = local.queues",
                      'input = "${var.a}-${var.c}-${each.value.kind}-${%s}"' % part))})
            self.assertEqual(self.failures(), [("live/south/main.tf", 6, {"live/south": []})])
            said = self.says("check -fail-on=failure ./...", "attribute `suffix` is optional", code=1)
            self.assertNotIn("depends on this argument", said)

    def test_several_callers_leave_it_in_the_module(self):
        self.write("live/north/main.tf", caller("{ sales = 2 }"))
        for name, _, roots in self.failures():
            self.assertEqual((name, roots), ("modules/access/main.tf", {"live/north": [], "live/south": []}))
        self.says("check ./...", "live/north/main.tf:4", "live/south/main.tf:4", code=1)

    def test_environments(self):
        self.write({"live/south/main.tf": 'variable "g" {}\n' + caller("var.g"), "live/south/dev.tfvars": "g = {}\n",
                    "live/south/test.tfvars": "g = { billing = 1 }\n", "live/south/prod.tfvars": "g = {}\n"})
        self.assertEqual(self.failures(), [("live/south/main.tf", 5, {"live/south": ["dev", "prod"]})])

    def test_a_comment_may_stand_at_either_place(self):
        comment = "# pravoc:ignore plan-would-fail"
        self.write("live/south/main.tf", caller("{}", comment=comment))
        self.assertEqual(self.failures(), [])
        self.write({"live/south/main.tf": caller("{}"),
                    "modules/access/main.tf": ACCESS.replace("[each.key]", "[each.key] " + comment)})
        self.assertEqual(self.failures(), [])

    def test_a_baseline_accepts_only_the_recorded_caller(self):
        self.pravoc("check", "-baseline=b.json", "-update-baseline", "./...")
        self.assertEqual(self.failures("-baseline=b.json"), [])
        self.write("live/north/main.tf", caller("{ sales = 1 }"))
        self.assertEqual(self.failures("-baseline=b.json"), [("live/north/main.tf", 4, {"live/north": []})])

    def test_a_baseline_accepts_only_the_recorded_environment(self):
        self.write({"live/south/main.tf": 'variable "g" {}\n' + caller("var.g"), "live/south/dev.tfvars": "g = {}\n",
                    "live/south/prod.tfvars": "g = { billing = 1 }\n"})
        self.pravoc("check", "-baseline=b.json", "-update-baseline", "-fail-on=failure", "./...")
        self.write("live/south/prod.tfvars", "g = {}\n")
        self.assertEqual(len(self.failures("-baseline=b.json")), 1)

    def test_the_settings_of_the_caller_decide(self):
        self.write("pravoc.hcl", block("check", 'exclude = ["modules"]'))
        self.assertEqual(len(self.failures()), 1)
        self.write("live/south/pravoc.hcl", block("check", 'severity = { plan-would-fail = "off" }'))
        self.assertEqual(self.failures(), [])

    def test_a_baseline_of_0_5_names_the_module_for_all_callers(self):
        entries = [{"directory": "modules/access", "id": "plan-would-fail", "count": 1,
                    "in": f"resource.terraform_data.{name}.input"} for name in ("reader", "writer")]
        self.write({"b.json": json.dumps({"pravoc_baseline": 1, "findings": entries}),
                    "live/north/main.tf": caller("{ sales = 1 }")})
        self.assertEqual(self.failures("-baseline=b.json"), [])
        self.says("check -baseline=b.json -update-baseline ./...", "0 added, 0 removed, 2 kept")


if __name__ == "__main__":
    unittest.main()
