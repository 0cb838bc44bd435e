#!/usr/bin/env python3
# ctest-labels: terraform
# ctest-timeout: 400
"""`plan DIR/...` and `drift DIR/...` through the real Terragrunt."""
import unittest

from harness import PRAVOC, block, peers
from ports import reserved_port
from units import ROOT, RunnableUnits, dependency, hook, unit

SECRET = "canary-4f9b27d1c8"
NETWORK = """variable "cidr" { type = string }
resource "terraform_data" "network" { triggers_replace = var.cidr }
output "id" { value = terraform_data.network.id }
output "both" { value = { id = terraform_data.network.id, cidr = var.cidr } }
output "password" {
  value     = "%s-${var.cidr}"
  sensitive = true
}
""" % SECRET
APP = """variable "a" { type = %s }
resource "terraform_data" "app" { input = var.a }
"""
GENERATE = block('generate "g"', 'path = "g.tf"', 'if_exists = "overwrite"',
                 'contents = "resource \\"terraform_data\\" \\"g\\" { input = \\"${%s}\\" }"')
MOCKS = 'mock_outputs = { id = "mocked", gone = "mocked" }'


class Preview(RunnableUnits):
    def pair(self, value, *blocks, **options):
        self.start({"modules/network/main.tf": NETWORK,
                    "modules/app/main.tf": APP % ("any" if value.startswith("{") else "string"),
                    "live/network/terragrunt.hcl": unit("network", '{ cidr = "one" }'),
                    "live/app/terragrunt.hcl": unit("app", "{ a = %s }" % value, dependency("network", MOCKS), *blocks,
                                                    **options)})

    def views(self, code=0):
        return [self.says(f"plan {option} ./...", code=code) for option in ("-markdown", "", "-json")]

    def test_a_change_reaches_the_next_unit(self):
        self.pair("{ net = dependency.network.outputs.both, sum = md5(dependency.network.outputs.id) }")
        self.apply_all()
        self.pravoc("plan", "-detailed-exitcode", "./...")
        self.commit()
        self.edit("live/network/terragrunt.hcl", "one", "two")
        text = self.says("plan -markdown -detailed-exitcode -since=HEAD ./...", code=2)
        for line in r'cidr += "one" -> "two"', r'id += ".*" -> \(known after', r'sum += ".*" -> \(known after':
            self.assertRegex(text[text.rindex("terraform_data.app"):], line)

    def test_a_unit_stops_before_it_loses_a_password(self):
        self.start({"modules/app/main.tf": 'variable "a" {}\nresource "random_password" "p" { length = var.a }\n',
                    "live/app/terragrunt.hcl": unit("app", "{ a = 20 }")})
        self.environment["PRAVO_OWN_PROVIDERS"] = "all"
        self.apply_all()
        self.edit("live/app/terragrunt.hcl", "20", "24")
        option = "-allow-destroy=random_password.p"
        self.says("plan ./...", "[data-destroyed]", option, code=1)
        self.says(f"plan {option} ./...", "1 to destroy")
        command = f"run --all --non-interactive --tf-path {PRAVOC} -- apply"
        self.says(command, "[data-destroyed]", program=peers.program("terragrunt"), code=1)
        self.says(f"{command} {option}", "1 destroyed", program=peers.program("terragrunt"))

    def test_an_unselected_dependency_gives_its_stored_outputs(self):
        self.pair("dependency.network.outputs.id")
        self.says("plan live/app/...", "only a mock could stand for it", code=1)
        self.apply_all()
        self.commit()
        self.edit("live/app/terragrunt.hcl", "inputs", "# a comment\ninputs")
        self.assertEqual([(name, root["status"]) for name, root in self.preview("-since=HEAD").items()],
                         [("app", "unchanged")])

    def test_no_mock_is_shown(self):
        self.pair("dependency.network.outputs.id")
        self.assertNotIn("mocked", self.says("plan -markdown ./...", "input = (known after apply)"))
        self.pair("dependency.network.outputs.gone")
        self.edit("live/app/terragrunt.hcl", MOCKS, MOCKS + '\nmock_outputs_merge_strategy_with_state = "shallow"')
        root = self.preview(code=1)["app"]
        self.assertEqual((root["status"], root["changes"]), ("blocked", []))
        self.assertIn("no output `gone`", root["errors"][0])

    def test_a_null_output_that_has_a_mock(self):
        self.pair('try(dependency.network.outputs.gone, "fallback")')
        self.write("modules/network/gone.tf", 'output "gone" { value = null }\n')
        self.assertNotIn("mocked", self.says("plan -markdown ./...", '"fallback"'))
        self.edit("live/app/terragrunt.hcl", MOCKS, MOCKS + '\nmock_outputs_merge_strategy_with_state = "shallow"')
        self.assertEqual(self.preview(code=1)["app"]["status"], "blocked")

    def test_a_unit_that_terragrunt_excludes_keeps_its_outputs(self):
        self.pair("dependency.network.outputs.id")
        self.apply_all()
        self.edit("live/network/terragrunt.hcl", '"one" }', '"two" }\n' + block(
            "exclude", "if = true", 'actions = ["apply"]'))
        self.assertEqual({name: root["status"] for name, root in self.preview().items()}, {"app": "unchanged"})
        self.edit("live/network/terragrunt.hcl", "if = true", "if = false")
        self.assertEqual([root["status"] for root in self.preview().values()], ["changes", "changes"])

    def test_a_finding_names_the_source_and_not_its_copy(self):
        self.pair("1")
        self.write({"modules/app/wrong.tf": 'output "a" { value = var.absent }\n',
                    "live/app/own.tf": 'output "b" { value = local.absent }\n'})
        self.assertNotIn(".terragrunt-cache", self.says("plan ./...", "--> modules/app/wrong.tf:1",
                                                        "--> live/app/own.tf:1", code=1))

    def test_an_unknown_output_outside_of_the_inputs_blocks_the_unit(self):
        generate = GENERATE % "dependency.network.outputs.id"
        self.pair("1", generate)
        self.assertEqual(self.preview(code=1)["app"]["status"], "blocked")
        self.write("live/shared/blocks.hcl", dependency("network", MOCKS) + generate)
        self.pair("1", block("locals", 'shared = read_terragrunt_config("../shared/blocks.hcl")'),
                  "generate = local.shared.generate\n")
        self.assertEqual(self.preview(code=1)["app"]["status"], "blocked")
        self.apply_all()
        self.assertEqual(self.preview()["app"]["status"], "unchanged")

    def test_a_unit_after_a_failed_one_is_blocked(self):
        self.pair("dependency.network.outputs.id")
        self.edit("modules/network/main.tf", "triggers_replace", "nothing")
        self.assertEqual({name: root["status"] for name, root in self.preview(code=1).items()},
                         {"network": "failed", "app": "blocked"})

    def test_a_sensitive_output_stays_hidden(self):
        self.pair('{ url = "db://${dependency.network.outputs.password}", '
                  'coded = upper(dependency.network.outputs.password), port = "visible" }')
        self.assertIn("visible", self.views()[0])
        for text in self.views():
            self.assertNotRegex(text, f"(?i){SECRET}")
        self.apply_all()
        self.edit("live/network/terragrunt.hcl", "one", "two")
        for text in self.views():
            self.assertNotRegex(text, f"(?i){SECRET}")
        self.pair('{ port = "visible" }')
        self.assertNotIn(SECRET, self.views()[0])

    def test_a_deep_merge_hides_only_the_secret(self):
        self.pair("{ login = upper(dependency.network.outputs.password) }")
        self.write("live/root.hcl", self.read("live/root.hcl") + 'inputs = { a = { level = "verbose" } }\n')
        self.edit("live/app/terragrunt.hcl", '"root.hcl")', '"root.hcl")\nmerge_strategy = "deep"')
        self.assertNotRegex(self.says("plan -markdown ./...", "verbose"), f"(?i){SECRET}")

    def test_a_saved_plan_does_not_apply_a_mock(self):
        def run_all(command, **options):
            return self.says(f"run --all --non-interactive --tf-path {PRAVOC} --out-dir {self.home}/plans -- {command}",
                             program=peers.program("terragrunt"), **options)

        self.pair("dependency.network.outputs.id")
        run_all("plan")
        self.assertIn("[variable-changed]", run_all("apply", code=1))
        self.assertFalse((self.path / "state/app.tfstate").exists())
        run_all("plan")
        run_all("apply")
        self.assertNotIn("mocked", self.read("state/app.tfstate"))

    def test_a_copy_in_a_generated_file_or_an_option_stays_hidden(self):
        password = "dependency.network.outputs.password"
        extra = block('extra_arguments "a"', 'commands = ["plan"]', 'arguments = ["-var=a=x-${%s}"]' % password)
        for value in password, f"base64encode({password})":
            self.pair("1", GENERATE % value, terraform=extra)
            self.edit("modules/app/main.tf", "var.a", "upper(var.a)")
            self.assertNotRegex(self.says("plan -markdown ./...", "(withheld"), f"(?i){SECRET}|Y2FuYXJ5")

    def test_instances_that_wait_for_an_output_are_deferred(self):
        self.pair("dependency.network.outputs.id")
        self.edit("modules/app/main.tf", "input = var.a", "for_each = toset([var.a])")
        self.says("plan ./...", "1 deferred")

    def test_a_disabled_dependency(self):
        self.pair("dependency.network.outputs.id")
        self.edit("live/app/terragrunt.hcl", MOCKS, MOCKS + "\nskip_outputs = true")
        self.assertNotIn("mocked", self.says("plan -markdown ./...", "has `skip_outputs`", code=1))

    def test_errors_do_not_quote_a_sensitive_output(self):
        self.pair("dependency.network.outputs.password", terraform=hook("before", "echo $TF_VAR_a >&2; exit 1"))
        self.assertNotIn(SECRET, self.says("plan ./...", "Terragrunt has failed", code=1))
        self.pair("dependency.network.outputs.password")
        self.edit("modules/app/main.tf", "var.a", "tonumber(var.a)")
        for text in self.views(code=1):
            self.assertNotIn(SECRET, text)

    def test_hooks_run_around_the_plan(self):
        log = self.path / "log"
        self.pair("1", terraform=hook("before", f"echo before >> {log}") + hook("after", f"cat seen {log} > {log}2"))
        self.edit("live/app/terragrunt.hcl", "echo before", "echo seen > seen; echo before")
        self.edit("modules/app/main.tf", "var.a", 'file("seen")')
        self.says("plan -markdown ./...", "seen")
        self.assertEqual(self.read("log2"), "seen\nbefore\n")
        self.edit("live/app/terragrunt.hcl", "cat seen", "exit 1; cat seen")
        self.assertEqual(self.preview(code=1)["app"]["status"], "failed")
        self.edit("live/app/terragrunt.hcl", 'after_hook "after" {',
                  'after_hook "after" {\nif = get_env("PRAVO_TERRAGRUNT_CHANNEL", "") == ""')
        self.preview()

    def test_extra_arguments(self):
        extra = block('extra_arguments "a"', 'commands = ["plan"]', 'arguments = ["-var=a=extra"]')
        self.pair("dependency.network.outputs.id", terraform=extra)
        self.says("plan -markdown ./...", 'input = "extra"')
        self.edit("live/app/terragrunt.hcl", "-var=a=extra", "-target=terraform_data.app")
        self.says("plan ./...", "which a preview cannot follow", code=1)

    def test_arguments_that_only_the_apply_gets(self):
        self.pair("1", terraform=block('extra_arguments "a"', 'commands = ["apply"]', 'arguments = ["-var=a=1"]'))
        self.apply_all()
        self.says("plan -detailed-exitcode ./...", "`extra_arguments` that its plan lacks", code=2)
        self.edit("live/app/terragrunt.hcl", '["apply"]', '["apply", "plan"]')
        self.pravoc("plan", "-detailed-exitcode", "./...")

    def test_advice_is_for_a_unit(self):
        self.pair("1")
        self.apply_all()
        self.commit()
        self.git("mv", "live/app", "live/moved")
        self.says("plan -strict -since=HEAD ./...", "[root-renamed]", "terragrunt backend migrate", code=1)
        self.edit("live/moved/terragrunt.hcl", "a = 1", "")
        self.says("plan ./...", "set it in the `inputs`", code=1)

    def test_safeguards_apply(self):
        self.pair("dependency.network.outputs.id")
        self.edit("modules/app/main.tf", "{ input = var.a }",
                  "{\n triggers_replace = var.a\n lifecycle { prevent_destroy = true }\n}")
        self.apply_all()
        self.edit("live/network/terragrunt.hcl", "one", "two")
        self.says("plan ./...", "prevent_destroy", code=1)


