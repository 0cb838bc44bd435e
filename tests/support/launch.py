#!/usr/bin/env python3
"""launch.py COMMAND...: runs one test for CTest, and decides whether it was skipped.

A test skips by exiting with 77, and skips a part by printing a line that starts with `skipped: `. Either way it is
reported as skipped, unless it also failed. In CI a skip is a failure.

The external corpora are not part of the repository. The core tier does not read them, and elsewhere their absence
is a skip even in CI, unless PRAVO_SHARED names their folder. Such a skip mentions PRAVO_SHARED.

The processor time of the test and its budget (tests/budgets.txt) go to `processor-times` in the build tree.
"""
import os
import re
import subprocess
import sys

import peers
from peers import SKIP_EXIT_CODE

# The second form is doctest's MESSAGE, which follows a location; the third is unittest's closing line.
SKIP_LINE = re.compile(rb"(?:^\s*skipped: |: MESSAGE: skipped: |^OK \((?=skipped=))(.*)")
# Tests collect failures and print them with this word; an exit code of 77 after that must not hide them.
FAILURE_LINE = re.compile(rb"FAILED\b")


def test_environment():
    environment = {name: value for name, value in os.environ.items() if name != "PRAVO_TEST"}
    if not peers.enabled("terraform"):
        environment.pop("PRAVO_SHARED", None)
        return environment
    # `terraform` is then the pinned version, whichever the machine has.
    environment["PATH"] = os.pathsep.join(
        map(str, [peers.DIRECTORY / "bin", os.environ.get("PATH", os.defpath), peers.DIRECTORY / "moto/bin"]))
    return environment


def record_time(name):
    times = os.times()
    with open(os.path.join(os.environ["PRAVO_BINARY_DIR"], "processor-times"), "a") as file:
        print(f"{times.children_user + times.children_system:.1f} {os.environ['PRAVO_BUDGET']} {name}", file=file)


def tell_repetition(name):
    """The rotation selects the seeds of generated cases (sampling.py)."""
    if rotation := os.environ.get("PRAVO_ROTATION"):
        tier = "wasm" if name.startswith("wasm.") else os.environ["PRAVO_TIER"]
        tiers = " ".join(f"--tier {one}" for one in dict.fromkeys(["core", tier]))
        print(f"To repeat it: PRAVO_ROTATION={rotation} tools/dev test {tiers} -R '^{name}$'")


def main(command):
    reasons, failed = [], False
    with subprocess.Popen(command, env=test_environment(), stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as test:
        for line in test.stdout:
            sys.stdout.buffer.write(line)
            sys.stdout.buffer.flush()
            if found := SKIP_LINE.search(line):
                reasons.append(found[1].decode(errors="replace"))
            failed = failed or bool(FAILURE_LINE.match(line))
    if name := os.environ.get("PRAVO_TEST"):
        record_time(name)
        if test.returncode not in (0, SKIP_EXIT_CODE):
            tell_repetition(name)
    if test.returncode < 0:
        print(f"the test was killed by signal {-test.returncode}")
        return 128 - test.returncode
    if test.returncode not in (0, SKIP_EXIT_CODE):
        return test.returncode
    lacks_only_corpora = bool(reasons) and all("PRAVO_SHARED" in reason for reason in reasons)
    if test.returncode == 0 and (not reasons or lacks_only_corpora and not peers.enabled("terraform")):
        return 0
    if failed:
        return 1
    if os.environ.get("CI") in ("true", "1") and (not lacks_only_corpora or "PRAVO_SHARED" in os.environ):
        print(f"error: no test may be skipped in CI: {'; '.join(reasons) or 'no reason given'}")
        return 1
    return SKIP_EXIT_CODE


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
