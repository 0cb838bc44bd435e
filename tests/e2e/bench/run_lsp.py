#!/usr/bin/env python3
"""The benchmark of the language server works."""
import json
import pathlib
import subprocess
import sys

from expectations import PRAVOC, expect, main

TESTS = pathlib.Path(__file__).resolve().parents[2]


def body(directory):
    figures = pathlib.Path(directory, "figures.json")
    answer = subprocess.run([sys.executable, TESTS.parent / "tools/bench/lsp.py", "--pravoc", PRAVOC, "--files", "12",
                             "--edits", "40", "--repeats", "1", "--json", figures],
                            capture_output=True, text=True, check=False)
    expect("the benchmark succeeds", answer.returncode == 0, answer)
    shapes = json.loads(figures.read_text()) if figures.exists() else {}
    expect("each shape has its figures", [name for name, one in shapes.items() if min(one.values()) > 0] ==
           ["module", "modules", "layered"], answer)


if __name__ == "__main__":
    sys.exit(main(body))
