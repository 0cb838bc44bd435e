#!/usr/bin/env python3
# ctest-labels: core terraform
"""Generated test files give the same results in pravoc and in Terraform 1.15, and destroy all that they create.

usage: run_random_suites.py [FIRST_SEED COUNT]
"""
import pathlib
import sys

from harness import PRAVOC, expect, main, peers
from random_suites import FILES, random_file
from recordings import Recording
from suite_results import Suite, results


def body(work):
    first, count = map(int, sys.argv[1:] or (1, 25))
    tests = {f"tests/s{seed}.tftest.hcl": random_file(seed) for seed in range(first, first + count)}

    def observe(program):
        suite = Suite(pathlib.Path(work, pathlib.Path(program).name), FILES | tests, program).init()
        # The order of clean-ups is a deviation.
        return results(suite.test("-json"), suite.path, ordered=False)

    recording = Recording(pathlib.Path(__file__).with_name("random_suites.json"), "terraform-1.15")
    theirs = (observe(peers.program("terraform-1.15")) if sys.argv[1:]
              else recording.answer("seeds 1 to 25", FILES | tests, observe))
    ours = observe(PRAVOC)
    for key in theirs:
        expect(key, theirs[key] == ours.get(key),
               f"Terraform {theirs[key]}\n  pravoc    {ours.get(key)}\n{tests.get(key, '')}")
    expect("all files ran", tests.keys() <= theirs.keys(), str(theirs.keys()))
    expect("all objects were destroyed", 0 < ours["log"].count("create") == ours["log"].count("destroy"), ours["log"])


if __name__ == "__main__":
    sys.exit(main(body))
