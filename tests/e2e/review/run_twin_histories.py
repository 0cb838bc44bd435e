#!/usr/bin/env python3
# ctest-labels: core services
# ctest-timeout: 1800
"""Two histories that differ only in their secrets publish the same text, with both sides of each public change.

Secrets and public values are spelt alike, and a source is deleted together with its last reader.
"""
import functools
import json
import random
import re
import string
import tempfile
import unittest

from harness import Project, block
from lsp_client import Client
from sampling import sample

VOLATILE = re.compile(r"[0-9a-f]{8}-[0-9a-f-]{27}|\d{4}-\d\d-\d\dT[\d:]+Z|sha256-[\w+/=]+|"
                      r"\[txn [\w-]+|random +=.*|after \w+|in [\d.]+ m?s")
REVIEWS = ("show -markdown saved", "show -html saved", "plan -markdown ./...")
TEXTS = ("plan", "show saved")
OUTLINES = ("show -summary saved", "plan -destroy", "plan ./...", "plan -json ./...", "check -all",
            "check -all -format sarif")


class Terraform:
    main = "main.tf"
    sources = ("var.db_password", "var.mail", "local.api_token", 'trimspace(file("token.txt"))')
    transforms = ("%s", "%s", "upper(%s)", "base64encode(%s)", "[for x in [%s] : x][0]")
    shapes = ('"run PUBLIC with ${SECRET}"', 'jsonencode([{ a = "PUBLIC", b = SECRET }])', '["PUBLIC", SECRET]',
              'base64gzip("set -e\\nstart PUBLIC\\nenter ${SECRET}\\n")', '{ a = "PUBLIC", endpoint = SECRET }',
              'yamlencode({ a = "PUBLIC", b = SECRET })', 'toset(["PUBLIC", SECRET])',
              '"run PUBLIC with ${SECRET} at ${terraform_data.first.id}"',
              'jsonencode({ a = "PUBLIC", b = SECRET, c = terraform_data.first.id })')

    @staticmethod
    def files(values, secrets):
        text = "".join(block(f'output "{name}"', f"value = {value}") if name.startswith("o") else
                       block(f'resource "terraform_data" "{name}"', f"input = {value}")
                       for name, value in values.items())
        text += block('resource "terraform_data" "first"')
        used = [source in text for source in Terraform.sources]
        head = ('variable "db_password" {}\n', 'variable "mail" {}\n', f'locals {{ api_token = "{secrets[2]}" }}\n')
        return {"main.tf": text + "".join(line for line, is_used in zip(head, used) if is_used),
                "terraform.tfvars": f'db_password = "{secrets[0]}"\n' * used[0], "token.txt": secrets[3],
                "secrets.auto.tfvars": f'mail = "{secrets[1]}"\n' * used[1]}


class Declared(Terraform):
    """Secrets that lose their marks in another state or in a provider."""
    sources = ("local.up.one", "local.up.many.a", "data.null_data_source.echo.outputs.a")

    @staticmethod
    def files(values, secrets):
        text = Terraform.files(values, ["unused"] * 4)["main.tf"]
        has_echo = "echo" in text
        if has_echo:
            text += 'variable "v" { sensitive = true }\n' + block(
                'data "null_data_source" "echo"', "inputs = { a = var.v }")
        if "local.up" in text:
            text += "locals { up = data.terraform_remote_state.up.outputs }\n" + block(
                'data "terraform_remote_state" "up"', 'backend = "local"', 'config = { path = "up.json" }')
        outputs = {"one": {"value": secrets[0], "type": "string", "sensitive": True},
                   "many": {"value": {"a": secrets[1]}, "type": ["map", "string"], "sensitive": True}}
        return {"main.tf": text, "terraform.tfvars": f'v = "{secrets[2]}"\n' * has_echo,
                "up.json": json.dumps({"version": 4, "serial": 1, "lineage": "up", "outputs": outputs})}


