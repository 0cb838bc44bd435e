#!/usr/bin/env python3
# ctest-timeout: 600
"""Mocks and overrides give the verdicts, plans and outputs of Terraform 1.15, and in its dialect OpenTofu's verdicts.

Arguments select cases of mock_cases.py.
"""
import difflib
import json
import os
import pathlib
import re
import sys
import tempfile

from mock_project import Project, environment, peers
from mock_cases import CASES, OPENTOFU_CASES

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
    done = project.init().run("test", "-json", "-verbose")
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
    events = map(json.loads, project.init().run("test", "-json").stdout.splitlines())
    runs = [event["test_run"] for event in events if "status" in event.get("test_run", {})]
    return [f"{run['path']} {run['run']}: {run['status'] == 'pass'}" for run in runs]


def main():
    failures = 0
    with tempfile.TemporaryDirectory() as work:
        base = pathlib.Path(work)
        variables = environment(base)
        for peer, cases, observe, dialect in (("terraform-1.15", CASES, observed, {}),
                                              ("tofu", OPENTOFU_CASES, passed, {"PRAVO_DIALECT": "opentofu"})):
            for name, files in cases.items():
                if sys.argv[1:] and name not in sys.argv[1:]:
                    continue
                theirs = observe(Project(peers.program(peer), base / name / "peer", variables, files))
                ours = observe(Project(os.environ["PRAVOC"], base / name / "pravoc", variables | dialect, files))
                assert any(line.endswith((": pass", ": True"))
                           for line in theirs), f"{name}: {peer} passes no run: {theirs}"
                difference = list(difflib.unified_diff(theirs, ours, peer, "pravoc", lineterm="", n=0))
                print(f"{name}: {len(theirs)} facts", *difference, sep="\n")
                failures += bool(difference)
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
