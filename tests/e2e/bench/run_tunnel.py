#!/usr/bin/env python3
# ctest-labels: terraform
"""The benchmark of tunnels gives all its figures."""
import re
import sys

from harness import PRAVOC, SOURCE, Project, expect_equal, main, peers


def body(directory):
    peers.program("sshd")
    done = Project(directory, program=sys.executable).run(SOURCE / "tools/bench/tunnel.py", "--pravoc", PRAVOC,
                                                          "--repeats", "1")
    print(done.stdout)
    expect_equal("five workloads have six figures each", len(re.findall(r"\d\.\d+", done.stdout)), 30)


if __name__ == "__main__":
    raise SystemExit(main(body))
