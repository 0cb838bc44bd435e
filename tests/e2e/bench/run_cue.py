#!/usr/bin/env python3
# ctest-timeout: 600
"""The benchmark of specifications works, and both programs accept every shape that it generates."""
import json
import pathlib
import subprocess
import sys

import peers
from expectations import PRAVOC, expect, main, plugin_mirror

TESTS = pathlib.Path(__file__).resolve().parents[2]


def body(directory):
    if not plugin_mirror():
        peers.skip("there is no mirror with hashicorp/aws (TF_PLUGIN_MIRROR)")
    figures = pathlib.Path(directory, "figures.json")
    answer = subprocess.run([sys.executable, TESTS.parent / "tools/bench/cue.py", "--pravoc", PRAVOC,
                             "--cue", peers.program("cue"), "--size", "5", "--big", "10", "--repeats", "1",
                             "--json", figures], capture_output=True, text=True, check=False)
    print(answer.stdout)
    expect("the benchmark succeeds", answer.returncode == 0, answer)
    cases = json.loads(figures.read_text())["cases"] if figures.exists() else []
    results = [result for case in cases for result in case["results"].values()]
    # Three shapes for both programs, and two larger ones for pravoc.
    expect("each run has figures", len(results) == 8 and all("cpu" in result for result in results), answer)


if __name__ == "__main__":
    sys.exit(main(body))
