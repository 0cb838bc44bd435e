#!/usr/bin/env python3
"""Random histories of specifications hold the invariants."""
import cue_histories
import histories

if __name__ == "__main__":
    raise SystemExit(histories.main(count=25, history_type=cue_histories.History))
