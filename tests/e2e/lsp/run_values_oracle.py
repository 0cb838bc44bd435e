#!/usr/bin/env python3
# ctest-labels: core terraform
"""In generated modules, each value on hover and each count equals the plan's, also Terraform's, and no canary appears.

    run_values_oracle.py [SEED [COUNT]]
"""
import collections
import json
import random
import re
import sys

from harness import Project, block, expect, expect_equal, main, peers
from lsp_client import Client
from sampling import few_in_core, is_representative
from valued_expressions import VALUES, fill

SEED = int(sys.argv[1]) if len(sys.argv) > 1 else 1
COUNT = int(sys.argv[2]) if len(sys.argv) > 2 else few_in_core(500)
PER_ROOT, STAGES, CANARY = 50, ("dev", "prod"), "canary"
REPEATS = [("count = try(N, 1)", "count.index"), ("for_each = var.m", "each.value"), ("for_each = var.set", "each.key")]
SHAPES = ["S", "N", "B", "[S, N]", "{ p = S, q = { r = B } }", "terraform_data.some[N].input", "var.l",
          "[for e in terraform_data.some : e.input]", "[S, terraform_data.some[0].id]", '"${S}${var.marked}"',
          "{ p = S, q = upper(var.password) }", "B ? var.marked : S", '[for c in split(",", var.marked) : lower(c)]']
UNKNOWN, WITHHELD = "(known after apply)", "(sensitive value)"


def module(rng):
    repeat, own = rng.choice(REPEATS)
    return "".join(f'variable "{name}" {{}}\n' for name in [*VALUES, "marked", "password"]) + fill(rng, (
        block("locals", f'x = try({rng.choice(SHAPES)}, "no")') +
        block('resource "terraform_data" "a"', repeat, f'input = [{own}, try({rng.choice(SHAPES)}, "no")]') +
        block('resource "terraform_data" "b"', "input = local.x") +
        block('resource "terraform_data" "some"', "count = var.on ? 2 : 0", "input = var.n + count.index") +
        block('module "sub"', 'source = "../sub"', "count = var.n", "s = var.s")))


def root(rng, modules):
    files = {"t.tpl": "${s}!", "sub/main.tf": 'variable "s" {}\noutput "o" { value = var.s }\n',
             "main.tf": 'variable "marked" { sensitive = true }\nvariable "password" {}\n',
             "pravoc.hcl": block("check", *(block(f'environment "{s}"', f'var_files = ["{s}.json"]') for s in STAGES))}
    for m in modules:
        files[f"{m}/main.tf"] = module(rng)
        files["main.tf"] += "".join(f'variable "{m}_{name}" {{ type = {VALUES[name][0]} }}\n' for name in VALUES)
        files["main.tf"] += block(f'module "{m}"', f'source = "./{m}"', "marked = var.marked",
                                  "password = var.password", *(f"{name} = var.{m}_{name}" for name in VALUES))
    for stage in STAGES:
        values = {f"{m}_{name}": rng.choice(VALUES[name][1]) for m in modules for name in VALUES}
        files[f"{stage}.json"] = json.dumps(values | {"marked": CANARY, "password": CANARY})
    return files


def parsed(text):
    """The value in one paragraph of a hover."""
    if text.startswith(("unknown", "withheld")):
        return UNKNOWN if text.startswith("unknown") else WITHHELD
    text = text.split("```terraform")[1].rstrip("`") if "```" in text else text.split("`")[1]
    text = re.sub(r"(\(known after apply\)|\(sensitive value\))", r'"\1"', text)
    text = re.sub(r'^ *"?(\w+)"? *=', r',"\1":', text, flags=re.M)
    return json.loads(re.sub(r",\s*]", "]", re.sub(r"{\s*,", "{", text)))


def shown(markdown):
    """Each environment, instance and value."""
    for labels, text in re.findall(r"^(\*\*(?:dev|prod)\*\*[^:]*): (.*?)(?=\n\n|\Z)", markdown, re.M | re.S):
        for label in labels.split("; "):
            for stage in re.findall(r"\*\*(\w+)", label):
                yield from ((stage, instance, parsed(text)) for instance in re.findall("`(.*?)`", label))


def agrees(value, planned, tally):
    if isinstance(value, list) and isinstance(planned, list):
        return len(value) == len(planned) and all(agrees(a, b, tally) for a, b in zip(value, planned))
    if isinstance(value, dict) and isinstance(planned, dict):
        return value.keys() >= planned.keys() and all(agrees(value[key], planned.get(key), tally) for key in value)
    if value in (UNKNOWN, WITHHELD):
        tally["withheld" if value == WITHHELD else "unknown" if planned is None else "known only to the plan"] += 1
        return True
    tally["equal"] += 1
    return json.dumps(value) == json.dumps(planned)


def planned_inputs(project, program):
    project.run("init", program=program)
    for stage in STAGES:
        project.run("plan", f"-var-file={stage}.json", "-out=plan", program=program)
        for one in project.json("show", "-json", "plan", program=program)["resource_changes"]:
            yield (stage, one["address"]), one["change"]["after"].get("input")


def compare(client, m, plans, tally):
    name = f"{m}/main.tf"
    about = f"seed {SEED}:\n{client.text(name)}"
    for word in re.finditer(r"marked|password|upper|lower|try", client.text(name)):
        expect("no canary", CANARY not in json.dumps(client.ask("hover", name, word.start())).lower(), about)
    hints = [hint["label"] for hint in client.ask("inlayHint", name, range=client.range(name))]
    for where, resource in ("input = [", "a"), ("x = try", "b"), ("local.|x", "b"):
        markdown = client.ask("hover", name, where)["contents"]["value"]
        expect("no canary", CANARY not in markdown.lower(), about)
        values = {(stage, instance if resource == "a" else instance + ".terraform_data.b"): value
                  for stage, instance, value in shown(markdown)}
        for plan in plans:
            keys = {key for key in plan if key[1].startswith(f"module.{m}.terraform_data.{resource}")}
            expect_equal(about + markdown, set(values), keys)
            for key in keys:
                expect(about + markdown, agrees(values[key], plan[key], tally), (key, plan[key]))
        if resource == "a":
            counts = ", ".join(f"{stage} {sum(key[0] == stage for key in values)}" for stage in STAGES)
            expect_equal(about, next(hint for hint in hints if hint.startswith("dev")), counts)


def test_generated(directory):
    rng, tally = random.Random(SEED), collections.Counter()
    for first in range(0, COUNT, PER_ROOT):
        modules = [f"m{i}" for i in range(first, min(COUNT, first + PER_ROOT))]
        project = Project(f"{directory}/{first}", root(rng, modules))
        # Terraform takes seconds for each plan.
        programs = filter(None, (project.program, first == 0 and peers.optional("terraform-1.15")))
        plans = [dict(planned_inputs(project, program)) for program in programs]
        with Client(project.path) as client:
            for m in modules:
                compare(client, m, plans, tally)
    print(dict(tally))
    if is_representative():
        expect("most values are shown", tally["equal"] > 0.7 * tally.total() and tally["withheld"] > 0, tally)


if __name__ == "__main__":
    raise SystemExit(main(test_generated))
