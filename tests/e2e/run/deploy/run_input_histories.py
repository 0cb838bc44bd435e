#!/usr/bin/env python3
# ctest-labels: core services
"""Generated roots of which one input changes after the approval, each deployed beside a saved plan.

The provider and the provisioners get what the saved plan gives them, or the root is refused before any change. Before
the first apply, the review may name the input instead.
"""
import collections
import random
import shutil
import unittest

from harness import block
from roots import LedgerRoots
from sampling import is_representative, sample

HEAD = 'package estate\nimport ("pravo.dev/pravo", "pravo.dev/providers/acme/ledger")\n$ledger: ledger.#Provider\n'
POLICY = "@pravo(policy)\n// %s\nresource_changes: [...{mode: \"managed\" | \"data\"}]\n"
# By kind: its declaration, its value, and the name that a review gives it.
TERRAFORM = {
    "variable": ('variable "host" {}\n', "var.host", "host"),
    "sensitive": ('variable "word" { sensitive = true }\n', "var.word", "word"),
    "guessed": ('variable "db_password" {}\n', "var.db_password", "db_password"),
    "tfvars": ('variable "pin" {}\n', "var.pin", "pin"),
    "file": ("", 'file("note.txt")', "note.txt"),
    "template": ("", 'templatefile("page.tftpl", {})', None),
}
SPECIFICATION = {
    "tag": ("_zone: string @tag(zone)\n", "_zone", "-t zone"),
    "variable": ('host: pravo.#Env & {name: "TF_VAR_host"}\n', "host.value", "host"),
    "sensitive": ('word: pravo.#Env & {name: "TF_VAR_word", sensitive: true}\n', "word.value", "word"),
}
# These are no value of the configuration.
OTHERS = ("script", "policy", "server", "credential", "nothing")


def source(uses, generation, in_cue):
    """`uses` has the sink of each kind. The id of `base` is unknown if its generation is new."""
    def declare(name, *lines):
        if not in_cue:
            return block(f'resource "ledger_object" "{name}"', f'label = "{name}"', *lines)
        return block(f"{name}_user: $ledger.#Resource.ledger_object &".replace("base_user", "base"), f'label: "{name}"',
                     *(line.replace(" =", ":", 1) for line in lines))

    out = HEAD * in_cue + declare("base", f"generation = {generation}")
    for kind, (declaration, value, _) in (SPECIFICATION if in_cue else TERRAFORM).items():
        out += declaration
        if kind not in uses:
            continue
        text, base = (f"\\({value})", "\\(base.id)") if in_cue else (f"${{{value}}}", "${ledger_object.base.id}")
        out += declare(kind, {
            "argument": f'links = "at {text}"', "unknown document": f'links = "{text} {base}"',
            "provisioner": block('provisioner "local-exec"', f'command = "echo $V >> seen-{kind}"',
                                 f"environment = {{ V = {value} }}")}[uses[kind]])
    if not in_cue and uses:
        out += declare("script", block('provisioner "local-exec"',
                                       'command = "ID=${self.id} sh ${path.module}/run.sh"'))
    return {f"app/main.{'cue' if in_cue else 'tf'}": out, "app/ledger.log": ""}


class InputHistories(LedgerRoots):
    def give(self, values, roots):
        """Returns the options."""
        self.environment |= {"TF_VAR_host": values["variable"], "TF_VAR_word": values["sensitive"],
                             "TF_VAR_db_password": values["guessed"], "LEDGER_ADDR": values["server"],
                             "LEDGER_TOKEN": values["credential"]}
        for root in roots:
            self.write({f"{root}/note.txt": values["file"], f"{root}/page.tftpl": values["template"],
                        f"{root}/run.sh": f"echo {values['script']} >> seen-script\n",
                        f"{root}/policy/all.cue": POLICY % values["policy"]})
            if not self.in_cue:
                self.write(f"{root}/terraform.tfvars", f'pin = "{values["tfvars"]}"\n')
        return [f"-t=zone={values['tag']}"] * self.in_cue

    def history(self, number):
        rng = random.Random(number)
        self.in_cue = number % 4 == 3
        self.fresh_directory()
        inputs = SPECIFICATION if self.in_cue else TERRAFORM
        sinks = ["argument", "unknown document"] + ["provisioner"] * (not self.in_cue)
        uses = {kind: rng.choice(sinks) for kind in inputs}
        changed = ([*inputs, *OTHERS[self.in_cue:]] * 30)[number]
        has_state = number % 5 not in (1, 2)
        values = {kind: f"{kind}-release-{rng.randrange(10 ** 6)}" for kind in (*TERRAFORM, "tag", *OTHERS)}
        options = self.give(values, ["app"])
        self.write(source({}, 1, self.in_cue))
        (self.path / "app/objects").mkdir()
        self.pravoc("init", "./...")
        if has_state:
            self.apply(*options, "./...")
        self.write(source(uses, rng.randint(1, 2), self.in_cue))
        review = " ".join(self.approve(*options).stdout.split())
        self.assertNotIn(values["sensitive"], self.read("changes"))
        shutil.copytree(self.path / "app", self.path / "control", symlinks=True)
        self.pravoc("plan", "-out=saved", *options, cwd="control")
        earlier = self.labels("app")
        untouched = self.received("app", earlier)
        self.pravoc("apply", "saved", cwd="control")

        later = "" if number % 3 == 0 and changed != "tag" else "later-value-4711"
        options = self.give(values | {changed: later}, ["app"])
        is_refused = self.deploy(*options, code=None) == {"app": "refused"}
        self.assertNotIn("-release-", self.errors)
        self.assertEqual("no state yet" in review, not has_state)
        if changed in ("credential", "nothing"):
            self.assertFalse(self.errors)
        if self.received("app", earlier) == (untouched if is_refused else self.received("control", earlier)):
            self.assertTrue(is_refused or changed not in ("policy", "server"))
            return "refused" if is_refused else "applied"
        self.assertIn(inputs[changed][2], review.partition("another value of:")[2])
        return "named"

    def test_histories(self):
        results = collections.Counter()
        for number in sample(200, few=22):
            with self.subTest(number):
                results[self.history(number)] += 1
        print(sorted(results.items()))
        if is_representative():
            self.assertEqual(set(results), {"applied", "named", "refused"})


if __name__ == "__main__":
    unittest.main()
