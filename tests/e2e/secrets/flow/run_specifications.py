#!/usr/bin/env python3
# ctest-timeout: 600
"""300 random specifications: `check` refuses those that leak, and no secret changes what the others record."""
import sys

sys.dont_write_bytecode = True
import specification_runs  # noqa: E402

if __name__ == "__main__":
    sys.exit(specification_runs.main(count=300, seed=1))
