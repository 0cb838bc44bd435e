#!/usr/bin/env python3
# ctest-labels: terraform
"""A specification imports providers of other registry hosts, and the built-in one."""
import pathlib
import subprocess
import sys

from harness import expect, main, peers
from spec_directory import Directory

SOURCE = """package estate

import (
    rnd "pravo.dev/providers/%s"
    "pravo.dev/providers/terraform.io/builtin/terraform"
)

$random: rnd.#Provider
$terraform: terraform.#Provider
name: $random.#Resource.random_pet
copy: $terraform.#Resource.terraform_data & {input: name.id}
"""


def body(directory):
    project = Directory(pathlib.Path(directory) / "estate", peers.environment("random"))
    project.write("main.cue", SOURCE % "registry.opentofu.org/hashicorp/random")
    project.says("init", "cue.mod/gen/pravo.dev/providers/registry.opentofu.org/hashicorp/random/provider.cue")
    lock = project.read(".terraform.lock.hcl")
    expect("the lock file names the host", lock.count("provider ") == 1 and "registry.opentofu.org/" in lock, lock)
    vetted = subprocess.run([peers.program("cue"), "vet", "-c=false"], cwd=project.path, capture_output=True)
    expect("cue finds the generated packages", vetted.returncode == 0, vetted)
    project.says("apply -auto-approve", "2 added")
    expect("the state names the host", "registry.opentofu.org/" in project.read("pravo.state/resources/name.cue"), "")
    project.run("plan", "-detailed-exitcode")
    for path in ("registry.terraform.io/hashicorp/random", "nohost/hashicorp/random", "pravo.dev/builtin/pravo"):
        project.write("main.cue", SOURCE % path)
        project.says("check", "cue-import", "main.cue:4", code=1)


if __name__ == "__main__":
    sys.exit(main(body))
