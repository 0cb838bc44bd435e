#!/usr/bin/env python3
# ctest-labels: core services
"""Incremental plans of random histories of specifications equal the full ones."""
import histories
import incremental_histories
from sampling import sample_options

if __name__ == "__main__":
    raise SystemExit(histories.main(**sample_options(12), history_type=incremental_histories.SpecificationHistory))
