#!/usr/bin/env python3
# ctest-labels: terraform
"""A plan notices a changed write-only value by its digests, and no digest without a key depends on a secret."""
import json
import random
import re
import unittest

import servers
from harness import ProjectCase, block, needs

KEY = {"PRAVO_WRITE_ONLY_KEY": "4f6b1c0d9a7e42b8a35c6d1e8f907b2c"}
INPUTS = """
variable "host" { default = "db-0" }
variable "port" { default = 5432 }
variable "fleeting" {
  default   = "Fleeting-Amber-0"
  ephemeral = true
}
variable "declared" {
  default   = "Declared-Basil-0"
  sensitive = true
}
variable "db_password" { default = "Guessed-Cedar-0" }
variable "revision" { default = 1 }
ephemeral "random_password" "new" { length = 20 }
"""
MODULE = 'variable "in" { ephemeral = true }\noutput "out" {\n value = var.in\n ephemeral = true\n}\n'
SECRETS = ["var.fleeting", "var.declared", "var.db_password", "ephemeral.random_password.new.result"]
# NAME stands for a new name, and SECRET for one of SECRETS: (declarations, expression).
SHAPES = [
    ("", "jsonencode({ host = var.host, password = SECRET })"),
    ("", '"postgres://app:${SECRET}@${var.host}/app"'),
    ("", 'format("%s %s", var.host, SECRET)'),
    ("locals { NAME = { host = var.host, password = SECRET } }\n", "yamlencode(local.NAME)"),
    (block('module "NAME"', 'source = "./pass"', "in = { host = var.host, password = SECRET }"),
     "jsonencode(module.NAME.out)"),
    ("", "jsonencode({ host = var.host, password = SECRET, at = timestamp() })"),
]
SPECIFICATION = """package estate
import "pravo.dev/pravo"
import "pravo.dev/providers/hashicorp/safe"
$safe: safe.#Provider
secret: pravo.#SecretEnv & {name: "LOGIN_SECRET"}
login: $safe.#Resource.safe_item & {secret_wo: "host=%s \\(secret.value)", secret_wo_version: %d}
"""
IN_VAULT = """@extern(embed)
package estate
import "encoding/json"
import "pravo.dev/pravo"
import "pravo.dev/providers/hashicorp/vault"
$vault: vault.#Provider
_host: string @tag(host)
_word: string @embed(file="word.txt", type=text)
one: pravo.#SecretEnv & {name: "FLEETING"}
two: pravo.#Env & {name: "DECLARED", sensitive: true}
source: $vault.#Ephemeral.vault_kv_secret_v2 & {mount: "secret", name: "source"}
a: $vault.#Resource.vault_kv_secret_v2 & {
  mount: "secret"
  name:  "a"
  data_json_wo: json.Marshal({literal: "%s", host: _host, file: _word, fleeting: one.value, declared: two.value,
    outside: source.data.word})
  data_json_wo_version: %d
}
"""


def item(name, value, *more):
    return block(f'resource "safe_item" "{name}"', *more, f"secret_wo = {value}", "secret_wo_version = var.revision")


class DigestCase(ProjectCase):
    def start(self, files, *options, **variables):
        self.write(files)
        self.pravoc("init")
        return self.apply(*options, **variables)

    def stale(self, *options, **variables):
        lines = map(json.loads, self.out("plan", "-json", *options, code=None, **variables).splitlines())
        return {line["diagnostic"]["address"] for line in lines
                if line.get("diagnostic", {}).get("code") == "write-only-stale"}

    def digests(self):
        return re.findall(r'"pravo_write_only": (.*)', self.read("terraform.tfstate"))


