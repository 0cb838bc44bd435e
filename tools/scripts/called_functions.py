#!/usr/bin/env python3
"""called_functions.py VALGRIND PRAVOC OUT: writes the symbols that ordinary runs call, one a line, for the linker.

Those that most commands call come first. The list only decides where functions lie, so a run that fails makes it
shorter, with a warning, and the build goes on.
"""
import collections
import os
import pathlib
import re
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "bench"))
import gen  # noqa: E402

COMMANDS = (["check"], ["plan", "-out=saved"], ["apply", "saved"], ["plan"])
# Enough files and instructions for the threads that large configurations get.
SIZES = {"files": 200}
FUNCTION = re.compile(r"^c?fn=\(\d+\) ([A-Za-z_][\w.]*)", re.MULTILINE)


def write_configuration(directory):
    """Every shape of the benchmarks: one as the root, the others as its modules."""
    gen.SHAPES["modules"](20, str(directory))
    for shape, generate in gen.SHAPES.items():
        if shape != "modules":
            generate(SIZES.get(shape, 20), str(directory / shape))
            (directory / f"{shape}.tf").write_text(f'module "{shape}" {{\n  source = "./{shape}"\n}}\n')


def main(valgrind, pravoc, out):
    callers = collections.defaultdict(list)
    with tempfile.TemporaryDirectory() as work:
        write_configuration(pathlib.Path(work))
        for number, command in enumerate(COMMANDS):
            run = subprocess.run([valgrind, "-q", "--tool=callgrind", "--demangle=no", "--callgrind-out-file=calls", pravoc, *command],
                                 cwd=work, env={"PATH": os.defpath, "HOME": work}, stdin=subprocess.DEVNULL, capture_output=True, text=True)
            if run.returncode != 0:
                print(f"warning: the functions of `pravoc {command[0]}` are not ordered:\n{run.stderr}", file=sys.stderr)
                break
            for name in set(FUNCTION.findall(pathlib.Path(work, "calls").read_text())):
                callers[name].append(number)
    names = sorted(callers, key=lambda name: (-len(callers[name]), callers[name], name))
    pathlib.Path(out).write_text("".join(f"{name}\n" for name in names))


if __name__ == "__main__":
    main(*sys.argv[1:])
