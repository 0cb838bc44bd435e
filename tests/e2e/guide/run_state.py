#!/usr/bin/env python3
# ctest-labels: terraform
"""Follows docs/guide/state.md against moto_server."""
import pathlib
import sys

import pages
from fixture_s3 import Moto
from harness import SOURCE, main, peers


def body(directory):
    peers.program("curl")
    with Moto() as server:
        url = f"http://127.0.0.1:{server.port}"
        # A request that ignored AWS_ENDPOINT_URL would end at moto as well.
        environment = {**peers.environment(), "AWS_ENDPOINT_URL": url, "HTTPS_PROXY": url, "https_proxy": url}
        pages.Reader(pathlib.Path(directory), url, environment).follow(SOURCE / "docs/guide/state.md")


if __name__ == "__main__":
    sys.exit(main(body))
