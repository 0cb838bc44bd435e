#!/usr/bin/env python3
"""`check` reads the inputs and dependencies of Terragrunt units, and `init` fetches their sources."""
import unittest

from harness import block
from units import ROOT, Units, dependency, unit

SIZES = """variable "tier" { type = string }
variable "versioning" { default = false }
output "size" { value = [{ small = 1 }[var.tier], var.versioning] }
"""


class Check(Units):
    def found(self):
        report = self.json("check", "-json", "./...", code=None)
        return sorted((d["code"], d["class"], d["range"]["filename"]) for d in report["diagnostics"])

    def codes(self, inputs, *blocks, shared=""):
        self.start({"modules/m/main.tf": SIZES, "live/root.hcl": ROOT + shared,
                    "live/a/terragrunt.hcl": unit("m", inputs, *blocks)})
        return [code for code, _, _ in self.found()]

    def test_constant_calls_and_local_values_are_folded(self):
        local = block("locals", 'size = lower("HUGE")', 'common = { tier = "huge" }')
        for inputs in '{ tier = "${local.size}" }', "merge(local.common, { versioning = true })":
            self.assertEqual(self.codes(inputs, local), ["plan-would-fail"])
        self.assertEqual(self.codes("{}", shared='inputs = { tier = "huge" }\n'), ["plan-would-fail"])
        self.assertEqual(self.codes('{ tier = "small" }', shared='inputs = { tier = "huge" }\n'), [])

    def test_what_needs_a_run_is_unknown(self):
        for value in 'get_env("TIER", "huge")', 'run_cmd("touch", "${get_repo_root()}/ran")':
            self.assertEqual(self.codes("{ tier = %s }" % value), [])
        self.assertEqual(self.codes('merge({ tier = "huge" }, jsondecode(get_env("MORE")))'), [])
        self.assertFalse((self.path / "ran").exists())

    def test_only_own_inputs_are_reported(self):
        self.codes('{ tier = "small", versionning = true, colour = 1 }', shared="inputs = { region = 1 }\n")
        file = "live/a/terragrunt.hcl"
        self.assertEqual(self.found(), [("misspelt-input", "mistake", file), ("undeclared-input", "advice", file)])
        self.assertEqual(self.codes('{ tier = "small", versionning = true, versioning = true }'), ["undeclared-input"])

    def test_an_excluded_unit_is_not_checked(self):
        for condition, codes in ("true", []), ('get_env("SKIP", false)', ["plan-would-fail"]):
            exclude = block("exclude", f"if = {condition}", 'actions = ["all"]')
            self.assertEqual(self.codes('{ tier = "huge" }', exclude), codes)

    def test_a_hidden_unit_generates_files_for_its_module(self):
        generate = block('generate "g"', 'path = "g.tf"', 'if_exists = "overwrite"', 'contents = "locals { a = 1 }"')
        self.start({"modules/m/main.tf": SIZES + 'output "a" { value = local.a }\n',
                    "live/.skeleton/terragrunt.hcl": unit("m", '{ tier = "PLACEHOLDER" }', generate)})
        self.assertEqual(self.found(), [])
        self.says("affected -all", "not listed: `live/.skeleton`")

    def test_a_generated_variable_takes_an_input(self):
        generate = block('generate "g"', 'path = "g.tf"', 'if_exists = "overwrite"',
                         'contents = "variable \\"colour\\" {}"')
        self.assertEqual(self.codes('{ tier = "small", colour = 1 }', generate), [])

    def test_a_repeated_input(self):
        self.assertEqual(self.codes('{ tier = "huge", tier = "small" }'), ["repeated-key"])

    def test_a_missing_unit(self):
        inputs = '{ tier = "small" }'
        self.assertEqual(self.codes(inputs, dependency("b")), ["missing-unit"])
        self.assertEqual(self.codes(inputs, block("dependencies", 'paths = ["../b"]')), ["missing-unit"])
        self.assertEqual(self.codes(inputs, dependency("b", "enabled = false")), [])
        self.write("live/b/terragrunt.hcl", unit("m", inputs))
        self.assertEqual(self.codes(inputs, dependency("b")), [])

    def test_a_secret_output_in_a_plain_variable(self):
        self.start({"modules/a/main.tf": block('output "key"', 'value = sensitive("k")', "sensitive = true"),
                    "modules/b/main.tf": 'variable "key" {}\nresource "terraform_data" "a" { input = var.key }\n',
                    "live/a/terragrunt.hcl": unit("a", "{}"),
                    "live/b/terragrunt.hcl": unit("b", "{ key = dependency.a.outputs.key }", dependency("a"))})
        self.assertEqual(self.found(), [("secret-from-other-state", "secret", "live/b/terragrunt.hcl")])

    def test_a_remote_source_is_checked_after_init(self):
        self.write({"../remote/m/main.tf": SIZES + 'variable "unused" { default = 1 }\n'})
        self.git("init", "-q", cwd="../remote")
        self.commit(cwd="../remote")
        self.git("tag", "v1", cwd="../remote")
        source = f"git::file://{self.path.parent}/remote//m?ref=v1"
        self.start({"live/a/terragrunt.hcl": unit(source, '{ tier = "huge" }'),
                    "live/b/terragrunt.hcl": unit(source, '{ tier = "small" }')})
        self.says("check ./...", "Terragrunt units that were not checked: 2 of 2. Run `pravoc init DIR/...`")
        self.assertEqual(self.json("check", "-json", "./...")["unchecked_units"], ["live/a", "live/b"])
        self.assertEqual(len(self.json("affected", "-all", "-json")["roots"]), 2)
        self.pravoc("init", "./...")
        self.assertEqual(self.found(), [("plan-would-fail", "failure", "live/a/terragrunt.hcl")])
        self.assertNotIn("not checked", self.says("check -fail-on=error ./..."))
        self.edit("live/b/terragrunt.hcl", "ref=v1", "ref=v2")
        self.says("init ./...", "[module-not-fetched]")
        self.says("check ./...", "not checked: 1 of 2", code=1)

    def test_a_computed_file_does_not_tie_units_together(self):
        generate = block('generate "g"', 'path = "g.tf"', 'if_exists = "overwrite"', 'contents = run_cmd("true")')
        self.write("live/b/terragrunt.hcl", unit("m", "{}"))
        self.codes("{}", shared=generate)
        self.commit()
        self.edit("live/b/terragrunt.hcl", "inputs", "# a comment\ninputs")
        self.assertEqual([root["directory"] for root in self.json("affected", "-since=HEAD", "-json")["roots"]],
                         ["live/b"])

    def test_the_contents_of_generated_files_are_no_root(self):
        self.write("live/common/provider.tf", 'provider "time" {}\n')
        self.codes("{}", shared=block('generate "g"', 'path = "g.tf"', 'if_exists = "overwrite"',
                                      'contents = file("./common/provider.tf")'))
        for expected in ["live/a"], ["live/a", "live/common"]:
            self.assertEqual([root["directory"] for root in self.json("affected", "-all", "-json")["roots"]], expected)
            self.write("live/common/main.tf", 'resource "time_static" "a" {}\n')

    def test_a_unit_in_json_is_listed(self):
        self.write("live/b/terragrunt.hcl.json", "{}")
        self.codes("{}")
        self.assertEqual(len(self.json("affected", "-all", "-json")["roots"]), 2)
        self.says("check ./...", "not checked: 1 of 2")

    def test_init_does_not_pretend_to_move_a_state(self):
        self.codes("{}")
        self.says("init -migrate-state", "terragrunt backend migrate", cwd="live/a", code=1)
        self.says("init -reconfigure", "`terragrunt run -- init`", cwd="live/a")

    def test_no_deployment_of_units_reports_success(self):
        self.codes('{ tier = "small" }')
        self.commit()
        self.edit("live/a/terragrunt.hcl", "small", "large")
        for command in ("plan -out=changes ./...", "plan -out=changes -since=HEAD ./...", "apply -auto-approve ./...",
                        "affected -since=HEAD -groups=dev,prod"):
            self.says(command, "terragrunt run --all -- apply", code=1)
        self.pravoc("apply", "changes", code=1)

    def test_a_missing_program(self):
        self.codes('{ tier = "small" }')
        (self.path.parent / "bin").mkdir()
        (self.path.parent / "bin/git").symlink_to(self.out("-c", "command -v git", program="sh").strip())
        for command in "plan ./...", "drift ./...":
            self.says(command, "`terragrunt` was not found", "[unit-not-planned]", code=1,
                      PATH=str(self.path.parent / "bin"))

    def test_a_stack_is_refused_and_its_templates_are_no_units(self):
        self.start({"modules/m/main.tf": SIZES, "units/a/terragrunt.hcl": unit("m", "{ tier = values.tier }"),
                    "live/terragrunt.stack.hcl": block('unit "a"', 'source = "../units/a"', 'path = "a"')})
        self.assertEqual([root["directory"] for root in self.json("affected", "-all", "-json")["roots"]], ["live"])
        self.says("plan ./...", "terragrunt stack run plan", code=1)


if __name__ == "__main__":
    unittest.main()
