#!/usr/bin/env python3
# ctest-timeout: 600
"""Operators and the standard library give what cue 0.16.1 gave (library/*.txt)."""
import decimal
import json
import pathlib
import sys

from harness import Project, expect, main


def parse(text):
    return json.loads(text, parse_float=decimal.Decimal, object_pairs_hook=list)


def body(directory):
    project = Project(pathlib.Path(directory, "empty"), {"empty.cue": "package empty\n"})
    count = 0
    for table in sorted(pathlib.Path(__file__).with_name("library").glob("*.txt")):
        for line in table.read_bytes().decode().split("\n"):
            if not line or line.startswith("# "):
                continue
            expression, expected = line.rsplit("\t", 1)
            answer = project.run("cue", "export", f"--expression={expression}", code=None)
            count += 1
            if expected == "ERROR":
                expect(f"{expression} fails", answer.returncode == 1 and "cue-" in answer.stderr, answer)
            else:
                agrees = answer.returncode == 0 and parse(answer.stdout) == parse(expected)
                expect(f"{expression} is {expected}", agrees, answer)
    print(f"{count} cases")
    expect("the tables were found", count > 2000, str(count))


if __name__ == "__main__":
    sys.exit(main(body))
