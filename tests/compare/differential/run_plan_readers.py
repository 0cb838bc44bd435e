"""Two programs that read Terraform's plan JSON read pravoc's, and say the same of it.

terraform-unidiff checks a plan against a schema and shows each change as a patch; terraform-visual draws the resources
in a page. They come from the npm registry, once, into the build directory.
"""
# ctest-labels: services
# ctest-timeout: 1200
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

import peers
from plan_json.cases import CASES
from run_plan_json import checked, write

HERE = pathlib.Path(__file__).parent
PLANS = ["modules", "sensitive", "update", "replace", "orphans", "destroy"]


def install(folder):
    """The folder with the packages, or None where they cannot be had."""
    wanted = (HERE / "plan_readers/package.json").read_text()
    mark = folder / "installed.json"
    if mark.exists() and mark.read_text() == wanted:
        return folder
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    (folder / "package.json").write_text(wanted)
    answer = subprocess.run(["npm", "install", "--ignore-scripts", "--no-audit", "--no-fund", "--no-package-lock",
                             "--fetch-retries=1"], cwd=folder, capture_output=True, text=True, timeout=600)
    if answer.returncode:
        print(f"npm: {answer.stderr.strip()[-400:]}")
        return None
    mark.write_text(wanted)
    return folder


def node(*arguments, cwd):
    answer = subprocess.run(["node", *map(str, arguments)], cwd=cwd, capture_output=True, text=True, timeout=300)
    if answer.returncode:
        raise RuntimeError(f"{arguments[0]}: {answer.stdout[-500:]}{answer.stderr[-2000:]}")
    return answer.stdout


def what_they_say(packages, directory):
    patches = node(packages / "node_modules/@ahmadnassri/terraform-unidiff/bin.js", "plan.json", cwd=directory)
    node(packages / "node_modules/@terraform-visual/cli/bin/index.js", "--plan", "plan.json", cwd=directory)
    page = directory / "terraform-visual-report/index.html"
    return {"terraform-unidiff": patches,
            "terraform-visual": json.loads(node(HERE / "plan_readers/drawn_texts.js", packages, page, cwd=directory))}


def compare(name, packages, pravoc, terraform, top):
    ours, theirs = top / "pravoc", top / "terraform"
    ours.mkdir()
    *before, (files, arguments) = CASES[name]
    for earlier, given in before:
        write(ours, earlier)
        checked(pravoc, ours, "init")
        checked(pravoc, ours, "apply", "-auto-approve", *given)
    write(ours, files)
    checked(pravoc, ours, "init")
    shutil.copytree(ours, theirs)
    said = []
    for command, directory in ((pravoc, ours), (terraform, theirs)):
        if command == terraform:
            checked(terraform, directory, "init", "-input=false")
        checked(command, directory, "plan", "-out=plan.bin", *arguments)
        (directory / "plan.json").write_text(checked(command, directory, "show", "-json", "plan.bin"))
        said.append(what_they_say(packages, directory))
    if not said[1]["terraform-visual"] or "Plan: " not in said[1]["terraform-unidiff"]:
        raise RuntimeError(f"{name}: the programs say nothing of Terraform's plan either: {said[1]}")
    return [f"{name}, {program}:\n--- of Terraform's plan\n{said[1][program]}\n--- of pravoc's\n{said[0][program]}"
            for program in said[0] if said[0][program] != said[1][program]]


def main():
    terraform = peers.program("terraform")
    peers.program("node")
    peers.program("npm")
    packages = install(pathlib.Path(os.environ["PRAVO_BINARY_DIR"], "plan_readers"))
    if packages is None:
        print("skipped: the programs cannot be had from the npm registry")
        return 77
    names = sys.argv[1:] or PLANS
    differences = []
    for name in names:
        top = pathlib.Path(tempfile.mkdtemp(prefix="plan_readers_"))
        differences += compare(name, packages, os.environ["PRAVOC"], terraform, top)
        shutil.rmtree(top)
    print("\n".join(differences) or f"two programs say the same of {len(names)} plans")
    return 1 if differences else 0


if __name__ == "__main__":
    sys.exit(main())
