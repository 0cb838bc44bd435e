#!/usr/bin/env python3
"""What a plan tells of changes that were made outside: those that have to do with it, as Terraform's plans do."""
# ctest-labels: golden
import json
import os
import pathlib
import subprocess
import sys

from expectations import expect, main

PROGRAM = os.environ.get("PRAVOC_WITH_TEST_PROVIDER")
CONFIGURATION = """
variable "v" {
  default = 1
}
resource "fake_object" "used" {
  name   = "used"
  size   = 1
  parent = "x"
  lifecycle {
    ignore_changes = [size, parent]
  }
}
resource "fake_object" "named" {
  name   = "named"
  size   = 1
  parent = "x"
  lifecycle {
    ignore_changes = [size, parent]
  }
}
resource "terraform_data" "uses" {
  input = fake_object.used.size
}
resource "terraform_data" "names" {
  input = [fake_object.named.name, var.v]
}
"""
CHANGED = [{"call": "read", "name": name, "set": {"size": 5, "parent": "y"}} for name in ("used", "named")]


def everything(directory):
    path = pathlib.Path(directory)
    (path / "cloud").mkdir()
    (path / "main.tf").write_text(CONFIGURATION)

    def run(*arguments, script=()):
        (path / "script.json").write_text(json.dumps(list(script)))
        return subprocess.run([PROGRAM, *arguments], cwd=path, capture_output=True, text=True, timeout=60,
                              env={**os.environ, "CLOUD": "cloud", "CLOUD_SCRIPT": "script.json"})

    answer = run("apply", "-auto-approve")
    expect("an apply", answer.returncode == 0, answer)

    answer = run("plan", "-out=p", script=CHANGED)
    shown = run("show", "p")
    for what, text in (("a plan", answer.stdout), ("a saved plan", shown.stdout)):
        expect(f"{what} tells the attribute that a change refers to, and no other", "fake_object.used has changed" in text
               and "size = 1 -> 5" in text and '"y"' not in text and "fake_object.named has changed" not in text, text)
    changes = json.loads(run("show", "-json", "p").stdout)["resource_drift"]
    expect("programs get all of it", len(changes) == 2 and changes[0]["change"]["after"]["parent"] == "y", str(changes))

    answer = run("plan", "-var=v=2", "-target=terraform_data.names", script=CHANGED)
    expect("nothing that was changed matters", answer.returncode == 0 and "1 to change" in answer.stdout
           and "outside" not in answer.stdout, answer)
    answer = run("plan", "-target=fake_object.named", script=CHANGED)
    expect("where nothing is to do, nothing is told", "No changes" in answer.stdout and "outside" not in answer.stdout, answer)
    answer = run("plan", "-refresh-only", script=CHANGED)
    expect("a refresh-only plan tells everything", answer.stdout.count("has changed") == 2
           and answer.stdout.count('"x" -> "y"') == 2, answer)
    answer = run("plan", script=[{"call": "read", "name": "named", "null": True}])
    expect("what is gone is created again, and why", "has been deleted" not in answer.stdout
           and "fake_object.named will be created\n  # (the object in the state no longer exists)" in answer.stdout, answer)

    (path / "main.tf").write_text('resource "fake_object" "bare" { name = "bare" }\n'
                                  'output "whole" { value = fake_object.bare }\n')
    run("apply", "-auto-approve")
    answer = run("plan", script=[{"call": "read", "set": {"parent": ""}}])
    expect("an empty string for null is no drift", "1 to change" in answer.stdout and "outside" not in answer.stdout, answer)


if __name__ == "__main__":
    if not PROGRAM or not os.path.exists(PROGRAM):
        print("skipped: pravoc_with_test_provider is not built")
        sys.exit(77)
    sys.exit(main(everything))
