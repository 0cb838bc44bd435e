#!/usr/bin/env python3
# ctest-labels: core services
# ctest-timeout: 1800
"""Generated deployments of three roots, with outside changes, other applies, failures and kills after the approval.

The provider must log no operation that the change set does not show, and no undisturbed change set may be refused.
"""
import collections
import copy
import json
import os
import random
import re
import signal
import subprocess
import time
import unittest

from harness import block
from processes import processes_below
from roots import Roots, output, reads
from sampling import is_representative, sample
from waiting import wait_until

ROOTS = ("net", "db", "app")
HEAD = ('package estate\nimport ("pravo.dev/pravo", "pravo.dev/providers/acme/ledger")\n'
        "$ledger: ledger.#Provider\n")
OPERATIONS = {"create": ["create"], "update": ["update"], "destroy": ["delete"],
              "replace": ["delete", "create", "update"]}
EVENTS = ("none", "outside", "other apply", "failure", "kill")


def new_object(rng):
    return {"generation": 1, "setting": rng.randint(1, 9), "link": rng.choice(["parents", "links", None])}


def edited(model, rng):
    model = copy.deepcopy(model)
    for _ in range(rng.randint(2, 6)):
        objects, name = model[rng.choice(ROOTS)], rng.choice("abcd")
        if name not in objects:
            objects[name] = new_object(rng)
        elif name != "a" and rng.random() < 0.4:
            del objects[name]
        else:
            objects[name][rng.choice(["generation", "setting"])] += 1
    return model


def source(root, upstream, objects, in_cue):
    """Each `a` may link to the `a` of the root before it, and the other objects to their own."""
    own, up = ("a.id", "up.outputs.o") if in_cue else ("ledger_object.a.id", "local.up")
    text = HEAD + f"o: pravo.#Output & {{value: {own}}}\n" if in_cue else output(own)
    if upstream:
        text += f'up: pravo.#RemoteOutputs & {{state: path: "../{upstream}/pravo.state"}}\n' if in_cue else reads(
            upstream)
    for name, one in objects.items():
        arguments = {"label": f'"{root}-{name}"', "generation": one["generation"], "setting": one["setting"]}
        if one["link"] and (upstream or name != "a"):
            arguments[one["link"]] = up if name == "a" else own
        text += block(f"{name}: $ledger.#Resource.ledger_object &" if in_cue else f'resource "ledger_object" "{name}"',
                      *(f"{key}{':' if in_cue else ' ='} {value}" for key, value in arguments.items()))
    return {f"{root}/main.{'cue' if in_cue else 'tf'}": text, f"{root}/ledger.log": ""}


class Histories(Roots):
    plugins = {"ledger": "PRAVOC_PROVIDER"}

    def check_out(self, model):
        for upstream, root in zip((None, *ROOTS), ROOTS):
            self.write(source(root, upstream, model[root], self.in_cue))
            (self.path / root / "objects").mkdir(exist_ok=True)

    def objects(self):
        return {path: json.loads(text) for path in self.path.glob("*/objects/*") if (text := path.read_text())}

    def log(self):
        return [line.split() for root in ROOTS for line in self.read(f"{root}/ledger.log").splitlines()]

    def kill_after(self, lines):
        with subprocess.Popen([self.program, "apply", "changes"], cwd=self.path, env=self.environment,
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True) as process:
            while process.poll() is None and len(self.log()) < lines:
                time.sleep(0.0005)
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGKILL)
        wait_until(lambda: not processes_below(self.path), "the providers have ended")

    def settle_creates(self):
        """Does what an operator would: the ledger has no unique names, so pravoc cannot find a lost object."""
        for root in ROOTS:
            for address in re.findall(r"`([\w.]+)`", " ".join(
                    line for line in self.errors.splitlines() if "[create-unconfirmed]" in line)):
                made = [one["id"] for path, one in self.objects().items()
                        if one["label"] == f"{root}-{address[-1]}" and path not in self.before]
                self.pravoc("recover", f"-adopt={address}={made[0]}" if made else f"-dismiss={address}", cwd=root,
                            code=None)

    def history(self, number):
        rng, event = random.Random(number), EVENTS[number % len(EVENTS)]
        self.fresh_directory()
        self.in_cue = number % 2 == 1
        first = {root: {name: new_object(rng) for name in "abc"} for root in ROOTS}
        self.check_out(first)
        self.pravoc("init", "./...")
        self.apply("./...")
        wanted = edited(first, rng)
        self.check_out(wanted)
        self.approve()
        shown = {f"{root['directory']}-{change['address'][-1]}": change["action"]
                 for root in self.json("show", "-json", "changes")["roots"] for change in root["changes"]
                 if change["action"] in OPERATIONS}
        approved = collections.Counter((name, label) for label, action in shown.items() for name in OPERATIONS[action])

        earlier = self.objects()
        if event == "outside":
            path = rng.choice(sorted(earlier, key=lambda one: earlier[one]["label"]))
            path.unlink() if rng.random() < 0.4 else path.write_text(json.dumps(earlier[path] | {"setting": 99}))
        elif event == "other apply":
            self.check_out(edited(rng.choice([first, wanted]), rng))
            self.apply("./...") if rng.random() < 0.5 else self.apply(cwd=rng.choice(ROOTS))
            self.check_out(wanted)
        self.before = self.objects()
        if event == "failure" and approved:
            self.deploy(code=None, LEDGER_FAIL=" ".join(rng.choice(sorted(approved))))
        elif event == "kill":
            self.kill_after(rng.randint(1, 1 + len(approved)))
        between = self.objects()
        statuses = self.deploy(code=None)
        if "[create-unconfirmed]" in self.errors:
            self.settle_creates()
            statuses = self.deploy(code=None)

        after = self.objects()
        labels = {one["id"]: one["label"] for one in (self.before | between | after).values()}
        done = collections.Counter((name, labels[object_id]) for when, name, object_id in self.log() if when == "end")
        self.assertFalse(done - approved)
        for path, one in self.before.items():
            if one != earlier.get(path):
                self.assertEqual(after.get(path), one, "what has changed after the approval stays")
        if event not in ("outside", "other apply"):
            self.assertFalse(self.errors)
            self.pravoc("plan", "-detailed-exitcode", "./...")
            self.assertEqual(len(after), sum(map(len, wanted.values())))
        return event, "refused" in statuses.values()

    def test_the_page_tells_what_pre_flight_has_covered(self):
        self.write({f"{root}/main.tf": block('resource "ledger_object" "a"', f'label = "{root}"') for root in ROOTS})
        self.pravoc("init", "./...")
        self.approve()
        page = self.out("show", "-html", "changes")
        self.assertIn("3 creates have no rule", page)
        self.assertIn('one root has both"', page)
        self.assertRegex(page, r'"preflight":{"mode":"(?!off)')

    def test_histories(self):
        results = collections.Counter()
        for number in sample(300, few=len(EVENTS), parts=30):
            with self.subTest(number):
                results[self.history(number)] += 1
        print(sorted(results.items()))
        if is_representative():
            self.assertTrue(results["outside", True] and results["other apply", True])


if __name__ == "__main__":
    unittest.main()
