#!/usr/bin/env python3
"""The suites of cases.py give the results that Terraform 1.15 gave, which are in recorded.json.

usage: run_recorded_suites.py [--record] [CASE...]
"""
import json
import pathlib
import sys
import tempfile

from cases import CASES
from harness import PRAVOC, peers
from suite_results import Suite, results

RECORDED = pathlib.Path(__file__).with_name("recorded.json")

# What pravoc gives where it differs on purpose (docs/reference/deviations.md, "Tests"). None: anything.
DIFFERENT = {
    "states": {
        "tests/t00.tftest.hcl":
            "pass: setup=pass main=pass other=pass again=pass same=pass last=pass ~same ~again ~other",
        "tests/t07.tftest.hcl": "error: a=pass b=pass c=error d=skip ~b ~a",
        "tests/t08.tftest.hcl": "pass: a=pass b=pass c=pass ~b ~a"},
    "providers": {"tests/t04.tftest.hcl": "error: absent=error next=skip",
                  "tests/t06.tftest.hcl": "error: unused=skip",
                  "summary": None},
    "options": {"tests/t03.tftest.hcl": "error: absent=error next=skip", "summary": None},
    "filter": {"exit": 1, "summary": None, "tests/t01.tftest.hcl": None},
    "filter_dot": {"tests/t00.tftest.hcl": "pass: a=pass ~a", "summary": None},
}


def observe(program, name, work, environment):
    case = CASES[name]
    suite = Suite(work / name, case.files, program, environment | case.environment)
    if program != PRAVOC:
        suite.run("init", "-backend=false", code=None)
    done = suite.test("-json", *case.arguments)
    assert "marked-" not in done.stdout + done.stderr or program != PRAVOC, f"{name} shows a marked value"
    return results(done, suite.path, ordered=name != "parallel")


def main():
    names = [name for name in sys.argv[1:] if name != "--record"] or list(CASES)
    recorded = json.loads(RECORDED.read_text())
    problems = []
    with tempfile.TemporaryDirectory() as work:
        if "--record" in sys.argv:
            terraform, environment = peers.program("terraform-1.15"), peers.environment("random", "tls")
            recorded |= {name: observe(terraform, name, pathlib.Path(work), environment) for name in names}
            RECORDED.write_text(json.dumps({name: recorded[name] for name in CASES}, indent=1) + "\n")
            return 0
        for name in names:
            wanted = recorded[name] | DIFFERENT.get(name, {})
            found = observe(PRAVOC, name, pathlib.Path(work), peers.environment())
            problems += [f"{name}, {key}:\n  wanted {wanted.get(key)}\n  found  {found.get(key)}"
                         for key in {**wanted, **found} if wanted.get(key, "") not in (None, found.get(key))]
    print(*problems, f"{len(names)} suites, {len(problems)} differences", sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
