#!/usr/bin/env python3
# ctest-labels: soak serial
# ctest-timeout: 7200
"""20,000 random specifications: `check` refuses those that leak, and no secret changes what the others record."""
import sys

import specification_runs

if __name__ == "__main__":
    sys.exit(specification_runs.main(count=20000, seed=20))
