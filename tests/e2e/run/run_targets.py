#!/usr/bin/env python3
"""-target and -exclude: what is planned, applied, destroyed and left alone, also with Terraform's word for it."""
# ctest-labels: golden core terraform
import json
import os
import pathlib
import subprocess
import sys

import peers
from expectations import PRAVOC, expect, main

CONFIGURATION = """
variable "v" {
  default = "1"
}
resource "terraform_data" "a" {
  input = var.v
}
resource "terraform_data" "b" {
  input = terraform_data.a.output
}
resource "terraform_data" "many" {
  for_each = toset(["x", "y"])
  input    = "${each.key}${var.v}"
}
resource "terraform_data" "c" {
  count = 2
  input = terraform_data.many["x"].output
}
module "m" {
  source = "./m"
  i      = terraform_data.a.output
}
module "n" {
  source   = "./m"
  for_each = toset(["k1", "k2"])
  i        = terraform_data.b.output
}
check "c" {
  assert {
    condition     = terraform_data.b.output == "1"
    error_message = "no"
  }
}
output "static" {
  value = var.v
}
output "b" {
  value = terraform_data.b.output
}
output "both" {
  value = "${terraform_data.b.output}${terraform_data.many["x"].output}"
}
output "argument" {
  value = module.m.i
}
output "whole" {
  value = { for k, r in terraform_data.many : k => r.output }
}
"""
MODULE = """
variable "i" {}
resource "terraform_data" "p" {
  input = var.i
}
resource "terraform_data" "q" {
  input = terraform_data.p.output
}
output "i" {
  value = var.i
}
"""
NEW = ("-target=terraform_data.a", "-target=terraform_data.b", "-target=terraform_data.c[0]",
       '-target=terraform_data.many["y"]', "-target=terraform_data.many", "-target=module.m", "-target=module.n",
       '-target=module.n["k1"]', "-target=module.m.terraform_data.p")
# `many` is a target too, or pravoc would keep many["y"] for c[0] (tests/e2e/run/run_objects_in_use.py).
CHANGED = ("-target=terraform_data.c", "-target=terraform_data.c[1] -target=terraform_data.many",
           "-target=terraform_data.a", "-target=module.n",
           "-destroy -target=terraform_data.a", '-destroy -target=terraform_data.many["x"]',
           "-destroy -target=module.m.terraform_data.p", "-destroy -target=module.n", "-refresh-only -target=module.n")
TERRAFORM = peers.optional("terraform")


def run(program, directory, *arguments):
    environment = {**os.environ, "TF_CLI_CONFIG_FILE": os.devnull, "CHECKPOINT_DISABLE": "1"}
    return subprocess.run([program, *arguments], capture_output=True, text=True, cwd=directory, timeout=120,
                          env=environment)


def planned(program, directory, arguments):
    """What a plan with these arguments says, as both programs write it in JSON."""
    answer = run(program, directory, "plan", "-out=p", *arguments)
    if answer.returncode != 0:
        return {"exit": answer.returncode}, answer
    document = json.loads(run(program, directory, "show", "-json", "p").stdout)
    changes = {c["address"]: c["change"]["actions"] for c in document.get("resource_changes", [])}
    outputs = {name: (c["actions"], c.get("after"), c.get("after_unknown"))
               for name, c in document.get("output_changes", {}).items() if c["actions"] != ["no-op"]}
    return {"changes": {a: c for a, c in changes.items() if c != ["no-op"]}, "outputs": outputs,
            "complete": document["complete"], "applyable": document["applyable"],
            "checks": {c["address"]["to_display"]: c["status"] for c in document.get("checks", [])}}, answer


def alike(directory, lines):
    for line in lines:
        arguments = line.split(" ")
        theirs, _ = planned(TERRAFORM, directory, arguments)
        ours, answer = planned(PRAVOC, directory, arguments)
        expect(f"plan {line}: as Terraform, {theirs}, not {ours}", ours == theirs, answer)


def beside_terraform(directory):
    if TERRAFORM is None:
        return
    run(TERRAFORM, directory, "init")
    alike(directory, NEW)
    answer = run(PRAVOC, directory, "apply", "-auto-approve")
    expect("a whole apply", answer.returncode == 0, answer)
    file = pathlib.Path(directory, "main.tf")
    file.write_text(CONFIGURATION.replace("count = 2", "count = 1").replace('["x", "y"]', '["x"]')
                    .replace('default = "1"', 'default = "2"'))
    alike(directory, CHANGED)
    file.write_text(CONFIGURATION)


def excluded(directory):
    pathlib.Path(directory, "terraform.tfstate").unlink(missing_ok=True)
    result, answer = planned(PRAVOC, directory, ["-exclude=terraform_data.b", '-exclude=terraform_data.many["y"]'])
    expect("neither b nor what needs it, nor many[y] and what needs many",
           set(result["changes"]) == {"terraform_data.a", 'terraform_data.many["x"]', "module.m.terraform_data.p",
                                      "module.m.terraform_data.q"}, answer)
    expect("outputs that need none of them", set(result["outputs"]) == {"static", "argument", "whole"},
           str(result["outputs"]))
    answer = run(PRAVOC, directory, "apply", "-auto-approve", "-exclude=module.n", "-exclude=terraform_data.c")
    expect("an apply without them", answer.returncode == 0 and "6 added" in answer.stdout
           and "[partial-apply]" in answer.stderr, answer)
    result, answer = planned(PRAVOC, directory, ["-destroy", "-exclude=terraform_data.b"])
    expect("b stays, and a, which it needs", set(result["changes"]) == {
        'terraform_data.many["x"]', 'terraform_data.many["y"]', "module.m.terraform_data.p",
        "module.m.terraform_data.q"}, answer)


