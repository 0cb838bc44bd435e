#!/usr/bin/env python3
# ctest-labels: core terraform
# ctest-timeout: 600
"""Mocks and overrides give the verdicts, plans and outputs of Terraform 1.15, and in its dialect OpenTofu's verdicts.

Arguments select cases of mock_cases.py. The answers of the peers are in mocks_*.json.
"""
import difflib
import json
import pathlib
import re
import sys

from harness import expect, main, peers
from mock_cases import CASES, OPENTOFU_CASES
from mock_schemas import SCHEMAS, environment
from recordings import Recording
from suite_results import Suite

# No value that a case spells out has this form.
GENERATED = re.compile(r'(?<!\\)"(?!provider)[a-z0-9]{8}"(?!:)')
UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")


def shown(value):
    return UUID.sub("UUID", GENERATED.sub('"GENERATED"', json.dumps(value, sort_keys=True)))


def unknown_paths(value, path=""):
    if isinstance(value, (dict, list)):
        items = value.items() if isinstance(value, dict) else enumerate(value)
        return [found for key, part in items for found in unknown_paths(part, f"{path}.{key}")]
    return [path] if value else []


def observed(project):
    done = project.init().test("-json", "-verbose")
    lines = [f"exit code {done.returncode}"]
    for event in map(json.loads, done.stdout.splitlines()):
        where = f"{event.get('@testfile')} {event.get('@testrun')}"
        if event.get("test_run", {}).get("progress") == "complete":
            lines.append(f"{where}: {event['test_run']['status']}")
        for name, output in sorted((event.get("test_state", {}).get("outputs") or {}).items()):
            lines.append(f"{where}: {name} = {shown(output.get('value'))}")
        for planned in event.get("test_plan", {}).get("resource_changes", []):
            change = planned["change"]
            lines.append(f"{where}: {planned['address']} {change['actions']} {shown(change['after'])} "
                         f"{sorted(unknown_paths(change['after_unknown']))}")
    return lines


def passed(project):
    """OpenTofu has other events, and calls an error a failure."""
    events = map(json.loads, project.init().test("-json").stdout.splitlines())
    runs = [event["test_run"] for event in events if "status" in event.get("test_run", {})]
    return [f"{run['path']} {run['run']}: {run['status'] == 'pass'}" for run in runs]


def body(work):
    base = pathlib.Path(work)
    if peers.enabled("terraform"):
        variables = environment(base, "random", "local", "time")
    else:
        variables = environment(base) | {"PRAVO_OWN_PROVIDERS": "all"}
    for peer, cases, observe, dialect in (("terraform-1.15", CASES, observed, "terraform"),
                                          ("tofu", OPENTOFU_CASES, passed, "opentofu")):
        recording = Recording(pathlib.Path(__file__).with_name(f"mocks_{dialect}.json"), peer)
        ours_only = {"PRAVO_DIALECT": dialect} if dialect == "opentofu" else {}
        for name, files in cases.items():
            if sys.argv[1:] and name not in sys.argv[1:]:
                continue
            if not peers.enabled("terraform") and "hashicorp/time" in files["main.tf"]:
                continue  # that provider is not built in
            theirs = recording.answer(name, [files, SCHEMAS],
                                      lambda program: observe(Suite(base / name / "peer", files, program, variables)))
            # Unlike Terraform's, these mocks have ephemeral resources.
            theirs = [line.replace(" ephemeral: error", " ephemeral: pass") for line in theirs]
            ours = observe(Suite(base / name / "pravoc", files, environment=variables | ours_only))
            expect(f"{name}: {peer} passes a run", any(line.endswith((": pass", ": True")) for line in theirs),
                   str(theirs))
            expect(f"{name}: {len(theirs)} facts", ours == theirs,
                   "\n".join(difflib.unified_diff(theirs, ours, peer, "pravoc", lineterm="", n=0)))


if __name__ == "__main__":
    sys.exit(main(body))
