"""`show -json` of plans and states, whole documents: pravoc's must be Terraform's.

Both programs plan the same configuration from the same state. Arguments are the names of cases to run; with -v the
documents of those that differ are kept. Terraform's documents are recorded in plan_json/terraform.json.
"""
# ctest-labels: core terraform
# ctest-timeout: 1200
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

from plan_json.cases import CASES
from recordings import Recording

ENVIRONMENT = {**os.environ, "TF_CLI_CONFIG_FILE": "/dev/null", "CHECKPOINT_DISABLE": "1", "TF_IN_AUTOMATION": "1"}


def argued(document, files):
    """Takes out what differs on purpose."""
    # The moment of the plan.
    document.pop("timestamp", None)
    # Terraform has no pre-flight checks.
    document.pop("preflight", None)
    # Nor causes, nor does it know which objects hold data, or go with a replaced one.
    for change in document.get("resource_changes", []):
        change.pop("cause", None)
        change.pop("holds_data", None)
        change.pop("restored_after", None)
    # In Terraform's the order changes between runs.
    # It also ends a path at an attribute of any type, as all in these cases are.
    if "relevant_attributes" in document:
        document["relevant_attributes"] = sorted(map(list, {
            (one["resource"], *one["attribute"][:1]) for one in document["relevant_attributes"]}))
    # The default of an ephemeral variable is an ephemeral value: pravoc leaves it out. Terraform shows it even as the
    # value of the variable, whatever that was given.
    for name, variable in document.get("configuration", {}).get("root_module", {}).get("variables", {}).items():
        if f'variable "{name}" {{\n  ephemeral = true' in files.get("main.tf", ""):
            document.get("variables", {}).pop(name, None)
            variable.pop("default", None)
    for resource in document.get("prior_state", {}).get("values", {}).get("root_module", {}).get("resources", []):
        # Until the apply, objects depend on what they were made with; Terraform has what the configuration says now.
        resource.pop("depends_on", None)
    for change in document.get("resource_changes", []):
        # The output of terraform_data repeats its input. pravoc knows that before it is there, secrets included.
        if isinstance(change["change"].get("after_sensitive"), dict):
            change["change"]["after_sensitive"].pop("output", None)
    for resource in document.get("planned_values", {}).get("root_module", {}).get("resources", []):
        resource["sensitive_values"].pop("output", None)
    if any("generated_config" in change["change"] for change in document.get("resource_changes", [])):
        # pravoc plans with the file that it has written, Terraform without.
        document.pop("configuration", None)
    return document


def without_forgotten(document):
    """Terraform lists forgotten objects in `planned_values` until 1.15.6."""
    forgotten = [change["address"] for change in document.get("resource_changes", [])
                 if change["change"]["actions"] == ["forget"]]
    root = document["planned_values"]["root_module"]
    if forgotten:
        root["resources"] = [resource for resource in root["resources"] if resource["address"] not in forgotten]
    return document


def run(command, directory, *arguments):
    return subprocess.run([command, *arguments], cwd=directory, env=ENVIRONMENT, capture_output=True, text=True,
                          stdin=subprocess.DEVNULL, timeout=600)


def checked(command, directory, *arguments):
    answer = run(command, directory, *arguments)
    if answer.returncode:
        raise RuntimeError(f"{pathlib.Path(command).name} {' '.join(arguments)}: {answer.stdout}{answer.stderr}")
    return answer.stdout


def write(directory, files):
    for path in [*directory.rglob("*.tf"), *directory.rglob("*.tf.json")]:
        path.unlink()
    for name, text in files.items():
        path = directory / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)


def paths_that_differ(ours, theirs, path=""):
    if isinstance(ours, dict) and isinstance(theirs, dict):
        for key in [*theirs, *(k for k in ours if k not in theirs)]:
            yield from paths_that_differ(ours.get(key, "ABSENT"), theirs.get(key, "ABSENT"), f"{path}.{key}")
    elif isinstance(ours, list) and isinstance(theirs, list) and len(ours) == len(theirs):
        for i, (a, b) in enumerate(zip(ours, theirs)):
            yield from paths_that_differ(a, b, f"{path}[{i}]")
    elif ours != theirs or type(ours) is not type(theirs):
        yield (f"    {path or 'the document'}\n      terraform {json.dumps(theirs)[:600]}\n"
               f"      pravoc    {json.dumps(ours)[:600]}")


def number_ids(state):
    """Replaces the random ids of a state, so that the documents are the same in every run."""
    numbers = {}
    state.write_text(re.sub(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}",
                            lambda found: f"id-{numbers.setdefault(found[0], len(numbers))}", state.read_text()))


def compare(name, pravoc, recording, keep):
    """What differs, as text; empty when nothing does."""
    top = pathlib.Path(tempfile.mkdtemp(prefix="plan_json_"))
    ours, theirs = top / "pravoc", top / "terraform"
    ours.mkdir()
    *before, (files, arguments) = CASES[name]
    for earlier, given in before:
        write(ours, earlier)
        checked(pravoc, ours, "init")
        checked(pravoc, ours, "apply", "-auto-approve", *given)
    if before:
        number_ids(ours / "terraform.tfstate")
    write(ours, files)
    checked(pravoc, ours, "init")

    def documents(command, directory):
        checked(command, directory, "plan", "-out=plan.bin", "-input=false", *arguments)
        state = json.loads(checked(command, directory, "show", "-json")) if before else None
        return checked(command, directory, "show", "-json", "plan.bin"), state

    def ask(terraform):
        shutil.copytree(ours, theirs)  # the state, too: so both know the same objects
        if any("module" in text for text in files.values()):
            checked(terraform, theirs, "init", "-input=false")
        plan, state = documents(terraform, theirs)
        return argued(without_forgotten(json.loads(plan)), files), state

    b, their_state = recording.answer(name, CASES[name], ask)
    plan, state = documents(pravoc, ours)
    out = ["    an ephemeral value is in the document"] if "CANARY" in plan else []
    a = argued(json.loads(plan), files)
    out += paths_that_differ(a, b)
    out += paths_that_differ(state, their_state, "state")
    if out and keep:
        (top / "pravoc.json").write_text(json.dumps(a, indent=1))
        (top / "terraform.json").write_text(json.dumps(b, indent=1))
        out.append(f"    kept in {top}")
    else:
        shutil.rmtree(top)
    return "\n".join(out)


def main():
    recording = Recording(pathlib.Path(__file__).parent / "plan_json/terraform.json", "terraform")
    arguments = sys.argv[1:]
    keep = "-v" in arguments
    names = [a for a in arguments if a != "-v"] or list(CASES)
    failed = 0
    for name in names:
        try:
            found = compare(name, os.environ["PRAVOC"], recording, keep)
        except (RuntimeError, AssertionError) as error:
            found = f"    {error}"
        if found:
            failed += 1
            print(f"{name}:\n{found}", flush=True)
    print(f"{len(names) - failed} of {len(names)} documents are equal")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
