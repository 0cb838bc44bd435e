#!/usr/bin/env python3
# ctest-labels: core services
# ctest-timeout: 1800
"""In generated histories of two or three roots, no published form has a secret, and each review has every new value.

The secrets are plain letters under neutral keys, so only the dataflow can tell them from the public canaries.
"""
import base64
import functools
import random
import re
import string
import tempfile
import unittest

from harness import Project, block
from lsp_client import Client
from sampling import sample

TRANSFORMS = ("%s", "%s", "upper(%s)", "base64encode(%s)", 'try(lookup({ k = %s }, "k"), "")', "[for x in [%s] : x][0]")
# Terraform hides the first group as a whole if SECRET is declared sensitive.
MIXED = ('"run --as PUBLIC --with ${SECRET}"', 'jsonencode([{ a = "PUBLIC", b = SECRET }])',
         '"#!/bin/sh\\nstart PUBLIC\\nenter ${SECRET}\\n"', 'toset(["PUBLIC", SECRET])',
         'yamlencode({ a = "PUBLIC", b = SECRET })', 'templatefile("t.tpl", { a = "PUBLIC", b = SECRET })')
SEPARATE = ('{ a = "PUBLIC", b = SECRET }', 'merge({ a = ["PUBLIC"] }, { b = { c = SECRET } })')
LISTS = ('["PUBLIC", SECRET]', '[{ a = SECRET }, { a = "PUBLIC" }]')
ERRORS = (("input = tonumber(%s)",), ("input = { a = 1 }[%s]",), ("input = file(%s)",),
          (block("lifecycle", block("precondition", 'condition = var.db_password == ""',
                                    'error_message = "got ${%s}"')),))


def data(name, *lines):
    return block(f'resource "terraform_data" "{name}"', *lines)


class Root:
    def __init__(self, history, name, upstream):
        self.history, self.rng, self.name, self.upstream = history, history.rng, name, upstream
        self.values = {name: history.secret() for name in ("db_password", "declared")}
        self.relays = upstream is not None and self.rng.random() < 0.5
        self.resources, self.news = {}, set()
        for index in range(3):
            self.add(f"r{index}")

    def source(self):
        return self.rng.choice(["var.db_password", "var.declared"] + ["local.remote"] * 3 * bool(self.upstream))

    def add(self, name):
        source = self.source()
        is_declared = source == "var.declared"
        self.resources[name] = {
            "shape": self.rng.choice(SEPARATE if is_declared else MIXED + SEPARATE + LISTS),
            "value": self.rng.choice(TRANSFORMS) % source, "public": self.history.word(),
            "argument": self.rng.choice(["input", "input", "triggers_replace"]), "echoed": self.rng.random() < 0.3}
        self.news.add(name)

    def edit(self):
        self.news = set()
        for name in self.values:
            if self.rng.random() < 0.4:
                self.values[name] = self.history.secret()
        if self.rng.random() < 0.25:
            self.upstream, self.relays = None, False
        for name, resource in list(self.resources.items()):
            if self.rng.random() < 0.2 or (not self.upstream and "local.remote" in resource["value"]):
                resource["value"] = '"none"'
            if self.rng.random() < 0.2:
                del self.resources[name]
            elif self.rng.random() < 0.6:
                resource["public"] = self.history.word()
                self.news.add(name)
        self.add(f"r{self.rng.randrange(10, 10**6)}")

    def files(self, error=""):
        text = 'variable "db_password" {}\nvariable "declared" { sensitive = true }\n' + error
        text += block('output "o"', *(["value = local.remote"] if self.relays else
                                      ["value = var.declared", "sensitive = true"]))
        if self.upstream:
            text += block('data "terraform_remote_state" "up"', 'backend = "local"',
                          f'config = {{ path = "../{self.upstream}/terraform.tfstate" }}')
            text += "locals { remote = data.terraform_remote_state.up.outputs.o }\n"
        for name, one in self.resources.items():
            value = one["shape"].replace("PUBLIC", one["public"]).replace("SECRET", one["value"])
            text += data(name, f"{one['argument']} = {value}")
            if one["echoed"]:
                text += data(f"{name}_user", f'input = [terraform_data.{name}.output, "{one["public"]}"]')
        values = "".join(f'{name} = "{value}"\n' for name, value in self.values.items())
        return {f"{self.name}/main.tf": text, f"{self.name}/terraform.tfvars": values,
                f"{self.name}/t.tpl": "first ${a}\nsecond ${b}\n"}

    def canaries(self):
        return [self.resources[name]["public"] for name in self.news]


class History:
    def __init__(self, seed, directory):
        self.seed, self.rng, self.project = seed, random.Random(seed), Project(directory)
        self.forms, self.leaked, self.missing = [], [], []
        names = "abc"[:self.rng.choice([2, 3])]
        self.roots = [Root(self, name, names[i - 1] if i else None) for i, name in enumerate(names)]
        for step in range(3):
            for root in self.roots:
                if step:
                    root.edit()
                self.project.write(root.files())
            self.publish("plan -markdown ./...", [word for root in self.roots for word in root.canaries()])
            for root in self.roots:
                self.review(root, root.canaries(), 0)
                self.project.run("apply", "saved", cwd=root.name)
        self.fail(self.rng.choice(self.roots))

    def word(self):
        return "".join(self.rng.choices(string.ascii_lowercase, k=15))

    def secret(self):
        word = self.word()
        self.forms += [word[2:12], word[2:12].upper(), base64.b64encode(word.encode()).decode()[2:14]]
        return word

    def publish(self, command, expected=(), code=0):
        done = self.project.run(*command.split(), code=code)
        self.search(command, done.stdout + done.stderr, expected)

    def search(self, command, text, expected=()):
        self.leaked += [(self.seed, command, line[:300]) for line in text.splitlines()
                        if any(form in line for form in self.forms)]
        self.missing += [(self.seed, command, word) for word in expected if not re.search(word, text)]

    def review(self, root, expected, code):
        self.project.run("plan", "-out=saved", cwd=root.name, code=code)
        for form in ("markdown", "html"):
            self.publish(f"-chdir={root.name} show -{form} saved", expected, None)

    def fail(self, root):
        value = self.rng.choice(TRANSFORMS) % root.source()
        self.project.write(root.files(data("broken", *(line % value for line in self.rng.choice(ERRORS)))))
        place = [r"main\.tf:[46]"]
        self.review(root, place, 1)
        for form in ("", "-json", "-markdown"):
            self.publish(f"plan {form} ./...", place, 1)
        for form in ("text", "json", "sarif", "github", "junit"):
            self.publish(f"check -all -format {form} ./...", code=None)
        with Client(self.project.path, allNotes=True) as editor:
            editor.open(f"{root.name}/main.tf")
            self.search("lsp", str(editor.settle()), [r"main\.tf"])


@functools.cache
def histories():
    def run(seed):
        with tempfile.TemporaryDirectory() as directory:
            return History(seed, directory)
    return [run(seed) for seed in sample(500, parts=30)]


class Histories(unittest.TestCase):
    def assert_none(self, faults):
        faults = [found[0] for found in faults if found]
        self.assertFalse(faults[:5], f"in {len(faults)} of {len(histories())} histories")

    def test_no_secret_appears(self):
        self.assert_none(history.leaked for history in histories())

    def test_every_new_public_value_appears(self):
        self.assert_none(history.missing for history in histories())


if __name__ == "__main__":
    unittest.main()
