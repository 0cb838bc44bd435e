#!/usr/bin/env python3
"""Without settings, `check` finds the environments of a root, and treats them like declared ones."""
import json
import random
import unittest

from harness import ProjectCase, block

BACKEND = block("terraform", 'backend "s3" {}')
QUEUE = """variable "stage" {}
variable "queues" { default = 0 }
resource "terraform_data" "q" { count = var.queues }
output "o" { value = [var.stage, terraform_data.q[0].id] }
"""
TABLE = 'locals {\n  sizes = { dev = { n = 1 }, prod = {} }\n  name = %s\n}\noutput "o" { value = %s.n }\n'


def values(**given):
    return "".join(f"{name} = {json.dumps(value)}\n" for name, value in given.items())


class Guessed(ProjectCase):
    def repository(self, files):
        self.fresh_directory()
        self.write(files | {".git/HEAD": ""})

    def findings(self, *arguments):
        return self.json("check", "-fail-on=error", "-json", *(arguments or ["./..."]))["diagnostics"]

    def expect(self, files, *wanted):
        """Each of `wanted` is an id and a part of the message."""
        self.repository(files)
        found = self.findings()
        self.assertEqual([d["code"] for d in found], [code for code, _ in wanted], found)
        for finding, (_, text) in zip(found, wanted):
            self.assertIn(text, finding["summary"])


class Files(Guessed):
    WORKING = {"main.tf": QUEUE, "envs/dev.tfvars": values(stage="d", queues=1)}

    def test_defaults_that_nobody_runs_are_not_evaluated(self):
        self.expect(self.WORKING)
        self.expect(self.WORKING | {"main.tf": QUEUE.replace("{}", '{ default = "" }')})
        self.expect(self.WORKING | {"main.tf": QUEUE.replace("{}", '{ default = "local" }')},
                    ("plan-would-fail", "with the default values"))
        self.expect(self.WORKING | {"envs/prod.tfvars": values(stage="p")}, ("plan-would-fail", "`envs/prod.tfvars`"))

    def test_no_run_uses_a_guess(self):
        self.repository(self.WORKING)
        self.fails_with("[missing-variable]", "plan", "-input=false")
        self.fails_with("[environment-not-selected]", "plan", "-environment=dev")

    def test_found_files_get_the_findings_of_declared_ones(self):
        rng = random.Random(1)
        lines = ["queues = 1\n", "queus = 1\n", "other = { a = 1, a = 2 }\n", 'zone = "a"\n']
        seen = set()
        for _ in range(25):
            self.repository({"main.tf": QUEUE + 'variable "zone" {}\n'} | {
                f"envs/{name}.tfvars": values(stage=name) + "".join(rng.sample(lines, 2)) for name in ("a", "b")})
            guessed = [(d["code"], d["range"]) for d in self.findings()]
            self.write("pravoc.hcl", self.out("discover").replace("  # What", "  workspace = environment # What"))
            self.assertCountEqual(guessed, [(d["code"], d["range"]) for d in self.findings()])
            seen |= {code for code, _ in guessed}
        self.assertLess({"undeclared-variable-value", "plan-would-fail", "environment-lacks-value"}, seen)

    def test_layers(self):
        for layer in ("tfvars/prod.tfvars", "common.tfvars", "prod.tfvars", "app/tfvars/prod-overrides.tfvars"):
            files = {"app/main.tf": QUEUE + BACKEND, "app/tfvars/prod.tfvars": values(stage="p")}
            self.expect(files | {layer: values(queues=1)})
            self.expect(files | {layer: values(queues=0)}, ("plan-would-fail", layer.removeprefix("app/")))
        self.expect(files | {"app/tfvars/prod.tfvars": values(stage="p", queues=1), "prod.tfvars": values(queues=0)})
        self.expect(self.WORKING | {"envs/dev-eu.tfvars": values(queues=0)},
                    ("plan-would-fail", "`envs/dev.tfvars` and `envs/dev-eu.tfvars`"))

    def test_files_that_a_run_combines(self):
        self.expect(self.WORKING | {"main.tf": QUEUE + 'variable "zone" {}\noutput "z" { value = var.zone }\n',
                                    "zones/eu.tfvars": values(zone="eu")})
        self.expect({"main.tf": QUEUE, "dev.tfvars": values(stage="d"), "network.tfvars": values(queues=1)})

    def test_files_that_set_the_same_variable_are_alternatives(self):
        self.expect({"main.tf": QUEUE, "envs/prod/eu.tfvars": values(stage="eu", queues=1),
                     "envs/prod/us.tfvars": values(stage="us")}, ("plan-would-fail", "(with `envs/prod/us.tfvars`)"))

    def test_an_environment_of_other_roots(self):
        self.expect({"app/main.tf": QUEUE + BACKEND, "vars/prod/app.tfvars": values(stage="p", queues=1),
                     "vars/test/common.tfvars": values(queues=0)})
        self.expect({"app/main.tf": QUEUE + BACKEND + 'variable "z" {}\noutput "z" { value = var.z }\n',
                     "vars/prod.tfvars": values(stage="p", queues=1, z=1), "vars/test.tfvars": values(stage="t")},
                    ("values-not-evaluated", "shared files of `test`"))

    def test_encrypted_files_and_templates_get_a_note(self):
        for name, text in (("prod.enc.tfvars.json", '{"queues":"ENC[AES256_GCM,data:x]","sops":{}}'),
                           ("prod.tfvars.json", '{"queues":"ENC[AES256_GCM,data:x]","sops":{}}'),
                           ("prod.tfvars", "\0GITCRYPT\0x"), ("ci.tfvars", "queues = __N__\n"),
                           ("envs/dev/sensitive.tfvars", "queues = 0\n"),
                           ("ci.tfvars", 'queues = "#{N}#"\n'), ("ci.tfvars", 'stage = "a-${STAGE}"\n')):
            self.expect(self.WORKING | {name: text}, ("values-not-evaluated", name))
            self.pravoc("check", "-strict")
        self.expect(self.WORKING | {"a.tfvars": values(stage="$${a} {{ b }} /#{path}", queues=1)})

    def test_files_of_an_unknown_layout_are_named(self):
        self.expect({"stack/main.tf": QUEUE.replace("0 }", "1 }"), "settings/live.tfvars": values(stage="l")},
                    ("values-not-evaluated", "../settings/live.tfvars"))

    def test_no_finding_rests_on_what_an_unread_file_may_set(self):
        failing = {"main.tf": QUEUE, "envs/dev/env.tfvars": values(stage="d")}
        for name, text in ("envs/dev/eu/terraform.tfvars", "queues = 1"), ("secrets.tfvars", "\0GITCRYPT\0x"):
            for files in failing, {"main.tf": QUEUE}:
                self.expect(files | {name: text}, ("values-not-evaluated", name))
        for name, text in ("example.tfvars", "queues = 1"), ("secrets.tfvars", "token = 1"):
            self.expect(failing | {name: text}, ("values-not-evaluated", name), ("plan-would-fail", "env.tfvars"))

    def test_an_empty_default_that_no_file_sets(self):
        image = 'variable "image" { default = "" }\noutput "tag" { value = split(":", var.image)[1] }\n'
        self.expect(self.WORKING | {"image.tf": image})
        self.expect(self.WORKING | {"image.tf": image, "envs/prod.tfvars": values(stage="p", queues=1, image="a:b")},
                    ("plan-would-fail", "envs/dev.tfvars"))

    def test_the_draft(self):
        self.repository({"main.tf": QUEUE + BACKEND, "dev.tfvars": values(queues=1), "dev.hcl": values(bucket="b")})
        draft = self.out("discover")
        self.assertIn('backend_files = ["${environment}.hcl"]', draft)
        self.assertIn('required variables ["stage"]', draft)


