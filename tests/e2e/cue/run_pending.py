#!/usr/bin/env python3
# ctest-timeout: 900
"""A run gives what `cue export` gives once the real values are filled in, or it refuses the program.

    run_pending.py [COUNT [FIRST SEED]]
"""
import collections
import json
import pathlib
import subprocess
import sys

import peers
import pending_programs
from expectations import PRAVOC, expect, main

COUNT = int(sys.argv[1]) if len(sys.argv) > 1 else 300
FIRST = int(sys.argv[2]) if len(sys.argv) > 2 else 0
# Beside what cannot be compiled: a wrong field under a condition that is false, and a validator that cue does not
# apply to an operand.
REFUSALS = ("cue-pending-value", "cue-field-not-allowed", "does not satisfy `list.MinItems")


def run(directory, variables, *words):
    environment = {**peers.environment(), "CUE_REGISTRY": "none", **variables}
    return subprocess.run(words, cwd=directory, env=environment, capture_output=True, text=True, timeout=120,
                          check=False)


def oracle(directory, variables):
    """The value with the variables as constants, in a list; an empty list for an error."""
    package = directory / "cue.mod/pkg/pravo.dev/pravo"
    package.mkdir(parents=True)
    (directory / "cue.mod/module.cue").write_text('module: "example.test"\nlanguage: version: "v0.16.0"\n')
    (package / "pravo.cue").write_text(f"package pravo\n_values: {json.dumps(variables)}\n"
                                       "#Env: {name: string, value: _values[name]}\n#Output: {...}\n")
    answer = run(directory, {}, peers.program("cue"), "export")
    return [json.loads(answer.stdout)["result"]["value"]] if answer.returncode == 0 else []


def compare(directory, seed):
    value, variables = pending_programs.case(seed)
    directory.mkdir()
    (directory / "main.cue").write_text(pending_programs.program(value))
    expected = oracle(directory, variables)
    what = f"seed {seed}: {value} with {variables}"
    applied = run(directory, variables, PRAVOC, "apply", "-auto-approve")
    if applied.returncode == 1 and expected and any(reason in applied.stderr for reason in REFUSALS):
        return "refused"
    if not expected:
        expect(f"{what} fails", applied.returncode == 1, applied)
        return "error"
    if applied.returncode != 0:
        expect(f"{what} is {expected}", False, applied)
        return "value"
    actual = json.loads(run(directory, variables, PRAVOC, "output", "-json").stdout)["result"]["value"]
    expect(f"{what} is {expected}", [actual] == expected, json.dumps(actual))
    return "value"


def body(directory):
    outcomes = collections.Counter(compare(pathlib.Path(directory) / str(seed), seed)
                                   for seed in range(FIRST, FIRST + COUNT))
    print(dict(outcomes))
    expect("most programs have a value", outcomes["value"] > COUNT // 2 and outcomes["refused"] <= COUNT // 20,
           str(outcomes))


if __name__ == "__main__":
    sys.exit(main(body))
