#!/usr/bin/env python3
"""`explain` shows pages and their summaries as a terminal needs them, and finds an id by one of its words."""
import re
import subprocess
import sys

from expectations import PRAVOC, expect, main

LINK = re.compile(r"\]\([^)]*\.md")


def explain(*arguments):
    return subprocess.run([PRAVOC, "explain", *arguments], capture_output=True, text=True, timeout=60)


def body(_directory):
    lines = explain().stdout.splitlines()
    expect("all ids are listed", len(lines) > 300, "\n".join(lines))
    for line in lines:
        expect("a summary is whole and has no link", line.count("`") % 2 == 0 and not LINK.search(line), line)
        page = explain(line.split()[0])
        expect("a page has no link", page.returncode == 0 and not LINK.search(page.stdout), page)
    answer = explain("module-tree-too-large")
    expect("a link to the manual becomes a path", "limit (docs/reference/limits.md" in answer.stdout, answer)
    for word in ("cycle", "dependency-cycle"):
        answer = explain(word)
        expect("matching ids are suggested", answer.returncode == 1 and "`reference-cycle`" in answer.stderr, answer)


if __name__ == "__main__":
    sys.exit(main(body))
