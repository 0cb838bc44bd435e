#!/usr/bin/env python3
"""`explain` shows pages and their summaries as a terminal needs them, and finds an id by one of its words."""
import re
import sys

from harness import Project, expect, main

LINK = re.compile(r"\]\([^)]*\.md")


def body(directory):
    project = Project(f"{directory}/empty")
    lines = project.run("explain").stdout.splitlines()
    expect("all ids are listed", len(lines) > 300, "\n".join(lines))
    for line in lines:
        expect("a summary is whole and has no link", line.count("`") % 2 == 0 and not LINK.search(line), line)
        page = project.run("explain", line.split()[0])
        expect("a page has no link", not LINK.search(page.stdout), page)
    answer = project.run("explain", "module-tree-too-large")
    expect("a link to the manual becomes a path", "limit (docs/reference/limits.md" in answer.stdout, answer)
    for word in ("cycle", "dependency-cycle"):
        answer = project.run("explain", word, code=1)
        expect("matching ids are suggested", "`reference-cycle`" in answer.stderr, answer)


if __name__ == "__main__":
    sys.exit(main(body))
