#!/usr/bin/env python3
# ctest-labels: soak serial
# ctest-timeout: 7200
"""Incremental plans of many random histories equal the full ones, and change nothing on the strength of a record."""
import histories
import incremental_histories

if __name__ == "__main__":
    raise SystemExit(histories.main(count=2000, history_type=incremental_histories.History))
