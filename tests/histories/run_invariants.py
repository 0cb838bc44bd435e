#!/usr/bin/env python3
"""Random histories hold the invariants."""
import histories

if __name__ == "__main__":
    raise SystemExit(histories.main(count=150, regressions=[333, 2979]))
