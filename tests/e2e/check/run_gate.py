#!/usr/bin/env python3
"""`check -fail-on` and `fail_on`: the class of each finding, the exit code, and what each format lists."""
import unittest
from xml.etree import ElementTree

from harness import ProjectCase, block
from lint_repository import GIVEN_PASSWORD, call, variables

CLASSES = ["error", "failure", "mistake", "secret", "advice", "unchecked"]
REMOTE = block('module "label"', 'source = "git::https://example.com/label.git"')
SLIP = block('resource "random_string" "suffix"', "length = 6", "sepcial = false")
FAILING = block('resource "terraform_data" "a"', 'for_each = toset(["b"])', "input = { a = 1 }[each.key]")
BACKEND = block("terraform", 'backend "local" {}')
REQUIRED = 'variable "name" {}\n'
STAYING = block('resource "random_password" "a"', "length = 8")
EXAMPLES = {
    "error": ("undeclared-variable", block('output "o"', "value = var.none")),
    "failure": ("plan-would-fail", FAILING),
    "mistake": ("misspelt-argument", SLIP),
    "secret": ("secret-in-state", GIVEN_PASSWORD),
    "advice": ("unused-variable", variables("old")),
    "unchecked": ("module-not-installed", REMOTE),
}


def settings(*lines):
    return block("check", *lines)


class Gate(ProjectCase):
    def setUp(self):
        super().setUp()
        (self.path / ".git").mkdir()

    def classes(self, *arguments):
        return {d["code"]: d["class"] for d in self.json("check", "-json", *arguments, code=None)["diagnostics"]}

    def test_a_gate_fails_for_its_class_and_those_before(self):
        for rank, (name, (code, text)) in enumerate(EXAMPLES.items()):
            self.write(text)
            self.assertEqual(self.classes(), {code: name})
            self.pravoc("check", code=int(rank <= CLASSES.index("mistake")))
            self.pravoc("check", "-strict", code=1)
            for last, gate in enumerate(CLASSES):
                with self.subTest(name=name, gate=gate):
                    listed = self.pravoc("check", f"-fail-on={gate}", code=int(rank <= last)).stderr
                    self.assertEqual(f"[{code}]" in listed, rank <= max(last, CLASSES.index("secret")))

    def test_the_rest_is_counted(self):
        self.write(SLIP + REMOTE + variables("a", "b") + STAYING)
        self.says("check", "3 advice 2 unused-variable, 1 secret-stays-in-state",
                  "1 unchecked 1 module-not-installed", "1 finding fails the gate `mistake`.", code=1)
        self.says("check -fail-on=failure", "No finding fails the gate `failure`.")
        self.says("check -fail-on=failure -all", "[unused-variable]", "[misspelt-argument]")
        self.says("check -fail-on=failure -strict", "[unused-variable]", "but `-strict` fails", code=1)

    def test_a_few_doubtful_names_are_listed(self):
        for count in 1, 11:
            self.write(block('resource "aws_s3_bucket" "a"', *(f"novelty_{i} = 1" for i in range(count))))
            self.assertEqual("[possible-mismatch]" in self.pravoc("check").stderr, count == 1)

    def test_formats_for_ci(self):
        self.write(SLIP + variables("a"))
        annotations = self.out("check", "-format=github", code=1)
        self.assertEqual(("misspelt-argument" in annotations, "unused-variable" in annotations), (True, False))
        report = ElementTree.fromstring(self.out("check", "-format=junit", code=1))
        self.assertEqual((len(report.findall(".//testcase")), len(report.findall(".//failure"))), (2, 1))
        self.assertEqual(len(self.json("check", "-format=sarif", code=1)["runs"][0]["results"]), 2)
        report = self.json("check", "-json", code=1)
        self.assertEqual((len(report["diagnostics"]), report["valid"], report["passed"]), (2, True, False))

    def test_each_root_has_the_nearest_setting(self):
        self.write({"pravoc.hcl": settings('fail_on = "mistake"'), "old/pravoc.hcl": settings('fail_on = "error"'),
                    "old/main.tf": call("../modules/m"), "modules/m/main.tf": SLIP, "new/main.tf": ""})
        self.pravoc("check", "./...")
        self.pravoc("check", "-fail-on=mistake", "./...", code=1)
        self.write("new/main.tf", call("../modules/m"))
        self.pravoc("check", "./...", code=1)
        self.pravoc("check", cwd="new", code=1)
        self.pravoc("check", "-fail-on=error", "./...")

    def test_an_unknown_class_is_refused(self):
        self.write("")
        self.fails_with("mistake", "check", "-fail-on=warning")
        self.write("pravoc.hcl", settings('fail_on = "warning"'))
        self.says("check", "pravoc.hcl:2:", "[invalid-check-setting]", code=1)

    def test_severities_and_baselines_apply(self):
        self.write({"main.tf": SLIP + variables("a"), "pravoc.hcl": settings(
            'severity = { misspelt-argument = "note", unused-variable = "error" }')})
        self.assertEqual(self.classes(), {"misspelt-argument": "advice", "unused-variable": "error"})
        self.remove("pravoc.hcl")
        self.pravoc("check", "-baseline=b.json", "-update-baseline")
        self.pravoc("check", "-baseline=b.json", "-fail-on=advice")

    def test_a_note_without_a_remedy_is_listed_on_request(self):
        self.write(STAYING)
        for option, is_listed in ("-strict", False), ("-compact", False), ("-all", True):
            self.assertEqual("[secret-stays-in-state]" in self.pravoc("check", option).stderr, is_listed, option)
        self.assertEqual(self.classes(), {"secret-stays-in-state": "advice"})

    def test_what_validate_rejects_is_an_error_with_any_instances(self):
        self.write("boot.sh.tftpl", 'RELEASE=2.4\necho "${site} runs ${RELEASE}"\n')
        for repetition in "", "count = 2", 'for_each = toset(["a"])':
            for value in ('templatefile("boot.sh.tftpl", { site = "a" })', 'cidrsubnet("10.0.0.0/30", 8, 1)',
                          'jsondecode("{")', '["a"][2]'):
                with self.subTest(repetition=repetition, value=value):
                    self.write(block('resource "terraform_data" "a"', repetition, f"input = {value}"))
                    self.pravoc("validate", code=1)
                    errors = self.pravoc("check", code=1).stderr
                    self.assertEqual("write `$${RELEASE}`" in errors, "templatefile" in value)
        self.write(FAILING)
        self.pravoc("validate")
        self.pravoc("check", "-fail-on=error")

    def test_a_repeated_key_is_a_mistake_if_it_loses_a_value(self):
        for second, name in ("1", "advice"), ("2", "mistake"):
            self.write(block('output "o"', f"value = {{ a = 1, a = {second} }}"))
            self.assertEqual(self.classes(), {"repeated-key": name})

    def test_a_lacking_value_is_a_failure_unless_values_come_from_elsewhere(self):
        module = "".join(f'variable "{name}" {{}}\n' for name in "abc") + block(
            'output "o"', "value = [var.a, var.b, var.c]")
        self.write({"main.tf": module, "dev.tfvars": "a = 1\nb = 1\nc = 1\n", "prod.tfvars": "a = 2\nb = 2\n"})
        self.assertEqual(self.classes(), {"environment-lacks-value": "failure"})
        self.write(module + 'variable "image" {}\n' + block('output "image"', "value = var.image"))
        self.assertEqual(self.classes(), {"environment-lacks-value": "advice"})

    def test_a_first_plan_fails_only_a_root_without_a_state(self):
        module = block('resource "terraform_data" "a"') + block(
            'resource "terraform_data" "b"', "for_each = toset([terraform_data.a.id])")
        for backend, name in ("", "failure"), (BACKEND, "advice"):
            self.write(module + backend)
            self.assertEqual(self.classes(), {"instances-unknown": name})

    def test_what_depends_on_a_caller_fails_only_a_root(self):
        token = block('data "aws_ecr_authorization_token" "t"')
        password = "data.aws_ecr_authorization_token.t.password"
        for value, code, in_module in ((password, "likely-sensitive-output", "advice"),
                                       ('file("boot.sh")', "missing-file", "unchecked"),
                                       ('file("${path.module}/boot.sh")', "missing-file", "failure")):
            module = token + block('output "o"', f"value = {value}")
            for more, name in ("", "failure"), (REQUIRED, in_module), (REQUIRED + BACKEND, "failure"):
                self.write(module + more)
                self.assertEqual(self.classes()[code], name, module + more)

    def test_empty_defaults_count_only_with_a_sign_of_a_root(self):
        module = block('variable "zones"', "default = []") + block('output "first"', "value = var.zones[0]")
        self.write(module)
        self.pravoc("check", "-fail-on=mistake")
        self.write(module + BACKEND)
        self.pravoc("check", "-fail-on=mistake", code=1)


