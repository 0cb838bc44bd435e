#!/usr/bin/env python3
# ctest-labels: core services
"""Random histories over a few names: the verdict of a plan agrees with what an apply without checks does.

PRAVO_SEED and PRAVO_COUNT choose other histories."""
import os
import random
import unittest

from depot import Depot, item
from sampling import sample

NAMES = ["p", "q", "r", "s", "t", "u"]
LABELS = "abcd"


def random_resource(chance, label, earlier):
    name = chance.choice(NAMES)
    lines = [f"generation = {chance.choice([1, 1, 2])}"]
    if chance.random() < 0.2:
        lines.append('zone = "north"')
    if chance.random() < 0.2:
        lines.append("lifecycle { create_before_destroy = true }")
    if chance.random() < 0.15:
        lines.append(f'kinds = ["{chance.choice(["good", "good", "bad"])}"]')
    if earlier and chance.random() < 0.4:
        lines.append(f"depends_on = [depot_item.{chance.choice(earlier)}]")
    return item(label, name, "\n".join(lines))


def edit(chance, resources):
    for label in chance.sample(LABELS, chance.randint(1, 2)):
        if chance.random() < 0.25:
            resources = {k: v for k, v in resources.items() if k != label and f"depot_item.{label}" not in v}
            if any(f"depot_item.{gone}" in v for v in resources.values() for gone in set(LABELS) - set(resources)):
                resources = {}
        else:
            resources = resources | {label: random_resource(chance, label, sorted(k for k in resources if k < label))}
    return resources


def changes(output):
    return [line["change"] for line in output.lines if line["type"] == "planned_change"]


class Histories(Depot):
    def run_history(self, seed):
        chance = random.Random(seed)
        self.exists(chance.choice(NAMES))
        for zone in ("main", "north"):
            self.exists("good", "kind", zone)
        resources = {}
        for _ in range(6):
            edited = edit(chance, resources)
            self.write('provider "depot" {}\n' + "".join(edited.values()))
            plan = self.plan(code=None)
            applied = self.apply("-preflight=off", code=None)
            story = f"seed {seed}\n{''.join(edited.values())}\n{plan.findings}\n{applied.findings}"
            self.assertEqual(changes(plan), changes(applied), story)
            self.assertFalse(plan.code != 0 and applied.code == 0, "a plan that applies was refused: " + story)
            self.assertFalse(applied.code != 0 and not plan.findings, "a failure was not foreseen: " + story)
            yield plan.code
            if applied.code == 0:
                resources = edited

    def test_plans_foresee_applies(self):
        first = int(os.environ.get("PRAVO_SEED", "0"))
        codes = set()
        for seed in range(first, first + int(os.environ.get("PRAVO_COUNT", len(sample(12))))):
            self.setUp()
            codes.update(self.run_history(seed))
        self.assertEqual(codes, {0, 1})


if __name__ == "__main__":
    unittest.main()
