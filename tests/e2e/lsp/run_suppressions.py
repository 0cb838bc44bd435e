#!/usr/bin/env python3
"""The editor applies unsaved ignore comments and settings, and follows settings files on disk."""
import pathlib
import sys

from lsp_client import Client, write_files
from harness import expect, main

MAIN = "envs/a/main.tf"
ERROR, WARNING, NOTE = 1, 2, 3


def severity(name):
    return f'check {{\n  severity = {{ unused-local = "{name}" }}\n}}\n'


def body(top):
    top = pathlib.Path(top).resolve()
    write_files(top, {".git/HEAD": "", MAIN: "locals {\n  a = 1\n}\n"})
    with Client(top) as client:
        def shows(what, *wanted):
            found = sorted((name, one["code"], one["severity"])
                           for name, listed in client.settle().items() for one in listed)
            expect(what, found == list(wanted), str(found))

        client.open(MAIN)
        shows("no suppression", (MAIN, "unused-local", WARNING))
        client.replace(MAIN, "a = 1", "a = 1 # pravoc:ignore unused-loca")
        shows("a half-typed id", (MAIN, "invalid-ignore-comment", WARNING), (MAIN, "unused-local", WARNING))
        client.replace(MAIN, "unused-loca", "unused-local")
        shows("an unsaved comment")
        client.replace(MAIN, "pravoc:ignore", "not")
        write_files(top, {"pravoc.hcl": severity("error")})
        client.changed_on_disk("pravoc.hcl")
        shows("a new settings file at the top", (MAIN, "unused-local", ERROR))
        client.replace(MAIN, "a = 1", "a = 2")
        shows("an edit keeps the severity", (MAIN, "unused-local", ERROR))
        client.open("pravoc.hcl")
        client.change("pravoc.hcl", severity("note"))
        shows("unsaved settings", (MAIN, "unused-local", NOTE))
        client.change("pravoc.hcl", severity("of"))
        shows("invalid settings", (MAIN, "unused-local", WARNING), ("pravoc.hcl", "invalid-check-setting", ERROR))
        client.change("pravoc.hcl", 'check {\n  exclude = ["envs"]\n}\n')
        shows("an excluded directory")


if __name__ == "__main__":
    sys.exit(main(body))