class Workspaces(Guessed):
    def test_the_keys_of_a_table(self):
        for name in ("terraform.workspace", 'lower(replace(terraform.workspace, "_", "-"))',
                     'terraform.workspace == "default" ? "dev" : terraform.workspace'):
            for lookup in ("local.sizes[local.name]", "lookup(local.sizes, local.name, { n = 2 })"):
                self.expect({"main.tf": TABLE % (name, lookup)}, ("plan-would-fail", "the guessed workspace `prod`"))
        self.write("pravoc.hcl", self.out("discover"))
        self.pravoc("plan", "-environment=dev")
        self.fails_with("no attribute `n`", "plan", "-environment=prod")

    def test_keys_that_are_no_workspaces(self):
        plain = TABLE % ("terraform.workspace", "local.sizes[local.name]")
        self.expect({"main.tf": TABLE % ('trimprefix(terraform.workspace, "app-")', "local.sizes[local.name]")})
        self.expect({"main.tf": plain.replace("prod", "default") + 'output "d" { value = local.sizes.default }\n'})
        self.expect({"main.tf": plain + 'output "p" { value = { dev = 1 }[terraform.workspace] }\n'},
                    ("values-not-evaluated", "workspace `prod`"))

    def test_a_workspace_without_a_file_is_named(self):
        self.expect({"main.tf": 'variable "v" { default = "" }\n' +
                     TABLE % ("terraform.workspace", "var.v + local.sizes[local.name]"),
                     "dev.tfvars": values(v=1)},
                    ("values-not-evaluated", "workspace `prod`"))

    def test_the_keys_of_a_secret_are_not_shown(self):
        self.expect({"main.tf": block('variable "t"', "sensitive = true", "default = { canary = {} }") +
                     block('resource "terraform_data" "a"', "count = nonsensitive(var.t[terraform.workspace].n)")})


class OneCause(Guessed):
    def test_a_shared_file_is_judged_by_all_its_roots(self):
        self.repository({"shared/inputs.tf": 'variable "used" {}\nvariable "spare" {}\n', "a/main.tf": BACKEND,
                         "b/main.tf": BACKEND + 'variable "own" {}\noutput "o" { value = [var.used, var.own] }\n',
                         "envs/dev.tfvars": values(used=1, own=1, forgotten=1)})
        for root in "ab":
            (self.path / root / "inputs.tf").symlink_to("../shared/inputs.tf")
        self.assertCountEqual([d["summary"].split("`")[1] for d in self.findings()], ["spare", "forgotten"])

    def test_a_secret_output_with_many_readers(self):
        reader = block('data "terraform_remote_state" "r"', 'backend = "local"',
                       'config = { path = "../db/terraform.tfstate" }')
        self.repository({"db/main.tf": block('output "password"', "sensitive = true", "value = uuid()")} |
                        {f"app{n}/main.tf": reader for n in range(3)})
        text = self.pravoc("check", "./...").stderr
        self.assertEqual((text.count("[secret-from-other-state]"), text.count("also read here")), (1, 2), text)

    def test_further_stored_secrets_get_one_line(self):
        self.repository({"main.tf": "".join(
            f'variable "password{n}" {{ sensitive = true }}\n' +
            block(f'resource "aws_db_instance" "d{n}"', f"password = var.password{n}") for n in range(8))})
        text = self.pravoc("check").stderr
        self.assertEqual((text.count("= trace:"), text.count("is stored in state")), (5, 8), text)
        self.assertEqual(self.pravoc("check", "-all").stderr.count("= trace:"), 8)


if __name__ == "__main__":
    unittest.main()
