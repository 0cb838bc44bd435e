#!/usr/bin/env python3
# ctest-labels: core terraform services
# ctest-timeout: 600
"""200 random configurations: what `check` accepts leaks nothing when it runs, and Terraform refuses none of it."""
import sys

sys.dont_write_bytecode = True
import random_run  # noqa: E402
from sampling import sample, sample_options  # noqa: E402

if __name__ == "__main__":
    sys.exit(random_run.main(**sample_options(200), seed=1, compared=len(sample(60))))
