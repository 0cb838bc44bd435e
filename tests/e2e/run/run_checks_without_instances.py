#!/usr/bin/env python3
# ctest-labels: core terraform
"""The conditions of a block without instances pass, in the plan and the state; those that a run skips are unknown."""
import json
import pathlib

from beside_terraform import TERRAFORM, run, skip_without_terraform
from expectations import PRAVOC, expect, main

RULE = '{\ncondition = var.v > 0\nerror_message = "No."\n}\n'
RESOURCE = 'resource "terraform_data" "%s" {\n%s\nlifecycle {\nprecondition ' + RULE + "}\n}\n"
VARIABLE = 'variable "v" {\ndefault = 1\nvalidation ' + RULE + "}\n"
CALL = 'module "%s" {\nsource = "./%s"\n%s\n}\n'
FILES = {
    "main.tf": VARIABLE + RESOURCE % ("counted", "count = 0") + RESOURCE % ("keyed", "for_each = {}") +
    RESOURCE % ("one", "") + CALL % ("none", "m", "count = 0") + CALL % ("two", "m", "count = 2") +
    'resource "terraform_data" "plain" {}\n',
    "m/main.tf": VARIABLE + RESOURCE % ("one", "") + RESOURCE % ("none", "count = 0") + CALL % ("inner", "inner", "") +
    'output "o" {\nvalue = 1\nprecondition ' + RULE + '}\ncheck "c" {\nassert ' + RULE + "}\n",
    "m/inner/main.tf": VARIABLE + RESOURCE % ("one", ""),
}


def statuses(tool, directory):
    for name, text in FILES.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text)

    def planned(*arguments):
        run(tool, directory, "plan", "-out=saved", *arguments)
        checks = json.loads(run(tool, directory, "show", "-json", "saved").stdout)["checks"]
        return {check["address"]["to_display"]: check["status"] for check in checks}

    run(tool, directory, "init")
    found = {"targeted": planned("-target=terraform_data.plain"), "plan": planned()}
    run(tool, directory, "apply", "saved")
    state = json.loads((directory / "terraform.tfstate").read_text())
    return found | {"state": {check["config_addr"]: check["status"] for check in state["check_results"]}}


def body(root):
    ours = statuses(PRAVOC, pathlib.Path(root, "pravoc"))
    for where in ("plan", "state"):
        expect(f"all pass in the {where}", list(ours[where].values()) == ["pass"] * 18, str(ours[where]))
    for address in (module + "terraform_data.one" for module in ("", "module.two.", "module.two.module.inner.")):
        expect(f"{address} is not targeted", ours["targeted"][address] == "unknown", str(ours["targeted"]))
    if not skip_without_terraform("the comparison"):
        theirs = statuses(TERRAFORM, pathlib.Path(root, "terraform"))
        for where in ("plan", "state"):
            expect(f"as Terraform in the {where}", ours[where] == theirs[where], f"{ours[where]}\n{theirs[where]}")


if __name__ == "__main__":
    raise SystemExit(main(body))
