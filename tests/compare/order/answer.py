"""What Terraform does in one step of a batch."""
import dataclasses
import re

from order_expected import Expected
from order_graph import Order, without_keys


def owners(text):
    return {int(index) for index in re.findall(r"\bc(\d+)[_/.]", text)}


@dataclasses.dataclass
class Answer(Expected):
    builds: dict = dataclasses.field(default_factory=dict)  # by folder, the reads that precede its reader
    stopped: dict = dataclasses.field(default_factory=dict)  # its keys: what does not start when the ids are spoiled
    leftovers: dict = dataclasses.field(default_factory=dict)  # dependencies that only the old version had

    def restricted(self, indexes):
        return Answer(**{field: {key: value for key, value in table.items() if owners(key) <= indexes}
                         for field, table in vars(self).items()})

    def keep_dependencies_of(self, earlier):
        """What survives a targeted destroy must lose no dependency. Only Terraform adds some as it refreshes."""
        self.dependencies = {address: sorted(set(names) & set(earlier.dependencies.get(address, ())))
                             for address, names in self.dependencies.items()}

    def separate_leftovers(self, graph):
        """`graph` is that of the configuration alone. Terraform also follows the objects that it removes."""
        blocks = {node.removesuffix(" (expand)"): node for node in graph if "sim_object." in node}
        before = Order(graph, blocks).before
        for address, names in self.dependencies.items():
            if leftovers := set(names) - before.get(without_keys(address), set(names)):
                self.leftovers[address] = sorted(leftovers)
                self.dependencies[address] = sorted(set(names) - leftovers)
