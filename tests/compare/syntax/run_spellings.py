#!/usr/bin/env python3
# ctest-labels: core terraform
"""A generated configuration has one plan: in native syntax, in JSON, split over override files, and in Terraform.

Usage: run_spellings.py [FIRST_SEED COUNT [DIRECTORY_TO_KEEP]]
"""
import random
import shutil
import sys

from effects import plugin_environment
from harness import PRAVOC, Project, expect, expect_equal, main, peers
from notation import native, parse
from spellings import CHILD, Generator

GROUPS = 6


def planned(project, program):
    project.run("plan", "-out=saved", program=program)
    plan = project.json("show", "-json", "saved", program=program)
    changes = {change["address"]: change["change"] for change in plan["resource_changes"]} | plan["output_changes"]
    return {name: (change["actions"], change.get("after"), change["after_sensitive"] is True)
            for name, change in changes.items()}


def check_seed(base, seed, environment, terraform):
    generator = Generator(random.Random(seed))
    items = generator.configuration(GROUPS)
    forms = {"native": generator.file("main", items, False), "json": generator.file("main", items, True),
             "overrides": generator.with_overrides(items)}
    first = None
    for form, files in forms.items():
        project = Project(f"{base}/{seed}-{form}", files | {"m/main.tf": native(parse(CHILD))}, PRAVOC, environment)
        project.run("check", "-fail-on=error")  # without schemas
        project.run("init")
        if first is None:
            (project.path / "objects").mkdir()
            project.apply("-var=v=0")
            first, wanted = project, planned(project, PRAVOC)
            expect(f"seed {seed} has changes", any(change[0] == ["update"] for change in wanted.values()), wanted)
        else:
            shutil.copy(first.path / "terraform.tfstate", project.path)
            shutil.copytree(first.path / "objects", project.path / "objects")
        for program in filter(None, (project is not first and PRAVOC, terraform)):
            found = planned(project, program)
            for name in sorted(found | wanted):
                expect_equal(f"seed {seed}, {form}, {program}: {name}", found.get(name), wanted.get(name))


def test(base):
    first, count = map(int, sys.argv[1:3] or (0, 4))
    environment, terraform = plugin_environment(base), peers.optional("terraform-1.15")
    for seed in range(first, first + count):
        check_seed(sys.argv[3] if sys.argv[3:] else base, seed, environment, terraform)


if __name__ == "__main__":
    raise SystemExit(main(test))
