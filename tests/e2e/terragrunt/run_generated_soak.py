#!/usr/bin/env python3
# ctest-labels: soak seeded
"""The histories of run_generated.py, with new seeds."""
import unittest

import soak
from run_generated import Generated

if __name__ == "__main__":
    Generated.seeds = range(3 * soak.seed(), 3 * soak.seed() + 3)
    unittest.main()
