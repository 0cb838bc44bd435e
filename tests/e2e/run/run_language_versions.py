#!/usr/bin/env python3
"""The version that pravoc reports and accepts, and the expressions in which the dialects differ."""
import json
import unittest

from harness import ProjectCase

OPENTOFU = {"PRAVO_DIALECT": "opentofu"}


class Versions(ProjectCase):
    def test_required_version(self):
        met = (">= 1.12", "~> 1.15", "1.15.5", "~> 1.11.0", "= 1.11.4", "= 1.11.5", ">= 1.16", "~> 1.15.9", "~> 1.12.0",
               "1.13.3", "~> 1.14.0")
        for constraint in (*met, ">= 2.0", "> 1.18, < 1.17", "< 1.11"):
            self.write(f'terraform {{ required_version = "{constraint}" }}\n')
            for variables in ({}, OPENTOFU):
                with self.subTest(constraint=constraint, dialect=variables):
                    if constraint in met:
                        self.assertNotIn("warning", self.project.says("validate", **variables))
                    else:
                        self.refused("unsupported-version", "validate", **variables)

    def test_the_error_names_the_setting_that_accepts_a_pin(self):
        self.write('terraform { required_version = "~> 1.9.0" }\nmodule "m" { source = "./m" }\n')
        self.project.write("m/main.tf", 'terraform { required_version = "~> 1.9.3" }\n')
        for variables in ({}, {"PRAVO_ACCEPT_VERSION": "1.9.0"}, {"PRAVO_ACCEPT_VERSION": "1.8.5"}):
            self.project.says("plan", "unsupported-version", 'accept_version = "1.9.3"', "PRAVO_ACCEPT_VERSION=1.9.3",
                              code=1, **variables)
        self.pravoc("plan", PRAVO_ACCEPT_VERSION="1.9.3")
        self.project.write("pravoc.hcl", 'accept_version = "1.9.8"\n')
        for command in ("init", "validate", "check", "plan -out=plan", "show -json plan", "apply plan", "test"):
            self.assertNotIn("unsupported-version", self.project.says(command))

    def test_a_later_release_is_one_warning(self):
        self.project.write("m/main.tf", 'terraform { required_version = ">= 1.17" }\n')
        for pin, release in (("~> 1.17", "1.17.0"), ("1.17.2", "1.17.2"), ("> 1.99.70, != 1.99.71", "1.99.72")):
            self.write(f'terraform {{ required_version = "{pin}" }}\nmodule "m" {{ source = "./m" }}\n')
            for command in ("init", "validate", "check -all", "plan", "apply -auto-approve"):
                said = self.project.says(command, f'accept_version = "{release}"', PRAVO_ACCEPT_VERSION="1.9.0")
                self.assertEqual(said.count("[later-version]"), 1, said)
                self.assertNotIn("later-version", self.project.says(command, PRAVO_ACCEPT_VERSION=release))
        self.project.write("new.tf", "novelty {}\n")
        self.refused("unknown-block", "plan")

    def test_the_language_block(self):
        text = 'language {\n  compatible_with { opentofu = "%s" }\n}\n'
        self.write(text % ">= 1.12")
        self.assertNotIn("warning", self.project.says("plan", **OPENTOFU))
        self.project.says("plan", "[newer-block]", PRAVO_DIALECT="terraform")
        self.write(text % ">= 1.13")
        self.project.says("plan", "[later-version]", "OpenTofu `>= 1.13`")
        self.assertNotIn("warning", self.project.says("plan", PRAVO_ACCEPT_VERSION="1.13.0"))
        self.write(text % ">= 2")
        self.refused("incompatible-language", "plan")

    def test_recent_opentofu_skips_the_pins_of_terraform(self):
        pin = 'terraform { required_version = "~> 1.3.0" }\n'
        self.write(pin)
        self.project.says("plan", 'accept_version = "1.12.0"', code=1, **OPENTOFU)
        self.pravoc("plan", PRAVO_ACCEPT_VERSION="1.12.0", **OPENTOFU)
        self.refused("unsupported-version", "plan", PRAVO_ACCEPT_VERSION="1.12.0")
        self.project.write("main.tofu", pin)
        self.refused("unsupported-version", "plan", PRAVO_ACCEPT_VERSION="1.12.0", **OPENTOFU)

    def test_releases_that_cannot_be_accepted(self):
        for pin in (">= 2.0", "~> 1.3.0"):
            self.write(f'terraform {{ required_version = "{pin}" }}\n')
            self.assertNotIn("accept_version", self.project.says("plan", code=1))
        for text in ("2.0.0", "1.3.9", "~> 1.9.0", "true"):
            self.project.says("plan", "invalid-accept-version", "PRAVO_ACCEPT_VERSION", code=1,
                              PRAVO_ACCEPT_VERSION=text)
            self.project.write("pravoc.hcl", f'accept_version = "{text}"\n')
            self.project.says("plan", "invalid-accept-version", "pravoc.hcl:1:18", code=1)

    def test_the_reported_version(self):
        self.write('output "o" { value = 1 }\n')
        self.pravoc("plan", "-out=plan")
        self.assertEqual(json.loads(self.out("show", "-json", "plan"))["terraform_version"], "1.15.5")
        self.pravoc("apply", "plan")
        self.assertEqual(self.state()["terraform_version"], "1.15.5")

    def test_features_of_later_versions_stop_a_run(self):
        self.write('output "o" { value = 1 }\n')
        self.project.write("a.tftest.hcl", 'run "a" {\n  skip_cleanup = true\n}\n')
        self.refused("newer-argument", "test")

    def test_the_type_of_a_backend(self):
        self.write('terraform {\n  backend "oci" {}\n}\n')
        self.pravoc("check")
        for name, advice in (("s4", "did you mean `s3`?"), ("etcd", "removed")):
            self.write(f'terraform {{\n  backend "{name}" {{}}\n}}\n')
            self.assertIn(advice, self.refused("unknown-backend", "validate").stderr)
        self.pravoc("init", "-backend=false")
        self.pravoc("init", code=1)

    def test_a_sensitive_output_of_a_module_stays_sensitive(self):
        root = 'module "m" { source = "./m" }\noutput "o" {\n  value = module.m.s.a\n%s}\n'
        self.write({"main.tf": root % "",
                    "m/main.tf": 'output "s" {\n  value = { a = "hush" }\n  sensitive = true\n}\n'})
        self.assertIn("[declared-sensitive-shown]", self.pravoc("validate").stderr)
        self.assertNotIn("hush", self.refused("sensitive-output-value", "apply", "-auto-approve").stdout)
        self.write(root % "  sensitive = true\n")
        self.apply()


