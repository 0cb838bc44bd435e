#!/usr/bin/env python3
# ctest-labels: core services
"""Random histories of specifications hold the invariants."""
import cue_histories
import histories
from sampling import sample_options

if __name__ == "__main__":
    raise SystemExit(histories.main(**sample_options(25), history_type=cue_histories.History))
