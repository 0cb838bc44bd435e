#!/usr/bin/env python3
# ctest-labels: core terraform
"""The conditions of a block without instances pass, in the plan and the state; those that a run skips are unknown."""
from harness import PRAVOC, Project, expect, expect_equal, main, peers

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


def statuses(directory, program):
    project = Project(directory, FILES, program)

    def planned(*arguments):
        project.run("plan", "-out=saved", *arguments)
        return {c["address"]["to_display"]: c["status"] for c in project.json("show", "-json", "saved")["checks"]}

    project.run("init")
    found = {"targeted": planned("-target=terraform_data.plain"), "plan": planned()}
    project.run("apply", "saved")
    return found | {"state": {check["config_addr"]: check["status"] for check in project.state()["check_results"]}}


def body(root):
    ours = statuses(f"{root}/pravoc", PRAVOC)
    for where in ("plan", "state"):
        expect(f"all pass in the {where}", list(ours[where].values()) == ["pass"] * 18, str(ours[where]))
    for address in (module + "terraform_data.one" for module in ("", "module.two.", "module.two.module.inner.")):
        expect(f"{address} is not targeted", ours["targeted"][address] == "unknown", str(ours["targeted"]))
    if terraform := peers.optional("terraform"):
        theirs = statuses(f"{root}/terraform", terraform)
        for where in ("plan", "state"):
            expect_equal(f"as Terraform in the {where}", ours[where], theirs[where])


if __name__ == "__main__":
    raise SystemExit(main(body))
