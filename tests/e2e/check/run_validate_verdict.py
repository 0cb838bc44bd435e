#!/usr/bin/env python3
# ctest-labels: cli
"""`validate` fails where Terraform's does. What only `check` finds is a warning there."""
import json
import pathlib

import validate_cases
from beside_terraform import TERRAFORM, run, skip_without_terraform
from expectations import PRAVOC, expect, main

VARIABLES = """
variable "rules" {
  type    = map(object({ members = list(string) }))
  default = {}
}
variable "token" {
  default   = "canary"
  ephemeral = true
}
"""
RESOURCE = 'resource "terraform_data" "a" {\n%s\n}\n'
DORMANT = RESOURCE % "for_each = var.rules\ninput = each.value.member"


def write(root, name, files):
    directory = pathlib.Path(root, name)
    for file, text in files.items():
        (directory / file).parent.mkdir(parents=True, exist_ok=True)
        (directory / file).write_text(text)
    run(PRAVOC, directory, "get")
    return directory


def only_a_warning(directory, code):
    answer = run(PRAVOC, directory, "validate", "-json")
    report = json.loads(answer.stdout)
    severities = [d["severity"] for d in report["diagnostics"] if d["code"] == code]
    expect(f"{code}: JSON", (answer.returncode, report["valid"], report["error_count"]) == (0, True, 0), answer)
    expect(f"{code}: a warning", severities == ["warning"] and report["warning_count"] >= 1, answer)
    answer = run(PRAVOC, directory, "validate", "-no-color")
    expect(f"{code}: text", answer.returncode == 0 and "some validation warnings" in answer.stdout, answer)
    answer = run(PRAVOC, directory, "check")
    expect(f"{code}: check", answer.returncode == 1 and f"[{code}]" in answer.stdout + answer.stderr, answer)


def commands(root):
    only_a_warning(write(root, "dormant", {"main.tf": VARIABLES + DORMANT}), "no-such-attribute")
    only_a_warning(write(root, "tested", {"main.tf": "", "setup/main.tf": VARIABLES + DORMANT,
                                          "a.tftest.hcl": 'run "a" {\nmodule {\nsource = "./setup"\n}\n}\n'}),
                   "no-such-attribute")

    leak = write(root, "leak", {"main.tf": VARIABLES + RESOURCE % "input = [for rule in var.rules : var.token]"})
    only_a_warning(leak, "ephemeral-in-resource")
    answer = run(PRAVOC, leak, "apply", "-auto-approve")
    expect("a run still refuses the leak", answer.returncode == 1 and "[ephemeral-in-resource]" in answer.stderr and
           not (leak / "terraform.tfstate").exists(), answer)

    # A warning must not keep the provider from being asked about the block.
    both = write(root, "both", {"main.tf": VARIABLES + 'data "terraform_remote_state" "a" {\nbackend = "absent"\n'
                                "defaults = { for k, rule in var.rules : k => rule.member }\n}\n"})
    answer = run(PRAVOC, both, "validate", "-json")
    found = [(d["severity"], d["code"] == "no-such-attribute") for d in json.loads(answer.stdout)["diagnostics"]]
    expect("the provider's error",
           answer.returncode == 1 and {("error", False), ("warning", True)} <= set(found), answer)


def beside_terraform(root):
    if skip_without_terraform("the comparison"):
        return
    directory = pathlib.Path(root, "all")
    cases = validate_cases.write(directory, validate_cases.blocks())
    run(TERRAFORM, directory, "get")
    theirs, ours = (validate_cases.findings(run(tool, directory, "validate", "-json"), "error")
                    for tool in (TERRAFORM, PRAVOC))
    expect("both verdicts occur", len(cases) / 4 < len(theirs) < len(cases) * 3 / 4, str(len(theirs)))
    for name in cases.keys() | ours.keys() | theirs.keys():
        text = cases.get(name, name)
        differs = (name in ours) != (name in theirs)
        expect(f"{name}: the verdict", differs == validate_cases.is_argued(name, text),
               f"{text}pravoc: {ours.get(name)}\nterraform: {theirs.get(name)}")
    print(f"{len(cases)} cases, of which Terraform rejects {len(theirs)}")


def body(root):
    commands(root)
    beside_terraform(root)


if __name__ == "__main__":
    raise SystemExit(main(body))