class Digests(DigestCase):
    plugins = {"safe": "PRAVOC_PROVIDER"}

    def matrix(self):
        text, users = INPUTS, {secret: set() for secret in SECRETS}
        for i, (declarations, expression) in enumerate(SHAPES):
            for j, secret in enumerate(SECRETS):
                text += (declarations + item("NAME", expression)).replace("NAME", f"s{i}v{j}").replace("SECRET", secret)
                users[secret].add(f"safe_item.s{i}v{j}")
        return {"main.tf": text, "pass/main.tf": MODULE}, users

    def test_each_input_with_the_key(self):
        files, users = self.matrix()
        self.start(files, **KEY)
        self.assertNotIn("write-only", self.says("plan", **KEY))
        self.assertEqual(self.stale("-var=host=db-1", **KEY), set().union(*users.values()))
        for name in ("fleeting", "declared", "db_password"):
            self.assertEqual(self.stale(f"-var={name}=Other-Fjord-1", **KEY), users[f"var.{name}"])
        self.assertEqual(self.stale("-var=host=db-1", "-var=revision=2", **KEY), set())
        self.assertNotIn(KEY["PRAVO_WRITE_ONLY_KEY"], self.read("terraform.tfstate"))

    def test_public_inputs_without_the_key(self):
        files, users = self.matrix()
        self.start(files)
        self.assertNotIn("write-only", self.says("plan"))
        # All of an ephemeral variable is secret, also the host in it.
        in_module = {f"safe_item.s4v{i}" for i in range(len(SECRETS))}
        self.assertEqual(self.stale("-var=host=db-1") | in_module, set().union(*users.values()))

    def test_no_digest_without_the_key_depends_on_a_secret(self):
        files, _ = self.matrix()
        stored = []
        for word in ("Harbour-Lamp-1", "Meadow-Stone-2-2"):
            self.fresh_directory()
            more = (item("literal", f'"{word}"') + item("whole", "var.plain") + 'variable "plain" {}\n'
                    + item("hashed", '"${sha256(var.db_password)} ${var.fleeting} ${var.host}"')
                    + item("released", '"${nonsensitive(substr(var.declared, 0, 2))} ${var.fleeting} ${var.host}"')
                    + item("boolean", '"${startswith(var.declared, "H")} ${var.fleeting} ${var.host}"')
                    + item("counted", 'jsonencode({ host = var.host, all = split("-", var.declared) })')
                    + item("of_file", '"${var.other} ${var.fleeting} ${var.host}"') + 'variable "other" {}\n')
            self.write({**files, "more.tf": more, "secrets.tfvars": f'other = "{word}"\n'})
            self.pravoc("init")
            given = {f"TF_VAR_{name}": word + name for name in ("fleeting", "declared", "db_password", "plain")}
            self.pravoc("plan", "-out=saved", "-var-file=secrets.tfvars", **given)
            self.pravoc("apply", "saved", **given)
            stored.append(self.digests())
        self.assertTrue(stored[0])
        self.assertEqual(stored[0], stored[1])

    def test_a_refactoring_is_no_change(self):
        for variables in ({}, KEY):
            self.fresh_directory()
            self.start(INPUTS + item("a", '"${var.host} ${var.fleeting}"'), **variables)
            self.write(INPUTS + 'locals { text = format("%s %s", "db-0", var.fleeting) }\n' + item("b", "local.text")
                       + block("moved", "from = safe_item.a", "to = safe_item.b"))
            self.assertNotIn("write-only", self.says("plan", **variables))
            self.write(INPUTS + item("a", '"${sensitive(var.host)} ${var.fleeting}"'))
            self.assertEqual(self.stale(**variables), set())

    def test_a_missing_record_or_another_key_is_one_note(self):
        self.start(INPUTS + item("a", "var.fleeting", "count = 3"))
        self.assertNotIn("write-only", self.says("plan"))
        said = self.says("plan -strict -detailed-exitcode", "no digest is recorded", "and 2 more", **KEY)
        self.assertEqual(said.count("[write-only-uncompared]"), 1)
        self.apply("-var=revision=2", **KEY)
        for key in ("", "x" * 32):
            said = self.says("plan -var=revision=2 -var=fleeting=new", "is not the key", PRAVO_WRITE_ONLY_KEY=key)
            self.assertNotIn("warning", said.lower())
        self.says("plan -var=revision=3", "is not the key")
        self.says("plan", "at least 32 characters", code=1, PRAVO_WRITE_ONLY_KEY="short")

    def test_a_change_that_does_not_send_keeps_the_record(self):
        self.start(INPUTS + item("a", "var.fleeting", "label = var.host"), **KEY)
        self.apply("-var=host=db-1", **KEY)
        self.assertEqual(self.stale("-var=host=db-1", "-var=fleeting=new", **KEY), {"safe_item.a"})
        self.assertEqual(self.stale("-var=host=db-1", **KEY), set())

    def test_a_provisioner_does_not_get_the_key(self):
        self.start(block('resource "terraform_data" "a"', 'provisioner "local-exec" { command = "env > seen" }'), **KEY)
        self.assertNotIn("PRAVO_WRITE_ONLY_KEY", self.read("seen"))

    def test_a_specification(self):
        self.start({"main.cue": SPECIFICATION % ("one", 1)}, LOGIN_SECRET="Harbour-Lamp-1", **KEY)
        for host, version, secret, key, warns in (("one", 1, 1, KEY, False), ("one", 1, 2, KEY, True),
                                                  ("two", 1, 1, KEY, True), ("two", 2, 2, KEY, False)):
            self.write("main.cue", SPECIFICATION % (host, version))
            said = self.says("plan", LOGIN_SECRET=f"Harbour-Lamp-{secret}", code=int(warns), **key)
            self.assertEqual("[write-only-stale]" in said, warns)

    def test_the_diff_names_what_is_sent(self):
        self.start(INPUTS + item("a", "var.fleeting", "label = var.host"))
        self.assertNotIn("secret_wo", self.out("plan", "-var=host=db-1"))
        self.pravoc("plan", "-var=revision=2", "-out=saved")
        for form in ((), ("-markdown",)):
            self.assertIn("secret_wo = (write-only attribute)", self.out("show", *form, "saved"))
        self.assertIn("secret_wo (write-only)", self.out("show", "-summary", "saved"))

    def test_an_unset_version(self):
        self.write(INPUTS + block('resource "safe_item" "a"', "count = 2", "secret_wo = var.fleeting"))
        self.pravoc("init")
        self.assertEqual(self.says("plan", "has no `secret_wo_version`", code=1).count("[write-only-mistake]"), 1)
        self.says("check", "[write-only-version-missing]")
        self.write(INPUTS + block('resource "safe_item" "a"', "secret_wo = null") + item("b", "var.fleeting"))
        self.assertNotIn("[write-only", self.says("check") + self.says("plan"))

    def test_a_source_that_may_differ_in_each_run_only_warns(self):
        self.start(INPUTS + block('ephemeral "local_command" "now"', 'command = "date"', 'arguments = ["+%N"]')
                   + item("a", "ephemeral.local_command.now.stdout"), **KEY)
        self.says("apply -auto-approve", "[write-only-stale]", **KEY)

    def test_the_first_generated_value_of_an_existing_object(self):
        self.start(INPUTS + block('resource "safe_item" "a"'))
        self.write(INPUTS + item("a", "ephemeral.random_password.new.result"))
        self.says("apply -auto-approve", "replaces the present secret")
        self.assertNotIn("[write-only", self.says("plan -var=revision=2"))


