"""`graph` of configurations is Terraform's; that of a run has its operations in an order that can be walked.

Every graph is read by graphviz, where there is one.
"""
# ctest-labels: core terraform
# ctest-timeout: 1200
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

from plan_json.cases import CASES
from recordings import Recording
from run_plan_json import checked, write

PRAVOC = os.environ["PRAVOC"]
COMPARED = ["references", "modules", "data", "checks", "json syntax"]

REPLACEMENTS = """
resource "terraform_data" "a" {
  for_each         = toset(["x", "y"])
  triggers_replace = var.v
}
resource "terraform_data" "b" {
  for_each = toset(["x", "y"])
  input    = terraform_data.a[each.key].id
}
resource "terraform_data" "first" {
  triggers_replace = var.v
  lifecycle { create_before_destroy = true }
}
resource "terraform_data" "uses_it" { input = terraform_data.first.id }
variable "v" {}
"""

failures = []


def expect(what, found, wanted):
    if found != wanted:
        failures.append(f"{what}:\n  found    {found}\n  expected {wanted}")


def lines(text):
    return sorted(line.strip() for line in text.splitlines())


def read_by_dot(name, text):
    if shutil.which("dot") is None:
        return
    answer = subprocess.run(["dot", "-Tcanon"], input=text, capture_output=True, text=True, timeout=300)
    if answer.returncode or answer.stderr:
        failures.append(f"{name}: dot says {answer.stderr[:500]}")


def edges(directory, *arguments):
    """By the name of an operation, the names of those that it waits for, whatever groups are in between."""
    nodes = json.loads(checked(PRAVOC, directory, "graph", "-json", *arguments))["nodes"]

    def operations(node, seen):
        for need in node["needs"]:
            if need in seen:
                continue
            seen.add(need)
            if nodes[need]["kind"] == "all":
                yield from operations(nodes[need], seen)
            else:
                yield f"{nodes[need]['kind']} {nodes[need]['address']}"
    return {f"{node['kind']} {node['address']}": sorted(operations(node, set()))
            for node in nodes if node["kind"] != "all"}


def compare_configurations(top):
    recording = Recording(pathlib.Path(__file__).parent / "plan_json/terraform_graphs.json", "terraform")
    for name in COMPARED:
        directory = top / name.replace(" ", "_")
        directory.mkdir()
        write(directory, CASES[name][-1][0])
        checked(PRAVOC, directory, "init")

        def ask(terraform):
            checked(terraform, directory, "init", "-input=false")
            return lines(checked(terraform, directory, "graph"))

        theirs = recording.answer(name, CASES[name][-1][0], ask)
        ours = checked(PRAVOC, directory, "graph")
        read_by_dot(name, ours)
        expect(name, lines(ours), theirs)


def check_runs(top):
    directory = top / "runs"
    directory.mkdir()
    write(directory, {"main.tf": REPLACEMENTS})
    x, y, first = 'terraform_data.a["x"]', 'terraform_data.a["y"]', "terraform_data.first"
    bx, by, uses = 'terraform_data.b["x"]', 'terraform_data.b["y"]', "terraform_data.uses_it"
    expect("plan, block by block", edges(directory, "-type=plan", "-var=v=1"),
           {f"plan {x}": [], f"plan {y}": [], f"plan {bx}": [f"plan {x}", f"plan {y}"],
            f"plan {by}": [f"plan {x}", f"plan {y}"], f"plan {first}": [], f"plan {uses}": [f"plan {first}"]})
    checked(PRAVOC, directory, "apply", "-auto-approve", "-var=v=1")
    expect("apply where nothing is to do", edges(directory, "-type=apply", "-var=v=1"), {})
    checked(PRAVOC, directory, "plan", "-out=p", "-var=v=2")
    # What is updated waits for all destroys of what it depended on, as the state recorded it: by resource.
    expect("apply of replacements", edges(directory, "-plan=p"),
           {f"create {x}": [f"destroy {x}"], f"create {y}": [f"destroy {y}"], f"destroy {x}": [], f"destroy {y}": [],
            f"update {bx}": sorted([f"create {x}", f"create {y}", f"destroy {x}", f"destroy {y}"]),
            f"update {by}": sorted([f"create {x}", f"create {y}", f"destroy {x}", f"destroy {y}"]),
            f"create {first}": [], f"update {uses}": [f"create {first}"],
            f"destroy {first}": sorted([f"create {first}", f"update {uses}"])})
    expect("destroy", edges(directory, "-type=plan-destroy", "-var=v=1"),
           {f"destroy {bx}": [], f"destroy {by}": [], f"destroy {uses}": [],
            f"destroy {x}": [f"destroy {bx}", f"destroy {by}"], f"destroy {y}": [f"destroy {bx}", f"destroy {by}"],
            f"destroy {first}": [f"destroy {uses}"]})
    for arguments in (["-type=plan", "-var=v=2"], ["-plan=p"], ["-type=plan-destroy", "-var=v=1", "-draw-cycles"],
                      ["-type=plan-refresh-only", "-var=v=1"]):
        text = checked(PRAVOC, directory, "graph", *arguments)
        read_by_dot(" ".join(arguments), text)
        expect("the same text each time", checked(PRAVOC, directory, "graph", *arguments) == text, True)


def check_size(top):
    """Everything needs everything before it, by way of one local: the graph must not be quadratic."""
    directory = top / "large"
    directory.mkdir()
    write(directory, {"main.tf": """
resource "terraform_data" "a" { count = 2000 }
resource "terraform_data" "b" {
  count = 2000
  input = local.all
}
locals { all = length(terraform_data.a[*].id) }
"""})
    nodes = json.loads(checked(PRAVOC, directory, "graph", "-json", "-type=apply"))["nodes"]
    count = sum(len(node["needs"]) for node in nodes)
    expect(f"edges of 4000 operations ({count})", 4000 <= count < 8000, True)


def main():
    if shutil.which("dot") is None:
        print("skipped: the check by graphviz, which is not there")
    top = pathlib.Path(tempfile.mkdtemp(prefix="graph_"))
    compare_configurations(top)
    check_runs(top)
    check_size(top)
    shutil.rmtree(top)
    print("\n".join(failures) or "all graphs are as they should be")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
