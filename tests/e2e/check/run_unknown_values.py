#!/usr/bin/env python3
# ctest-labels: terraform
"""Terraform's plan confirms each `instances-unknown` and `depends-on-replaces` in generated modules.

    run_unknown_values.py [SEED [COUNT]]
"""
import json
import random
import re
import sys

import unknown_programs
from harness import Project, expect, main, peers

SEED = int(sys.argv[1]) if len(sys.argv) > 1 else 1
COUNT = int(sys.argv[2]) if len(sys.argv) > 2 else 150


def project_of(directory, modules, root="", arguments=""):
    files = unknown_programs.shared_files() | {f"{name}/main.tf": text for name, text in modules.items()}
    files["main.tf"] = root + "".join(
        f'module "{name}" {{\n  source = "./{name}"\n{unknown_programs.PASSED}{arguments}}}\n' for name in modules)
    return Project(directory, files, environment=peers.environment("local", "null", "random"))


def terraform(project, *arguments, code=0):
    return project.run(*arguments, program=peers.program("terraform-1.15"), code=code).stdout


def messages(project, *arguments, code=0):
    return [json.loads(line) for line in terraform(project, "plan", "-json", *arguments, code=code).splitlines()]


def module_of(address):
    return re.match(r"module\.(\w+)", address)[1]


def compare(project, id_, modules, confirmed):
    found = {module_of(d["address"])
             for d in project.json("check", "-fail-on=error", "-json", "-no-tests")["diagnostics"]
             if d["code"] == id_}
    for name in sorted(found - confirmed):
        expect(f"seed {SEED}: Terraform confirms `{id_}` in {name}", False, modules[name])
    print(f"{id_}: {len(modules)} modules, {len(confirmed)} by Terraform, {len(found & confirmed)} of them reported, "
          f"{len(found - confirmed)} false")
    expect(f"{id_}: both outcomes are common", 0.15 < len(confirmed) / len(modules) < 0.85, len(confirmed))
    expect(f"{id_}: most are reported", len(found & confirmed) >= 0.7 * len(confirmed), sorted(confirmed - found))


def test_expansions(directory):
    modules = {f"m{i}": unknown_programs.expansion(random.Random(f"{SEED} {i}")) for i in range(COUNT)}
    project = project_of(directory, modules)
    terraform(project, "init")
    errors = [m["diagnostic"] for m in messages(project, code=1) if m["@level"] == "error"]
    for error in errors:
        expect("Terraform finds nothing else", "until apply" in error["detail"], error)
    compare(project, "instances-unknown", modules, {e["range"]["filename"].split("/")[0] for e in errors})


def test_replacements(directory):
    modules = {f"m{i}": unknown_programs.replacement(random.Random(f"{SEED} {i}")) for i in range(COUNT // 5)}
    project = project_of(directory, modules, 'variable "version_" { default = 1 }\n'
                         'resource "terraform_data" "first" { input = var.version_ }\n',
                         "  depends_on = [terraform_data.first]\n")
    terraform(project, "init")
    terraform(project, "apply", "-auto-approve")
    changes = [m["change"] for m in messages(project, "-var=version_=2") if m["type"] == "planned_change"]
    replaced = {module_of(c["resource"]["addr"]) for c in changes if c["action"] == "replace"}
    compare(project, "depends-on-replaces", modules, replaced)


def test(directory):
    test_expansions(f"{directory}/expansions")
    test_replacements(f"{directory}/replacements")


if __name__ == "__main__":
    raise SystemExit(main(test))
