#!/usr/bin/env python3
# ctest-labels: soak seeded
"""Eight concurrent writers on `pg` lose no update."""
import unittest

import fixture_pg
import soak
import writers


class Test(writers.Writers):
    make_fixture = fixture_pg.Fixture
    writers = 8
    updates = 1
    seed = soak.seed()


if __name__ == "__main__":
    unittest.main()
