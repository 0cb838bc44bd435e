#!/usr/bin/env python3
# ctest-labels: soak
# ctest-timeout: 1800
"""run_transitions.py, with both programs in every row."""
from harness import main
from run_transitions import GROUPS, compare
from transitions import ROWS

if __name__ == "__main__":
    raise SystemExit(main(lambda directory: compare(directory, set(ROWS), GROUPS)))
