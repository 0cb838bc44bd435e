"""Writes the blocks of one module, with references in every place where one can stand."""
import references
from references import OWN_KEY, Source

COMMON_PLACES = ("argument", "argument", "depends_on", "depends_on", "repetition", "provider")
DATA_PLACES = (*COMMON_PLACES, "nested", "dynamic", "dynamic content", "precondition", "postcondition")
RESOURCE_PLACES = (*DATA_PLACES, "trigger", "provisioner", "connection", "provisioner connection", "import")
SIZES = ((2, 2), (2, 2), (2, 2), (1, 1), (1, 1), (0, 0), (0, 0), (2, 1), (1, 2), (1, 0), (0, 1))


def block(header, *lines):
    return "\n".join([f"{header} {{", *("  " + part for line in lines for part in line.splitlines()), "}"])


class Module:
    def __init__(self, configuration, path="", folder="", repeated=False, lasting=True):
        self.configuration, self.rng, self.version = configuration, configuration.rng, configuration.version
        self.path, self.repeated, self.lasting = path, repeated, lasting
        self.text = configuration.texts[f"{folder}/main.tf" if folder else f"{configuration.name}.tf"] = []
        self.sources, self.outputs, self.arguments = [], {}, []

    def name(self, letter):
        return f"{'' if self.path else self.configuration.name + '_'}{letter}{next(self.configuration.numbers)}"

    def pick(self):
        """Prefers what nothing refers to yet: a second path between two blocks would hide a missing edge."""
        if not self.sources:
            return None
        source = self.rng.choices(self.sources, [1 if source.uses else 12 for source in self.sources])[0]
        source.uses += 1
        return source

    def add(self, source, text):
        self.sources.append(source)
        self.text += [text] * source.present
        return source

    def expression(self, source, *arguments, **options):
        return references.expression(self.rng, source, *arguments, **options)[0]

    def condition(self, header, source, repeat="", subject="path.module"):
        """It fails if the provider spoils an id that it uses."""
        text, message = self.expression(source, repeat), "failed"
        if self.rng.random() < 0.3:
            text, message = '"x"', f"failed: ${{{text}}}"
        return block(header, f'condition = !strcontains(jsonencode([{subject}, {text}]), "spoiled")',
                     f'error_message = "{message}"')

    def shape(self, kind, address, places, repeat):
        """A new source, and whether both versions have it. One with a given `repeat` has the same instances in both."""
        if repeat is not None:
            return Source(kind, address, repeat=repeat, sizes=(2, 2)), True
        repeat = self.rng.choice(["count", "for_each"] + [""] * (0 if "repetition" in places else 3))
        versions = self.rng.choices(((0, 1), (0,), (1,)), (16, 2, 1))[0]
        return Source(kind, address, {}, repeat, self.rng.choice(SIZES), self.version in versions), len(versions) == 2

    def repetition(self, own, source):
        chained = source and source.repeat == own.repeat and self.rng.random() < 0.6
        if chained:
            own.sizes = source.sizes
        size = own.sizes[self.version]
        value = str(size) if own.repeat == "count" else ("toset([])", 'toset(["a"])', 'toset(["a", "b"])')[size]
        if chained and source.present:
            value = f"length({source.address})" if own.repeat == "count" else source.address
        elif source and not chained:
            value = f'{self.expression(source, must_be_known=True)} == "never" ? null : {value}'
        return f"{own.repeat} = {value}"

    def meta_arguments(self, own, places):
        lines = [self.repetition(own, places.get("repetition"))] if own.repeat else []
        if "depends_on" in places:
            lines.append(f"depends_on = [{references.dependency(self.rng, places['depends_on'])}]")
        if "provider" in places:
            alias = self.name("p")
            self.text.append(block('provider "sim"', f'alias = "{alias}"',
                                   f"endpoint = {self.expression(places['provider'])}"))
            lines.append(f"providers = {{ sim = sim.{alias} }}" if own.kind == "module" else f"provider = sim.{alias}")
        return lines

    def places(self, names, numbers=(1, 1, 1, 1, 2)):
        """The source for each of some places."""
        found = {}
        for _ in range(self.rng.choice(numbers) if self.sources else 0):
            source = self.pick()
            excluded = {"provider": self.path, "import": self.repeated or not self.lasting,
                        "trigger": source.kind != "resource" or (source.repeat and 0 in source.sizes)}
            found[self.rng.choice([name for name in names if not excluded.get(name)])] = source
        return found

    def instance_text(self, repeat):
        return "${var.instance}" * self.repeated + (f"/${{{OWN_KEY[repeat]}}}" if repeat else "")

    def body(self, own, places):
        """The arguments and blocks of a resource or data source, and those of its `lifecycle`."""
        lines, lifecycle = [], []
        for place, source in places.items():
            text = self.expression(source, own.repeat)
            connection = block("connection", 'host = "127.0.0.1"', f"user = {text}")
            provisioner = 'provisioner "local-exec"', 'command = "true"'
            lines += {
                "argument": [f"input = {text}"],
                "nested": [block("part", f"input = {text}")],
                "dynamic": [block('dynamic "part"', f"for_each = [{text}]", block("content", 'input = "x"'))],
                "dynamic content": [block('dynamic "part"', f"for_each = {self.rng.choice(([], [1]))}",
                                          block("content", f"input = {text}"))],
                "provisioner": [block(*provisioner, f"environment = {{ INPUT = {text} }}")],
                "connection": [connection] + [block(*provisioner)] * self.rng.choice((0, 1, 1)),
                "provisioner connection": [block(*provisioner, connection)],
            }.get(place, [])
            if place.endswith("condition"):
                subject = self.rng.choice(["path.module"] + ["self.id"] * (place == "postcondition"))
                lifecycle.append(self.condition(place, source, own.repeat, subject))
            elif place == "trigger":
                lifecycle.append(f"replace_triggered_by = [{references.trigger(self.rng, source, own.repeat)}]")
        return lines, lifecycle

    def resource(self, kind="resource", places=None, repeat=None, edit=None, creates_first=None, extra=()):
        """What is None is random. `edit` is the argument that differs between the versions."""
        name, managed = self.name(kind[0]), kind == "resource"
        places = self.places(RESOURCE_PLACES if managed else DATA_PLACES) if places is None else places
        own, _ = self.shape(kind, f"{'' if managed else 'data.'}sim_object.{name}", places, repeat)
        own.attributes = {"id": False, "name": managed}
        lines = [*self.meta_arguments(own, places), *extra,
                 f'name = "{self.path}{own.address}{self.instance_text(own.repeat)}"']
        arguments, lifecycle = self.body(own, places)
        edit = self.rng.choice(("", "revision", "revision", "generation", "generation")) if edit is None else edit
        if managed and edit:
            lines.append(f'{edit} = "{self.version}"')
        if managed and (self.rng.random() < 0.15 if creates_first is None else creates_first):
            lifecycle.append("create_before_destroy = true")
        if "import" in places:
            self.import_block(own, places["import"])
        return self.add(own, block(f'{kind} "sim_object" "{name}"', *lines, *arguments,
                                   block("lifecycle", *lifecycle) if lifecycle else ""))

    def import_block(self, own, source):
        root = self.configuration.root
        text = self.expression(root.pick() if self.path else source, must_be_known=True)
        key = f"[{references.FIRST_KEY[own.repeat]}]" if own.repeat else ""
        lines = self.rng.choice(([f'id = "i-${{{text}}}"'], [f"for_each = [{text}]", 'id = "i"']))
        if own.present and (not own.repeat or own.sizes[self.version]):
            root.text.append(block("import", f"to = {self.path}{own.address}{key}", *lines))

    def value(self, address, source, repeat="", whole=None):
        """The source and the text of a local value or variable."""
        if source and (self.rng.random() < 0.25 if whole is None else whole):
            text = self.rng.choice(("@", "[@]", "{ p = @ }")).replace("@", source.address if source.present else "1")
            return Source("value", address, is_string=False), text
        text, known = references.expression(self.rng, source, repeat)
        return Source("value", address, known=known), text

    def local(self):
        name = self.name("l")
        own, text = self.value(f"local.{name}", self.pick())
        return self.add(own, block("locals", f"{name} = {text}"))

    def variable(self, source, repeat="", whole=None, validated=False):
        """`source` and `repeat` belong to the call."""
        name = self.name("v")
        own, text = self.value(f"var.{name}", source, repeat, whole)
        self.arguments.append(f"{name} = {text}")
        validation = self.condition("validation", self.pick(), subject=own.address) if validated else ""
        return self.add(own, block(f'variable "{name}"', validation))

    def output(self, places=None, extra=()):
        name = self.name("o")
        places = self.places(("value", "value", "depends_on", "precondition")) if places is None else places
        text, self.outputs[name] = references.expression(self.rng, places.get("value"))
        lines = [f"value = {text}", *extra]
        if "depends_on" in places:
            lines.append(f"depends_on = [{references.dependency(self.rng, places['depends_on'])}]")
        if "precondition" in places:
            lines.append(self.condition("precondition", places["precondition"]))
        self.text.append(block(f'output "{name}"', *lines))

    def call(self, fill, places=None, repeat=None):
        """`fill(child, repeat)` writes the called module."""
        name = self.name("m")
        places = self.places(COMMON_PLACES[2:], (0, 0, 1)) if places is None else places
        own, lasting = self.shape("module", f"module.{name}", places, repeat)
        folder = f"{self.configuration.name}/{name}"
        lines = [f'source = "{"../" + name if self.path else "./" + folder}"', *self.meta_arguments(own, places)]
        child = Module(self.configuration, f"{self.path}{own.address}.", folder, self.repeated or bool(own.repeat),
                       self.lasting and lasting)
        if child.repeated:
            child.text.append('variable "instance" {}')
            lines.append(f'instance = "{self.instance_text(own.repeat)}"')
        if "provider" in places:
            child.text.append(block("terraform", block("required_providers", 'sim = { source = "hashicorp/sim" }')))
        fill(child, own.repeat)
        own.attributes = child.outputs
        return self.add(own, block(f'module "{name}"', *lines, *child.arguments))

    def file_reader(self, way=None, places=None):
        """A resource that shows the provider what a file function has returned. Nothing refers to it."""
        way = way or self.rng.choice(["file", "fileset", "local"] + ["variable"] * bool(self.path))
        name = self.name("f")
        folder = f"{self.configuration.name}/{name}"
        text, node = self.rng.choice(('file("@/text")', 'templatefile("@/text", {})')).replace("@", folder), None
        if way == "local":
            self.text.append(block("locals", f"{name} = [{text}, {self.expression(self.pick())}][0]"))
            text = node = f"local.{name}"
        elif way == "variable":
            self.arguments.append(f"{name} = {text}")
            self.text.append(f'variable "{name}" {{}}')
            text = node = f"var.{name}"
        extra = [f"content = {text}"]
        if way == "fileset":
            extra = [f'for_each = fileset("{folder}", "*.name")', "content = each.key"]
        if places is None:
            places = {} if node else self.places([place for place in DATA_PLACES if place != "repetition"])
        self.sources.remove(own := self.resource("resource", places, "", "", False, extra))
        self.configuration.readers[folder] = self.path + (node or own.address)
