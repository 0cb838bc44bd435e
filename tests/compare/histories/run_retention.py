#!/usr/bin/env python3
"""40 random histories with `destroy = false` and imports in modules."""
import histories
import retained_histories

if __name__ == "__main__":
    raise SystemExit(histories.main(count=40, history_type=retained_histories.History))