class UnknownServer(RunnableUnits):
    providers = ("consul",)

    def test_a_provider_with_an_unknown_input_reads_nothing(self):
        reader = 'variable "a" {}\nprovider "consul" { address = var.a }\ndata "consul_datacenters" "all" {}\n'
        self.start({"modules/network/main.tf": NETWORK, "live/network/terragrunt.hcl": unit("network", '{ cidr = 1 }'),
                    "modules/app/main.tf": reader,
                    "live/app/terragrunt.hcl": unit("app", "{ a = dependency.network.outputs.id }",
                                                    dependency("network"))})
        self.says("plan ./...", "read data.consul_datacenters.all", CONSUL_HTTP_ADDR=f"127.0.0.1:{reserved_port()}")


class OwnCache(RunnableUnits):
    providers = ("postgresql",)

    def deploy(self, root=ROOT):
        self.start({"live/root.hcl": root, "modules/network/main.tf": NETWORK,
                    "modules/app/main.tf": APP.replace("input", "triggers_replace") % "string",
                    **{f"live/{name}/terragrunt.hcl": unit("network", '{ cidr = "one" }')
                       for name in ("network", "other")},
                    "live/app/terragrunt.hcl": unit(
                        "app", '{ a = "${dependency.network.outputs.id}${dependency.other.outputs.id}" }',
                        dependency("network"), dependency("other"))})
        self.apply_all()
        self.commit()
        self.edit("live/network/terragrunt.hcl", "one", "two")

    def assert_replaced(self, *options):
        (change,) = self.preview(*options)["app"]["changes"]
        self.assertEqual(change["action"], "replace")
        self.assertIn("output `id` of root `live/network` is known only after apply", str(change["reasons"]))

    def caches(self):
        return {path: path.read_bytes() for path in self.path.glob("live/*/.terragrunt-cache/**/*") if path.is_file()}

    def test_the_cache_of_the_team_is_left_alone(self):
        self.deploy()
        before = self.caches()
        self.assert_replaced("-since=HEAD")
        self.environment |= {"TG_DOWNLOAD_DIR": str(self.home / "elsewhere"), "TG_EXPERIMENT_MODE": "true"}
        self.assert_replaced()
        self.assertEqual(self.caches(), before)

    def test_a_state_in_that_cache_is_read(self):
        self.deploy(root="")
        self.assert_replaced()

    def test_a_version_pin_does_not_stop_a_preview(self):
        self.deploy()
        self.write("live/root.hcl", ROOT + 'terraform_version_constraint = "= 1.3.9"\n')
        self.assert_replaced()
        self.says("plan live/network", "1 to destroy")

    def test_a_dependency_that_was_not_asked_blocks_its_reader(self):
        self.deploy()
        # Stands for a Terragrunt that reads the state of a dependency by itself.
        self.write("bin/terragrunt", f'#!/bin/sh\ncd ../../modules/app && TF_VAR_a=old exec {PRAVOC} plan\n')
        (self.path / "bin/terragrunt").chmod(0o755)
        self.environment["PATH"] = f"{self.path}/bin:{self.environment['PATH']}"
        self.says("plan live/app", "has not asked for the outputs", "1 blocked", code=1)

    def test_init_prepares_a_module_for_check(self):
        self.write("library/main.tf", 'variable "size" { default = 1 }\n')
        self.git("init", "-q", cwd="library")
        self.commit(cwd="library")
        self.start({"live/db/terragrunt.hcl": unit("db", "{}"), "modules/db/main.tf": (
            block("terraform", "required_providers {", 'postgresql = { source = "cyrilgdn/postgresql" }', "}") +
            block('module "disk"', f'source = "git::file://{self.path}/library"', "szie = 20") +
            block('resource "postgresql_database" "main"', 'name = "shop"', 'ownr = "shop"'))})
        self.pravoc("init", "live/...")
        self.says("check -fail-on=mistake live/... modules/...", "szie", "ownr", code=1)
        self.assertFalse(list(self.path.glob("*/db/.terraform.lock.hcl")))

    def test_a_source_that_is_computed_from_the_path(self):
        root = ('locals { parts = split("/", get_terragrunt_dir()) }\n' + block(
            "terraform", 'source = "${get_repo_root()}/modules//${element(local.parts, length(local.parts) - 1)}"'))
        self.start({"live/root.hcl": root, "modules/a/main.tf": "", "modules/b/main.tf": "", **{
            f"live/{name}/terragrunt.hcl": block('include "root"', 'path = find_in_parent_folders("root.hcl")')
            for name in "ab"}})
        self.commit()
        self.write("modules/b/main.tf", "# edited\n")
        self.assertEqual(self.out("affected", "-since=HEAD"), "live/b\n")


class Drift(RunnableUnits):
    providers = ("local",)

    def test_a_removed_file(self):
        file = self.path / "made"
        self.start({"modules/network/main.tf": NETWORK, "live/network/terragrunt.hcl": unit("network", '{ cidr = 1 }'),
                    "modules/app/main.tf": 'variable "a" {}\n' + block(
                        'resource "local_file" "f"', f'filename = "{file}"', "content = var.a"),
                    "live/app/terragrunt.hcl": unit("app", "{ a = dependency.network.outputs.password }",
                                                    dependency("network"))})
        self.apply_all()
        self.pravoc("drift", "./...")
        file.unlink()
        self.assertNotIn(SECRET, self.says("drift -all ./...", "local_file.f", code=0))


if __name__ == "__main__":
    unittest.main()
