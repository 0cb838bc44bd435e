#!/usr/bin/env python3
# ctest-labels: limits terraform
# ctest-timeout: 900
"""Resources that refer to each other (in chains, layers, by each.key, through modules) cost no more than the text and
the instances do: with ten times as many, planning, applying, finding nothing to do and destroying take about ten times
as long. Time is what the processor spent, on the configurations of the benchmark.
"""
import os
import pathlib
import resource
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.environ["PRAVO_SOURCE_DIR"], "tools", "bench"))
import gen  # noqa: E402

PRAVOC = os.environ.get("PRAVOC")
SHAPES = ["chain", "layered", "eachkey", "modules", "vars", "exprs"]
SMALL, LARGE = 600, 6_000
MAX_RATIO = 30  # 10, and what a busy machine adds; squares have 100
SHORT = 0.05  # seconds: what is shorter is mostly the start of the program

STEPS = [
    ["plan", "-out=saved"],
    ["apply", "saved"],
    ["plan", "-detailed-exitcode"],  # fails where it finds something to do
    ["destroy", "-auto-approve"],
]


def times(directory, shape, size):
    """Seconds for each step."""
    path = pathlib.Path(directory, f"{shape}-{size}")
    path.mkdir()
    gen.SHAPES[shape](size, str(path))
    out = []
    for arguments in STEPS:
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        done = subprocess.run([PRAVOC, *arguments, "-input=false"], cwd=path, stdout=subprocess.DEVNULL,
                              stderr=subprocess.PIPE, text=True, check=False,
                              env={**os.environ, "TF_WORKSPACE": ""})  # fmt: skip
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        if done.returncode != 0:
            print(f"{shape} {size}: {' '.join(arguments)}: exit {done.returncode}\n{done.stderr[-1000:]}")
            sys.exit(1)
        out.append(after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime)
    return out


def main():
    if not PRAVOC:
        print("skipped: pravoc is not built (PRAVOC is not set)")
        return 77
    problems = []
    with tempfile.TemporaryDirectory() as directory:
        for shape in SHAPES:
            for arguments, few, many in zip(STEPS, times(directory, shape, SMALL), times(directory, shape, LARGE)):
                what = f"{shape}: {' '.join(arguments)}"
                print(f"{what}: {few:.2f} s, with ten times as many {many:.2f} s")
                if many > MAX_RATIO * max(few, SHORT):
                    problems.append(what)
    for problem in problems:
        print("FAILED " + problem)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
