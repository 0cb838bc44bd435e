#!/usr/bin/env python3
"""A specification never loses an object when its path gets another type, mode or provider instance."""
import pathlib
import subprocess
import sys
import time

from harness import built, expect, main
from provider_sources import source
from spec_directory import Directory

FILE = 'note: $local.#Resource.local_file & {filename: "note.txt", content: "old"}\n'
SENSITIVE_FILE = 'note: $local.#Resource.local_sensitive_file & {filename: "note.txt", content: "new"%s}\n'
LEDGER = 'note: $ledger.#Resource.ledger_object & {label: "n"%s}\n'


def declare(directory: Directory, text: str) -> None:
    """Imports the providers that `text` uses. `$local` and `$ledger` are instances without arguments."""
    plain = [name for name in ("local", "ledger") if f"${name}." in text]
    used = plain + (["lease"] if "lease.#Provider" in text else [])
    imports = "".join(f'import "pravo.dev/providers/{source(name)}"\n' for name in used)
    instances = "".join(f"${name}: {name}.#Provider\n" for name in plain)
    directory.write("main.cue", f'package estate\nimport "pravo.dev/pravo"\n{imports}{instances}{text}'
                                "done: pravo.#Output & {value: true}\n")
    (directory.path / "objects").mkdir(exist_ok=True)


def deploy(directory: Directory, text: str, *parts: str) -> str:
    declare(directory, text)
    planned = directory.says("plan -out=p.plan", *parts)
    return planned + directory.says("apply p.plan")


def expect_state(directory: Directory, *addresses: str) -> None:
    answer = directory.run("state", "list")
    expect(f"{directory.path.name}: the state lists {addresses}", tuple(answer.stdout.split()) == addresses, answer)


def lease_instance(path: str, site: str) -> str:
    return f'{path}: lease.#Provider & {{directory: "{site}"}}\n'


def lease_object(path: str, instance: str, more: str = "") -> str:
    return f'{path}: {instance}.#Resource.lease_object & {{name: "{path}"{more}}}\n'


def expect_leased(directory: Directory, *objects: str) -> None:
    found = sorted(f"{file.parent.parent.name}/{file.name}" for file in directory.path.glob("*/objects/*"))
    expect(f"{directory.path.name}: {objects} exist", tuple(found) == objects, str(found))


def check_new_type(directory: Directory) -> None:
    deploy(directory, FILE)
    declare(directory, SENSITIVE_FILE % ", $lifecycle: prevent_destroy: true")
    directory.says("plan", "prevent-destroy", code=1)
    declare(directory, SENSITIVE_FILE % "")
    directory.says("plan -target=note -json", '"note@local_file"')
    deploy(directory, SENSITIVE_FILE % "", "object-superseded", "1 to add, 0 to change, 1 to destroy")
    expect("the old file is destroyed first", directory.holders("new", "note.txt") == ["note.txt"], "")
    expect_state(directory, "note")
    directory.run("plan", "-detailed-exitcode")


def check_new_mode(directory: Directory) -> None:
    data = 'note: $local.#Data.local_file & {filename: "main.cue"}\n'
    deploy(directory, FILE)
    deploy(directory, data, "is now a data source", "1 to destroy")
    expect("the file is destroyed", not (directory.path / "note.txt").exists(), "")
    deploy(directory, FILE, "1 to add, 0 to change, 0 to destroy")
    declare(directory, data)
    directory.says("destroy -auto-approve", "1 destroyed")


def check_failed_destroy(directory: Directory) -> None:
    deploy(directory, LEDGER % "")
    declare(directory, FILE)
    directory.says("apply -auto-approve", "injected failure", code=1, LEDGER_FAIL="delete n")
    expect_state(directory, "note@ledger_object")
    directory.says("state log", "failed")
    deploy(directory, LEDGER % "", "0 to add, 0 to change, 0 to destroy")
    expect_state(directory, "note")
    declare(directory, SENSITIVE_FILE % ", $lifecycle: create_before_destroy: true")
    directory.says("apply -auto-approve", "injected failure", code=1, LEDGER_FAIL="delete n")
    expect_state(directory, "note", "note@ledger_object")
    directory.says("apply -auto-approve", "0 added, 0 changed, 1 destroyed")
    expect("the old object is gone", not list((directory.path / "objects").iterdir()), "")


