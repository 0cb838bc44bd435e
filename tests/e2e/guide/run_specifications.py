#!/usr/bin/env python3
# ctest-labels: services
# ctest-timeout: 600
"""Follows docs/guide/specifications.md against moto_server."""
import pathlib
import sys

import pages
from aws_server import Server
from harness import SOURCE, expect, failures, main, peers

PAGE = SOURCE / "docs/guide/specifications.md"


class Reader(pages.Reader):
    """Also watches where the password goes."""

    def __init__(self, root, server):
        (root / "cli.tfrc").write_text(
            f'provider_installation {{\n  filesystem_mirror {{\n    path = "{peers.aws_5_mirror()}"\n  }}\n}}\n')
        super().__init__(root, server.url, {**peers.environment(), "TF_CLI_CONFIG_FILE": str(root / "cli.tfrc")})
        self.server = server
        self.delivered = False

    def run(self, command, shown):
        printed = super().run(command, shown)
        password = self.environment["DB_PASSWORD"]
        expect(f"`{command}` does not print the password", password not in printed, printed)
        if command.startswith("pravoc apply") and not failures:
            stored = 'secretsmanager.get_secret_value(SecretId="database")["SecretString"]'
            self.server.run(f"assert {password!r} in {stored}")
            self.delivered = True
        return printed


def body(directory):
    if not peers.aws_5_mirror():
        peers.skip("the tutorial needs a mirror with hashicorp/aws (TF_PLUGIN_MIRROR)")
    with Server() as server:
        reader = Reader(pathlib.Path(directory), server)
        reader.follow(PAGE)
    expect("the password reaches AWS", reader.delivered, "no apply succeeded")


if __name__ == "__main__":
    sys.exit(main(body))
