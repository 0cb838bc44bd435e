#!/usr/bin/env python3
# ctest-labels: soak seeded
"""More programs for run_random_conditions.py, which need cue."""
import sys

import condition_runs
import soak

if __name__ == "__main__":
    sys.exit(condition_runs.main(**soak.cases(50)))
