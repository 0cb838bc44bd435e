#!/usr/bin/env python3
# ctest-labels: core services
"""Random histories hold the invariants, and have the same results under different schedules."""
import histories
import shaped_histories
from sampling import sample_options

if __name__ == "__main__":
    raise SystemExit(histories.main(**sample_options(80), history_type=shaped_histories.History,
                                    regressions=[333, 536, 2979]))
