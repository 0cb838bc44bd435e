#!/usr/bin/env python3
# ctest-labels: aws terraform services
# ctest-timeout: 1800
"""Configurations of hashicorp/aws 5 against moto_server.

    run_scenarios.py [SCENARIO...]

A scenario is a folder. Its scenario.json has the command and the expectations of each step, and stepN/ has the files
that step N adds or changes. `setup` and `check` name methods of cloud_steps.py.
"""
import concurrent.futures
import json
import os
import pathlib
import re
import shutil
import sys
import time

import aws_server
from cloud_steps import Cloud
from harness import Project, expect, expect_equal, main, peers

HERE = pathlib.Path(__file__).resolve().parent
# Most scenarios keep a core busy with starts of the provider. In this one the provider sleeps between its polls of the
# database, so it runs beside the others, on a moto_server of its own.
SLEEPING = {"rds_password_wo"}
# The only one in the tier `terraform`: ephemeral values and write-only arguments, from create to destroy.
SAMPLE = {"ssm_write_only"}
SUMMARY = re.compile(r"Plan: .*|No changes\. .*|(Apply|Destroy) complete! .*|Success! .*|Import successful!")


def commands(project, step):
    options = ["-var-file=step.tfvars"] if (project.path / "step.tfvars").exists() else []
    for name, value in step.get("vars", {}).items():
        options += ["-var", f"{name}={value}"]
    options += ["-input=false", *step.get("args", [])]
    plan = ["plan", "-out=tfplan", *options]
    return {"validate": [["validate"]], "import": [["import", *options, *step.get("import", [])]],
            "destroy": [["destroy", "-auto-approve", *options]], "plan": [plan],
            "plan+apply": [plan, ["apply", "-input=false", "tfplan"]]}[step["command"]]


def address(row):
    return row["address"] + (" (deposed)" if row.get("deposed") or row.get("deposed_key") else "")


def plan_facts(plan):
    def by_address(part):
        return {address(row): part(row) for row in plan.get("resource_changes", []) if part(row)}

    return {"actions": by_address(lambda row: row["change"]["actions"]),
            "reasons": by_address(lambda row: row.get("action_reason")),
            "importing": by_address(lambda row: row["change"].get("importing", {}).get("id")),
            "replace_paths": by_address(lambda row: sorted(row["change"].get("replace_paths", []), key=json.dumps)),
            "output_actions": {name: change["actions"] for name, change in plan.get("output_changes", {}).items()},
            "checks": {check["address"]["to_display"]: check["status"] for check in plan.get("checks", [])}}


def resources(module):
    yield from module.get("resources", [])
    for child in module.get("child_modules", []):
        yield from resources(child)


def state_facts(project, wanted):
    """Every object and output name, but only the attributes and output values that are the same in each run."""
    root = (project.json("show", "-json").get("values") or {}).get("root_module", {})
    outputs = project.json("output", "-json")
    return {"state": {address(row): {name: row["values"].get(name) for name in wanted["state"].get(address(row), ())}
                      for row in resources(root)},
            "outputs": {name: output["value"] for name, output in outputs.items() if name in wanted["outputs"]},
            "output_names": sorted(outputs)}


def run_step(what, project, step):
    wanted, facts, text = dict(step["expect"]), {}, ""
    code, failing = wanted.pop("rc"), wanted.pop("phase", None)
    for command, *arguments in commands(project, step):
        done = project.run(command, "-no-color", *arguments, code=code if command == failing else 0)
        text += done.stdout + done.stderr
        if command == "plan" and not done.returncode:
            facts |= plan_facts(project.json("show", "-json", "tfplan"))
    expect_equal(f"{what}: the exit code", done.returncode, code)
    facts["summary"] = list(filter(SUMMARY.fullmatch, map(str.strip, text.splitlines())))
    if step["command"] not in ("validate", "plan"):
        facts |= state_facts(project, wanted)
    for phrase in wanted.pop("text", []):
        expect(f"{what} says {phrase!r}", phrase in " ".join(re.sub("[│╷╵─├┤]", " ", text).split()), text)
    for name, value in wanted.items():
        if isinstance(value, dict):
            for key in sorted(value.keys() | facts[name].keys()):
                expect_equal(f"{what}: {name} of {key}", facts[name].get(key, "absent"), value.get(key, "absent"))
        else:
            expect_equal(f"{what}: {name}", facts[name], value)


def run_scenario(base, mirror, server, name):
    scenario = json.loads((HERE / name / "scenario.json").read_text())
    project = Project(f"{base}/{name}", environment=peers.environment() | {
        "TF_VAR_endpoint": server.url, "AWS_ENDPOINT_URL": server.url, "TF_IN_AUTOMATION": "1",
        "AWS_CONFIG_FILE": os.devnull, "AWS_SHARED_CREDENTIALS_FILE": os.devnull})
    shutil.copy(HERE / "providers.tf", project.path)
    cloud = Cloud(server.url, project)
    if "setup" in scenario:
        getattr(cloud, scenario["setup"])()
    for number, step in enumerate(scenario["steps"], 1):
        if (files := HERE / name / f"step{number}").is_dir():
            shutil.copytree(files, project.path, dirs_exist_ok=True)
        for file in step.get("removes", []):
            project.remove(file)
        if number == 1:
            project.run("init", "-input=false", f"-plugin-dir={mirror}")
        run_step(f"{name}, step {number}", project, step)
        if "check" in step:
            getattr(cloud, step["check"])()


def run_in_turn(base, mirror, names):
    with aws_server.Server() as server:
        for name in sorted(names):
            start = time.monotonic()
            server.reset()
            try:
                run_scenario(base, mirror, server, name)
            except AssertionError as error:
                expect(name, False, str(error))
            print(f"{name}: {time.monotonic() - start:.0f} s", flush=True)


def body(base):
    mirror = peers.aws_5_mirror() or peers.skip("hashicorp/aws 5 is not installed (tools/dev peers)")
    every = {file.parent.name for file in HERE.glob("*/scenario.json")}
    names = set(sys.argv[1:]) or (every if peers.enabled("services") else SAMPLE)
    groups = filter(None, [names & SLEEPING, names - SLEEPING])
    with concurrent.futures.ThreadPoolExecutor() as pool:
        list(pool.map(lambda group: run_in_turn(base, mirror, group), groups))


if __name__ == "__main__":
    raise SystemExit(main(body))
