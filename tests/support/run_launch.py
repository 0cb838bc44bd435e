#!/usr/bin/env python3
"""launch.py reports a skip as a skip, as a failure in CI, and never a failure as a skip or a pass."""
import os
import pathlib
import subprocess
import sys

LAUNCH = pathlib.Path(__file__).with_name("launch.py")
EXPECT = f"PRAVOC=none {sys.executable} -c 'from expectations import expect, main; %s'"
# a test as a shell script, its exit code for CTest, and the same in CI
CASES = [
    ("echo fine", 0, 0),
    ("echo 'nothing was skipped: all ran'", 0, 0),
    ("exit 3", 3, 3),
    ("exit 77", 77, 1),
    ("echo 'skipped: a part'; echo fine", 77, 1),
    ("echo 'skipped: a part' >&2", 77, 1),
    ("echo 'a_test.cpp:29: MESSAGE: skipped: no folder'", 77, 1),
    ("echo 'OK (skipped=2)'", 77, 1),
    ("echo 'skipped: a part'; exit 1", 1, 1),
    ("echo 'skipped: a part'; kill -9 $$", 137, 137),
    ("echo 'FAILED one part'; exit 77", 1, 1),
    (EXPECT % 'expect("it holds", True, "")', 0, 0),
    (EXPECT % 'expect("it holds", False, "")', 1, 1),
    (EXPECT % 'raise SystemExit(main(lambda _: expect("it holds", False, "")))', 1, 1),
]
NO_CORPUS = "echo 'skipped: PRAVO_SHARED names no folder'"
TERRAFORM = f"{sys.executable} -c 'import peers; peers.%s(\"terraform\")'"
# the same, with the variables that it is run with
TIER_CASES = [
    ({"PRAVO_TIER": "core", "PRAVO_SHARED": "/"}, 'test -z "$PRAVO_SHARED"', 0, 0),
    ({"PRAVO_TIER": "core"}, NO_CORPUS, 0, 0),
    ({"PRAVO_TIER": "core"}, NO_CORPUS + "; echo 'skipped: a part'", 77, 1),
    ({"PRAVO_TIER": "core"}, TERRAFORM % "program", 1, 1),
    ({"PRAVO_TIER": "core"}, TERRAFORM % "optional", 0, 0),
    ({"PRAVO_TIER": "terraform"}, NO_CORPUS, 77, 77),
    ({"PRAVO_TIER": "terraform", "PRAVO_SHARED": "/"}, NO_CORPUS, 77, 1),
    ({"PRAVO_TIER": "terraform", "PEERS": "/nowhere"}, "PATH=/nowhere " + TERRAFORM % "optional", 77, 1),
]


def main():
    failures = 0
    inherited = {name: value for name, value in os.environ.items() if name != "PRAVO_SHARED"}
    for variables, script, *expected in [({}, *case) for case in CASES] + TIER_CASES:
        found = [subprocess.run([sys.executable, LAUNCH, "sh", "-c", script], env=inherited | variables | {"CI": ci},
                                capture_output=True).returncode for ci in ("", "true")]
        if found != expected:
            print(f"FAILED {variables} {script}: {found}, not {expected}")
            failures += 1
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
