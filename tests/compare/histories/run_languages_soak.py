#!/usr/bin/env python3
# ctest-labels: soak serial
# ctest-timeout: 7200
"""Many random histories give the same operations in both languages."""
import histories
import twin_histories

if __name__ == "__main__":
    raise SystemExit(histories.main(count=1000, history_type=twin_histories.History))
