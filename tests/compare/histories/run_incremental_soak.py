#!/usr/bin/env python3
# ctest-labels: soak seeded
"""Incremental plans of many random histories equal the full ones, and change nothing on the strength of a record."""
import histories
import incremental_histories
import soak

if __name__ == "__main__":
    raise SystemExit(histories.main(**soak.cases(6), history_type=incremental_histories.History))
