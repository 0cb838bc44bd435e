#!/usr/bin/env python3
# ctest-labels: soak seeded
"""The requests for new configurations, one batch for each seed; see generated.py."""
import os
import sys

import soak

if __name__ == "__main__":
    cases = soak.cases(20)
    os.execvp("bash", ["bash", os.path.join(os.path.dirname(__file__), "run_generated.sh"),
                       "--first", str(cases["first"]), "--count", str(cases["count"]), "--batch", str(cases["count"]),
                       *sys.argv[1:]])
