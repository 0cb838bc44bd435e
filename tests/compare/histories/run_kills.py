#!/usr/bin/env python3
# ctest-labels: core services
"""Random histories with killed applies lose, duplicate and destroy nothing without a warning."""
import histories
import killed_histories
from sampling import sample_options

if __name__ == "__main__":
    raise SystemExit(histories.main(**sample_options(40), history_type=killed_histories.History))
