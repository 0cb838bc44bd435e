#!/usr/bin/env python3
# ctest-labels: soak serial
# ctest-timeout: 7200
"""10,000 random configurations: what `check` accepts leaks nothing when it runs, and Terraform refuses none of it."""
import sys

sys.dont_write_bytecode = True
import random_run  # noqa: E402

if __name__ == "__main__":
    sys.exit(random_run.main(count=10000, seed=20, compared=200))
