#!/usr/bin/env python3
"""Moves, removals and imports from outside: what is told, to people and to programs, and what a killed apply leaves."""
# ctest-labels: golden
import json
import os
import pathlib
import subprocess

from expectations import PRAVOC, expect, main

OLD = """
resource "terraform_data" "old" {
  input = "x"
}
resource "terraform_data" "other" {
}
"""
MOVED = """
resource "terraform_data" "new" {
  input = "x"
}
resource "terraform_data" "other" {
}
moved {
  from = terraform_data.old
  to   = terraform_data.new
}
"""
IMPORT = """
import {
  to = terraform_data.made
  id = "there"
}
"""


def run(directory, *arguments):
    return subprocess.run([PRAVOC, *arguments], cwd=directory, capture_output=True, text=True, timeout=120,
                          stdin=subprocess.DEVNULL, env={**os.environ, "NO_COLOR": "1"})


def write(directory, text):
    (directory / "main.tf").write_text(text)


def states(directory):
    return run(directory, "state", "list").stdout.split()


def ids(answer):
    """The ids of diagnostics in a stream of JSON lines."""
    lines = [json.loads(line) for line in answer.stdout.splitlines()]
    return [line["diagnostic"]["code"] for line in lines if line["type"] == "diagnostic"]


def moves(directory):
    write(directory, OLD)
    expect("the first apply", run(directory, "apply", "-auto-approve").returncode == 0, "it failed")
    write(directory, MOVED)
    answer = run(directory, "plan", "-detailed-exitcode")
    expect("a move is a change", answer.returncode == 2, answer)
    expect("a move is told", "terraform_data.old has moved to terraform_data.new" in answer.stdout, answer)
    expect("nothing else is", "0 to add, 0 to change, 0 to destroy" in answer.stdout, answer)
    changes = [json.loads(line).get("change") for line in run(directory, "plan", "-json").stdout.splitlines()]
    changes = [c for c in changes if c]
    expect("programs hear of the move", [c["action"] for c in changes] == ["move"] and
           changes[0]["previous_resource"]["addr"] == "terraform_data.old", json.dumps(changes))

    answer = run(directory, "plan", "-json", "-target=terraform_data.other")
    expect("a part that leaves out a move is refused", "move-not-targeted" in ids(answer), answer)
    answer = run(directory, "plan", "-destroy", "-target=terraform_data.other")
    expect("a destroy is not advised to include more",
           "-refresh-only" in answer.stderr and "-target=" not in answer.stderr, answer)
    answer = run(directory, "plan", "-target=terraform_data.old", "-target=terraform_data.new")
    expect("with both addresses it is a plan", answer.returncode == 0, answer)

    answer = run(directory, "apply", "-refresh-only", "-auto-approve")
    expect("a refresh brings addresses up to date", states(directory) == ["terraform_data.new", "terraform_data.other"],
           answer)
    answer = run(directory, "plan", "-detailed-exitcode")
    expect("then there is nothing to do", answer.returncode == 0, answer)
    write(directory, MOVED.replace("from = terraform_data.old", "from = terraform_data.new"))
    answer = run(directory, "check", "-json")
    expect("check warns of what a plan refuses", json.loads(answer.stdout)["valid"], answer)
    expect("and the plan refuses it", run(directory, "plan").returncode == 1, "it did not")


def saved_plans(directory):
    write(directory, OLD)
    run(directory, "apply", "-auto-approve")
    write(directory, MOVED)
    run(directory, "plan", "-out=saved")
    shown = json.loads(run(directory, "show", "-json", "saved").stdout)
    expect("a saved plan knows where things were", shown["resource_changes"][0]["previous_address"] == "terraform_data.old",
           json.dumps(shown["resource_changes"]))
    answer = run(directory, "apply", "saved")
    expect("a saved plan moves", states(directory) == ["terraform_data.new", "terraform_data.other"], answer)


def imports(directory):
    write(directory, "")
    answer = run(directory, "import", "terraform_data.a", "x")
    expect("nothing to import into", "[import-undeclared]" in answer.stderr, answer)
    write(directory, 'resource "terraform_data" "a" {\n}\n')
    answer = run(directory, "import", "terraform_data.a", "x")
    expect("an import", answer.returncode == 0 and states(directory) == ["terraform_data.a"], answer)
    answer = run(directory, "import", "terraform_data.a", "y")
    expect("an address that is taken", "[already-managed]" in answer.stderr and answer.returncode == 1, answer)
    for words in (["data.terraform_remote_state.a", "x"], ["nothing", "x"], ["terraform_data.a[0]", "x"], ["terraform_data.a", ""]):
        answer = run(directory, "import", *words)
        expect(f"import {words} is refused", answer.returncode == 1 and "error" in answer.stderr, answer)

    write(directory, IMPORT)
    answer = run(directory, "plan")
    expect("a hint how to declare it", "-generate-config-out" in answer.stderr, answer)
    (directory / "taken.tf").write_text("")
    answer = run(directory, "plan", "-generate-config-out=taken.tf")
    expect("taken.tf is not written", answer.returncode == 1 and "error" in answer.stderr, answer)
    answer = run(directory, "plan", "-generate-config-out=made.tf", "-out=saved")
    expect("the declaration is written", 'resource "terraform_data" "made"' in (directory / "made.tf").read_text(), answer)
    expect("and planned", "1 to import" in answer.stdout, answer)
    answer = run(directory, "apply", "saved")
    expect("and applied", "1 imported" in answer.stdout and "terraform_data.made" in states(directory), answer)


def forgets(directory):
    write(directory, OLD)
    run(directory, "apply", "-auto-approve")
    write(directory, "removed {\n  from = terraform_data.old\n  lifecycle {\n    destroy = false\n  }\n}\n")
    answer = run(directory, "apply", "-auto-approve")
    expect("what is forgotten is told", "1 removed from the state but not destroyed" in answer.stdout
           and "[objects-forgotten]" in answer.stderr, answer)
    expect("and gone from the state", states(directory) == [], answer)


def body(directory):
    for part in (moves, saved_plans, imports, forgets):
        place = pathlib.Path(directory, part.__name__)
        place.mkdir()
        part(place)


if __name__ == "__main__":
    raise SystemExit(main(body))
