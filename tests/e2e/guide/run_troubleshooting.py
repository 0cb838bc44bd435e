#!/usr/bin/env python3
# ctest-labels: services
# ctest-timeout: 600
"""Follows docs/guide/troubleshooting.md against moto_server, with the AWS provider.

A proxy withholds the response to CreateVpc until the logged apply is dead, so the kill does not depend on timing.
"""
import pathlib
import re
import sys
import threading

import pages
from fixture_s3 import Moto
from harness import SOURCE, expect, main, peers
from proxy import HttpConnection, Proxy
from waiting import wait_until

# What the reader copies from the output of the previous command.
PLACEHOLDERS = {"VPC_ID": r"candidate 1: (vpc-\w+)"}


class Reader(pages.Reader):
    printed = ""

    def __init__(self, root, proxy):
        url = f"http://127.0.0.1:{proxy.port}"
        # A request that ignored AWS_ENDPOINT_URL would end at moto as well.
        super().__init__(root, url, {**peers.environment("aws"), "HTTPS_PROXY": url, "https_proxy": url})
        self.proxy = proxy

    def run(self, command, shown):
        for name, pattern in PLACEHOLDERS.items():
            if name in command:
                command = command.replace(name, re.search(pattern, self.printed)[1])
        self.printed = (self.kill if "TF_LOG_PATH" in command else super().run)(command, shown)
        return self.printed

    def kill(self, command, shown):
        created, killed = threading.Event(), threading.Event()

        def withhold(exchange):
            if b"Action=CreateVpc" in exchange.request:
                created.set()
                killed.wait()

        self.proxy.after = withhold
        output = self.directory.parent / "apply.out"
        with self.start(f"exec env PRAVO_LEASE_DURATION=9s {command} > '{output}' 2>&1") as process:
            try:
                wait_until(lambda: process.poll() is not None
                           or created.is_set() and "aws_vpc.main: Creating" in output.read_text(), "the apply hangs")
            finally:
                process.kill()
        killed.set()
        printed = output.read_text()
        expect(f"`{command}` hangs where the page shows", created.is_set() and pages.matches(shown, printed), printed)
        return printed


def body(directory):
    peers.program("curl")
    with Moto() as server, Proxy(HttpConnection, server.port) as proxy:
        Reader(pathlib.Path(directory), proxy).follow(SOURCE / "docs/guide/troubleshooting.md")


if __name__ == "__main__":
    sys.exit(main(body))
