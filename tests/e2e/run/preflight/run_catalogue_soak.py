#!/usr/bin/env python3
# ctest-labels: aws soak
# ctest-timeout: 900
"""The creates that run_catalogue.py leaves out, because the provider repeats them for minutes before it fails."""
from run_catalogue import RETRIED, check_creates_fail, concurrently, main


def check_retried_creates(cloud):
    for address in RETRIED:
        cloud.slow_creates[address.split(".")[0]]()
    concurrently(*((check_creates_fail, project, RETRIED) for project in cloud.projects("names", "names.tf")))


if __name__ == "__main__":
    raise SystemExit(main(check_retried_creates))
