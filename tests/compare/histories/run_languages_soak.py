#!/usr/bin/env python3
# ctest-labels: soak seeded
"""Many random histories give the same operations in both languages."""
import histories
import twin_histories
import soak

if __name__ == "__main__":
    raise SystemExit(histories.main(**soak.cases(6), history_type=twin_histories.History))
