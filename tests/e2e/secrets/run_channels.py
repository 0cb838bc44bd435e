#!/usr/bin/env python3
"""A secret leaves by no side channel: providers' environments, key providers, policies, test states and results."""
import base64
import re
import unittest

from commands import COMMANDS, command_lines
from harness import ProjectCase, block

SECRET = "Kw82nVx5TqLr"
TOKEN = block('variable "token"', "type = string", "ephemeral = true")
PROBED = TOKEN + """
terraform {
  required_providers {
    probe = { source = "example/probe" }
  }
}
variable "plain" {}
resource "probe_thing" "a" {}
"""
STATE = """{"version": 4, "serial": 1, "lineage": "l", "outputs": {}, "resources": [{"mode": "managed",
  "type": "probe_thing", "name": "a", "provider": "provider[\\"registry.terraform.io/example/probe\\"]",
  "instances": [{"schema_version": 0, "attributes": {"id": "1"}}]}]}"""
FUNCTION = "provider::probe::f()"


class Environment(ProjectCase):
    def setUp(self):
        super().setUp()
        self.seen = self.home / "seen"
        program = self.home / "terraform-provider-probe"
        program.write_text(f'#!/bin/sh\nenv >>"{self.seen}"\nexit 1\n')
        program.chmod(0o755)
        overrides = block("dev_overrides", f'"example/probe" = "{self.home}"')
        (self.home / "cli.tfrc").write_text(block("provider_installation", overrides))
        self.environment |= {"TF_CLI_CONFIG_FILE": str(self.home / "cli.tfrc"), "PRAVO_CACHE_DIR": "",
                             "TF_VAR_token": SECRET, "TF_VAR_plain": "visible", "TF_INPUT": "0"}

    def environment_of_providers(self, command):
        self.seen.write_text("")
        answer = self.pravoc(*command, code=None, stdin=FUNCTION + "\n")
        self.assertNotIn(SECRET, answer.stdout + answer.stderr + self.seen.read_text(), command)
        return self.seen.read_text()

    def test_no_command_passes_an_ephemeral_input(self):
        listed = re.findall(r"^  ([a-z][a-z-]+)  ", self.out("help").partition("Main commands:")[2], re.M)
        self.assertCountEqual(listed, COMMANDS, "a new command needs a row in COMMANDS")
        self.write({"main.tf": PROBED, "terraform.tfstate": STATE, "a.tftest.hcl": 'run "a" {}'})
        starting = {line[0] for line in command_lines("probe_thing.a", FUNCTION) if self.environment_of_providers(line)}
        self.assertLessEqual({"init", "validate", "test", "providers", "plan", "apply", "show", "graph", "state",
                              "audit", "console", "eval"}, starting)
        self.assertIn("TF_VAR_plain=visible", self.environment_of_providers(["plan"]))

    def test_a_provider_is_asked_for_mutual_tls(self):
        self.write(PROBED)
        self.assertIn("PLUGIN_CLIENT_CERT=-----BEGIN CERTIFICATE", self.environment_of_providers(["plan"]))

    def test_a_command_cannot_dump_core(self):
        self.write(block('resource "terraform_data" "a"',
                         block('provisioner "local-exec"', 'command = "ulimit -H -c >limit"')))
        self.apply()
        self.assertEqual(self.read("limit"), "0\n")

    def test_a_deployment_neither_stores_nor_passes_an_ephemeral_input(self):
        self.write("app/main.tf", TOKEN + block('resource "terraform_data" "a"', block(
            'provisioner "local-exec"', 'command = "env >seen; echo ${var.token}"')))
        shown = self.says("plan -markdown -out=saved ./...") + self.says("apply -auto-approve saved")
        self.assertIn("TF_VAR_plain=visible", self.read("app/seen"))
        self.assertNotIn(SECRET, shown)
        for file in filter(lambda path: path.is_file(), self.path.rglob("*")):
            self.assertNotIn(SECRET.encode(), file.read_bytes(), file)


