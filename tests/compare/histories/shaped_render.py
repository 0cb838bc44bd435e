"""Writes a shapes.Configuration, with the variety of expressions and blocks that real modules have."""
import json

import render
from model import index


def dynamic(name, items, *content, labels=None):
    return [f'dynamic "{name}" {{', f"  for_each = {items}", *([f"  labels = [{labels}]"] if labels else []),
            "  content {", *(f"    {line}" for line in content), "  }", "}"]


# By the path of a collection: the lines that give it an object for each of some strings, with that string as `text`.
BLOCKS = {
    "list_block": lambda items: dynamic("list_block", items, "text = list_block.value", 'token_wo = "unrecorded"',
                                        *dynamic("set_block", "[]", "text = set_block.value")),
    "set_block": lambda items: dynamic("set_block", items, "text = set_block.value", 'list_block { chosen = "own" }'),
    # Terraform refuses labels that depend on an unknown collection.
    "map_block.b.list_block": lambda items: dynamic("map_block", '["a", "b"]', 'secret = "hidden"',
                                                    *dynamic("list_block", items, "text = list_block.value"),
                                                    labels="map_block.value"),
    "group_block.list_block": lambda items: ["group_block {", *dynamic("list_block", items, "text = list_block.value"),
                                             "}"],
}
COLLECTIONS = {
    "ledger_object": {},
    "ledger_blocks": {
        **BLOCKS,
        "list_objects": lambda items: dynamic("list_objects", items, "text = list_objects.value"),
        "set_objects": lambda items: dynamic("set_objects", items, "text = set_objects.value", "port = 80"),
    },
    "ledger_tree": {
        **BLOCKS,
        "list_attr": lambda items: [f"list_attr = [for item in {items} : {{ text = item }}]"],
        "set_attr": lambda items: [f'set_attr = [for item in {items} : {{ text = item, secret = "hidden" }}]'],
        "map_attr": lambda items: [f'map_attr = {{ for n, item in {items} : "k${{n}}" => {{ text = item }} }}'],
        "single_attr.set_attr": lambda items: [f"single_attr = {{ set_attr = [for i in {items} : {{ text = i }}] }}"],
        "dynamic_list_block": lambda items: dynamic("dynamic_list_block", items, "text = dynamic_list_block.value",
                                                    "any = range(dynamic_list_block.key)"),
    },
}


def collections_of(configuration, resource):
    """The paths of those that the resource sets. Each holds constant_items() and the ids in `links`."""
    rng = configuration.chooser("layout", resource.uid, resource.layout)
    return [path for path in COLLECTIONS[resource.type] if rng.random() < 0.35]


def constant_items(resource):
    return ["x", "y"][:(resource.setting + resource.layout) % 3]


class Renderer(render.Renderer):
    computes_keys_in_resources = True
    repeats_optional_outputs = True

    def __init__(self, configuration):
        super().__init__(configuration)
        self.for_root_output = False

    def choose(self, options, *place):
        return self.configuration.chooser(*place).choice(options)

    def name(self, target, tag):
        return ("all_" if self.for_root_output else "") + super().name(target, tag)

    def own_ids(self, target, tag):
        local = target.local()
        keys = [key for key, own in target.tags.items() if own == tag]
        if not target.repeat:
            options = [f"[{local}.id]", f"{local}[*].id"]
        elif keys:
            one = f"{local}{index(keys[0])}.id"
            options = [f"[for k, o in {local} : o.id if k == {json.dumps(keys[0])}]",
                       f"length({local}) > 0 ? [{one}] : []", f"compact([try({one}, null)])",
                       *([] if target.off else [f"[{one}]"])]
        elif target.repeat == "count":
            options = [f"[for o in {local} : o.id]", f"{local}[*].id",
                       f"[for i in range(length({local})) : {local}[i].id]"]
        else:
            options = [f"[for o in {local} : o.id]", f"values({local})[*].id",
                       f"[for k in keys({local}) : {local}[k].id]"]
        return self.choose(options, "ids", self.name(target, tag))

    def child_ids(self, child, name, value):
        note = ", note = optional(string)" if self.repeats_optional_outputs or not child.repeat else ""
        typed, read = self.choose([(None, ""), ("list(string)", ""),
                                   (f"object({{ ids = list(string){note} }})", ".ids")],
                                  "type", child.directory, name)
        self.add(child, f'output "{name}"', f"value = {{ ids = {value} }}" if read else f"value = {value}",
                 *([f"type = {typed}"] if typed else []))
        local, output, keys = child.local(), name + read, json.dumps(list(child.tags))
        options = ["concat(" + ", ".join(f"{local}{index(key)}.{output}" for key in child.tags) + ")"]
        if child.repeat:
            options.append(f"(length({keys}) > 0 ? {options[0]} : [])")
        if child.repeat and (self.computes_keys_in_resources or self.for_root_output):
            options += [f"flatten([for k in {keys} : {local}[k].{output}])",
                        f'flatten([for k in concat({keys}, [-1]) : {local}[k].{output} if tostring(k) != "-1"])']
        # These depend on all outputs of the module, so in a resource they could close a cycle.
        if child.repeat and self.for_root_output:
            instances = local if child.repeat == "count" else f"values({local})"
            options += [f"flatten([for m in {local} : m.{output}])", f"flatten({instances}[*].{output})",
                        f"flatten([for k, m in {local} : {local}[k].{output}[*]])"]
        return self.choose(options, "read", child.directory, name)

    def repetition(self, block):
        lines, tags = super().repetition(block)
        if not getattr(block, "off", None) or not block.parent.parent:
            return lines, tags
        off = json.dumps(sorted(tag.lstrip("/") for tag in block.off))
        on = f'length(setintersection(split("/", var.scope), {off})) == 0'
        if block.repeat == "count":
            return [f"count = {on} ? {len(block.tags)} : 0"], tags
        return [f"for_each = {{ for k, tag in {json.dumps(block.tags)} : k => tag if {on} }}"], tags

    def nested_values(self, resource):
        if resource.type == "ledger_object":
            return []
        links = [self.ids(resource.parent, r.target, r.tag) for r in resource.references if r.argument == "links"]
        items = f"sort(concat({', '.join([json.dumps(constant_items(resource)), *links])}))"
        lines = [f"single_block {{ pinned = {resource.generation} }}"]
        for path in collections_of(self.configuration, resource):
            lines += COLLECTIONS[resource.type][path](items)
        return lines

    def root_outputs(self):
        self.for_root_output = True
        for resource in outputs_of(self.configuration):
            self.add(self.configuration.root, f'output "{resource.uid}"',
                     f"value = sort({self.ids(self.configuration.root, resource)})")
        self.for_root_output = False


class TerraformRenderer(Renderer):
    """Avoids what Terraform cannot run."""

    # In Terraform, `module.m[k].out` depends on the whole module, and would often close a cycle.
    computes_keys_in_resources = False
    # Terraform 1.15.5 crashes in some plans and applies if the output type of a module with `count` or `for_each`
    # has an optional attribute.
    repeats_optional_outputs = False


def outputs_of(configuration):
    """The resources whose sorted ids are a root output."""
    return [r for r in configuration.resources if configuration.chooser("output", r.uid).random() < 0.5]
