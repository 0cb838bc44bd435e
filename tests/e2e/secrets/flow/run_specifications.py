#!/usr/bin/env python3
# ctest-labels: core services
# ctest-timeout: 600
"""300 random specifications: `check` refuses those that leak, and no secret changes what the others record."""
import sys

import specification_runs
from sampling import sample_options

if __name__ == "__main__":
    sys.exit(specification_runs.main(**sample_options(300), seed=1))
