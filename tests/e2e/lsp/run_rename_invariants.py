#!/usr/bin/env python3
"""run_rename_invariants.py [FIRST_SEED COUNT]: after any renames in a generated configuration, `check` reports the
same, and pravoc and Terraform plan the same for every object, both from a current state and from one that is older
than the configuration's `moved` blocks."""
import collections
import json
import os
import pathlib
import random
import re
import shutil
import subprocess
import sys
import tempfile

from client import Client, ResponseError, write_files
from generated_modules import ROOTS, generate

import peers

PRAVOC = os.environ["PRAVOC"]
TERRAFORM = peers.program("terraform-1.15")
RENAMES = 40
DECLARATION = re.compile(r'^(?:(?:variable|output|module|resource "\w+"|data "\w+") "|locals \{\n  )(\w+)', re.M)


def run(directory, *command):
    done = subprocess.run(command, cwd=directory, env=peers.environment(), capture_output=True, text=True)
    assert done.returncode == 0, f"{command} in {directory}:\n{done.stdout[-3000:]}{done.stderr[-3000:]}"
    return done.stdout


def planned(program, root, state):
    """What happens to each object, without addresses."""
    shutil.copy(root / state, root / "terraform.tfstate")
    if program == TERRAFORM:
        run(root, program, "get")
    run(root, program, "plan", "-out=plan")
    changes = [one["change"] for one in json.loads(run(root, program, "show", "-json", "plan"))["resource_changes"]]
    return collections.Counter(repr(((change["before"] or {}).get("id"), change["actions"], change.get("importing"),
                                     (change["after"] or {}).get("input"))) for change in changes)


def observe(directory):
    findings = json.loads(run(directory, PRAVOC, "check", "-json", "./..."))["diagnostics"]
    seen = {"check": collections.Counter(finding["code"] for finding in findings)}
    for root in ROOTS:
        for program in (PRAVOC, TERRAFORM):
            for state in ("past.state", "present.state"):
                seen[root, program, state] = planned(program, directory / root, state)
    return seen


def rename_at_random(client, generator, paths):
    renamed, previous = 0, None
    for step in range(RENAMES):
        if previous and generator.random() < 0.15:
            path, where, name = previous  # back to the last name
            offset = client.text(path).index(where) + 1
        else:
            path, match = generator.choice([(path, match) for path in paths
                                            for match in DECLARATION.finditer(client.text(path))])
            offset, name = match.start(1), generator.choice([f"n{step}"] * 4 + ["a", "b", "older"])
        old = client.ask("prepareRename", path, offset)["placeholder"]
        previous = None
        try:
            client.apply(client.ask("rename", path, offset, newName=name) or {})
        except ResponseError as error:
            assert not name.startswith("n") or "moved" in str(error), error
            continue
        renamed += 1
        if name == f"n{step}" and f'"{name}"' in client.text(path):
            previous = path, f'"{name}"', old
    return renamed


def check_seed(seed, directory):
    generator = random.Random(seed)
    past, present = generate(generator)
    for files, state in [(past, "past.state"), (present, "present.state")]:
        write_files(directory, files)
        for root in ROOTS:
            run(directory / root, PRAVOC, "apply", "-auto-approve")
            shutil.copy(directory / root / "terraform.tfstate", directory / root / state)
    before = observe(directory)
    for root in ROOTS:
        assert all("['no-op']" in change for change in before[root, TERRAFORM, "present.state"])
    with Client(directory) as client:
        renamed = rename_at_random(client, generator, [path for path in present if path.endswith(".tf")])
        write_files(directory, client.texts)
    assert renamed > RENAMES // 2
    for key, after in observe(directory).items():
        assert after == before[key], f"seed {seed}, {key}:\n- {before[key] - after}\n+ {after - before[key]}"
    return renamed


def main(first=0, count=1):
    for seed in range(first, first + count):
        with tempfile.TemporaryDirectory() as directory:
            print(f"seed {seed}: {check_seed(seed, pathlib.Path(directory))} renames")


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
