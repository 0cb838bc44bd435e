#!/usr/bin/env python3
# ctest-labels: soak serial
# ctest-timeout: 3600
"""1,000 random histories with killed applies."""
import histories
import killed_histories

if __name__ == "__main__":
    raise SystemExit(histories.main(count=1000, history_type=killed_histories.History))
