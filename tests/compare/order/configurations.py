"""Random configurations in two versions. Most are free; the others vary a pattern that published modules rely on."""
import itertools
import random

from blocks import Module, block

PERIOD = 40  # so many consecutive configurations have each pattern once
STATIC = ("attribute", "constant key")


def fill(module, size, weights, caller=None, repeat=""):
    rng = module.rng

    def call():
        module.call(lambda child, by: fill(child, rng.choice((0, 1, 1, 2, 2, 3)), weights, module, by))

    def variable(validated):
        module.variable(caller.pick(), repeat, validated=validated)
    for _ in range(rng.choice((0, 1, 1, 1, 2)) if caller else 0):
        variable(rng.random() < 0.2)
    writers = (module.resource, lambda: module.resource("data"), module.local,
               call if module.path.count("module.") < 3 else module.local, module.file_reader)
    for write in rng.choices(writers, weights, k=size):
        write()
    # Its validation can refer to the blocks of the module.
    if caller and rng.random() < 0.15:
        variable(True)
    for _ in range(rng.choice((0, 1, 1, 1, 2) if caller else (0, 0, 0, 1))):
        module.output()


def free(root):
    root.resource()
    fill(root, root.rng.randint(1, 3), (4, 1.5, 1, 4, 0))
    root.resource()


def free_reads(root):
    root.resource("data")
    fill(root, root.rng.randint(1, 3), (1, 4, 1, 4, 1.5))
    root.file_reader()


def platform(root):
    """More blocks than an object records as its dependencies."""
    def write(child, _):
        child.text += [block(f'resource "sim_object" "off{n}"', "count = 0", 'name = "off"') for n in range(130)]
    source = root.call(write, {}, "")
    root.sources.remove(source)
    return source


def free_large(root):
    root.resource(places={"depends_on": platform(root)})
    fill(root, 3, (6, 1, 1, 2, 0))
    root.resource()


def any_repeat(module):
    return module.rng.choice(("", "", "count", "for_each"))


def origin(module, kind="resource"):
    return module.resource(kind, {}, any_repeat(module))


def user(root, source, forms):
    repeat = any_repeat(root)
    root.resource(places={}, repeat=repeat, extra=[f"input = {root.expression(source, repeat, among=forms)}"])


def output_depends_on(root):
    user(root, root.call(lambda child, _: child.output({"depends_on": origin(child)}), {}, any_repeat(root)), STATIC)


def module_depends_on(root):
    user(root, root.call(lambda child, _: child.output({}), {"depends_on": origin(root)}, any_repeat(root)), STATIC)


def module_by_key(root):
    def write(child, _):
        child.output({"value": origin(child)})
        origin(child)
    user(root, root.call(write, {}, root.rng.choice(("count", "for_each"))), ("own key", "computed key", "splat"))


def module_as_value(root):
    first = root.call(lambda child, _: origin(child), {}, any_repeat(root))
    root.call(lambda child, _: child.resource("data", {"depends_on": child.variable(first, whole=True)}, ""), {}, "")


def module_guard(root):
    def write(child, _):
        if root.rng.random() < 0.5:
            child.variable(origin(root), whole=True, validated=True)
        else:
            condition = f'condition = {child.resource(places={}, repeat="").address}.id != "spoiled"'
            child.output({}, [block("precondition", condition, 'error_message = "failed"')])
    root.resource(places={"depends_on": root.call(write, {}, any_repeat(root))}, repeat="")


def large_graph(root):
    last = root.resource("resource", {"depends_on": platform(root)}, "", "generation", True)
    for edit in (root.rng.choice(("", "revision")), root.rng.choice(("revision", "generation"))):
        last = root.resource("resource", {}, "", edit, False, [f"input = {last.address}.id"])


def fileset_after_build(root):
    root.file_reader("fileset", {"depends_on": origin(root, "data")})


def file_after_build(root):
    root.file_reader("file", {"argument": origin(root, "data")})


PATTERNS = (output_depends_on, module_depends_on, module_by_key, module_as_value, module_guard, large_graph,
            fileset_after_build, file_after_build)


def pattern_of(index):
    if index % 5 == 0:
        return PATTERNS[index % PERIOD // 5]
    return free_large if index % (2 * PERIOD) == 41 else free_reads if index % 10 == 2 else free


class Configuration:
    """All its names in the root module start with `cINDEX_`, so that many can share one."""

    def __init__(self, seed, index, version):
        self.name, self.version, self.rng = f"c{index}", version, random.Random(f"{seed} {index}")
        self.numbers, self.texts = itertools.count(), {}
        self.readers = {}  # by folder, the address of what reads it
        self.root = Module(self)
        pattern_of(index)(self.root)

    def files(self):
        return {name: "\n".join(blocks) + "\n" for name, blocks in self.texts.items()}

    def targets(self):
        rng = random.Random(repr(self.rng.getstate()))
        sources = [source for source in self.root.sources if source.kind in ("resource", "module")]
        keys = {"": "", "count": "[0]", "for_each": '["a"]'}
        return [f"-target={source.address}{rng.choice(('', keys[source.repeat]))}"
                for source in rng.sample(sources, min(len(sources), rng.choice((1, 1, 2))))
                if source.present or self.version]  # pravoc refuses a target that matches nothing
