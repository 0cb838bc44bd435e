#!/usr/bin/env python3
# ctest-labels: services
"""10 killed applies on `pg` lose no object."""
import unittest

import fixture_pg
import kills


class Test(kills.Kills):
    make_fixture = fixture_pg.Fixture


if __name__ == "__main__":
    unittest.main()
