#!/usr/bin/env python3
# ctest-labels: services
"""The benchmark of change sets has a row for each backend."""
import re
import sys

from harness import PRAVOC, SOURCE, Project, expect_equal, main


def body(directory):
    done = Project(directory, program=sys.executable).run(SOURCE / "tools/bench/deployments.py", "--pravoc", PRAVOC,
                                                          "--repeats=1", "--resources=10", "--backends", "gcs", "http")
    expect_equal("rows", re.findall(r"^\| (\w+) +\| +\d", done.stdout, re.M), ["gcs", "http"])


if __name__ == "__main__":
    raise SystemExit(main(body))
