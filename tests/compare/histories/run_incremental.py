#!/usr/bin/env python3
# ctest-labels: core services
"""Incremental plans of random histories equal the full ones, and change nothing on the strength of a record."""
import histories
import incremental_histories
from sampling import sample_options

if __name__ == "__main__":
    raise SystemExit(histories.main(**sample_options(30), history_type=incremental_histories.History))
