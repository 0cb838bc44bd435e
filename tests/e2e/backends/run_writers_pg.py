#!/usr/bin/env python3
# ctest-labels: services
"""Four concurrent writers on `pg` lose no update."""
import unittest

import fixture_pg
import writers


class Test(writers.Writers):
    make_fixture = fixture_pg.Fixture


if __name__ == "__main__":
    unittest.main()
