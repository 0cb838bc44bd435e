#!/usr/bin/env python3
"""launch.py COMMAND...: runs one test for CTest, and decides whether it was skipped.

A test skips by exiting with 77, and skips a part by printing a line that starts with `skipped: `. Either way it is
reported as skipped, unless it also failed. In CI a skip is a failure.
"""
import os
import re
import subprocess
import sys

import peers

SKIP_EXIT_CODE = 77
# The second form is doctest's MESSAGE, which follows a location; the third is unittest's closing line.
SKIP_LINE = re.compile(rb"(?:^\s*skipped: |: MESSAGE: skipped: |^OK \((?=skipped=))(.*)")
# Tests collect failures and print them with this word; an exit code of 77 after that must not hide them.
FAILURE_LINE = re.compile(rb"FAILED\b")


def main(command):
    reasons, failed = [], False
    # `terraform` is then the pinned version, whichever the machine has.
    environment = os.environ | {"PATH": f"{peers.DIRECTORY / 'bin'}{os.pathsep}{os.environ.get('PATH', os.defpath)}"}
    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as test:
        for line in test.stdout:
            sys.stdout.buffer.write(line)
            sys.stdout.buffer.flush()
            if found := SKIP_LINE.search(line):
                reasons.append(found[1].decode(errors="replace"))
            failed = failed or bool(FAILURE_LINE.match(line))
    if test.returncode < 0:
        print(f"the test was killed by signal {-test.returncode}")
        return 128 - test.returncode
    if test.returncode not in (0, SKIP_EXIT_CODE):
        return test.returncode
    if test.returncode == 0 and not reasons:
        return 0
    if failed:
        return 1
    if os.environ.get("CI") in ("true", "1"):
        print(f"error: no test may be skipped in CI: {'; '.join(reasons) or 'no reason given'}")
        return 1
    return SKIP_EXIT_CODE


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
