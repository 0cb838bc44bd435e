"""Writes a model.Configuration as Terraform files."""
import collections
import json

from model import index
from provider_sources import required_providers

# The root has another local name for `ledger` than its type, and than the modules that inherit the provider.
ROOT_PROVIDER = "books"


class Renderer:
    def __init__(self, configuration):
        self.configuration = configuration
        self.blocks = collections.defaultdict(dict)  # by module: texts, as an ordered set
        self.arguments = collections.defaultdict(dict)  # by module: those of its call

    def add(self, module, header, *lines):
        self.blocks[module][header + " {\n" + "".join(f"  {line}\n" for line in lines) + "}\n"] = None

    def ids(self, module, target, tag=None):
        """An expression in `module` for the ids of `target`, passed through outputs and variables."""
        name = self.name(target, tag)
        if target.parent is module:
            return self.own_ids(target, tag)
        for child in target.ancestors():
            if child.parent is module:
                return self.child_ids(child, name, self.ids(child, target, tag))
        self.add(module, f'variable "{name}"')
        self.arguments[module][name] = self.ids(module.parent, target, tag)
        return f"var.{name}"

    def name(self, target, tag):
        """Of the outputs and variables that pass the ids on."""
        return target.uid + (tag or "").replace("/", "_")

    def own_ids(self, target, tag):
        if not target.repeat:
            return f"[{target.local()}.id]"
        keys = [key for key, own in target.tags.items() if own == tag]
        return f"[{target.local()}{index(keys[0])}.id]" if keys else f"[for o in {target.local()} : o.id]"

    def child_ids(self, child, name, value):
        """Adds an output to the child, and returns an expression that concatenates it over all instances."""
        self.add(child, f'output "{name}"', f"value = {value}")
        return "concat(" + ", ".join(f"{child.local()}{index(key)}.{name}" for key in child.tags) + ")"

    def joined(self, lists):
        return f'join(" ", sort(concat({", ".join(lists)})))'

    def nested_values(self, resource):
        return []

    def root_outputs(self):
        pass

    def depends_on(self, module, targets):
        for target in targets:
            if target.parent is not module:
                self.add(module, "locals", f"{target.uid} = {self.ids(module, target)}")
        names = [target.local() if target.parent is module else f"local.{target.uid}" for target in targets]
        return [f"depends_on = [{', '.join(names)}]"] if names else []

    def lifecycle(self, resource):
        return ["create_before_destroy = true"] * resource.create_before_destroy

    def resource(self, resource):
        lines, tags = self.repetition(resource)
        if resource.parent is self.configuration.root:
            lines.append(f"provider = {ROOT_PROVIDER}")
        lines += [f'label = "{resource.uid}:{tags}"', f"generation = {resource.generation}",
                  f"setting = {resource.setting}"]
        for argument in ("links", "parents"):
            lists = [self.ids(resource.parent, r.target, r.tag) for r in resource.references if r.argument == argument]
            if lists:
                lines.append(f"{argument} = {self.joined(lists)}")
        lines += self.nested_values(resource)
        lines += self.depends_on(resource.parent, [r.target for r in resource.references if r.argument == "depends_on"])
        if arguments := self.lifecycle(resource):
            lines += ["lifecycle {", *arguments, "}"]
        if resource.provisioner:
            lines.append(r'''provisioner "local-exec" { command = "[ \"$LEDGER_FAIL\" != 'run ${self.label}' ]" }''')
        self.add(resource.parent, 'resource "{}" "{}"'.format(*resource.local().split(".")), *lines)

    def repetition(self, block):
        """The block's `count` or `for_each`, and a template for the tags of an instance."""
        scope = "${var.scope}" if block.parent.parent else ""
        if block.repeat == "count":
            tags = json.dumps([block.tags[i] for i in range(len(block.tags))] or [""])
            return [f"count = {len(block.tags)}"], f"{scope}${{{tags}[count.index]}}"
        if block.repeat == "for_each":
            return [f"for_each = {json.dumps(block.tags)}"], scope + "${each.value}"
        return [], scope + block.tags[None]


def files(configuration, renderer_type):
    """Texts by path, with the module manifest that `init` would write."""
    renderer = renderer_type(configuration)
    for resource in configuration.resources:
        renderer.resource(resource)
    renderer.root_outputs()
    # These add arguments to other calls, so they come before any call is written.
    after = {module: renderer.depends_on(module.parent, module.depends_on) for module in configuration.modules}
    manifest = [{"Key": "", "Source": "", "Dir": "."}]
    for module in configuration.modules:
        source = ("../" if module.parent.parent else "./") + module.directory
        lines, tags = renderer.repetition(module)
        lines += [f"{name} = {value}" for name, value in renderer.arguments[module].items()] + after[module]
        renderer.add(module, 'variable "scope"')
        renderer.add(module.parent, f'module "{module.name}"', f'source = "{source}"', f'scope = "{tags}"', *lines)
        manifest.append({"Key": module.address().replace("module.", ""), "Source": source, "Dir": module.directory})
    texts = {f"{module.directory}/main.tf": "".join([*renderer.blocks[module], *module.refactorings])
             for module in [configuration.root, *configuration.modules]}
    for module in configuration.modules:
        texts[f"{module.directory}/versions.tf"] = required_providers(ledger="ledger")
    texts["versions.tf"] = required_providers(**{ROOT_PROVIDER: "ledger"})
    return {**texts, ".terraform/modules/modules.json": json.dumps({"Modules": manifest})}
