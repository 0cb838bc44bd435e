#!/usr/bin/env python3
# ctest-labels: soak serial
# ctest-timeout: 7200
"""Many random histories hold the invariants, and have the same results under different schedules."""
import histories
import shaped_histories

if __name__ == "__main__":
    raise SystemExit(histories.main(count=2000, history_type=shaped_histories.History))
