#!/usr/bin/env python3
# ctest-labels: core terraform
# ctest-timeout: 900
"""A run gives what `cue export` gives once the real values are filled in, or it refuses the program.

    run_pending.py [COUNT [FIRST SEED]]

The answers of cue for the default seeds are in pending.json.
"""
import collections
import json
import pathlib
import sys

import pending_programs
from harness import Project, expect, main, peers
from recordings import Recording
from sampling import few_in_core, is_representative

RECORDED_SEEDS = 300
RECORDING = Recording(pathlib.Path(__file__).with_name("pending.json"), "cue")
COUNT = int(sys.argv[1]) if len(sys.argv) > 1 else few_in_core(RECORDED_SEEDS)
FIRST = int(sys.argv[2]) if len(sys.argv) > 2 else 0
# Beside what cannot be compiled: a wrong field under a condition that is false, and a validator that cue does not
# apply to an operand.
REFUSALS = ("cue-pending-value", "cue-field-not-allowed", "does not satisfy `list.MinItems")


def oracle(project, seed, variables):
    """The value with the variables as constants, in a list; an empty list for an error."""
    def ask(cue):
        answer = project.run("export", program=cue, code=None, CUE_REGISTRY="none")
        return [json.loads(answer.stdout)["result"]["value"]] if answer.returncode == 0 else []

    project.write({
        "cue.mod/module.cue": 'module: "example.test"\nlanguage: version: "v0.16.0"\n',
        "cue.mod/pkg/pravo.dev/pravo/pravo.cue": f"package pravo\n_values: {json.dumps(variables)}\n"
                                                 "#Env: {name: string, value: _values[name]}\n#Output: {...}\n"})
    if seed >= RECORDED_SEEDS:
        return ask(peers.program("cue"))
    return RECORDING.answer(f"{seed:03}", [project.read("main.cue"), variables], ask)


def compare(directory, seed):
    value, variables = pending_programs.case(seed)
    project = Project(directory, {"main.cue": pending_programs.program(value)})
    expected = oracle(project, seed, variables)
    what = f"seed {seed}: {value} with {variables}"
    applied = project.apply(code=None, **variables)
    if applied.returncode == 1 and expected and any(reason in applied.stderr for reason in REFUSALS):
        return "refused"
    if not expected:
        expect(f"{what} fails", applied.returncode == 1, applied)
        return "error"
    if applied.returncode != 0:
        expect(f"{what} is {expected}", False, applied)
        return "value"
    actual = project.json("output", "-json", **variables)["result"]["value"]
    expect(f"{what} is {expected}", [actual] == expected, json.dumps(actual))
    return "value"


def body(directory):
    outcomes = collections.Counter(compare(pathlib.Path(directory) / str(seed), seed)
                                   for seed in range(FIRST, FIRST + COUNT))
    print(dict(outcomes))
    if is_representative():
        expect("most programs have a value", outcomes["value"] > COUNT // 2 and outcomes["refused"] <= COUNT // 20,
               str(outcomes))


if __name__ == "__main__":
    sys.exit(main(body))
