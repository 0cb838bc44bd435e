"""Chooses the replies to release, so that a missing edge shows.

A direct pair is *probed* when the run is idle and its first operation is the only one that the second must still wait
for. One run probes one pair for each operation, so a schedule lasts for several runs and prefers new pairs.
"""
import random

from order_graph import Order, without_keys

NEW_BLOCKS = 100  # the worth of the first pair of two blocks, against that of further instances


class Schedule:
    def __init__(self, order: Order, seed: str) -> None:
        self.order, self.seed = order, seed
        self.component = order.components()
        self.unprobed: dict[str, set[str]] = {operation: set() for operation in order.direct}
        for later, earliers in order.direct.items():
            for earlier in earliers:
                self.unprobed[earlier].add(later)
        self.pairs = self.remaining()
        self.probed_blocks: set[tuple[str, str]] = set()
        self.luck: dict[str, float] = {}
        self.failing: set[str] = set()

    def remaining(self) -> int:
        return sum(map(len, self.unprobed.values()))

    def begin(self, round: int, with_failures: bool = False) -> None:
        # By name, so that a part of a configuration has the same schedule when it runs alone.
        self.luck = {name: random.Random(f"{self.seed} {round} {name}").random() for name in self.order.direct}
        awaited = {earlier for earliers in self.order.direct.values() for earlier in earliers if with_failures}
        self.failing = set({self.component[name]: name for name in sorted(awaited, key=self.luck.__getitem__)}.values())

    def release(self, held: set[str], succeeded: set[str]) -> set[str]:
        """Of the operations that an idle run waits for: those with nothing to probe, or else one, in each component."""
        groups: dict[str, list[tuple[int, float, str]]] = {}
        for operation in held & self.unprobed.keys():
            self.note_probes(operation, succeeded)
        for operation in held & self.unprobed.keys():
            worth = sum(1 if (without_keys(operation), without_keys(later)) in self.probed_blocks else NEW_BLOCKS
                        for later in self.unprobed[operation])
            groups.setdefault(self.component[operation], []).append((worth, self.luck[operation], operation))
        chosen = held - self.unprobed.keys()
        for group in groups.values():
            chosen.update([operation for worth, _, operation in group if not worth] or [min(group)[2]])
        return chosen

    def note_probes(self, operation: str, succeeded: set[str]) -> None:
        for later in list(self.unprobed[operation]):
            if all(other == operation or other in succeeded for other in self.order.direct[later]):
                self.unprobed[operation].remove(later)
                self.probed_blocks.add((without_keys(operation), without_keys(later)))
