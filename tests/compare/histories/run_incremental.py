#!/usr/bin/env python3
# ctest-cost: 20
"""Incremental plans of random histories equal the full ones, and change nothing on the strength of a record."""
import histories
import incremental_histories

if __name__ == "__main__":
    raise SystemExit(histories.main(count=30, history_type=incremental_histories.History))