class KeyProviders(ProjectCase):
    def configure(self, provider, *arguments):
        kind = provider.split()[0].strip('"')
        self.write(TOKEN + 'locals { shouted = upper(var.token) }\nresource "terraform_data" "a" {}\n' + block(
            "terraform", block("encryption", block(f"key_provider {provider}", *arguments),
                               block('method "aes_gcm" "m"', f"keys = key_provider.{kind}.k"),
                               block("state", "method = method.aes_gcm.m"))))

    def test_they_are_recipients_and_their_errors_are_redacted(self):
        for provider, arguments in (
                ('"external" "k"', ['command = ["./key --token ${var.token}"]']),
                ('"external" "k"', ['command = ["./${local.shouted}"]']),
                ('"aws_kms" "k"', ["profile = var.token", 'kms_key_id = "k"', 'key_spec = "AES_256"',
                                   'region = "eu-west-1"'])):
            self.configure(provider, *arguments)
            (secret,) = self.json("check", "-prove", "-json")["secrets"]
            self.assertEqual([place["kind"] for place in secret["places"]], ["key-provider"])
            errors = self.apply(code=1, TF_VAR_token=SECRET, AWS_ENDPOINT_URL="http://127.0.0.1:1").stderr
            self.assertIn("(sensitive value)", " ".join(errors.split()))
            self.assertNotIn(SECRET.lower(), errors.lower())

    def test_their_metadata_takes_no_ephemeral_value(self):
        self.write("key.tf", 'locals { key = { name = "a", passphrase = var.token } }')
        self.environment["TF_VAR_token"] = SECRET * 2
        alias = "encrypted_metadata_alias = "
        for argument in (alias + "var.token", alias + "local.shouted", alias + "local.key.passphrase",
                         "iterations = 200000 + length(var.token)"):
            self.configure('"pbkdf2" "k"', "passphrase = var.token", argument)
            for command in (["check"], ["apply", "-auto-approve"]):
                answer = self.pravoc(*command, code=1)
                self.assertIn("is stored in plain text", " ".join((answer.stdout + answer.stderr).split()))
        self.configure('"pbkdf2" "k"', "passphrase = local.key.passphrase", alias + "local.key.name")
        self.apply()

    def test_review_pages_list_them(self):
        self.configure('"pbkdf2" "k"', "passphrase = var.token")
        self.pravoc("plan", "-out=saved", TF_VAR_token=SECRET * 2)
        page = self.out("show", "-html", "saved", TF_VAR_token=SECRET * 2)
        self.assertIn("key_provider.pbkdf2.k", page)
        self.assertNotIn(SECRET, page)


class Policies(ProjectCase):
    def refusal(self, policy):
        self.write("policy/p.cue", "@pravo(policy)\n" + policy + "\n")
        return self.fails_with("[policy-refused]", "plan", TF_VAR_hook=SECRET)

    def test_the_type_of_a_sensitive_output_has_its_keys(self):
        self.write(block('variable "hook"', "sensitive = true") +
                   block('output "a"', "value = { (var.hook) = 1 }", "sensitive = true"))
        self.apply(TF_VAR_hook=SECRET)
        for values in ("planned_values", "prior_state: values"):
            self.assertNotIn(SECRET, self.refusal(values + ': outputs: a: type: ["object", {[string]: "string"}]'))

    def test_an_output_that_becomes_sensitive(self):
        self.write('variable "hook" {}\n' + block('output "a"', "value = var.hook"))
        self.apply(TF_VAR_hook=SECRET)
        self.write('variable "hook" {}\n' + block('output "a"', "value = var.hook", "sensitive = true"))
        self.assertNotIn(SECRET, self.refusal("prior_state: values: outputs: a: value: 0"))

    def test_the_arguments_of_actions_keep_their_marks(self):
        config = block("config", 'command = "true"', "arguments = [var.hook]")
        trigger = block("action_trigger", "events = [after_create]", "actions = [action.local_command.a]")
        self.write(block('variable "hook"', "sensitive = true") + block('action "local_command" "a"', config) +
                   block('resource "terraform_data" "a"', block("lifecycle", trigger)))
        self.assertNotIn(SECRET, self.refusal('action_invocations: [...{config_values: arguments: [...=~"^x"]}]'))
        self.assertIn('"true"', self.refusal('action_invocations: [...{config_values: command: =~"^x"}]'))


class TestStates(ProjectCase):
    SETUP = """
        variable "token" { type = string }
        resource "terraform_data" "server" {
          input = { plain = "kept", copy = "Bearer ${var.token}", encoded = base64encode(var.token) }
          provisioner "local-exec" {
            when    = destroy
            command = "test -e may-destroy"
          }
        }
        output "token" { value = var.token }
        """

    def test_they_withhold_ephemeral_values_and_still_clean_up(self):
        module = block("module", 'source = "./setup"')
        for variables, shown in (("", SECRET), ("variables { token = var.token }", SECRET),
                                 ("variables { token = strrev(var.token) }", SECRET[::-1])):
            self.fresh_directory()
            check = block("assert", "condition = length(output.token) == 12", 'error_message = "the run has the value"')
            self.write({"main.tf": TOKEN, "setup/main.tf": self.SETUP,
                        "a.tftest.hcl": block('run "setup"', module, variables, check)})
            self.pravoc("init")
            answer = self.pravoc("test", code=1, TF_VAR_token=f'"{SECRET}"' if variables else SECRET)
            self.assertIn("1 passed", answer.stdout)
            self.assertIn("[test-value-withheld]", answer.stderr)
            stored = "".join(file.read_text() for file in self.path.glob(".pravoc-test/*/*"))
            self.assertIn('"kept"', stored)
            self.assertNotRegex(stored, shown + '|"encoded": "[^"s]')
            self.write("may-destroy", "")
            self.pravoc("test", "-cleanup", TF_VAR_token=f'"{SECRET}"')
            self.assertFalse((self.path / ".pravoc-test").exists())


