"""Extends the model and its edits with what real modules have: nested values, and instances that are switched off."""
import dataclasses
import random

import edits
import model
from edits import require


class Configuration(model.Configuration):
    def __init__(self):
        super().__init__()
        self.style = 0

    def chooser(self, *place):
        """Chooses among equivalent ways to write something. Edits elsewhere do not change the choice."""
        return random.Random(repr((self.style, place)))


@dataclasses.dataclass(eq=False)
class Resource(model.Resource):
    type: str = "ledger_object"
    layout: int = 0  # selects its nested blocks and attributes
    off: set = dataclasses.field(default_factory=set)  # tags of the module instances in which it has no instances

    def local(self):
        return f"{self.type}.{self.name}"

    def labels(self):
        return {address: label for address, label in super().labels().items()
                if self.off.isdisjoint(f"/{tag}" for tag in label.split("/")[1:])}


class Editor(edits.Editor):
    configuration_type, resource_type = Configuration, Resource
    changes = [*edits.Editor.changes, "change_layout", "switch", "switch"]
    edited_steps = 1, 4

    def new_resource(self):
        resource = super().new_resource()
        resource.type = self.pick(["ledger_object", "ledger_object", "ledger_blocks", "ledger_tree"])
        if resource.repeat:
            resource.off = {tag for tag in self.enclosing_tags(resource) if self.rng.random() < 0.25}
        return resource

    def enclosing_tags(self, resource):
        return [tag for module in resource.ancestors() for tag in module.tags.values() if tag]

    def change_layout(self):
        self.pick(r for r in self.config.resources if r.type != "ledger_object").layout += 1

    def switch(self):
        resource = self.pick(r for r in self.config.resources if r.repeat)
        resource.off ^= {self.pick(self.enclosing_tags(resource))}

    def refactor(self):
        super().refactor()
        require(all(resource.repeat for resource in self.config.resources if resource.off))

    def initial_step(self):
        self.config.style = self.rng.getrandbits(32)
        super().initial_step()
