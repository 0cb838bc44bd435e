#!/usr/bin/env python3
# ctest-labels: core terraform
"""The state directory of a specification, and the commands that work on it."""
import json
import pathlib
import re
import shutil
import sys

from harness import expect, main, peers
from spec_directory import Directory

HEADER = """package estate

import "pravo.dev/pravo"
import rnd "pravo.dev/providers/hashicorp/random"

$random: rnd.#Provider
_id: $random.#Resource.random_id & {byte_length: 4}
password: $random.#Resource.random_password & {length: 24, special: false}
private: pravo.#Output & {value: password.result, sensitive: true}
"api-url": pravo.#Output & {value: "https://a.test"}
"""
OBJECTS = """pool: [_id, _id]
zones: {north: _id, North: _id, "south/1": _id}
"""
ADDRESSES = ["password", "pool[0]", "pool[1]", 'zones."south/1"', "zones.North", "zones.north"]
READER = """package estate

import "pravo.dev/pravo"

base: pravo.#RemoteOutputs & {state: path: "../published"}
seen: pravo.#Output & {value: base.outputs}
"""


def applied(path: pathlib.Path) -> Directory:
    directory = Directory(path)
    directory.write("main.cue", HEADER + OBJECTS)
    directory.says("apply -auto-approve", "6 added", "[txn ")
    return directory


def expect_addresses(directory: Directory, addresses: list[str], *arguments: str) -> None:
    answer = directory.run("state", "list", *arguments)
    expect(f"{directory.path.name}: the state lists {addresses}", answer.stdout.splitlines() == addresses, answer)


def check_files(directory: Directory) -> None:
    expect_addresses(directory, ADDRESSES)
    secret = directory.run("output", "-raw", "private").stdout
    state = directory.path / "pravo.state"
    record = (state / "resources/password.cue").read_text()
    expect("the record holds the secret once", record.count(secret) == 1, record)
    holders = sorted(directory.holders(secret, "pravo.state"))
    expected = ["pravo.state/outputs.json", "pravo.state/resources/password.cue"]
    expect("no other file holds it", holders == expected, str(holders))
    outputs = json.loads((state / "outputs.json").read_text())
    expect("the output is wrapped", outputs["private"] == {"$sensitive": secret}, str(outputs))
    for command, part in (("output", "private: (sensitive)"), ("show", "password: {"),
                          ("state show password", "(sensitive)")):
        text = directory.says(command, part)
        expect(f"`{command}` hides the secret", secret not in text, text)
    for command in ("output private", "output -json", "show -json"):
        directory.says(command, secret)
    directory.says("output api-url", '"https://a.test"')


def check_with_cue(directory: Directory) -> None:
    if cue := peers.optional("cue"):
        files = sorted(str(file) for file in (directory.path / "pravo.state").rglob("*.cue"))
        for command in (["vet", "-c"], ["fmt", "--check"]):
            directory.run(*command, *files, program=cue)


def check_selection(directory: Directory) -> None:
    directory.says("plan -destroy -target=zones", "3 to destroy")
    directory.says("plan -destroy -exclude=pool", "4 to destroy")
    directory.says("plan -exclude=poo", "exclude-unmatched", code=1)
    directory.says("plan -replace=zones[south/1] -replace=pool[1] -target=zones -target=pool -out=p.plan", "2 to add")
    changes = directory.json("show", "-json", "p.plan")["resource_changes"]
    replaced = [(change["address"], change["type"]) for change in changes if len(change["change"]["actions"]) == 2]
    expect("the saved plan has addresses and types",
           replaced == [("pool[1]", "random_id"), (ADDRESSES[3], "random_id")], str(replaced))
    # An apply that changes nothing is a transaction, but leaves saved plans valid.
    directory.says("apply -auto-approve", "[txn ")
    transaction = re.findall(r"\[txn (\S+)\]", directory.says("apply p.plan", "2 added"))
    log = directory.run("state", "log").stdout.splitlines()
    expect("the log starts with the last apply",
           len(log) == 3 and log[0].split()[:3] == [*transaction, "apply", "done"], str(log))
    directory.says("apply p.plan", "plan-stale", code=1)


