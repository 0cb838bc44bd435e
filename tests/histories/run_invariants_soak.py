#!/usr/bin/env python3
# ctest-labels: soak
# ctest-timeout: 7200
"""Many random histories hold the invariants."""
import histories

if __name__ == "__main__":
    raise SystemExit(histories.main(count=5000))
