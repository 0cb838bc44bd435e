#!/usr/bin/env python3
# ctest-labels: core terraform
"""In generated modules, `check` warns exactly where a plan with the same values fails, also Terraform's.
With some of the values withheld, it warns nowhere else.

    run_evaluation_oracle.py [SEED [COUNT]]
"""
import json
import random
import sys

from harness import Project, block, expect, main, peers
from valued_expressions import REPEATS, VALUES, fill

SEED = int(sys.argv[1]) if len(sys.argv) > 1 else 1
COUNT = int(sys.argv[2]) if len(sys.argv) > 2 else 150


def module(rng):
    repeat, argument = rng.choice(REPEATS)
    guard = block("lifecycle", block("precondition", "condition = B", 'error_message = "no"'))
    body = block('resource "terraform_data" "a"', repeat, f"input = [{argument}, S]", rng.random() < 0.2 and guard)
    return ("".join(f'variable "{name}" {{}}\n' for name in VALUES) + fill(rng, body) +
            'resource "terraform_data" "some" { count = var.on ? 2 : 0 }\n' +
            block('module "sub"', 'source = "../sub"', "count = var.n", "s = var.s"))


def folders(diagnostics):
    """`check` reports a failure at the call in main.tf, and has a note for each place that fails."""
    places = (place for d in diagnostics for place in [d, *d.get("notes", [])] if "range" in place)
    return {place["range"]["filename"].split("/")[0] for place in places} - {"main.tf"}


def warned(project, values):
    project.write("terraform.tfvars.json", json.dumps(values))
    return folders(d for d in project.json("check", "-json", code=None)["diagnostics"]
                   if d["code"] == "plan-would-fail")


def test_generated(directory):
    rng = random.Random(SEED)
    modules = {f"m{i}": module(rng) for i in range(COUNT)}
    values = {f"{m}_{name}": rng.choice(choices) for m in modules for name, (_, choices) in VALUES.items()}
    calls = "".join(block(f'module "{m}"', f'source = "./{m}"', *(f"{name} = var.{m}_{name}" for name in VALUES))
                    for m in modules)

    def declarations(known):
        return "".join(block(f'variable "{name}"', name in known and "type = " + VALUES[name.split("_")[1]][0])
                       for name in values)

    project = Project(directory, {f"{m}/main.tf": text for m, text in modules.items()} | {
        "main.tf": calls, "variables.tf": declarations(values), "t.tpl": "${s}!",
        "sub/main.tf": 'variable "s" {}\noutput "o" { value = var.s }\n'})
    found = warned(project, values)
    expect("both outcomes are common", 0.2 < len(found) / COUNT < 0.8, len(found))
    for program in filter(None, (project.program, peers.optional("terraform-1.15"))):
        project.run("init", program=program)
        lines = map(json.loads, project.run("plan", "-json", program=program, code=1).stdout.splitlines())
        failed = folders(line["diagnostic"] for line in lines if line["@level"] == "error")
        print(f"{program}: {len(failed)} of {COUNT} modules fail, {len(found & failed)} of them reported")
        for m in sorted(found ^ failed):
            expect(f"seed {SEED}: {m} is {'false' if m in found else 'missed'}", False,
                   (modules[m], {name: values[f"{m}_{name}"] for name in VALUES}))
    for _ in range(5):
        known = {name: value for name, value in values.items() if rng.random() < 0.7}
        project.write("variables.tf", declarations(known))
        for m in sorted(warned(project, known) - found):
            expect(f"seed {SEED}: {m} is false with unknown values", False,
                   (modules[m], {name: known.get(f"{m}_{name}", "?") for name in VALUES}))


if __name__ == "__main__":
    raise SystemExit(main(test_generated))
