"""Random histories of `enabled` and provider instances, which OpenTofu and pravoc apply in turn to one state.

In each step both plan, and must plan the same or both refuse. One of them applies, and then the files of `depot` must
be those of a model that knows neither program. The seed alone determines a history.
"""
import argparse
import json
import pathlib
import random
import tempfile

import soak
from harness import PRAVOC, built, mirror_environment, peers
from zones import Directory, call, item, lifecycle, zones

ZONES = ["w", "x", "y", "z"]
LABELS = ["a", "b", "c", "m", "n"]  # the last two are module calls


class Block:
    """A resource or module call with one object for each instance. Only for_each spreads it over zones."""

    def __init__(self, label, rng):
        self.label, self.is_call = label, label in LABELS[3:]
        self.home = rng.choice(ZONES)
        self.generation = 0
        self.first = not self.is_call and rng.random() < 0.3
        self.change(rng)

    def change(self, rng):
        self.form = rng.choice(["absent", "plain", "count", "enabled", "enabled", "for_each", "for_each"])
        self.count = rng.randrange(3)
        self.enabled = rng.random() < 0.6
        self.keys = sorted(rng.sample(ZONES, rng.randrange(4)))
        self.generation += rng.random() < 0.3

    def name(self, suffix):
        return f"{self.label}{self.generation}-{suffix}"

    def files(self):
        if self.form == "for_each":
            return [f"{key}/{self.name('each')}" for key in self.keys]
        count = {"absent": 0, "plain": 1, "count": self.count, "enabled": int(self.enabled)}[self.form]
        return [f"{self.home}/{self.name(i)}" for i in range(count)]

    def text(self):
        if self.form == "absent":
            return ""
        provider = "depot.zone[each.key]" if self.form == "for_each" else f'depot.zone["{self.home}"]'
        name = json.dumps(self.name({"for_each": "each", "count": "${count.index}"}.get(self.form, 0)))
        repetition = {"count": f"count = {self.count}", "for_each": f"for_each = toset({json.dumps(self.keys)})"}
        rules = lifecycle(f"enabled = {json.dumps(self.enabled)}" * (self.form == "enabled"),
                          "create_before_destroy = true" * self.first)
        if self.is_call:
            passed = f"providers = {{ depot = {provider} }}"
            return call(self.label, f"name = {name}", passed, repetition.get(self.form), rules)
        return item(self.label, f"provider = {provider}", repetition.get(self.form), rules, name=name)


def run_history(seed, steps, path, environment, tofu):
    """Returns how many steps were applied, and how many were refused."""
    rng = random.Random(seed)
    here = Directory(path, environment)
    blocks = [Block(label, rng) for label in LABELS]
    applied = 0
    for step in range(steps):
        wanted = sorted(file for one in blocks for file in one.files())
        # Now and then the provider loses an instance that objects of the state may still need.
        unused = sorted(set(ZONES) - {file[0] for file in wanted})
        gone = rng.choice(unused) if unused and step > 0 and rng.random() < 0.4 else None
        here.write(zones(*(zone for zone in ZONES if zone != gone)) + "".join(one.text() for one in blocks))
        here.run("init" if step == 0 else "get", program=tofu)
        idle, active = (tofu, PRAVOC) if (seed + step) % 2 else (PRAVOC, tofu)
        plans = [here.plan(program=idle), here.plan(program=active)]
        context = f"seed {seed}, step {step}, applied by {active}\n{(path / 'main.tf').read_text()}"
        assert plans[0] == plans[1], f"{context}\n{plans[0]}\n{plans[1]}"
        assert (plans[1] is None) == any(file[0] == gone for file in here.files()), context
        if plans[1] is not None:
            here.run("apply", "saved", program=active)
            assert here.files() == wanted, f"{context}\n{here.files()}\n{wanted}"
            applied += 1
        for one in rng.sample(blocks, rng.randint(1, 3)):
            one.change(rng)
    here.write(zones(*ZONES))
    here.run("destroy", "-auto-approve", program=rng.choice((tofu, PRAVOC)))
    assert here.files() == [], f"seed {seed}: the destroy leaves {here.files()}"
    return applied, steps - applied


def main(count, steps, first=1):
    parser = argparse.ArgumentParser()
    parser.add_argument("--first", type=int, default=first)
    parser.add_argument("--count", type=int, default=count)
    options = parser.parse_args()
    tofu = peers.program("tofu")
    with tempfile.TemporaryDirectory() as name:
        base = pathlib.Path(name)
        environment = mirror_environment(base, {"depot": built("PRAVOC_PROVIDER")})
        results = [run_history(seed, steps, base / str(seed), environment, tofu)
                   for seed in range(options.first, options.first + options.count)]
    applied, refused = map(sum, zip(*results))
    print(f"{len(results)} histories: {applied} steps applied, {refused} refused by both")
    assert applied > refused or soak.is_round()
