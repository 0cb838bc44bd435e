"""The model as a specification: a module is a struct, `count` a list, `for_each` a struct, and an address a path."""
import dataclasses
import json

import model


class Path:
    def local(self):
        return self.name

    def subscript(self, key):
        if isinstance(key, str):
            return "." + (key if key.isidentifier() else json.dumps(key))
        return model.index(key)

    def paths(self):
        """Of the block as a whole, in each instance of its parent."""
        return [f"{prefix}.{self.name}".lstrip(".") for prefix in self.parent.instances()]


class Module(Path, model.Module):
    pass


@dataclasses.dataclass(eq=False)
class Resource(Path, model.Resource):
    retyped: bool = False  # its paths hold resources of another type, which are not in the ledger

    def labels(self):
        return {} if self.retyped else super().labels()

    def selected(self, tag):
        """Labels by address: those with a tag of the resource, or all if it has no such tag."""
        chosen = tag in self.tags.values()
        return {address: label for address, label in self.labels().items() if not chosen or label.endswith(tag)}

    def awaited(self):
        """The resources in `$depends_on`. A struct has no such field, so its resources repeat it."""
        own = [reference.target for reference in self.references if reference.argument == "depends_on"]
        return own + [resource for module in self.ancestors() for resource in module.depends_on]


class Configuration(model.Configuration):
    def node(self, label):
        """Each object is a resource of its own."""
        return label

    def edges(self):
        edges = set()
        for resource in self.resources:
            targets = [r.target.selected(r.tag) for r in resource.references] + [r.labels() for r in resource.awaited()]
            others = {label for found in targets for label in found.values()}
            edges |= {(own, other) for own in resource.labels().values() for other in others}
        return edges
