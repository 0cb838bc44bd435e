#!/usr/bin/env python3
"""What an existing repository meets when it adopts the gate: old errors, build steps and downloaded modules."""
import json
import subprocess
import unittest

from harness import ProjectCase, block
from lint_repository import LEAK, call

USE = ("check", "-baseline=known.json", "./...")
UPDATE = ("check", "-baseline=known.json", "-update-baseline", "./...")
FAILING = block('resource "terraform_data" "failing"', 'for_each = toset(["b"])', "input = { a = 1 }[each.key]")


def output(name, value):
    return block(f'output "{name}"', f"value = {value}")


class Adoption(ProjectCase):
    def setUp(self):
        super().setUp()
        self.write("README", "")
        for command in ("init", "-q"), ("add", "."):
            subprocess.run(["git", *command], cwd=self.path, env=self.environment, check=True)

    def findings(self, *arguments):
        return self.json("check", "-json", *arguments, code=None)["diagnostics"]

    def codes(self, *arguments):
        return sorted(d["code"] for d in self.findings(*arguments))


class Baselines(Adoption):
    def test_old_errors_pass_and_new_ones_fail(self):
        self.write({"retired/main.tf": call("../modules/mail"), "broken/main.tf": "resource {\n",
                    "live/main.tf": output("old", "var.gone")})
        self.pravoc("check", "./...", code=1)
        self.pravoc(*UPDATE)
        self.pravoc(*USE)
        self.assertEqual(json.loads(self.read("known.json"))["pravoc_baseline"], 1)
        for new, code in (output("new", "var.gone"), "undeclared-variable"), (FAILING, "plan-would-fail"):
            self.write("live/new.tf", new)
            self.assertEqual(self.codes(*USE[1:]), [code])
            self.pravoc(*USE, code=1)

    def test_a_fixed_error_is_removed_beside_one_that_stays(self):
        self.write({"a/main.tf": output("o", "var.gone"), "b/main.tf": output("o", "var.gone")})
        self.pravoc(*UPDATE)
        self.write("a/main.tf", output("o", "1"))
        self.assertIn("0 added, 1 removed, 1 kept", self.pravoc(*UPDATE).stderr)
        self.write("a/main.tf", output("o", "var.gone"))
        self.pravoc(*USE, code=1)

    def test_a_leak_and_a_wrong_directory_are_not_recorded(self):
        self.write(LEAK + output("old", "var.gone"))
        self.pravoc(*UPDATE, code=1)
        self.assertEqual(self.codes(*USE[1:]), ["ephemeral-in-resource"])
        self.pravoc(*UPDATE[:-1], "nowhere", code=1)


class BuildSteps(Adoption):
    def test_modules(self):
        calls = "".join(block(f'module "{name}"', f'source = "../fetched/{name}"', "a = 1") for name in "ab")
        self.write({".gitignore": "/fetched/\n", "site/main.tf": calls + output("o", "module.a.id")})
        self.assertEqual([(d["code"], d["class"]) for d in self.findings("./...")],
                         [("build-output-missing", "unchecked")])
        self.says("check ./...", "What a build step supplies")
        self.pravoc("validate", cwd="site", code=1)
        self.write("site/more.tf", FAILING)
        self.assertEqual(self.codes("./..."), ["build-output-missing", "plan-would-fail"])
        self.write("site/more.tf", call("../modules/a"))
        self.assertIn("module-directory-missing", self.codes("./..."))

    def test_generated_declarations(self):
        self.write({".gitignore": "site/dynamic.tf\n", "other/main.tf": output("o", "local.region"),
                    "site/main.tf": block("locals", "prefix = 1", "used_there = 2") +
                    output("o", "[local.region, local.account, local.prefix]")})
        self.assertEqual(self.codes("site"), ["build-output-missing"])
        self.pravoc("check", "site")
        self.assertEqual(self.codes("other"), ["undeclared-local"])
        self.write("site/slip.tf", output("slip", "local.prefx"))
        self.assertEqual(self.codes("site"), ["build-output-missing", "undeclared-local"])
        self.write({"site/slip.tf": "", "site/dynamic.tf": block("locals", "region = 1")})
        self.assertEqual(self.codes("site"), ["undeclared-local"])

    def test_common_patterns_excuse_no_name(self):
        self.write({".gitignore": "override.tf\n*_override.tf\nbackend.tf\nprovider*.tf\n",
                    "main.tf": output("o", "var.gone")})
        self.assertEqual(self.codes(), ["undeclared-variable"])

    def test_files(self):
        self.write({".gitignore": "dist/\n", "main.tf": output("o", '[file("dist/a"), file("${path.module}/dist/b")]')})
        self.assertEqual(self.codes(), ["build-output-missing"])
        self.pravoc("check", "-strict")
        self.write({"dist/a": "", "dist/b": ""})
        self.assertEqual(self.codes(), [])

    def test_a_template_is_one_finding(self):
        self.write(block('resource "terraform_data" "a"', "{% if big %}", "input = {{ size }}", "{% endif %}") +
                   output("o", "{{ name }}"))
        self.assertEqual(len(self.findings()), 1)
        self.says("check", "looks like a template", "exclude", code=1)