class Rotation(ProjectCase):
    def test_the_secret_that_an_apply_replaces_is_redacted(self):
        show = block('provisioner "local-exec"', 'command = "cat old"')
        self.write(block('variable "token"', "sensitive = true") +
                   block('resource "terraform_data" "holder"', "input = var.token") +
                   block('resource "terraform_data" "show"', "triggers_replace = var.token", show))
        self.write("old", "found " + SECRET)
        self.apply(TF_VAR_token=SECRET)
        shown = self.apply(TF_VAR_token="Zp47mQc1YhWd").stdout
        self.assertIn("found (sensitive value)", shown)
        self.assertNotIn(SECRET, shown)


class Echoes(ProjectCase):
    plugins = {"safe": "PRAVOC_PROVIDER"}

    def configure(self, *arguments, provider=""):
        self.write(TOKEN + block('provider "safe"', provider) +
                   block('resource "safe_mirror" "a"', *arguments) + 'output "seen" { value = safe_mirror.a.seen }\n')
        self.pravoc("init")

    def test_a_result_that_repeats_a_secret_is_withheld_and_the_object_kept(self):
        self.configure("secret_wo = var.token")
        self.environment |= {"TF_VAR_token": SECRET, "SAFE_SECRET": base64.b64encode(SECRET.encode()).decode()}
        self.assertIn("ephemeral value in `seen`", self.apply().stderr)
        self.assertIn("ephemeral value in `seen`", self.pravoc("plan", "-detailed-exitcode", "-out=saved").stderr)
        self.assertEqual(self.out("state", "list"), "safe_mirror.a\n")
        for name in ("terraform.tfstate", "saved"):
            self.assertNotIn("saw ", self.read(name))

    def test_no_provider_or_command_gets_a_withheld_value(self):
        self.configure("secret_wo = var.token")
        self.environment |= {"TF_VAR_token": SECRET, "SAFE_SECRET": SECRET}
        item = 'resource "safe_item" "b"'
        for use in (block(item, "label = sha256(safe_mirror.a.seen)"), block(item, "label = safe_mirror.a.seen"),
                    block(item, "secret_wo = upper(local.a.seen)") + "locals { a = safe_mirror.a }",
                    block(item, 'label = base64encode(lookup(safe_mirror.a, "seen"))'),
                    block('data "safe_lookup" "b"', "query = safe_mirror.a.seen"),
                    block(item, "provider = safe.b") +
                    block('provider "safe"', 'alias = "b"', "password = md5(safe_mirror.a.seen)")):
            self.write("use.tf", use)
            for options in ([], ["-refresh=false"]):
                self.assertIn("[ephemeral-not-allowed]", self.apply(*options, code=1).stderr, use)
            self.assertEqual(self.out("state", "list"), "safe_mirror.a\n")
        command = block('provisioner "local-exec"', 'command = "touch ran ${md5(safe_mirror.a.seen)}"')
        self.write("use.tf", block(item, command))
        self.assertIn("[ephemeral-not-allowed]", self.apply(code=1).stderr)
        self.assertFalse((self.path / "ran").exists())
        self.write("use.tf", block(item, "label = one([safe_mirror.a]).id"))
        self.apply()
        self.write("use.tf", block(item, "label = safe_mirror.a.seen"))
        self.apply("-destroy")

    def test_a_credential_of_the_provider_is_withheld(self):
        self.configure(provider="password = var.token")
        self.environment |= {"TF_VAR_token": SECRET, "SAFE_SECRET": SECRET}
        self.apply()
        self.assertIn("ephemeral value in `seen`", self.apply("-refresh-only").stderr)
        self.assertNotIn(SECRET, self.read("terraform.tfstate"))

    def test_short_and_public_values_are_kept(self):
        for token, label in (("eu-central-1", "x"), ("123456789012", "x"), ("Ab", "x"), (SECRET, SECRET)):
            self.fresh_directory()
            self.configure("secret_wo = var.token", f'label = "{label}"')
            self.assertEqual(self.apply(TF_VAR_token=token).stderr, "")
            self.assertIn(f"saw {token}", self.read("terraform.tfstate"))


if __name__ == "__main__":
    unittest.main()
