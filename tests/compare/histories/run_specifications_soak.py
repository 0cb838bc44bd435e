#!/usr/bin/env python3
# ctest-labels: soak serial
# ctest-timeout: 7200
"""Many random histories of specifications hold the invariants."""
import cue_histories
import histories

if __name__ == "__main__":
    raise SystemExit(histories.main(count=3000, history_type=cue_histories.History))
