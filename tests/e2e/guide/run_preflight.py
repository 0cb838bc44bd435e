#!/usr/bin/env python3
# ctest-labels: terraform
"""Follows docs/guide/preflight.md against PostgreSQL."""
import pathlib
import sys

import pages
from harness import SOURCE, expect_equal, main, mirror_environment, peers
from servers import HOST, PostgreSQL

OWNED = "SELECT datname FROM pg_database WHERE datdba::regrole::text = 'orders' ORDER BY 1"


def body(directory):
    root = pathlib.Path(directory)
    environment = mirror_environment(root, {}, "postgresql")
    # The peers have cyrilgdn/postgresql under another namespace.
    package = root / "mirror/registry.terraform.io/cyrilgdn/postgresql"
    package.parent.mkdir(parents=True)
    package.symlink_to(peers.MIRROR / "registry.terraform.io/hashicorp/postgresql")
    with PostgreSQL() as server:
        environment |= {"HOME": str(root), "PGHOST": HOST, "PGPORT": str(server.port), "PGUSER": server.user,
                        "PGPASSWORD": server.password, "PGSSLMODE": "disable"}
        reader = pages.Reader(root, pages.NO_SERVER, environment, psql=server.programs / "psql")
        reader.follow(SOURCE / "docs/guide/preflight.md")
        expect_equal("the role owns both databases", server.query(OWNED), ["orders", "reports"])


if __name__ == "__main__":
    sys.exit(main(body))
