#!/usr/bin/env python3
# ctest-labels: terraform
"""Follows docs/guide/faster-plans.md against Vault: an incremental plan skips only objects behind an API."""
import pathlib
import sys

import pages
from harness import SOURCE, main, peers
from servers import Vault


def body(directory):
    environment = peers.environment("vault")
    with Vault() as server:
        reader = pages.Reader(pathlib.Path(directory), pages.NO_SERVER, environment | server.variables(),
                              vault=server.program)
        reader.follow(SOURCE / "docs/guide/faster-plans.md")


if __name__ == "__main__":
    sys.exit(main(body))
