#!/usr/bin/env python3
# ctest-labels: soak
# ctest-timeout: 1800
"""Eight concurrent writers on `pg` lose no update."""
import unittest

import fixture_pg
import writers


class Test(writers.Writers):
    make_fixture = fixture_pg.Fixture
    writers = 8
    updates = 5
    seed = 2


if __name__ == "__main__":
    unittest.main()
