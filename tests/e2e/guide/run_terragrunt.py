#!/usr/bin/env python3
# ctest-labels: terraform
"""Follows docs/guide/secrets.md against PostgreSQL and Vault."""
import pathlib
import sys

from database_reader import database_reader
from harness import SOURCE, main
from servers import HOST, PostgreSQL, Vault


def body(directory):
    with PostgreSQL() as database, Vault() as vault:
        login = {"PGHOST": HOST, "PGPORT": str(database.port), "PGUSER": database.user,
                 "PGPASSWORD": database.password, "PGSSLMODE": "disable"}
        database_reader(pathlib.Path(directory), database, vault, login).follow(SOURCE / "docs/guide/secrets.md")


if __name__ == "__main__":
    sys.exit(main(body))
