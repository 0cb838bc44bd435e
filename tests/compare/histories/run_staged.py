#!/usr/bin/env python3
# ctest-labels: core services
"""Staged applies and previews hold their oracles in a few random histories."""
import staged_histories
from sampling import sample

if __name__ == "__main__":
    seeds = sample(25, parts=3)
    staged_histories.main(first=seeds.start, count=len(seeds), with_terraform=0)
