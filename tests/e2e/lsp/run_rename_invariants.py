#!/usr/bin/env python3
# ctest-labels: core terraform
"""run_rename_invariants.py [FIRST_SEED COUNT]: after any renames in a generated configuration, `check` reports the
same, and pravoc and Terraform plan the same for every object, both from a current state and from one that is older
than the configuration's `moved` blocks."""
import collections
import pathlib
import random
import re
import shutil
import sys
import tempfile

from lsp_client import Client, ResponseError
from generated_modules import ROOTS, generate
from harness import PRAVOC, Project, peers

PROGRAMS = [program for program in (PRAVOC, peers.optional("terraform-1.15")) if program]
RENAMES = 40
DECLARATION = re.compile(r'^(?:(?:variable|output|module|resource "\w+"|data "\w+") "|locals \{\n  )(\w+)', re.M)


def planned(program, project, root, state):
    """What happens to each object, without addresses."""
    shutil.copy(project.path / root / state, project.path / root / "terraform.tfstate")
    if program != PRAVOC:
        project.run("get", program=program, cwd=root)
    project.run("plan", "-out=plan", program=program, cwd=root)
    plan = project.json("show", "-json", "plan", program=program, cwd=root)
    changes = [one["change"] for one in plan["resource_changes"]]
    return collections.Counter(repr(((change["before"] or {}).get("id"), change["actions"], change.get("importing"),
                                     (change["after"] or {}).get("input"))) for change in changes)


def observe(project):
    findings = project.json("check", "-json", "./...")["diagnostics"]
    seen = {"check": collections.Counter(finding["code"] for finding in findings)}
    for root in ROOTS:
        for program in PROGRAMS:
            for state in ("past.state", "present.state"):
                seen[root, program, state] = planned(program, project, root, state)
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
    project = Project(directory)
    past, present = generate(generator)
    for files, state in [(past, "past.state"), (present, "present.state")]:
        project.write(files)
        for root in ROOTS:
            project.apply(cwd=root)
            shutil.copy(directory / root / "terraform.tfstate", directory / root / state)
    before = observe(project)
    for root in ROOTS:
        assert all("['no-op']" in change for change in before[root, PROGRAMS[-1], "present.state"])
    with Client(directory) as client:
        renamed = rename_at_random(client, generator, [path for path in present if path.endswith(".tf")])
        project.write(client.texts)
    assert renamed > RENAMES // 2
    for key, after in observe(project).items():
        assert after == before[key], f"seed {seed}, {key}:\n- {before[key] - after}\n+ {after - before[key]}"
    return renamed


def main(first=0, count=1):
    for seed in range(first, first + count):
        with tempfile.TemporaryDirectory() as directory:
            print(f"seed {seed}: {check_seed(seed, pathlib.Path(directory, 'work'))} renames")


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
