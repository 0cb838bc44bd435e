#!/usr/bin/env python3
# ctest-labels: soak seeded
"""Many random histories of specifications hold the invariants."""
import cue_histories
import histories
import soak

if __name__ == "__main__":
    raise SystemExit(histories.main(**soak.cases(10), history_type=cue_histories.History))
