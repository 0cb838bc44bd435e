#!/usr/bin/env python3
"""Follows docs/reference/incremental.md."""
import pathlib
import sys

import pages
from harness import SOURCE, expect, main, peers

UNUSED = "http://127.0.0.1:1"


def body(directory):
    reader = pages.Reader(pathlib.Path(directory), UNUSED, peers.environment() | {"AWS_ENDPOINT_URL": UNUSED})
    reader.follow(SOURCE / "docs/reference/incremental.md")
    expect("the page has made its files", (reader.directory / "index.txt").exists(), "")


if __name__ == "__main__":
    sys.exit(main(body))