class Dialects(ProjectCase):
    def test_the_symbol_tofu(self):
        self.write('resource "terraform_data" "a" {\n  input = tofu.workspace\n'
                   '  provisioner "local-exec" {\n    when = destroy\n    command = "echo ${tofu.workspace}"\n  }\n}\n')
        self.apply()
        self.assertEqual(self.instances("a")[0]["attributes"]["input"]["value"], "default")
        self.write('output "o" { value = tofu.applying }\n')
        self.refused("ephemeral-in-root-output", "plan")

    def test_a_literal_template(self):
        self.write('output "o" { value = templatestring("$${templatestring(a, {})}!", { a = "x" }) }\n')
        self.refused("template-not-reference", "plan")
        self.pravoc("validate", **OPENTOFU)
        self.apply(**OPENTOFU)
        self.assertEqual(self.state()["outputs"]["o"]["value"], "x!")

    def test_templates_in_templates(self):
        self.write({"main.tf": 'output "o" { value = templatefile("count", { n = 3 }) }\n',
                    "count": '${n}%{ for i in range(min(n, 1)) }${templatefile("count", { n = n - 1 })}%{ endfor }'})
        self.assertIn("OpenTofu", self.pravoc("plan", code=1).stderr)
        self.pravoc("validate", **OPENTOFU)
        self.pravoc("plan", "-out=plan", **OPENTOFU)
        self.pravoc("apply", "plan", **OPENTOFU)
        self.assertEqual(self.state()["outputs"]["o"]["value"], "3210")

    def test_a_call_in_a_template_fails_only_if_it_is_evaluated(self):
        self.write({"main.tf": "", "t": '${try(templatefile("t", {}), "caught")}'})
        self.assertEqual(self.out("eval", 'templatefile("t", {})'), '"caught"\n')

    def test_endless_templates_end(self):
        nested = "[for a in [1] : " * 100 + 'templatefile("deep", {})' + "]" * 100
        for text in ('templatefile("deep", {})', f"jsonencode({nested})"):
            self.write({"main.tf": "", "deep": "${%s}" % text})
            self.assertIn("too deeply", self.pravoc("eval", 'templatefile("deep", {})', code=1, **OPENTOFU).stderr)


if __name__ == "__main__":
    unittest.main()
