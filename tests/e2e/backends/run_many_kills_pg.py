#!/usr/bin/env python3
# ctest-labels: soak
# ctest-timeout: 1800
"""100 killed applies on `pg` lose no object."""
import unittest

import fixture_pg
import kills


class Test(kills.Kills):
    make_fixture = fixture_pg.Fixture
    kills = 100
    seed = 2


if __name__ == "__main__":
    unittest.main()