@needs("vault")
class InVault(DigestCase):
    providers = ("vault",)

    def setUp(self):
        super().setUp()
        self.vault = self.enterContext(servers.Vault())
        self.environment |= self.vault.variables()

    @staticmethod
    def secret(*arguments):
        return block('resource "vault_kv_secret_v2" "a"', 'mount = "secret"', 'name = "a"', *arguments)

    def test_histories(self):
        """The server holds the configured value, or the plan has failed; and only then."""
        draw = random.Random(97)
        values = dict.fromkeys(("literal", "host", "fleeting", "declared", "file", "outside", "revision"), 1)
        for step in range(14):
            if step:
                values[draw.choice([*values, "revision"])] += 1
            wanted = {name: f"{name}-{value}" for name, value in values.items() if name != "revision"}
            self.vault.call("POST", "secret/data/source", {"data": {"word": wanted["outside"]}})
            self.write({"word.txt": wanted["file"], "main.tf": INPUTS + block(
                'ephemeral "vault_kv_secret_v2" "source"', 'mount = "secret"', 'name = "source"') + self.secret(
                f'data_json_wo = jsonencode({{ literal = "{wanted["literal"]}", host = var.host,'
                ' file = file("word.txt"),'
                " fleeting = var.fleeting, declared = var.declared, new = ephemeral.random_password.new.result,"
                " outside = ephemeral.vault_kv_secret_v2.source.data.word })",
                f"data_json_wo_version = {values['revision']}")})
            given = {f"TF_VAR_{name}": wanted[name] for name in ("host", "fleeting", "declared")} | KEY
            if not step:
                self.pravoc("init")
            warned = "[write-only-stale]" in self.says("plan -out=saved", code=None, **given)
            self.pravoc("apply", "saved", code=int(warned), **given)
            held = self.vault.call("GET", "secret/data/a")["data"]["data"]
            self.assertEqual(warned, {name: held[name] for name in wanted} != wanted, values)

    def test_histories_of_a_specification(self):
        for held, wanted, warned in self.specification_history(KEY):
            self.assertEqual(warned, held != wanted, wanted)

    def test_no_digest_of_a_specification_without_the_key_depends_on_a_secret(self):
        stored = []
        for word in ("Harbour", "Meadow-Stone"):
            self.fresh_directory()
            self.vault.call("DELETE", "secret/metadata/a")
            stored.append([re.findall(r"\[write-only].*", self.read("pravo.state/resources/a.cue"))
                           for _ in self.specification_history({}, word)])
        self.assertTrue(all(stored[0]))
        self.assertEqual(stored[0], stored[1])

    def specification_history(self, key, word="Harbour"):
        """After each apply, yields what the server holds, what is configured, and whether the plan has warned."""
        draw = random.Random(97)
        values = dict.fromkeys(("literal", "host", "fleeting", "declared", "file", "outside", "revision"), 1)
        for step in range(14):
            if step:
                values[draw.choice([*values, "revision"])] += 1
            wanted = {name: f"{word if name in ('fleeting', 'outside') else name}-{value}"
                      for name, value in values.items() if name != "revision"}
            self.vault.call("POST", "secret/data/source", {"data": {"word": wanted["outside"]}})
            self.write({"word.txt": wanted["file"], "main.cue": IN_VAULT % (wanted["literal"], values["revision"])})
            given = {"FLEETING": wanted["fleeting"], "DECLARED": wanted["declared"], **key}
            if not step:
                self.pravoc("init")
            warned = "[write-only-stale]" in self.says(f"plan -out=saved -t host={wanted['host']}", code=None, **given)
            self.pravoc("apply", "saved", code=int(warned), **given)
            yield self.vault.call("GET", "secret/data/a")["data"]["data"], wanted, warned

    def test_an_ignored_twin(self):
        ignored = "lifecycle { ignore_changes = [data_json] }"
        self.start(self.secret('data_json = jsonencode({ a = "old" })', ignored))
        moved = ('data_json_wo = jsonencode({ a = "new" })', "data_json_wo_version = 1")
        self.write(self.secret(*moved, ignored))
        self.says("plan", "remove `data_json` from `ignore_changes`")
        self.write(self.secret(*moved))
        self.assertNotIn("write-only-mistake", self.says("apply -auto-approve"))
        self.assertEqual(self.vault.call("GET", "secret/data/a")["data"]["data"], {"a": "new"})


if __name__ == "__main__":
    unittest.main()
