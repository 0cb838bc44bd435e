#!/usr/bin/env python3
# ctest-labels: core services
"""Random refactorings in both languages, judged by the provider's files. Each object gets a mark.

If an object loses its mark and its name comes back at another address, the plan has warned, and the advice keeps it.
"""
import collections
import random
import re
import shutil
import unittest

from blocks import field, moved, spec
from depot import Depot, item
from sampling import is_representative, sample

LABELS = "abcdef"
OBJECTS = [(zone, name) for zone in ("main", "north") for name in "pqrs"]
PROVED = re.compile(r"destroys `(?:depot_item\.)?(\w+)`, and creates the same object as `(?:depot_item\.)?(\w+)`")


def in_terraform(objects, sources):
    return 'provider "depot" {}\n' + "".join(
        item(label, name, f'zone = "{zone}"') for label, (zone, name) in objects.items()) + "".join(
        moved(f"depot_item.{old}", f"depot_item.{new}") for new, old in sources.items())


def in_cue(objects, sources):
    return spec("".join(field(label, f'zone: "{zone}"' + (f', $from: "{sources[label]}"' if label in sources else ""),
                              name=f'"{name}"') for label, (zone, name) in objects.items()))


def edited(rng, objects):
    out = {label: one for label, one in objects.items() if rng.random() < 0.5}
    for label in rng.sample([label for label in LABELS if label not in out], max(0, 4 - len(out))):
        out[label] = rng.choice([one for one in OBJECTS if one not in out.values()])
    return out


class Histories(Depot):
    def emptied(self, objects, cwd):
        return {(zone, name) for zone, name in objects if (cwd / f"depot/{zone}/item/{name}").read_text() != "mark"}

    def step(self, code, before, after):
        for zone, name in before.values():
            self.exists(name, zone=zone, contents="mark")
        self.write(code(after, {}))
        copy = self.home / "advised"
        shutil.rmtree(copy, ignore_errors=True)
        shutil.copytree(self.path, copy, symlinks=True)
        pairs = PROVED.findall(" ".join(self.says("apply -auto-approve").split()))
        returned = set(before.values()) & set(after.values())
        self.assertEqual({before[old] for old, _ in pairs}, self.emptied(returned, self.path))
        self.assertEqual([before[old] for old, _ in pairs], [after[new] for _, new in pairs])
        is_free = all(old not in after and new not in before for old, new in pairs)
        if pairs and is_free:
            self.pravoc("plan", f"-generate-moves-out=moves.{'cue' if code is in_cue else 'tf'}", cwd=copy)
        elif pairs:
            taken = {label for pair in pairs for label in pair}
            text = code({label + "2" * (label in taken): one for label, one in after.items()},
                        {new + "2": old for old, new in pairs})
            for name, content in (text if code is in_cue else {"main.tf": text}).items():
                (copy / name).write_text(content)
        self.pravoc("apply", "-strict", "-auto-approve", cwd=copy)
        self.assertEqual(self.emptied(returned, copy), set())
        return "no loss" if not pairs else "proposed" if is_free else "new addresses"

    def test_each_loss_is_foreseen_and_avoidable(self):
        seen = collections.Counter()
        for seed in sample(120):
            with self.subTest(seed=seed):
                self.setUp()
                rng, code = random.Random(seed), (in_terraform, in_cue)[seed % 2]
                objects = edited(rng, {})
                self.write(code(objects, {}))
                self.pravoc("apply", "-auto-approve")
                for _ in range(4):
                    before, objects = objects, edited(rng, objects)
                    seen[self.step(code, before, objects)] += 1
        if is_representative():
            self.assertEqual(len(seen), 3, seen)


if __name__ == "__main__":
    unittest.main()
