#!/usr/bin/env python3
# ctest-labels: core terraform
# ctest-timeout: 900
"""Wherever a constraint stands and in every mode, a run ends as `cue export` does, or stops before any change.

    run_random_conditions.py [COUNT [FIRST SEED]]

The answers of cue for the default seeds are in conditions.json.
"""
import sys

import condition_runs
from sampling import few_in_core

if __name__ == "__main__":
    sys.exit(condition_runs.main(count=few_in_core(condition_runs.RECORDED_SEEDS), first=0))
