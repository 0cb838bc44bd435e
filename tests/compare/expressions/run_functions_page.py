#!/usr/bin/env python3
# ctest-labels: golden
"""docs/reference/functions.md names the functions that Terraform 1.15 lacks, with the release that
`pravoc functions -json` gives for each."""
import json
import os
import pathlib
import re
import subprocess
import sys

PAGE = pathlib.Path(__file__).resolve().parents[3] / "docs/reference/functions.md"


def is_later(since):
    return not since[0].isdigit() or tuple(map(int, since.split(".")))[:2] > (1, 15)


def documented():
    section = PAGE.read_text(encoding="utf-8").partition("## Functions of OpenTofu")[2].partition("\n## ")[0]
    rows = re.findall(r"^\| (`.*?) \| (.*?) \|", section, re.M)
    return {(name, since) for names, since in rows for name in re.findall(r"`(\w+)`", names)}


def main():
    run = subprocess.run([os.environ["PRAVOC"], "functions", "-json"], capture_output=True, check=True, timeout=60)
    functions = json.loads(run.stdout)["function_signatures"]
    wanted = {(name, f["since"]) for name, f in functions.items() if "::" not in name and is_later(f["since"])}
    found = documented()
    for name, since in sorted(wanted - found):
        print(f"{PAGE} lacks `{name}` of {since}")
    for name, since in sorted(found - wanted):
        print(f"{PAGE} has `{name}` of {since}, which `pravoc functions -json` does not")
    print(f"{len(wanted)} functions that Terraform lacks")
    return 0 if wanted and wanted == found else 1


if __name__ == "__main__":
    sys.exit(main())
