#!/usr/bin/env python3
"""Follows docs/guide/how-it-works.md."""
import pathlib
import sys

import pages
from harness import SOURCE, expect, main, peers

UNUSED = "http://127.0.0.1:1"


def body(directory):
    reader = pages.Reader(pathlib.Path(directory), UNUSED, peers.environment() | {"AWS_ENDPOINT_URL": UNUSED})
    reader.follow(SOURCE / "docs/guide/how-it-works.md")
    expect("the page has applied its plan", (reader.directory / "terraform.tfstate").exists(), "")


if __name__ == "__main__":
    sys.exit(main(body))
