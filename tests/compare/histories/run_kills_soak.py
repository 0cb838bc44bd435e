#!/usr/bin/env python3
# ctest-labels: soak seeded
"""Many random histories with killed applies."""
import histories
import killed_histories
import soak

if __name__ == "__main__":
    raise SystemExit(histories.main(**soak.cases(8), history_type=killed_histories.History))
