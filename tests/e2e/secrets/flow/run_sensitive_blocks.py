#!/usr/bin/env python3
"""A run lets a sensitive collection make `dynamic` blocks, and shows none of it."""
import json
import pathlib
import sys
import tempfile

sys.dont_write_bytecode = True
import canaries  # noqa: E402
import runs  # noqa: E402
from random_run import PRAVOC  # noqa: E402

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


def main():
    if not PRAVOC:
        print("skipped: pravoc_with_test_provider is not built (PRAVOC_WITH_TEST_PROVIDER is not set)")
        return 77
    with tempfile.TemporaryDirectory() as work:
        pathlib.Path(work, "main.tf").write_text(CONFIGURATION)
        one = runs.Runs(PRAVOC, work, [])
        first, second = canaries.secret("pass"), canaries.secret("vault")
        for command, entries in (("apply", {first: second}), ("apply", {second: first}), ("destroy", {})):
            if not one.run(command, "-auto-approve", f"-var=entries={json.dumps(entries)}"):
                print(f"FAILED {command}")
                return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
