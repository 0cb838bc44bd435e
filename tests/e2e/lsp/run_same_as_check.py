#!/usr/bin/env python3
"""The editor agrees with `check` on shared modules and on uses in blocks that are not checked."""
import pathlib
import sys

from lsp_client import Client, write_files
from harness import expect, main

SECRET = 'variable "%s" {\n  sensitive = true\n}\n'
CALLER = SECRET + 'module "m" {\n  source = "../m"\n  pw     = var.%s\n}\n'
MODULE = SECRET % "pw" + 'resource "aws_db_instance" "a" {\n  password = var.pw\n  instance_class = "a"\n}\n'
ACTION = 'action "a_b" "c" {\n  config {\n    x = local.a\n  }\n}\n'


def body(top):
    top = pathlib.Path(top).resolve()
    write_files(top, {".git/HEAD": "", "m/main.tf": MODULE, "one/main.tf": CALLER % ("a", "a"),
                      "two/main.tf": CALLER % ("b", "b"), "x/main.tf": "locals {\n  a = 1\n}\n", "x/action.tf": ACTION})
    with Client(top) as client:
        def shows(what, name, *wanted):
            found = [one["code"] for one in client.settle().get(name, [])]
            expect(what, found == list(wanted), str(found))

        for name in ("one/main.tf", "two/main.tf", "m/main.tf", "x/main.tf", "x/action.tf"):
            client.open(name)
        shows("two roots store a secret in one argument", "m/main.tf", "secret-in-state")
        shows("an action uses the local", "x/main.tf")
        client.replace("x/main.tf", "a = 1", "a = 2")
        shows("the local changes", "x/main.tf")
        client.replace("x/action.tf", "local.a", "3")
        shows("the use is removed", "x/main.tf", "unused-local")
        client.replace("x/action.tf", "3", "local.a")
        shows("the use is back", "x/main.tf")


if __name__ == "__main__":
    sys.exit(main(body))
