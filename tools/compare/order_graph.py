"""The order that Terraform's graph requires of operations, which are named like `create module.m[0].a.b`."""
import functools
import graphlib
import re
from collections.abc import Iterable, Mapping

from comparison import NotCompared

Edges = Mapping[str, Iterable[str]]  # what each node waits for
QUOTED = r'"(?:[^"\\]|\\.)*"'


@functools.cache
def without_keys(name: str) -> str:
    return re.sub(rf"\[(\d+|{QUOTED})\]", "", name)


def address_of(operation: str) -> str:
    return operation.partition(" ")[2]


def read_dot(text: str) -> dict[str, set[str]]:
    def node(quoted: str) -> str:
        return re.sub(r'\\(["\\])', r"\1", quoted[1:-1]).removeprefix("[root] ")
    edges: dict[str, set[str]] = {}
    for later, earlier in re.findall(rf"({QUOTED}) -> ({QUOTED})", text):
        edges.setdefault(node(later), set()).add(node(earlier))
        edges.setdefault(node(earlier), set())
    return edges


def apply_nodes(edges: Edges, operations: Iterable[str]) -> dict[str, str]:
    """Without the deletes of an instance that has several objects to delete: events do not tell them apart."""
    deletes: dict[str, list[str]] = {}
    for node in edges:
        if found := re.fullmatch(r"(.*) \(destroy( deposed \w+)?\)", node):
            deletes.setdefault(found[1], []).append(node)
    nodes = {name: deletes.get(address_of(name), [name]) if name.startswith("delete ") else [address_of(name)]
             for name in operations}
    return {name: candidates[0] for name, candidates in nodes.items() if len(candidates) == 1}


def plan_node(operation: str) -> str:
    """The graph of a plan has blocks, and no instances."""
    return f"{without_keys(address_of(operation))} (expand)"


def sorted_nodes(edges: Edges) -> list[str]:
    try:
        return list(graphlib.TopologicalSorter(edges).static_order())
    except graphlib.CycleError as error:
        raise NotCompared(f"Terraform's graph has a cycle: {', '.join(error.args[1])}") from None


class Order:
    def __init__(self, edges: Edges, nodes: Mapping[str, str]) -> None:
        """`nodes` has the node of each operation. All other nodes only pass the order on."""
        at: dict[str, set[str]] = {}
        for operation, node in nodes.items():
            if node not in edges:
                raise NotCompared(f"Terraform's graph has no node for `{operation}`")
            at.setdefault(node, set()).add(operation)
        upstream: dict[str, set[str]] = {}
        implied: dict[str, set[str]] = {}
        for node in sorted_nodes(edges):
            upstream[node], implied[node] = set(), set()
            for earlier in edges[node]:
                upstream[node].update(upstream[earlier], at.get(earlier, ()))
                implied[node] |= upstream[earlier] if earlier in at else implied[earlier]
        self.before = {operation: upstream[node] for operation, node in nodes.items()}
        # The pairs with no operation between them. They imply all others.
        self.direct = {operation: sorted(upstream[node] - implied[node]) for operation, node in sorted(nodes.items())}

    def components(self) -> dict[str, str]:
        """For each operation, a representative of all that are connected with it."""
        groups = {operation: [operation] for operation in self.direct}
        for later, earliers in self.direct.items():
            for earlier in earliers:
                small, large = sorted((groups[later], groups[earlier]), key=len)
                if small is not large:
                    large += small
                    groups.update(dict.fromkeys(small, large))
        return {operation: group[0] for operation, group in groups.items()}

    def early(self, events: list[tuple[str, str]]) -> dict[str, list[str]]:
        """What had not succeeded when an operation started, direct predecessors first."""
        pending = {operation for _, operation in events}
        found = {}
        for event, operation in events:
            if event == "apply_complete":
                pending.discard(operation)
            elif event == "apply_start" and (missing := self.before.get(operation, set()) & pending):
                found[operation] = sorted(missing, key=lambda other: (other not in self.direct[operation], other))
        return found
