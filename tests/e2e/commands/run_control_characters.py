#!/usr/bin/env python3
"""Control characters in keys and ids are escaped in what people read, and kept in what programs read."""
# ctest-labels: golden
import json
import os
import pty
import re
import subprocess
import sys

from harness import PRAVOC, Project, expect, main

KEY = "a\x1b[8m\x7f\x9b\u202e\u2066b"
ID = "\x1b[32mid\r\nforged\x9b"
RAW = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]")
CONFIGURATION = f"""
module "m" {{
  source   = "./m"
  for_each = toset([{json.dumps(KEY)}])
}}
resource "terraform_data" "keyed" {{
  for_each = toset([{json.dumps(KEY)}])
  input    = {{ (each.key) = each.key }}
}}
resource "terraform_data" "old" {{}}
import {{
  to = terraform_data.old
  id = {json.dumps(ID)}
}}
output "key" {{
  value = {json.dumps(KEY)}
}}
"""


def on_terminal(directory, *arguments):
    ours, theirs = pty.openpty()
    environment = {**os.environ, "TERM": "xterm", "NO_COLOR": ""}
    with subprocess.Popen([PRAVOC, *arguments], cwd=directory, stdout=theirs, stderr=theirs, env=environment):
        os.close(theirs)
        shown = b""
        try:
            while part := os.read(ours, 65536):
                shown += part
        except OSError:  # Linux reports the end of a terminal's output as an error.
            pass
    os.close(ours)
    return shown.decode()


def body(root):
    files = {"main.tf": CONFIGURATION, "m/main.tf": 'resource "terraform_data" "inner" {}\n'}
    project = Project(f"{root}/work", files, environment=dict(os.environ))
    directory, run = project.path, project.run

    def escaped(*arguments):
        result = run(*arguments)
        text = result.stdout + result.stderr
        expect(f"{arguments} is escaped", not RAW.search(text) and "\nforged" not in text, repr(text))
        return result.stdout

    shown = on_terminal(directory, "plan")
    expect("a terminal gets colours, but not those of an id",
           "\x1b[1m" in shown and "\x1b[32mid" not in shown and "\x9b" not in shown, repr(shown))
    escaped("plan", "-out=plan")
    escaped("show", "plan")
    escaped("graph", "-type=plan")
    changes = json.loads(escaped("show", "-json", "plan"))["resource_changes"]
    expect("JSON has the values", {change.get("index") for change in changes} == {None, KEY}
           and {"id": ID} in [change["change"].get("importing") for change in changes], repr(changes))
    escaped("apply", "plan")
    escaped("show")
    escaped("output")
    escaped("plan", "-detailed-exitcode")
    expect("output -raw has the value", run("output", "-raw", "key").stdout == KEY, "")
    stored = (directory / "terraform.tfstate").read_bytes().decode()
    keys = [resource["instances"][0].get("index_key") for resource in json.loads(stored)["resources"]]
    expect("the state has the key", KEY in keys, stored)
    expect("state pull has the bytes of the state", run("state", "pull").stdout == stored, stored)
    addresses = escaped("state", "list").splitlines()
    expect("there are three addresses", len(addresses) == 3, repr(addresses))
    for address in addresses:
        escaped("state", "show", address)
        expect("an escaped address is a target", "1 to destroy" in escaped("plan", "-destroy", f"-target={address}"),
               address)
        escaped("taint", address)
        escaped("state", "rm", "-dry-run", address)
    escaped("destroy", "-auto-approve")


if __name__ == "__main__":
    sys.exit(main(body))
