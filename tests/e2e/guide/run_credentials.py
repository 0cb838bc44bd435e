#!/usr/bin/env python3
# ctest-labels: terraform
"""Follows docs/guide/credentials.md against sshd, PostgreSQL and Vault, with their addresses in place of the page's."""
import getpass
import pathlib
import re
import sys

import sshd
from database_reader import database_reader
from harness import SOURCE, main, peers, require
from servers import HOST, PostgreSQL, Vault


def local_page(root, bastion, database):
    text = (SOURCE / "docs/guide/credentials.md").read_text()
    for shown, local in {"bastion.example.com:22": f"{HOST}:{bastion.port}",
                         "-p 22 bastion.example.com": f"-p {bastion.port} {HOST}",
                         "db.internal:5432": f"{HOST}:{database.port}", '"deploy"': f'"{getpass.getuser()}"'}.items():
        require(f"the page has {shown}", shown in text)
        text = text.replace(shown, local)
    require("the page names no other host", not re.search(r"example\.com|\.internal", text))
    page = root / "credentials.md"
    page.write_text(text)
    return page


def body(directory):
    root = pathlib.Path(directory)
    peers.program("sshd")
    bastion = sshd.Server(root)
    try:
        with PostgreSQL() as database, Vault() as vault, sshd.Agent(bastion.path / "user") as agent:
            database.query("CREATE ROLE planner LOGIN PASSWORD 'Copper-Willow-3162';"
                           "ALTER ROLE admin PASSWORD 'Granite-Lantern-5804'")
            database_reader(root, database, vault, agent).follow(local_page(root, bastion, database))
    finally:
        bastion.stop()


if __name__ == "__main__":
    sys.exit(main(body))