class Specification:
    main = "main.cue"
    sources = ("_db_password", "_secrets.mail", "_mail")
    transforms = ("%s", "%s", "strings.TrimSpace(%s)", "[for x in [%s] {x}][0]")
    shapes = ('"run PUBLIC with \\(SECRET)"', 'json.Marshal([{a: "PUBLIC", b: SECRET}])', '["PUBLIC", SECRET]',
              '"set -e\\nstart PUBLIC\\nenter \\(SECRET)\\n"', '{a: "PUBLIC", endpoint: strings.ToUpper(SECRET)}',
              '{a: "PUBLIC", b: "\\(strings.ToUpper(SECRET)) at \\(first.id)"}')

    @staticmethod
    def files(values, secrets):
        text = "".join(f"{name}: pravo.#Output & {{value: {value}}}\n" if name.startswith("o") else
                       f"{name}: $tf.#Resource.terraform_data & {{input: {value}}}\n" for name, value in values.items())
        lines = [f'{source.replace(".", ": ")}: "{secret}"\n' * (source in text)
                 for source, secret in zip(Specification.sources, secrets)]
        imports = "".join(f'import "{path}"\n' for path in ("strings", "encoding/json", "pravo.dev/pravo")
                          if path.split("/")[-1] + "." in text)
        return {"secrets.cue": "package app\n" + lines[2], "main.cue": (
            f'package app\nimport "pravo.dev/providers/terraform.io/builtin/terraform"\n{imports}'
            f"$tf: terraform.#Provider\nfirst: $tf.#Resource.terraform_data\n{text}{lines[0]}{lines[1]}")}


def word(rng, letters=None):
    """The secrets of twins have one length and shape, which the columns and the findings of `check` depend on."""
    return "".join((letters or rng).choices(string.ascii_lowercase, k=9)) + rng.choice(["", "7", "_24"])


def in_editor(project, name):
    """The findings, and a hover on each word."""
    with Client(project.path) as editor:
        editor.open(name)
        findings = [one["message"] for found in editor.settle().values() for one in found]
        hovers = [editor.ask("hover", name, one.start()) for one in re.finditer(r"\w+", editor.text(name))]
    return "\n".join(findings + [one["contents"]["value"] for one in hovers if one])


def history(language, seed, twin):
    """The published texts, and the public words that they lack."""
    rng, hidden = random.Random(seed), random.Random(f"{seed} {twin}")
    secrets, blocks, texts, missing = [word(rng, hidden) for _ in language.sources], {}, [], []
    with tempfile.TemporaryDirectory() as directory:
        project = Project(directory + "/root")
        for step in range(4):
            before = {public for _, _, public in blocks.values()}
            secrets = [word(rng, hidden) if rng.random() < 0.3 else secret for secret in secrets]
            blocks = {name: (shape, '"none"' if rng.random() < 0.2 else secret, rng.choice([public, word(rng)]))
                      for name, (shape, secret, public) in blocks.items() if rng.random() < 0.7}
            for index in range(2):
                secret = rng.choice(language.transforms) % rng.choice(language.sources)
                blocks[f"{rng.choice('rro')}{step}{index}"] = (rng.choice(language.shapes), secret, word(rng))
            project.write(language.files({name: shape.replace("PUBLIC", public).replace("SECRET", secret)
                                          for name, (shape, secret, public) in blocks.items()}, secrets))
            project.run("plan", "-out=saved")
            # A new value may be unknown.
            planned = project.run("show", "-json", "saved").stdout
            known = str([json.loads(planned).get(part) for part in ("resource_changes", "output_changes")])
            changed = {one for one in before ^ {public for _, _, public in blocks.values()}
                       if one in before or one in known}
            views = {view: project.says(view) for view in REVIEWS + OUTLINES + TEXTS}
            views["editor"] = in_editor(project, language.main)
            missing += [(seed, step, view, one) for view in REVIEWS + TEXTS
                        for one in changed if one not in views[view]]
            applied = project.says("apply -parallelism=1 " + rng.choice(["saved", "-auto-approve"]))
            for text in [*views.values(), applied, project.says("show")]:
                texts += VOLATILE.sub("", text.replace(directory, "")).splitlines()
    return texts, missing


@functools.cache
def twins(language):
    return [[history(language, seed, twin) for twin in "ab"] for seed in sample(100, parts=30)]


class Twins:
    def test_no_text_depends_on_a_secret(self):
        for seed, ((first, _), (second, _)) in enumerate(twins(self.language)):
            for one, other in zip(first, second, strict=True):
                self.assertEqual(one, other, seed)

    def test_each_changed_public_value_is_shown(self):
        self.assertEqual([missing[0] for (_, missing), _ in twins(self.language) if missing], [])


class InTerraform(Twins, unittest.TestCase):
    language = Terraform


class FromDeclaredSources(Twins, unittest.TestCase):
    language = Declared


class InCue(Twins, unittest.TestCase):
    language = Specification


if __name__ == "__main__":
    unittest.main()
