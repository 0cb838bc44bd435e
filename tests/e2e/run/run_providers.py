#!/usr/bin/env python3
# ctest-timeout: 300
"""Providers as a whole run uses them: configured side by side, once in each phase, also from a saved plan; one that refuses its
configuration stops what needs it and nothing else; interrupts while they start.
"""
import json
import os
import pathlib
import signal
import subprocess
import sys
import tempfile

from expectations import expect, main
from harness import Project
from waiting import wait_until_blocked

PROGRAM = os.environ.get("PRAVOC_WITH_TEST_PROVIDER")
THREE = "".join(f"""
provider "fake" {{
  alias = "{name}"
  name  = "{name}"
  token = terraform_data.token.output
}}
resource "fake_object" "{name}" {{
  provider = fake.{name}
  name     = "{name}"
}}
""" for name in ("one", "two", "three")) + """
resource "terraform_data" "token" {
  input = "t"
}
"""


class Place(Project):
    def __init__(self, root, name, script):
        super().__init__(pathlib.Path(root, name), {"main.tf": THREE}, PROGRAM)
        self.environment |= {"CLOUD": "cloud", "CLOUD_SCRIPT": "script.json", "TMPDIR": tempfile.gettempdir()}
        (self.path / "cloud").mkdir()
        self.script(script)

    def script(self, rules):
        (self.path / "script.json").write_text(json.dumps(rules))

    def resources(self):
        return {r["name"]: r["provider"] for r in self.state()["resources"]}


def end(process):
    out, err = process.communicate(timeout=120)
    return subprocess.CompletedProcess(process.args, process.returncode, out, err)


def side_by_side(root):
    place = Place(root, "side-by-side", [{"call": "configure", "meet": 3}])
    answer = place.attempt("plan", "-out=saved")
    expect("three providers are configured at once at plan", answer.returncode == 0, answer)
    answer = place.attempt("apply", "saved")
    expect("and at apply", answer.returncode == 0, answer)
    wanted = {name: f'provider["registry.terraform.io/hashicorp/fake"].{name}' for name in ("one", "two", "three")}
    got = place.resources()
    expect("the state names their configurations", wanted.items() <= got.items(), str(got))


def one_refuses(root):
    place = Place(root, "refuses", [])
    answer = place.attempt("plan", "-out=saved")
    place.script([{"call": "configure", "instance": "two", "error": "the token t has expired", "at": "token"}])
    answer = place.attempt("apply", "saved")
    expect("a provider that refuses is an error at the argument",
           answer.returncode == 1 and "main.tf:15" in answer.stderr and "has expired" in answer.stderr, answer)
    expect("what others manage is there", set(place.resources()) == {"one", "three", "token"}, str(place.resources()))
    place.script([])
    answer = place.attempt("apply", "-auto-approve")
    expect("the next apply makes the rest", answer.returncode == 0 and len(place.resources()) == 4, answer)


def interrupted(root):
    place = Place(root, "interrupted", [{"call": "configure", "delay": 2000}])
    process = place.start("apply", "-auto-approve")
    wait_until_blocked(process.pid)
    process.send_signal(signal.SIGINT)
    answer = end(process)
    expect("an interrupt while providers start ends the run", answer.returncode == 1 and "interrupted" in answer.stderr,
           answer)
    expect("with nothing made", not list((place.path / "cloud").iterdir()), answer)


def body(root):
    for test in (side_by_side, one_refuses, interrupted):
        test(root)


if __name__ == "__main__":
    if not PROGRAM:
        print("skipped: the program with the test provider is not built")
        sys.exit(77)
    sys.exit(main(body))