def check_killed_between(directory: Directory) -> None:
    deploy(directory, LEDGER % "")
    east = lease_instance("$east", "east")
    slow = ", takes_ms: 600000, $lifecycle: create_before_destroy: true"
    declare(directory, east + lease_object("note", "$east", slow))
    journal = directory.path / "pravo.state/run.journal"
    with subprocess.Popen([directory.program, "apply", "-auto-approve"], cwd=directory.path,
                          env=directory.environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as run:
        while run.poll() is None and not (journal.exists() and '"intent"' in journal.read_text()):
            time.sleep(0.01)
        directory.says("plan", "state-locked", code=1)
        run.kill()
    expect_state(directory, "note@ledger_object")
    directory.says("state log", "interrupted")
    directory.says("plan", "possibly-created", "create-unconfirmed", code=1)
    directory.says("state dismiss note")
    deploy(directory, east + lease_object("note", "$east"), "1 to add, 0 to change, 1 to destroy")
    expect_state(directory, "note")


def check_other_instance(directory: Directory) -> None:
    instances = lease_instance("$east", "east") + lease_instance("$same", "east") + lease_instance("$west", "west")
    deploy(directory, instances + lease_object("a", "$east"))
    deploy(directory, instances + lease_object("a", "$same"), "No changes")
    declare(directory, instances + lease_object("a", "$west"))
    directory.says("apply -auto-approve -refresh=false", "object-superseded", "1 added, 0 changed, 1 destroyed")
    expect_leased(directory, "west/a")
    declare(directory, instances + lease_object("a", "$east"))
    directory.says("destroy -auto-approve", "1 destroyed")
    expect_leased(directory)


def check_renamed_instance(directory: Directory) -> None:
    deploy(directory, lease_instance("$old", "east") + lease_object("a", "$old") + lease_object("b", "$old"))
    deploy(directory, lease_instance('sites: "new-1"', "east") + lease_object("a", 'sites."new-1"'), "1 to destroy")
    expect_leased(directory, "east/a")
    declare(directory, lease_instance("$last", "east"))
    directory.says("plan", "provider-config-removed", code=1)
    directory.says("state mv sites.new-1 $last", "1 object(s)")
    deploy(directory, lease_instance("$last", "east"), "1 to destroy")
    expect_leased(directory)


def check_removed_instance(directory: Directory) -> None:
    west = lease_instance("$west", "west") + lease_object("w", "$west")
    east = lease_instance("$east", "east")
    deploy(directory, FILE + west + east + lease_object("a", "$east") + lease_object("b", "$east"))
    # The instance that remains is no substitute, even if a resource moves to it.
    declare(directory, west + lease_object("a", "$west"))
    directory.says("plan", "provider-config-removed", code=1)
    deploy(directory, west + east, "3 to destroy")
    expect_leased(directory, "west/w")


def check_moves_and_imports(directory: Directory) -> None:
    ledger = '$ledger.#Resource.ledger_object & {label: "n"'
    deploy(directory, f"pool: [{ledger}}}]\n")
    declare(directory, f'pool: [{ledger}}}]\nb: {ledger}, $from: "pool[0]"}}\n')
    directory.says("plan", "moved-instance-declared", code=1)
    declare(directory, f'b: {ledger}, $from: "pool 0"}}\n')
    directory.says("plan", "$from", code=1)
    deploy(directory, f'zones: "a-1": {ledger}, $from: "pool[0]"}}\n', "0 to add, 0 to change, 0 to destroy")
    expect_state(directory, 'zones."a-1"')
    found = directory.json("show", "-json")["values"]["root_module"]["resources"][0]["values"]["id"]
    directory.run("state", "rm", "zones")
    deploy(directory, f'pool: [{ledger}, $import: "{found}"}}]\n', "1 to import, 0 to add")
    directory.run("state", "rm", "pool")
    declare(directory, f"pool: [{ledger}}}]\n")
    directory.says(f"import pool[0] {found}", "Import successful")
    directory.run("plan", "-detailed-exitcode")


def check_all(temporary: str) -> None:
    for check in (check_new_type, check_new_mode, check_failed_destroy, check_killed_between, check_other_instance,
                  check_renamed_instance, check_removed_instance, check_moves_and_imports):
        # The test providers keep their objects as files.
        check(Directory(pathlib.Path(temporary) / check.__name__, program=built("PRAVOC_WITH_TEST_PROVIDER")))


if __name__ == "__main__":
    sys.exit(main(check_all))
