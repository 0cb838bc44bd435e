#!/usr/bin/env python3
# ctest-labels: terraform
"""Follows docs/guide/terragrunt.md with the real Terragrunt."""
import os
import pathlib
import sys

import pages
from harness import SOURCE, main, peers


def body(directory):
    url = "http://127.0.0.1:9"  # the page uses no server
    environment = {**peers.environment(), "AWS_ENDPOINT_URL": url}
    environment["PATH"] = os.path.dirname(peers.program("terragrunt")) + os.pathsep + environment["PATH"]
    pages.Reader(pathlib.Path(directory), url, environment).follow(SOURCE / "docs/guide/terragrunt.md")


if __name__ == "__main__":
    sys.exit(main(body))
