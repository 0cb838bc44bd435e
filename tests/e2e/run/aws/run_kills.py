#!/usr/bin/env python3
# ctest-labels: aws services
"""A few kills of an apply on moto; see killed_applies.py."""
import unittest

import killed_applies


class Kills(killed_applies.KilledApplies):
    kills = 3


if __name__ == "__main__":
    unittest.main()
