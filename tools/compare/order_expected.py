"""What Terraform plans, orders and records in one plan and its apply."""
import dataclasses
import json
from collections.abc import Iterator, Sequence
from typing import Any

from comparison import NotCompared
from order_graph import Edges, Order, apply_nodes, plan_node, read_dot, without_keys
from order_run import Run, Runner

PLAN = "compared.plan"
MOST_RECORDED = 128  # above this, pravoc records only the nearest dependencies
Lists = dict[str, list[str]]


@dataclasses.dataclass
class Expected:
    actions: dict[str, str]
    reads: Lists = dataclasses.field(default_factory=dict)  # of the plan, each with its direct predecessors
    operations: Lists = dataclasses.field(default_factory=dict)  # the same for the apply
    dependencies: Lists = dataclasses.field(default_factory=dict)  # in the new state


def resources_in(module: Any) -> Iterator[Any]:
    yield from module.get("resources", [])
    for child in module.get("child_modules", []):
        yield from resources_in(child)


def planned_actions(runner: Runner) -> dict[str, str]:
    """Also gives the runner the values by which it identifies requests."""
    plan = json.loads(runner.output("show", "-json", PLAN))
    changes = {change["address"] + " (deposed)" * ("deposed" in change): change["change"]
               for change in plan.get("resource_changes", [])}
    prior = resources_in(plan.get("prior_state", {}).get("values", {}).get("root_module", {}))
    runner.changes = {resource["address"]: {"after": resource.get("values")} for resource in prior} | changes
    return {address: "+".join(change["actions"]) for address, change in changes.items()
            if change["actions"] != ["no-op"]}


def recorded_dependencies(state: str) -> Lists:
    found = {}
    for resource in json.loads(state or "{}").get("resources", []):
        block = ".".join(filter(None, (resource.get("module"), resource["type"], resource["name"])))
        for instance in resource["instances"] if resource["mode"] == "managed" else ():
            key = f"[{json.dumps(instance['index_key'])}]" if "index_key" in instance else ""
            found[block + key] = [name for name in instance.get("dependencies", [])
                                  if name.split(".")[-3:-2] != ["ephemeral"] or name.count(".") % 2]
    return found


def lacking_dependencies(theirs: Lists, ours: Lists) -> Iterator[tuple[str, list[str]]]:
    blocks: dict[str, set[str]] = {}
    for address, names in ours.items():
        blocks.setdefault(without_keys(address), set()).update(names)
    for address in sorted(theirs.keys() & ours.keys()):
        lacking = set(theirs[address])
        if len(lacking) > MOST_RECORDED:
            lacking &= blocks.keys()
        reached: set[str] = set()
        nearest = set(ours[address])
        while nearest and not lacking <= reached:
            reached |= nearest
            nearest = {name for block in nearest for name in blocks.get(block, ())} - reached
        if lacking - reached:
            yield address, sorted(lacking - reached)


def succeed(terraform: Runner, verb: str, *arguments: str) -> Run:
    run = terraform.run(verb, *arguments)
    if run.errors:
        raise NotCompared(f"Terraform's {verb} fails: {'; '.join(run.errors[:10])}")
    return run


def confirmed(order: Order, run: Run) -> Lists:
    for operation, missing in order.early(run.events).items():
        raise NotCompared(f"Terraform contradicts its graph: `{operation}` starts before `{missing[0]}` has succeeded")
    return order.direct


def plan_graph(terraform: Runner) -> Edges:
    return read_dot(terraform.output("graph", "-type=plan"))


def expect_plan(terraform: Runner, options: Sequence[str], graph: Edges | None = None) -> Expected:
    """With the `plan_graph`, the result includes the order of the plan's reads."""
    run = succeed(terraform, "plan", *options, f"-out={PLAN}")
    expected = Expected(planned_actions(terraform))
    if graph:
        expected.reads = confirmed(Order(graph, {name: plan_node(name) for name in run.started}), run)
    return expected


def expect_apply(terraform: Runner, expected: Expected) -> None:
    """Applies the plan, and completes `expected`."""
    graph = read_dot(terraform.output("graph", f"-plan={PLAN}"))
    run = succeed(terraform, "apply", PLAN)
    terraform.state = terraform.new_state()
    expected.operations = confirmed(Order(graph, apply_nodes(graph, run.started)), run)
    expected.dependencies = recorded_dependencies(terraform.state)
