#!/usr/bin/env python3
# ctest-labels: soak seeded
"""Eight concurrent writers on `s3` lose no update."""
import unittest

import fixture_s3
import soak
import writers


class Test(writers.Writers):
    make_fixture = fixture_s3.Fixture
    writers = 8
    updates = 1
    seed = soak.seed()


if __name__ == "__main__":
    unittest.main()
