#!/usr/bin/env python3
# ctest-labels: core terraform services
"""What a released version stored and offered still works: each folder here, and each of PRAVO_SHARED/cases/released.

A case holds when its try.sh, run in a copy of the folder, exits with 0.
"""
import os
import pathlib
import shutil
import subprocess

from harness import PRAVOC, Project, expect, main, peers, require


def body(directory):
    scripts = sorted(pathlib.Path(__file__).resolve().parent.glob("*/try.sh"))
    require("there are cases", scripts)
    shared = os.environ.get("PRAVO_SHARED")
    external = sorted(pathlib.Path(shared).glob("cases/released/*/try.sh")) if shared else []
    if not external:
        print("skipped: the cases of PRAVO_SHARED/cases/released, which are not here")
    # A case installs the consul provider if PEERS has it.
    environment = peers.environment() | {"PEERS": ""}
    if peers.enabled("services"):
        environment = peers.environment("consul") | {"PEERS": str(peers.DIRECTORY)}
    for number, script in enumerate(scripts + external):
        work = shutil.copytree(script.parent, pathlib.Path(directory, str(number), "case"))
        subprocess.run(["chmod", "-R", "u+w", work], check=True)
        project = Project(work, program="bash", environment=environment | {"PRAVOC": PRAVOC})
        answer = project.run("try.sh", code=None, timeout=1200)  # also under qemu
        expect(str(script), answer.returncode == 0, answer)


if __name__ == "__main__":
    raise SystemExit(main(body))