def applied(directory):
    """Only what was planned is done, and what is left out keeps its place."""
    state = pathlib.Path(directory, "terraform.tfstate")
    state.unlink(missing_ok=True)
    answer = run(PRAVOC, directory, "plan", "-out=p", '-target=terraform_data.many["y"]')
    expect("told to be partial", "[partial-plan]" in answer.stderr, answer)
    answer = run(PRAVOC, directory, "apply", "p")
    document = json.loads(state.read_text())
    expect("one instance", [i["index_key"] for r in document["resources"] for i in r["instances"]] == ["y"], answer)
    expect("an output of what there is", document["outputs"]["whole"]["value"] == {"y": "y1"}, str(document["outputs"]))
    run(PRAVOC, directory, "apply", "-auto-approve")
    before = json.loads(state.read_text())
    answer = run(PRAVOC, directory, "destroy", "-auto-approve", "-target=module.m")
    after = json.loads(state.read_text())
    expect("a part is destroyed", "2 destroyed" in answer.stdout
           and len(after["resources"]) == len(before["resources"]) - 2, answer)
    expect("outputs stay", after["outputs"] == before["outputs"], answer)


def refused(directory):
    expect("a whole plan", run(PRAVOC, directory, "plan", "-out=p").returncode == 0, "it fails")
    for arguments, message in {
            ("plan", "-target=a..b"): "is not the address",
            ("plan", "-target=terraform_data.a", "-exclude=terraform_data.b"): "are mutually exclusive",
            ("apply", "-target=terraform_data.a", "p"): "was not planned with these -target options",
    }.items():
        answer = run(PRAVOC, directory, *arguments)
        expect(f"refused: {arguments}", answer.returncode == 1 and message in answer.stderr, answer)
    for command in ("plan", "apply -auto-approve", "destroy -auto-approve"):
        answer = run(PRAVOC, directory, *command.split(), "-target=terraform_data.a", "-target=terraform_data.aa")
        expect(f"{command} refuses a target that names nothing", answer.returncode == 1
               and "[target-unmatched]" in answer.stderr, answer)


def mistyped(directory):
    """A key that no instance has must not be the reason why something goes that was to stay."""
    state = pathlib.Path(directory, "terraform.tfstate")
    state.unlink(missing_ok=True)
    for state_is in ("without a state", "with a state"):
        for command in ("plan", "apply -auto-approve"):
            answer = run(PRAVOC, directory, *command.split(), '-exclude=terraform_data.many["z"]')
            expect(f"{command} {state_is} refuses a key that is not there", answer.returncode == 1
                   and "[exclude-unmatched]" in answer.stderr and 'terraform_data.many["x"]' in answer.stderr, answer)
        run(PRAVOC, directory, "apply", "-auto-approve")
    before = state.read_text()
    for address, there in {'terraform_data.many["z"]': 'terraform_data.many["y"]', 'module.n["k"]': 'module.n["k2"]',
                           "terraform_data.c[2]": "terraform_data.c[1]", "terraform_data.d": ""}.items():
        answer = run(PRAVOC, directory, "destroy", "-auto-approve", f"-exclude={address}")
        expect(f"destroy refuses to leave out {address}", answer.returncode == 1 and state.read_text() == before
               and "[exclude-unmatched]" in answer.stderr and f"{there}`" in answer.stderr, answer)
        answer = run(PRAVOC, directory, "destroy", "-auto-approve", f"-target={address}")
        expect(f"destroy reports the target {address}, and fails unless it may be gone already",
               answer.returncode == (0 if there else 1) and state.read_text() == before
               and "[target-unmatched]" in answer.stderr and f"{there}`" in answer.stderr, answer)
    answer = run(PRAVOC, directory, "plan", "-target=module.n[0]")
    expect("plan refuses a target", answer.returncode == 1 and "[target-unmatched]" in answer.stderr
           and 'module.n["k1"]' in answer.stderr, answer)
    file = pathlib.Path(directory, "main.tf")
    file.write_text(CONFIGURATION.replace("count = 2", "count = 0") + 'module "bare" { source = "./bare" }\n')
    pathlib.Path(directory, "bare").mkdir()
    pathlib.Path(directory, "bare/main.tf").write_text('output "o" { value = 1 }\n')
    run(PRAVOC, directory, "apply", "-auto-approve")
    for address in ("terraform_data.c", "terraform_data.c[0]", "module.bare"):
        for command in ("plan", "destroy -auto-approve"):
            answer = run(PRAVOC, directory, *command.split(), f"-target={address}")
            expect(f"{command} accepts the target {address}, which has no instance", answer.returncode == 0, answer)
    answer = run(PRAVOC, directory, "plan", "-exclude=terraform_data.c[0]")
    expect("where there is no instance, any may be left out", answer.returncode == 0, answer)
    answer = run(PRAVOC, directory, "plan", "-replace=terraform_data.many")
    expect("-replace without a key names the keys", "[replace-unmatched]" in answer.stderr
           and 'terraform_data.many["x"]' in answer.stderr and 'terraform_data.many["y"]' in answer.stderr, answer)
    file.write_text(CONFIGURATION)


def everything(directory):
    pathlib.Path(directory, "m").mkdir()
    pathlib.Path(directory, "m/main.tf").write_text(MODULE)
    pathlib.Path(directory, "main.tf").write_text(CONFIGURATION)
    beside_terraform(directory)
    excluded(directory)
    applied(directory)
    refused(directory)
    mistyped(directory)


if __name__ == "__main__":
    sys.exit(main(everything))
