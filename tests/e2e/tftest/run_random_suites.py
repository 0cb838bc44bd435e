#!/usr/bin/env python3
"""Generated test files give the same results in pravoc and in Terraform 1.15, and destroy all that they create.

usage: run_random_suites.py [FIRST_SEED COUNT]
"""
import os
import pathlib
import sys
import tempfile

from random_suites import FILES, random_file
from suite_results import execute, peers, results, write_files


def observe(program, path, files):
    write_files(path, files)
    execute(program, path, "init")
    # The order of clean-ups is a deviation.
    return results(execute(program, path, "test", "-json"), path, ordered=False)


def main():
    first, count = map(int, sys.argv[1:] or (1, 25))
    tests = {f"tests/s{seed}.tftest.hcl": random_file(seed) for seed in range(first, first + count)}
    with tempfile.TemporaryDirectory() as work:
        theirs = observe(peers.program("terraform-1.15"), pathlib.Path(work, "terraform"), FILES | tests)
        ours = observe(os.environ["PRAVOC"], pathlib.Path(work, "pravoc"), FILES | tests)
    problems = [f"{key}:\n{tests.get(key, '')}  Terraform {theirs[key]}\n  pravoc    {ours.get(key)}"
                for key in theirs if theirs[key] != ours.get(key)]
    if not tests.keys() <= theirs.keys() or not 0 < ours["log"].count("create") == ours["log"].count("destroy"):
        problems.append("files did not run, or objects were not destroyed")
    print(*problems[:5], f"{count} files, {len(problems)} differences; {ours['summary']}", sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
