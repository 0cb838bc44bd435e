#!/usr/bin/env python3
# ctest-labels: aws soak seeded
"""Kills of an apply at new moments, on moto; see killed_applies.py."""
import unittest

import killed_applies
import soak


class Kills(killed_applies.KilledApplies):
    kills = 1
    seed = soak.seed()


if __name__ == "__main__":
    unittest.main()
