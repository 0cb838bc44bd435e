"""Generates a history: a configuration, random edits of it, and a final destroy. It depends on its seed alone."""
import copy
import dataclasses
import random

from model import Configuration, Module, Reference, Resource, has_cycle, index

MAX_INSTANCES = 12
MAX_OBJECTS = 70


class NotApplicable(Exception):
    """The edit does not fit the configuration."""


@dataclasses.dataclass
class Step:
    configuration: Configuration
    edits: list = dataclasses.field(default_factory=list)  # their names
    options: list = dataclasses.field(default_factory=list)  # of `plan`
    refactoring: bool = False  # no object may change
    taint: str = None  # an address
    failure: str = ""  # LEDGER_FAIL
    imports: list = dataclasses.field(default_factory=list)  # objects to create beforehand
    forgets: set = dataclasses.field(default_factory=set)  # resource uids


def require(condition):
    if not condition:
        raise NotApplicable


class Editor:
    """Builds one step."""

    configuration_type, module_type, resource_type, step_type = Configuration, Module, Resource, Step
    changes = ["add_resource", "remove_block", "add_key", "remove_key", "update", "force_replacement",
               "force_replacement", "create_before_destroy", "add_reference", "add_depends_on", "remove_reference",
               "reverse_reference"]
    declarations = ["refactor", "removed", "import_objects"]
    edited_steps = 3, 6  # the fewest and the most between the first apply and the destroy
    failures = ["create", "taint", "run", "update", "delete"]

    def __init__(self, rng, configuration):
        self.rng = rng
        self.config = copy.deepcopy(configuration)
        self.step = self.step_type(self.config)
        for module in [self.config.root, *self.config.modules]:
            module.refactorings = []

    def do(self, name, *arguments):
        self.step.edits.append(name)
        getattr(self, name)(*arguments)

    def pick(self, items):
        items = list(items)
        require(items)
        return self.rng.choice(items)

    def any_resource(self):
        return self.pick(self.config.resources)

    def any_block(self):
        return self.pick(self.config.resources + self.config.modules)

    def any_module(self):
        return self.pick([self.config.root, *self.config.modules])

    def keys(self, repeat, count):
        if repeat == "for_each":
            return [self.config.fresh(self.pick(["", "a", "k.", "m-", "z", "Z "])) for _ in range(count)]
        return list(range(count)) if repeat else [None]

    def repetition(self, least, most):
        repeat = self.pick(["", "count", "for_each", "for_each"])
        count = self.rng.randint(least, self.pick([min(most, 4), most]))
        return repeat, {key: self.config.fresh("/t") for key in self.keys(repeat, count)}

    def declare(self, module, kind, *lines):
        text = kind + " {\n" + "".join(f"  {line}\n" for line in lines) + "}\n"
        module.refactorings.insert(self.rng.randint(0, len(module.refactorings)), text)

    def moved(self, module, old, new):
        self.declare(module, "moved", f"from = {old}", f"to = {new}")

    def new_module(self, parent, repeat, tags):
        require(len(parent.ancestors()) < 3)
        name = self.config.fresh("m")
        self.config.modules.append(self.module_type(name, parent, repeat, tags, directory=name))
        return self.config.modules[-1]

    def new_resource(self):
        name = self.config.fresh(self.pick("abc"))
        resource = self.resource_type(name, self.any_module(), *self.repetition(0, MAX_INSTANCES), uid=name)
        self.config.resources.append(resource)
        return resource

    def drop(self, block):
        """Returns the resources that go with the block."""
        gone = [b for b in self.config.resources + self.config.modules if block in [b, *b.ancestors()]]
        self.config.resources = [r for r in self.config.resources if r not in gone]
        self.config.modules = [m for m in self.config.modules if m not in gone]
        for resource in self.config.resources:
            resource.references = [r for r in resource.references if r.target not in gone]
        for module in self.config.modules:
            module.depends_on = [r for r in module.depends_on if r not in gone]
        return [b for b in gone if isinstance(b, Resource)]

    def refer(self, resource, target):
        tag = self.pick([None, self.pick([*target.tags.values(), None])])
        resource.references.append(Reference(target, self.pick(["links", "parents", "depends_on"]), tag))

    # Refactorings

    def rename(self, block):
        old, block.name = block.local(), self.config.fresh(self.pick("abc"))
        self.moved(block.parent, old, block.local())

    def rename_keys(self, block):
        require(block.repeat == "for_each" and block.tags)
        olds = self.rng.sample(list(block.tags), self.rng.randint(1, min(3, len(block.tags))))
        for old, new in zip(olds, self.keys("for_each", len(olds))):
            block.tags[new] = block.tags.pop(old)
            self.moved(block.parent, block.local() + index(old), block.local() + index(new))

    def change_repetition(self, block):
        repeat = self.pick(r for r in ["", "count", "for_each"] if r != block.repeat and (r or len(block.tags) == 1))
        keys = self.keys(repeat, len(block.tags))
        self.rng.shuffle(keys)
        for old, new in zip(block.tags, keys):
            self.moved(block.parent, block.local() + index(old), block.local() + index(new))
        block.repeat, block.tags = repeat, dict(zip(keys, block.tags.values()))

    def implied_move(self):
        resource = self.pick(r for r in self.config.resources if r.repeat != "for_each" and len(r.tags) == 1)
        resource.repeat = "" if resource.repeat else "count"
        resource.tags = dict(zip(self.keys(resource.repeat, 1), resource.tags.values()))

    def move_to_module(self, block):
        def scope(module):
            """The nearest module that contributes to labels."""
            return scope(module.parent) if module.parent and list(module.tags.values()) == [""] else module
        common = scope(block.parent)
        targets = [m for m in [self.config.root, *self.config.modules]
                   if scope(m) is common and m is not block.parent and block not in [m, *m.ancestors()]]
        target = self.pick(targets + [None]) or self.new_module(block.parent, "", {None: ""})
        old, new = (f"{next(iter(m.instances(common)))}.".lstrip(".") for m in (block.parent, target))
        old += block.local()
        block.parent, block.name = target, self.config.fresh("c")
        self.moved(common, old, new + block.local())

    def wrap_instances(self, block):
        """The repetition moves from a resource to a new module around it."""
        require(isinstance(block, Resource) and block.repeat and block.tags)
        require(not any(r.target is block and r.tag for other in self.config.resources for r in other.references))
        module = self.new_module(block.parent, block.repeat, block.tags)
        for key in block.tags:
            self.moved(block.parent, block.local() + index(key), f"{module.local()}{index(key)}.{block.local()}")
        block.parent, block.repeat, block.tags = module, "", {None: ""}

    def refactor(self):
        """Several refactorings of one block form a chain of moves."""
        if self.rng.random() < 0.05:
            return self.do("implied_move")
        block = self.any_block()
        names = ["rename", "rename", "rename_keys", "rename_keys", "change_repetition", "move_to_module"]
        for name in self.rng.sample(names, self.pick([1, 1, 2, 3])):
            self.do(name, block)
        if self.rng.random() < 0.15:
            self.do("wrap_instances", block)

    # Changes

    def add_resource(self):
        others = list(self.config.resources)
        resource = self.new_resource()
        resource.create_before_destroy = self.rng.random() < 0.15
        for target in self.rng.sample(others, min(len(others), self.pick([0, 1, 1, 2]))):
            self.refer(resource, target)

    def remove_block(self):
        self.drop(self.any_block())

    def add_key(self):
        block = self.any_block()
        require(block.repeat and len(block.tags) < MAX_INSTANCES)
        key = len(block.tags) if block.repeat == "count" else self.keys("for_each", 1)[0]
        block.tags[key] = self.config.fresh("/t")

    def remove_key(self):
        block = self.any_block()
        require(block.repeat and len(block.tags) > isinstance(block, Module))
        del block.tags[len(block.tags) - 1 if block.repeat == "count" else self.pick(block.tags)]

    def update(self):
        self.any_resource().setting += 1

    def force_replacement(self):
        self.any_resource().generation += 1

    def create_before_destroy(self):
        resource = self.any_resource()
        resource.create_before_destroy ^= True
        resource.generation += self.pick([0, 1])

    def add_reference(self):
        self.refer(self.any_resource(), self.any_resource())

    def add_depends_on(self):
        block = self.any_block()
        if isinstance(block, Module):
            block.depends_on.append(self.pick(r for r in self.config.resources if r.parent is block.parent))
        else:
            block.references.append(Reference(self.any_resource(), "depends_on"))

    def remove_reference(self):
        resource = self.any_resource()
        resource.references.remove(self.pick(resource.references))

    def reverse_reference(self):
        resource = self.any_resource()
        reference = self.pick(resource.references)
        resource.references.remove(reference)
        reference.target.references.append(Reference(resource, reference.argument))

    def removed(self):
        block, destroy = self.any_block(), self.pick(["true", "false", "false"])
        gone = self.drop(block)
        self.declare(self.config.root, "removed", f"from = {block.address()}", f"lifecycle {{ destroy = {destroy} }}")
        self.step.forgets = {resource.uid for resource in gone if destroy == "false"}

    def import_objects(self):
        for address, label in self.new_resource().labels().items():
            if self.rng.random() < 0.8:
                name = self.config.fresh("found")
                self.step.imports.append({"id": name, "label": label, "generation": self.pick([0, 0, 0, 1]),
                                          "setting": self.pick([0, 1]), "links": None, "parents": None})
                self.declare(self.config.root, "import", f"to = {address}", f'id = "{name}"')

    def change(self):
        for _ in range(self.rng.randint(1, 4)):
            self.do(self.pick(self.changes))

    # How the step is run

    def target(self):
        block = self.any_block()
        address = self.pick(block.instances())
        # A filter may leave the instance out, and a target that matches nothing is an error.
        inside = [r for r in self.config.resources if r is block or block in r.ancestors()]
        require(not inside or any(name.startswith(address) for r in inside for name in r.labels()))
        if block.repeat and self.rng.random() < 0.5:
            address = address[:address.rindex("[")]
        self.step.options.append(f"-target={address}")

    def replace(self):
        address = self.pick(self.config.labels())
        # A -replace outside of the targets is an error.
        if any(option.startswith("-target") for option in self.step.options):
            self.step.options.append(f"-target={address}")
        self.step.options.append(f"-replace={address}")

    def taint(self):
        self.step.taint = self.pick(self.config.labels())

    def fail(self):
        resource, action = self.any_resource(), self.pick(self.failures)
        resource.setting += 1
        resource.generation += action != "update"
        resource.provisioner |= action == "run"
        self.step.failure = f"{action} {self.pick(resource.labels().values())}"

    # Kinds of steps

    def initial_step(self):
        for _ in range(self.rng.randint(1, 3)):
            self.new_module(self.any_module(), *self.pick([("", {None: ""}), self.repetition(1, 3)]))
        for _ in range(self.rng.randint(3, 7)):
            self.add_resource()

    def refactoring_step(self):
        self.refactor()
        self.step.refactoring = True

    def changing_step(self):
        self.change()
        for name, share in [("target", 0.2), ("replace", 0.2), ("taint", 0.15), ("fail", 0.35)]:
            if self.rng.random() < share:
                self.do(name)

    def mixed_step(self):
        if self.rng.random() < 0.6:
            self.change()
        self.do(self.pick(self.declarations))

    def destroying_step(self):
        for _ in range(self.rng.randint(0, 2)):
            self.do(self.pick(["add_depends_on", "add_depends_on", "reverse_reference", "remove_block"]))
        self.step.options.append("-destroy")

    def partly_destroying_step(self):
        self.do("target")
        self.step.options.append("-destroy")


def generate(seed, editor_type=Editor):
    rng = random.Random(seed)
    kinds = rng.choices(["refactoring_step", "changing_step", "mixed_step", "partly_destroying_step"], [6, 9, 5, 1],
                        k=rng.randint(*editor_type.edited_steps))
    steps = []
    for kind in ["initial_step", *kinds, "destroying_step"]:
        while True:
            editor = editor_type(rng, steps[-1].configuration if steps else editor_type.configuration_type())
            try:
                editor.do(kind)
                require(0 < len(editor.config.labels()) <= MAX_OBJECTS)
                require(not has_cycle(editor.config.resource_edges()))
            except NotApplicable:
                continue
            steps.append(editor.step)
            break
    return steps
