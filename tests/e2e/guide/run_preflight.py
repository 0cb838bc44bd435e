#!/usr/bin/env python3
# ctest-labels: terraform
"""Follows docs/guide/preflight.md against PostgreSQL."""
import pathlib
import sys

import pages
from harness import SOURCE, expect_equal, main, peers
from servers import HOST, PostgreSQL

OWNED = "SELECT datname FROM pg_database WHERE datdba::regrole::text = 'orders' ORDER BY 1"


def body(directory):
    root = pathlib.Path(directory)
    environment = peers.environment("postgresql")
    with PostgreSQL() as server:
        environment |= {"HOME": str(root), "PGHOST": HOST, "PGPORT": str(server.port), "PGUSER": server.user,
                        "PGPASSWORD": server.password, "PGSSLMODE": "disable"}
        reader = pages.Reader(root, pages.NO_SERVER, environment, psql=server.programs / "psql")
        reader.follow(SOURCE / "docs/guide/preflight.md")
        expect_equal("the role owns both databases", server.query(OWNED), ["orders", "reports"])


if __name__ == "__main__":
    sys.exit(main(body))
