#!/usr/bin/env python3
# ctest-labels: core services
# ctest-timeout: 1800
"""Generated roots whose data sources change after the approval, each deployed beside a saved plan.

The provider and the provisioners get what the saved plan gives them, or the root is refused before any change.
"""
import collections
import random
import shutil
import unittest

from harness import block
from roots import LedgerRoots, runs
from sampling import is_representative, sample

HEAD = ('package estate\nimport ("pravo.dev/providers/acme/ledger", "pravo.dev/providers/hashicorp/local")\n'
        "$ledger: ledger.#Provider\n$local: local.#Provider\n")
Read = collections.namedtuple("Read", "name is_marked behaviour")
VARYING = "/proc/sys/kernel/random/uuid"


def new_reads(rng):
    reads = [Read(name, rng.random() < 0.3, rng.choice(["stays", "changes", "varies"]))
             for name in "xyz"[:rng.randint(1, 3)]]
    # A secret that is new at each read is a token, and the apply uses the present one (run_reads.py).
    return [read._replace(behaviour="changes") if read.is_marked and read.behaviour == "varies" else read
            for read in reads]


def source(reads, uses, generation, in_cue):
    """`uses` has a read and a sink for each object. The id of `base` is unknown if its generation is new."""
    def declare(mode, kind, name, *lines):
        if not in_cue:
            return block(f'{mode} "{kind}" "{name}"', *lines)
        return block(f"{name}: ${kind.split('_')[0]}.#{mode.title()}.{kind} &",
                     *(line.replace(" =", ":", 1) for line in lines))

    def text(*parts):
        return '"' + " ".join(f"\\({part})" if in_cue else f"${{{part}}}" for part in parts) + '"'

    out = HEAD * in_cue + declare("resource", "ledger_object", "base", 'label = "base"', f"generation = {generation}")
    values = {}
    for read in reads:
        kind = "local_sensitive_file" if read.is_marked else "local_file"
        out += declare("data", kind, read.name, f'filename = "../{read.name}"')
        values[read.name] = f"{read.name}.content" if in_cue else f"data.{kind}.{read.name}.content"
    for name, (read, sink) in uses.items():
        value = values[read.name]
        line = {"argument": f"links = {text(value)}",
                "unknown document": f"links = {text(value, 'base.id' if in_cue else 'ledger_object.base.id')}",
                "provisioner": runs(f"echo '${{{value}}}' >> seen-{name}")}[sink]
        out += declare("resource", "ledger_object", name, f'label = "{name}"', line)
    return {f"app/main.{'cue' if in_cue else 'tf'}": out, "app/ledger.log": ""}


class ReadHistories(LedgerRoots):
    def history(self, number):
        rng, in_cue = random.Random(number), number % 3 == 2
        self.fresh_directory()
        self.environment["PRAVO_OWN_PROVIDERS"] = "local"
        reads = new_reads(rng)
        sinks = ["argument", "unknown document"] + ["provisioner"] * (not in_cue)
        uses = {name: (rng.choice(reads), rng.choice(sinks)) for name in "abcd"}
        has_state = rng.random() < 0.7
        self.write({read.name: f"{read.name}-release-1.3.0" for read in reads})
        self.write(source(reads, dict(rng.sample(sorted(uses.items()), 2)), 1, in_cue))
        (self.path / "app/objects").mkdir()
        self.pravoc("init", "./...")
        if has_state:
            self.apply("./...")
        self.write({read.name: f"{read.name}-release-1.4.0" for read in reads if rng.random() < 0.6})
        self.write(source(reads, uses, rng.randint(1, 2), in_cue))
        named = self.approve().stdout.partition("another value of:")[2].strip().split("\n")[0]
        for read in reads:
            if read.is_marked:
                self.assertNotIn(f"{read.name}-release", self.read("changes"))
        shutil.copytree(self.path / "app", self.path / "control", symlinks=True)
        self.pravoc("plan", "-out=saved", cwd="control")

        for read in reads:
            if read.behaviour == "changes":
                self.write(read.name, f"{read.name}-release-1.5.0")
            elif read.behaviour == "varies":
                self.remove(read.name)
                (self.path / read.name).symlink_to(VARYING)
        earlier = self.labels("app")
        untouched = self.received("app", earlier)
        self.pravoc("apply", "saved", cwd="control")
        is_refused = self.deploy(code=None) == {"app": "refused"}
        # Without a state, the review names the reads that it does not show.
        if not any(f"{read.name}," in named + ","
                   for read in reads if read.behaviour != "stays"):
            self.assertEqual(self.received("app", earlier),
                             untouched if is_refused else self.received("control", earlier))
        self.assertNotIn("-release-", self.errors)
        # With a state, only a secret is a reason.
        reasons = [read for read, _ in uses.values() if read.behaviour != "stays" and (read.is_marked or not has_state)]
        self.assertTrue(reasons or not self.errors, self.errors)
        return "refused" if is_refused else "applied"

    def test_histories(self):
        results = collections.Counter()
        for number in sample(300, few=12, parts=30):
            with self.subTest(number):
                results[self.history(number)] += 1
        print(sorted(results.items()))
        if is_representative():
            self.assertTrue(results["refused"] and results["applied"])


if __name__ == "__main__":
    unittest.main()
