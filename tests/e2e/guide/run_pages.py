#!/usr/bin/env python3
"""Follows the pages of docs/guide that need only pravoc, or the pages that the arguments name.

A page that needs a server or another program has its own script here, such as run_from_terraform.py.
"""
import pathlib
import sys

import pages
from harness import SOURCE, main, peers

HERE = pathlib.Path(__file__).parent
# The tests in package/ and lsp/ run the examples of these pages.
TESTED_ELSEWHERE = {"installing", "editors"}


def body(directory):
    for page in sorted((SOURCE / "docs/guide").glob("*.md")):
        has_script = page.stem in TESTED_ELSEWHERE or (HERE / f"run_{page.stem.replace('-', '_')}.py").exists()
        if not has_script and page.stem in (sys.argv[1:] or [page.stem]):
            root = pathlib.Path(directory, page.stem)
            root.mkdir()
            pages.Reader(root, pages.NO_SERVER, peers.environment()).follow(page)


if __name__ == "__main__":
    sys.exit(main(body))
