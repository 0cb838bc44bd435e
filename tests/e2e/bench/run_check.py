#!/usr/bin/env python3
"""The benchmark of repositories works, also where the programs report findings."""
import json
import pathlib
import subprocess
import sys

import peers
from expectations import PRAVOC, expect, main

TESTS = pathlib.Path(__file__).resolve().parents[2]


def body(directory):
    repositories = {"unused": 'variable "v" {}\n', "broken": 'output "o" {\n  value = var.none\n}\n'}
    for name, text in repositories.items():
        pathlib.Path(directory, name, "root").mkdir(parents=True)
        pathlib.Path(directory, name, "root/main.tf").write_text(text)
    answer = subprocess.run([sys.executable, TESTS.parent / "tools/bench/check.py", "--pravoc", PRAVOC, "--released",
                             PRAVOC, "--tflint", peers.program("tflint"), "--repeats", "1", "--json", "figures.json",
                             *repositories], cwd=directory, capture_output=True, text=True, check=False)
    print(answer.stdout)
    expect("the benchmark succeeds", answer.returncode == 0, answer)
    figures = pathlib.Path(directory, "figures.json")
    cases = json.loads(figures.read_text())["cases"] if figures.exists() else []
    expect("each repository and the total have figures for three programs",
           [(case["shape"], [result["cpu"] > 0 for result in case["results"].values()]) for case in cases] ==
           [(name, [True] * 3) for name in (*repositories, "all")], answer)


if __name__ == "__main__":
    sys.exit(main(body))
