#!/usr/bin/env python3
# ctest-labels: soak seeded
"""Applies on `s3` that are killed at new moments lose no object."""
import unittest

import fixture_s3
import kills
import soak


class Test(kills.Kills):
    make_fixture = fixture_s3.Fixture
    kills = 4
    seed = soak.seed()


if __name__ == "__main__":
    unittest.main()
