#!/usr/bin/env python3
# ctest-labels: soak seeded
"""Random specifications: `check` refuses those that leak, and no secret changes what the others record."""
import sys

import soak
import specification_runs

if __name__ == "__main__":
    sys.exit(specification_runs.main(count=100, seed=soak.seed()))
