#!/usr/bin/env python3
# ctest-labels: soak
# ctest-timeout: 3600
"""Counts the findings for everyday refactorings, and confirms by an apply whether each does harm."""
import collections
import contextlib
import re
import unittest

from harness import ProjectCase
from refactorings import HARMFUL, HARMLESS
from stores import STORES


class Refactorings(ProjectCase):
    providers = tuple(STORES)

    def outcome(self, store, before, after):
        self.setUp()
        self.environment |= store.variables
        self.write("provider.tf", store.provider)
        self.write(before)
        self.pravoc("init")
        self.apply()
        store.mark()
        self.write(after)
        self.pravoc("init")
        done = self.apply(code=None)
        ids = set(re.findall(r"^(?:warning|error): .*\[([a-z-]+)\]$", done.stderr, re.M))
        ids -= {"provider-warning", "provider-error", "objects-forgotten", "secret-in-state"}
        if done.returncode and store.is_intact():
            # In parallel, the destroy of a table may wait forever for the end of its new namesake.
            self.terraform("apply", "-auto-approve", "-parallelism=1", code=None)
            return "refused", ids
        return "warned" if ids else "move proposed" if "moved {" in done.stdout else "no finding", ids

    def count(self, table, is_harmless):
        counts = collections.Counter()
        for provider, rows in table.items():
            for name, (before, after) in rows.items():
                with self.subTest(provider=provider, name=name), contextlib.ExitStack() as stack:
                    store = STORES[provider](stack)
                    outcome, ids = self.outcome(store, before, after)
                    print(f"{provider}, {name}: {outcome}", *sorted(ids), flush=True)
                    counts[outcome] += 1
                    self.assertEqual(store.is_intact(), is_harmless)
        print(dict(counts))
        return counts

    def test_harmful(self):
        self.assertLessEqual(self.count(HARMFUL, False)["no finding"], 2)

    def test_harmless(self):
        self.assertEqual(self.count(HARMLESS, True)["refused"], 0)


if __name__ == "__main__":
    unittest.main()
