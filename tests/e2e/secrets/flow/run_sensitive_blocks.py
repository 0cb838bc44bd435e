#!/usr/bin/env python3
"""A run lets a sensitive collection make `dynamic` blocks, and shows none of it."""
import json
import pathlib
import sys

import canaries
import runs
from harness import built, main, require

CONFIGURATION = """
variable "entries" {
  type      = map(string)
  sensitive = true
}
resource "safe_item" "x" {
  label = "x"
  entry {
    name = "plain"
  }
  dynamic "entry" {
    for_each = var.entries
    content {
      name = "${entry.key}=${entry.value}"
    }
  }
}
"""


def body(work):
    pathlib.Path(work, "main.tf").write_text(CONFIGURATION)
    one = runs.Runs(built("PRAVOC_WITH_TEST_PROVIDER"), work, [])
    first, second = canaries.secret("pass"), canaries.secret("vault")
    for command, entries in (("apply", {first: second}), ("apply", {second: first}), ("destroy", {})):
        require(command, one.run(command, "-auto-approve", f"-var=entries={json.dumps(entries)}"))


if __name__ == "__main__":
    sys.exit(main(body))
