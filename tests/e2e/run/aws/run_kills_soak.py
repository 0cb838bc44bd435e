#!/usr/bin/env python3
# ctest-labels: aws soak
# ctest-timeout: 3600
"""Fifty kills of an apply on moto; see killed_applies.py."""
import unittest

import killed_applies


class Kills(killed_applies.KilledApplies):
    kills = 50


if __name__ == "__main__":
    unittest.main()
