#!/usr/bin/env python3
# ctest-labels: soak seeded
"""Random configurations: what `check` accepts leaks nothing when it runs, and Terraform refuses none of it."""
import sys

sys.dont_write_bytecode = True
import random_run  # noqa: E402
import soak  # noqa: E402

if __name__ == "__main__":
    sys.exit(random_run.main(count=20, seed=soak.seed(), compared=20))
