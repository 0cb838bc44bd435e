#!/usr/bin/env python3
# ctest-labels: core terraform
"""`validate` fails where Terraform's does. What only `check` finds is a warning there."""
import json
import pathlib

import validate_cases
from harness import Project, expect, main
from recordings import Recording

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
    project = Project(pathlib.Path(root, name), files)
    project.run("get", code=None)
    return project


def only_a_warning(project, code):
    answer = project.run("validate", "-json")
    report = json.loads(answer.stdout)
    severities = [d["severity"] for d in report["diagnostics"] if d["code"] == code]
    expect(f"{code}: JSON", (report["valid"], report["error_count"]) == (True, 0), answer)
    expect(f"{code}: a warning", severities == ["warning"] and report["warning_count"] >= 1, answer)
    answer = project.run("validate", "-no-color")
    expect(f"{code}: text", "some validation warnings" in answer.stdout, answer)
    project.says("check -fail-on=error", f"[{code}]", code=1 if code.startswith("ephemeral-") else 0)


def commands(root):
    only_a_warning(write(root, "dormant", {"main.tf": VARIABLES + DORMANT}), "no-such-attribute")
    only_a_warning(write(root, "tested", {"main.tf": "", "setup/main.tf": VARIABLES + DORMANT,
                                          "a.tftest.hcl": 'run "a" {\nmodule {\nsource = "./setup"\n}\n}\n'}),
                   "no-such-attribute")

    leak = write(root, "leak", {"main.tf": VARIABLES + RESOURCE % "input = [for rule in var.rules : var.token]"})
    only_a_warning(leak, "ephemeral-in-resource")
    answer = leak.apply(code=1)
    expect("a run still refuses the leak", "[ephemeral-in-resource]" in answer.stderr and
           not (leak.path / "terraform.tfstate").exists(), answer)

    # A warning must not keep the provider from being asked about the block.
    both = write(root, "both", {"main.tf": VARIABLES + 'data "terraform_remote_state" "a" {\nbackend = "absent"\n'
                                "defaults = { for k, rule in var.rules : k => rule.member }\n}\n"})
    answer = both.run("validate", "-json", code=1)
    found = [(d["severity"], d["code"] == "no-such-attribute") for d in json.loads(answer.stdout)["diagnostics"]]
    expect("the provider's error", {("error", False), ("warning", True)} <= set(found), answer)


def beside_terraform(root):
    project = Project(pathlib.Path(root, "all"))
    cases = validate_cases.write(project, validate_cases.blocks())
    files = {str(path.relative_to(project.path)): path.read_text() for path in project.path.rglob("*.tf")}

    def errors(program=None):
        project.run("get", program=program, code=None)
        return validate_cases.findings(project.run("validate", "-json", program=program, code=None), "error")

    recording = Recording(pathlib.Path(__file__).with_name("validate_verdicts.json"), "terraform")
    theirs, ours = set(recording.answer("rejected", files, lambda terraform: sorted(errors(terraform)))), errors()
    expect("both verdicts occur", len(cases) / 4 < len(theirs) < len(cases) * 3 / 4, str(len(theirs)))
    for name in cases.keys() | ours.keys() | theirs:
        text = cases.get(name, name)
        differs = (name in ours) != (name in theirs)
        expect(f"{name}: the verdict", differs == validate_cases.is_argued(name, text),
               f"{text}pravoc: {ours.get(name)}\nTerraform rejects it: {name in theirs}")
    checked = project.json("check", "-json", code=1)["diagnostics"]
    relaxed = {d["range"]["filename"] for d in checked if "a plan fails" in json.dumps(d)}
    relaxed -= {d["range"]["filename"] for d in checked if d["severity"] == "error"}
    expect("`check` relaxes nothing that Terraform rejects", relaxed and not relaxed & theirs,
           "".join(name + cases[name] for name in sorted(relaxed & theirs)))
    print(f"{len(cases)} cases, of which Terraform rejects {len(theirs)}")


def body(root):
    commands(root)
    beside_terraform(root)


if __name__ == "__main__":
    raise SystemExit(main(body))
