#!/usr/bin/env python3
# ctest-labels: aws soak seeded
"""Kills and cancellations at new moments, on moto; see interrupted_network.py."""
import unittest

import interrupted_network
import soak


class Network(interrupted_network.InterruptedNetwork):
    interruptions = 2
    seed = soak.seed()


if __name__ == "__main__":
    unittest.main()
