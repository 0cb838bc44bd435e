"""A configuration as data: what it declares, which instances it wants and what depends on what.

Each instance of a resource or module has a tag that stays the same when its key or name changes. An object's label is
made of the tags along its path, so the label identifies it across refactorings.
"""
import dataclasses
import graphlib


def index(key):
    return "" if key is None else f"[{key}]" if isinstance(key, int) else f'["{key}"]'


@dataclasses.dataclass(eq=False)
class Block:
    name: str
    parent: "Module"
    repeat: str  # "", "count" or "for_each"
    tags: dict  # by instance key

    def ancestors(self):
        return [self.parent, *self.parent.ancestors()] if self.parent else []

    def subscript(self, key):
        return index(key)

    def address(self, within=None):
        """Without instance keys."""
        return self.local() if self.parent is within or not self.parent.parent else \
            f"{self.parent.address(within)}.{self.local()}"

    def instances(self, within=None):
        """Concatenated tags, by address."""
        if not self.parent or self is within:
            return {"": ""}
        return {f"{prefix}.{self.local()}{self.subscript(key)}".lstrip("."): scope + tag
                for prefix, scope in self.parent.instances(within).items() for key, tag in self.tags.items()}


@dataclasses.dataclass(eq=False)
class Module(Block):
    directory: str = "."
    depends_on: list = dataclasses.field(default_factory=list)  # resources
    refactorings: list = dataclasses.field(default_factory=list)  # `moved`, `removed` and `import` blocks, as text

    def local(self):
        return f"module.{self.name}"


@dataclasses.dataclass
class Reference:
    target: "Resource"
    argument: str  # "links", "parents" or "depends_on"
    tag: str = None  # selects one instance


@dataclasses.dataclass(eq=False)
class Resource(Block):
    uid: str = ""
    references: list = dataclasses.field(default_factory=list)
    generation: int = 0
    setting: int = 0
    create_before_destroy: bool = False
    provisioner: bool = False

    def local(self):
        return f"ledger_object.{self.name}"

    def labels(self):
        return {address: f"{self.uid}:{tags}" for address, tags in self.instances().items()}

    def dependencies(self):
        return [r.target for r in self.references] + [r for module in self.ancestors() for r in module.depends_on]


def uid_of(label):
    return label.split(":")[0]


def has_cycle(edges):
    sorter = graphlib.TopologicalSorter()
    for dependent, dependency in edges:
        sorter.add(dependent, dependency)
    try:
        sorter.prepare()
    except graphlib.CycleError:
        return True
    return False


class Configuration:
    def __init__(self):
        self.root = Module("", None, "", {None: ""})
        self.modules = []
        self.resources = []
        self.serial = 0

    def fresh(self, prefix):
        self.serial += 1
        return f"{prefix}{self.serial}"

    def labels(self):
        """Of all wanted objects, by address."""
        return {address: label for resource in self.resources for address, label in resource.labels().items()}

    def resource_edges(self):
        """(dependent, dependency) pairs of resource uids."""
        return {(resource.uid, other.uid) for resource in self.resources for other in resource.dependencies()}

    def node(self, label):
        """What the language orders an object by."""
        return uid_of(label)

    def edges(self):
        """(dependent, dependency) pairs of nodes."""
        return self.resource_edges()
