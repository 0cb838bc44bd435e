#!/usr/bin/env python3
# ctest-labels: terraform
"""Plans, events and schemas of actions against Terraform 1.15, with hashicorp/local.

    run_differential.py [FIRST COUNT]    also compares this many generated configurations
"""
import json
import sys

from configurations import action, generate, histories, lines, resource, trigger
from harness import PRAVOC, Project, expect_equal, main, peers

SEEDS = range(int(sys.argv[1]), int(sys.argv[1]) + int(sys.argv[2])) if sys.argv[1:] else ()
MODULE = (action("each", "echo ${each.key}", 'for_each = toset(["k", "l"])')
          + resource("inner", 'for_each = toset(["k", "l"])',
                     trigger("after_create, after_update", "each[each.key]", 'each.key == "k"')))
ROOT = ('variable "step" { default = 0 }\nmodule "m" {\nsource = "./m"\ncount = 2\n}\n'
        + action("counted", "echo ${count.index} ${length(terraform_data.base.id)}", "count = 2")
        + action("own", "test -n ${terraform_data.a.id}", "", 'stdin = sensitive("secret")\nenvironment = { A = "b" }')
        + resource("base") + resource("replaced", "triggers_replace = var.step", trigger("before_create", "counted[1]"))
        + resource("a", "input = var.step",
                   trigger("before_create, after_create, before_update", "counted[1] counted[0]")
                   + trigger("after_create", "own") + trigger("after_update", "counted[0]", "var.step > 5")))


def action_events(output):
    """Without the messages for people. Independent invocations may interleave, so the order is not compared here."""
    kept = [{key: value for key, value in line.items() if not key.startswith("@")} for line in lines(output)
            if "action" in line["type"] or line["type"] == "change_summary"]
    return sorted(json.dumps(line, sort_keys=True) for line in kept)


def without_ids(value):
    if isinstance(value, dict):
        return {key: "id" if key == "id" else without_ids(part) for key, part in value.items()}
    return [without_ids(part) for part in value] if isinstance(value, list) else value


def plan_document(place, options):
    place.run("plan", "-out=saved", *options.split())
    document = without_ids(place.json("show", "-json", "saved"))
    del document["timestamp"]
    document.get("relevant_attributes", []).sort(key=json.dumps)
    # Terraform does not say what causes a replacement.
    for change in document.get("resource_changes", []):
        change.pop("cause", None)
    # In Terraform's, the order changes between runs.
    document.get("action_invocations", []).sort(key=lambda row: json.dumps(row, sort_keys=True))
    # Terraform adds what `before_` actions refer to (docs/reference/deviations.md).
    for row in document.get("prior_state", {}).get("values", {}).get("root_module", {}).get("resources", []):
        row.pop("depends_on", None)
    return document


def history(place):
    """A create, an update with a replacement, and -invoke."""
    for options in ("", "-var=step=1", "-var=step=1 -invoke=action.local_command.counted[1]"):
        yield f"plan {options}", plan_document(place, options)
        output = place.run("apply", "-json", "saved").stdout
        yield f"events {options}", action_events(output)
        if "-invoke" not in options:
            yield f"order {options}", histories(output)
    schemas = place.json("providers", "schema", "-json")["provider_schemas"]
    yield "schemas", schemas["registry.terraform.io/hashicorp/local"]


def generated(place):
    """Terraform finds a cycle only at apply, and also for an event that does not occur."""
    for step in (0, 1):
        answer = place.apply("-json", f"-var=step={step}", code=None)
        yield answer.returncode == 0 and {address: [event for event in events if event[1] != "delete"]
                                          for address, events in histories(answer.stdout).items()}


def differences(ours, theirs, path=""):
    if isinstance(ours, dict) and isinstance(theirs, dict):
        for key in sorted(ours.keys() | theirs.keys()):
            yield from differences(ours.get(key, "absent"), theirs.get(key, "absent"), f"{path}.{key}")
    elif isinstance(ours, list) and isinstance(theirs, list) and len(ours) == len(theirs):
        for index, pair in enumerate(zip(ours, theirs)):
            yield from differences(*pair, f"{path}[{index}]")
    elif ours != theirs:
        yield f"{path}: {ours} is not {theirs}"


def test(base):
    programs = {"pravoc": PRAVOC, "terraform": peers.program("terraform-1.15")}

    def initialized(suffix, files):
        pair = [Project(f"{base}/{name}{suffix}", files, program, peers.environment("local"))
                for name, program in programs.items()]
        for place in pair:
            place.run("init")
        return pair

    places = initialized("", {"main.tf": ROOT, "m/main.tf": MODULE})
    for (what, ours), (_, theirs) in zip(*map(history, places)):
        expect_equal(what, list(differences(ours, theirs)), [])
    for seed in SEEDS:
        places = initialized(seed, generate(seed, failures=False))
        for ours, theirs in zip(*map(generated, places)):
            if theirs is False:
                break
            expect_equal(f"seed {seed}", ours, theirs)


if __name__ == "__main__":
    raise SystemExit(main(test))
