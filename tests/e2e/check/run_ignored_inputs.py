#!/usr/bin/env python3
"""Values and declarations that have no effect, although nothing fails."""
import unittest

from harness import ProjectCase, block
from lint_repository import call

SALT = block('variable "session_salt"', 'default = "unset"') + block('output "o"', "value = var.session_salt")


class IgnoredInputs(ProjectCase):
    def found(self, *arguments, **variables):
        return [(d["code"], d["class"])
                for d in self.json("check", "-fail-on=error", "-json", *arguments, **variables)["diagnostics"]]

    def test_environment_variables(self):
        self.write(SALT)
        for name in "sesion_salt", "SESSION_SALT", "session-salt":
            variables = {f"TF_VAR_{name}": "canary"}
            self.assertEqual(self.found(**variables), [("misspelt-input", "mistake")])
            self.assertNotIn("canary", self.says("plan", "did you mean `TF_VAR_session_salt`?", **variables))
            self.assertEqual(self.found("-var=session_salt=a", **variables), [])
        self.assertEqual(self.found(TF_VAR_region="a", TF_VAR_session_salt2="a"), [])

    def test_inputs_of_terragrunt(self):
        self.write({"main.tf": SALT, "terragrunt.hcl": 'inputs = { session-salt = "a" }\n'})
        self.assertEqual(self.found(), [("misspelt-input", "mistake")])
        self.write("terragrunt.hcl", 'inputs = { session-salt = "a", session_salt = "b" }\n')
        self.assertEqual(self.found(), [("undeclared-input", "advice")])

    def test_variable_files(self):
        for text, kind in ("sesion_salt = 1", "mistake"), ("region = 1", "advice"), (
                "session_salt = 1\nsesion_salt = 1", "advice"):
            self.write({"main.tf": SALT, "terraform.tfvars": text + "\n"})
            self.assertEqual(self.found(), [("undeclared-variable-value", kind)], text)

    def test_an_empty_object_type(self):
        for kind, wanted in ("object({})", [("empty-object-type", "advice")]), ("map(string)", []):
            self.write(block('variable "tags"', f"type = {kind}") + block('output "o"', "value = var.tags"))
            self.assertEqual(self.found("-strict"), wanted)

    def test_an_unused_provider_alias(self):
        alias = block('provider "null"', 'alias = "old"')
        self.write({"main.tf": alias, "m/main.tf": block("terraform", "required_providers { null = {} }")})
        self.assertEqual(self.found("-strict"), [("unused-provider", "advice")])
        for text in (alias + block('resource "null_resource" "a"', "provider = null.old"),
                     alias + call("./m").replace("\n}", "\n  providers = { null = null.old }\n}"),
                     "# tflint-ignore: terraform_unused_declarations\n" + alias):
            self.write(text)
            self.assertEqual(self.found(), [], text)

    def test_the_state_of_another_environment(self):
        def reader(name):
            return 'variable "env" {}\n' + block(
                'data "terraform_remote_state" "network"', 'backend = "local"',
                f'config = {{ path = "../network/{name}.tfstate" }}') + block(
                'output "o"', "value = [var.env, data.terraform_remote_state.network.outputs.id]")

        backend = block("terraform", 'backend "local" {}')
        self.write({"pravoc.hcl": block('roots "*"', 'environments = ["dev", "prod"]',
                                        "variables = { env = environment }",
                                        'backend = { path = "${environment}.tfstate" }'),
                    "network/main.tf": backend + 'variable "env" {}\n' + block('output "id"', "value = var.env"),
                    "app/main.tf": backend + reader("dev")})
        self.pravoc("init", "-q", program="git")
        self.says("check -all -strict ./...", "in environment `prod`", "[other-environment-state]")
        self.write("app/main.tf", backend + reader("${var.env}"))
        self.assertEqual(self.found("./..."), [])


if __name__ == "__main__":
    unittest.main()
