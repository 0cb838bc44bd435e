#!/usr/bin/env python3
# ctest-labels: core services
"""A random history gives the same operations in both languages."""
import histories
import twin_histories
from sampling import sample_options

if __name__ == "__main__":
    raise SystemExit(histories.main(**sample_options(20), history_type=twin_histories.History))