class Downloads(Adoption):
    def install(self, module, *arguments):
        """One call for each of the arguments."""
        source = "git::https://example.com/m.git"
        records = []
        for index, argument in enumerate(arguments):
            self.write({f"m{index}.tf": block(f'module "m{index}"', f'source = "{source}"', argument),
                        f".terraform/modules/m{index}/main.tf": module})
            records.append({"Key": f"m{index}", "Source": source, "Dir": f".terraform/modules/m{index}"})
        self.write(".terraform/modules/modules.json", json.dumps({"Modules": records}))

    def test_only_what_the_root_reaches_fails(self):
        items = block('variable "items"', "type = set(string)")
        for text in (block('resource "novel_thing" "a"', 'dynamic "rule" {', "for_each = var.items", "content {",
                           "name = local.gone", "}", "}"),
                     output("o", "[for item in var.items : item.name]"),
                     block('resource "terraform_data" "a"', "for_each = var.items", 'input = file("none.txt")')):
            with self.subTest(text=text):
                self.install(items + text, "items = []")
                self.pravoc("check")
                self.install(items + text, 'items = ["a"]')
                self.pravoc("check", code=1)

    def test_copies_share_a_finding(self):
        self.install(output("o", "var.gone"), "", "")
        self.assertEqual(self.codes(), ["undeclared-variable"])
        self.pravoc("check", "-baseline=known.json", "-update-baseline")


class FreshCheckouts(Adoption):
    def test_a_backend_by_workspace(self):
        table = block("locals", 'paths = { dev = "a", prod = "b" }')
        self.write(table + block("terraform", 'backend "local" {', "path = local.paths[terraform.workspace]", "}"))
        self.pravoc("check")
        self.says("init", "[not-static]", code=1)
        self.says("check", "[not-static]", code=1, TF_WORKSPACE="test")
        self.write(table + block("terraform", 'backend "local" {', 'path = local.paths["test"]', "}"))
        self.says("check", "[not-static]", code=1)

    def test_variable_files_in_a_hidden_directory(self):
        self.write({"main.tf": 'variable "a" {}\n' + output("o", "var.a.size"), ".envs/dev.tfvars": "a = { size = 1 }",
                    ".envs/prod.tfvars": "a = { disk = 1 }"})
        self.says("check", "`.envs/prod.tfvars`", "[plan-would-fail]", code=1)

    def test_stacks_are_named(self):
        self.write({"a/main.tf": "", "b/all.tfcomponent.hcl": "", "c/terragrunt.stack.hcl": ""})
        self.says("check ./...", "Stacks are not checked: `b/all.tfcomponent.hcl`", "`c/terragrunt.stack.hcl`")

    def test_units_are_counted_and_hidden_ones_named(self):
        self.write({f"{unit}/{name}": "" for unit in ("a", ".old/b") for name in ("main.tf", "terragrunt.hcl")})
        self.says("check ./...", "1 Terragrunt unit in", "hidden directories were not checked: `.old/b`")
        self.assertEqual(self.json("check", "-json", "./...")["unchecked_units"], [".old/b"])

    def test_a_source_that_needs_a_value(self):
        self.write('variable "kind" {}\n' + call("./${var.kind}"))
        self.assertEqual([d["class"] for d in self.findings() if d["code"] == "static-value-missing"], ["unchecked"])

    def test_a_wrong_iterator_is_listed_once(self):
        self.write(block('variable "rules"', "default = []") + block(
            'resource "novel_thing" "a"', 'dynamic "rule" {', "for_each = var.rules", "content {",
            *(f"{name} = each.value.{name}" for name in "abcd"), "}", "}"))
        self.assertEqual(self.pravoc("check", code=1).stderr.count("[latent-fault]"), 1)


class Mocks(Adoption):
    def unit(self, *lines, value="dependency.network.outputs.id", name="network_id"):
        self.write({"network/terragrunt.hcl": "", "network/main.tf": output("id", '"a"'),
                    "app/main.tf": 'variable "network_id" {}\n' + output("o", "var.network_id"),
                    "app/terragrunt.hcl": block('dependency "network"', 'config_path = "../network"', *lines) +
                    f"inputs = {{ {name} = {value} }}\n"})
        return [d["class"] for d in self.findings("./...") if d["code"] == "mock-reaches-apply"]

    def test_a_mock_for_every_command(self):
        mock = 'mock_outputs = { id = "mock" }'
        self.assertEqual(self.unit(mock), ["mistake"])
        self.assertEqual(self.unit('mock_outputs = { id = ["mock"] }'), ["mistake"])
        for harmless in ('mock_outputs_allowed_terraform_commands = ["plan"]', "skip_outputs = true",
                         'mock_outputs_allowed_terraform_commands = ["apply"]', "enabled = false"):
            self.assertEqual(self.unit(mock, harmless), [], harmless)
        for other in '{ id = "" }', "{ id = [] }", '{ other = "mock" }':
            self.assertEqual(self.unit(f"mock_outputs = {other}"), [], other)
        self.assertEqual(self.unit(mock, value='"fixed"'), [])
        self.assertEqual(self.unit(mock, name="unread"), [])


if __name__ == "__main__":
    unittest.main()
