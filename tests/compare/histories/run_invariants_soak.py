#!/usr/bin/env python3
# ctest-labels: soak seeded
"""Many random histories hold the invariants, and have the same results under different schedules."""
import histories
import shaped_histories
import soak

if __name__ == "__main__":
    raise SystemExit(histories.main(**soak.cases(10), history_type=shaped_histories.History))
