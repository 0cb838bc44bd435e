#!/usr/bin/env python3
"""Incremental plans of random histories of specifications equal the full ones."""
import histories
import incremental_histories

if __name__ == "__main__":
    raise SystemExit(histories.main(count=12, history_type=incremental_histories.SpecificationHistory))