class Summary(ProjectCase):
    def test_providers(self):
        self.write(block("terraform", 'required_providers { aws = { version = "~> 5.0" } }') +
                   block('resource "aws_s3_bucket" "a"') + block('resource "novel_thing" "a"'))
        self.says("check", "not fully checked for aws (5.100.0)", "not checked for novel:")
        self.assertEqual(self.json("check", "-json")["indexed_releases"],
                         {"registry.terraform.io/hashicorp/aws": ["5.100.0"]})

    def test_modules(self):
        self.write(REMOTE)
        self.says("check -fail-on=mistake", "Remote modules were not checked")

    def test_variable_files_that_no_root_used(self):
        self.write({"app/main.tf": variables("a") + block('output "o"', "value = var.a"), "app/prod.tfvars": "a = 2\n",
                    "app/example.tfvars": "a = 3\n", "app/backend.tfvars": 'key = "a"\n',
                    "far/away/x.tfvars": "a = 4\n"})
        self.says("check ./...", "No root was evaluated with `far/away/x.tfvars`.")
        self.assertEqual(self.json("check", "-json", "./...")["unused_variable_files"], ["far/away/x.tfvars"])
        self.assertNotIn("unused_variable_files", self.json("check", "-json", "app"))

    def test_examples_with_errors_can_be_excluded(self):
        self.write({"app/main.tf": "", "examples/a.tf": REMOTE, "examples/b.tf": REMOTE})
        self.says("check ./...", "If nobody runs `examples`, add it to `check { exclude = [...] }`", code=1)
        self.write("pravoc.hcl", settings('exclude = ["examples"]'))
        self.pravoc("check", "./...")

    def test_a_proof_names_its_root(self):
        secret = block('variable "a"', "sensitive = true") + block('resource "terraform_data" "a"', "input = var.a")
        self.write({"live/a/main.tf": "", "live/b/main.tf": call("../../m").replace("\n}", "\n  a = 1\n}"),
                    "m/main.tf": secret})
        text = self.says("check -prove ./...", "live/a: This configuration has no", "live/b:", "m/main.tf")
        self.assertNotIn("../", text)


if __name__ == "__main__":
    unittest.main()
