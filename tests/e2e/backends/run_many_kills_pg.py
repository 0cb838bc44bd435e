#!/usr/bin/env python3
# ctest-labels: soak seeded
"""Applies on `pg` that are killed at new moments lose no object."""
import unittest

import fixture_pg
import kills
import soak


class Test(kills.Kills):
    make_fixture = fixture_pg.Fixture
    kills = 4
    seed = soak.seed()


if __name__ == "__main__":
    unittest.main()
