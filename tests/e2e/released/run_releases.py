#!/usr/bin/env python3
# ctest-labels: core terraform
"""What a released version stored and offered still works: each folder here, and each of PRAVO_SHARED/cases/released.

A case holds when its try.sh, run in a copy of the folder, exits with 0. PEERS is empty in the core tier; otherwise a
case also runs its parts that need real providers.
"""
import os
import pathlib
import shutil
import subprocess

from harness import PRAVOC, Project, expect, main, peers, require


def stored_files(script):
    """What the release wrote. The scripts and the note of a carried case are edited for the lint."""
    return {path.relative_to(script.parent): path.read_bytes() for path in script.parent.rglob("*")
            if path.is_file() and path.suffix not in (".sh", ".py", ".md")}


def body(directory):
    scripts = sorted(pathlib.Path(__file__).resolve().parent.glob("*/try.sh"))
    require("there are cases", scripts)
    shared = os.environ.get("PRAVO_SHARED")
    external = sorted(pathlib.Path(shared).glob("cases/released/*/try.sh")) if shared else []
    if not external:
        print("skipped: the cases of PRAVO_SHARED/cases/released, which are not here")
    carried = {script.parent.name: stored_files(script) for script in scripts}
    external = [script for script in external if stored_files(script) != carried.get(script.parent.name)]
    environment = peers.environment() | {"PEERS": ""}
    if peers.enabled("terraform"):
        environment = peers.environment("archive", "aws", "consul") | {"PEERS": str(peers.DIRECTORY)}
    for number, script in enumerate(scripts + external):
        work = shutil.copytree(script.parent, pathlib.Path(directory, str(number), "case"))
        subprocess.run(["chmod", "-R", "u+w", work], check=True)
        project = Project(work, program="bash", environment=environment | {"PRAVOC": PRAVOC})
        answer = project.run("try.sh", code=None, timeout=1200)  # also under qemu
        expect(str(script), answer.returncode == 0, answer)


if __name__ == "__main__":
    raise SystemExit(main(body))