def check_edits(directory: Directory) -> None:
    expect_addresses(directory, ["pool[0]", "pool[1]"], "pool")
    directory.says("taint pool[0]", "tainted")
    directory.says("plan", "1 to add")
    directory.says("untaint pool[0]", "untainted")
    directory.says("state mv pool[0] pool[1]", "move-refused", code=1)
    directory.says("state show a..b", "not-an-address", code=1)
    directory.says("state mv zones regions", "3 object(s)")
    directory.write("main.cue", HEADER + OBJECTS.replace("zones", "regions"))
    directory.run("plan", "-detailed-exitcode")
    directory.write("pulled", directory.run("state", "pull").stdout)
    directory.says("state rm regions pool", "5 resource")
    expect_addresses(directory, ["password"])
    directory.says("state push pulled", "push-refused", code=1)
    directory.run("state", "push", "-force", "pulled")
    directory.run("plan", "-detailed-exitcode")
    directory.says("state log", "state-push", "state-rm", "state-mv", "taint")
    directory.says("show pulled", "regions: north: {")
    directory.says("apply -auto-approve -state-out=other", "state-unsupported", code=1)
    directory.says("force-unlock id", "it is not locked", code=1)


def check_workspaces(directory: Directory) -> None:
    directory.run("workspace", "new", "stage")
    directory.says("apply -auto-approve -target=pool", "2 added")
    expect_addresses(directory, ["pool[0]", "pool[1]"], "-state=pravo.state.d/stage/pravo.state")
    directory.run("workspace", "select", "default")
    directory.says("workspace delete stage", "pool[0]", code=1)
    expect_addresses(directory, ADDRESSES)


def check_damage(directory: Directory) -> None:
    directory.says("apply -auto-approve -replace=pool[0]", "1 added")
    directory.remove("pravo.state/resources/password.cue")
    for command in ("plan", "apply -auto-approve", "state list", "output"):
        directory.says(command, "state-damaged", "password.cue", code=1)
    (directory.path / "pravo.state").rename(directory.path / "pravo.state.damaged")
    directory.run("state", "push", "pravo.state.backup")
    expect_addresses(directory, ADDRESSES)


def check_without_sources(directory: Directory) -> None:
    directory.remove("main.cue")
    expect_addresses(directory, ADDRESSES)
    directory.run("plan", code=1)
    directory.says("destroy -auto-approve", "6 destroyed")
    expect_addresses(directory, [])


def check_remote_outputs(base: Directory) -> None:
    reader = Directory(base.path.parent / "reader")
    reader.write("main.cue", READER)
    reader.says("plan", "outputs.json` does not exist", code=1)
    expect("a plan leaves no state", not (reader.path / "pravo.state").exists(), "")
    reader.write("../published/outputs.json", '{"a": hunter2}')
    text = reader.says("plan", "is malformed: line 1", code=1)
    expect("the error quotes nothing", "hunter2" not in text, text)
    shutil.copy(base.path / "pravo.state/outputs.json", base.path.parent / "published")
    reader.apply()
    answer = reader.run("output", "-json", "seen")
    expect("a sensitive output is withheld", json.loads(answer.stdout or "0") == {"api-url": "https://a.test"}, answer)
    reader.says("taint base", "only managed resources", code=1)


def check_terraform(directory: Directory) -> None:
    directory.write("main.tf", 'terraform {\n  required_providers {\n'
                               '    pravo = { source = "pravo.dev/builtin/pravo" }\n  }\n}\n'
                               'data "remote_outputs" "a" {\n  provider = pravo\n  path = "."\n}\n')
    directory.says("plan", "provider-missing", code=1)
    directory.says("state log", "no-state", code=1)


def check_all(temporary: str) -> None:
    for check in (check_files, check_with_cue, check_selection, check_edits, check_workspaces, check_damage,
                  check_without_sources, check_remote_outputs):
        check(applied(pathlib.Path(temporary) / check.__name__))
    check_terraform(Directory(pathlib.Path(temporary) / "terraform"))


if __name__ == "__main__":
    sys.exit(main(check_all))
