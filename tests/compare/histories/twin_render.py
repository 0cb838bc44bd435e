"""Writes one step of twin_edits in each language."""
import json

import cue_render
import model
import render
from cue_render import struct
from twin_edits import ARGUMENTS, group_paths, identity, paths

HEAD = """package estate

import (
    "list"
    "strings"
    "pravo.dev/pravo"
    "pravo.dev/providers/acme/ledger"
)

$ledger: ledger.#Provider
#Joined: {ids: [...string], text: strings.Join(list.SortStrings(ids), " ")}
_output: pravo.#Output
_object: $ledger.#Resource.ledger_object & {
    label: string
    if _imports[label] != _|_ {$import: _imports[label]}
}
"""


def published(configuration):
    """The references that read an argument, by the name of their output."""
    return {f"{r.target.uid}_{r.tag}": r for user in configuration.resources for r in user.references
            if r.tag in ARGUMENTS}


class TerraformRenderer(render.Renderer):
    def __init__(self, configuration, protected):
        super().__init__(configuration)
        self.protected = protected

    def own_ids(self, target, tag):
        if tag not in ARGUMENTS:
            return super().own_ids(target, tag)
        return f"[for o in {target.local() if target.repeat else f'[{target.local()}]'} : tostring(o.{tag})]"

    def lifecycle(self, resource):
        blocks = [resource, *resource.ancestors()]
        ignored = [name for block in blocks for name in self.configuration.ignored.get(identity(block), [])]
        return [*super().lifecycle(resource), f"prevent_destroy = {json.dumps(self.protected in blocks)}",
                "ignore_changes = " + ("all" if "*" in ignored else f"[{', '.join(ignored)}]")]

    def root_outputs(self):
        root = self.configuration.root
        for name, read in published(self.configuration).items():
            self.add(root, f'output "{name}"', f'value = join(" ", sort({self.ids(root, read.target, read.tag)}))')


def terraform_files(step, moves):
    files = render.files(step.configuration, lambda configuration: TerraformRenderer(configuration, step.protected))
    return files | {"moved.tf": "".join(f"moved {{\n  from = {old}\n  to = {new}\n}}\n" for old, new in moves)}


def scope(module, target):
    """A reference stays in its instance of the innermost module around both ends."""
    return next(outer for outer in [module, *module.ancestors()] if outer in target.ancestors())


def joined(module, references):
    elements = []
    for reference in references:
        target, tag, within = reference.target, reference.tag, scope(module, reference.target)
        attribute = tag if tag in ARGUMENTS else "id"
        if target.repeat and tag not in target.tags.values():
            elements += [rf'for o in {path} {{"\(o.{attribute})"}}' for path in group_paths(target, within).values()]
        else:
            elements += [rf'"\({path}.{attribute})"' for tags, path in paths(target, within).items()
                         if not target.repeat or tags.endswith(tag)]
    return f"(#Joined & {{ids: [{', '.join(elements)}]}}).text"


def tags_of(block):
    return "".join(rf"\(tag_{outer.name})" for outer in reversed([block, *block.ancestors()][:-1]))


def earlier(origins, tags):
    written = {key: [text for _, text in pairs] if len(pairs) > 1 else pairs[0][1] for key, pairs in origins.items()}
    return [f'for tags, from in {json.dumps(written)} if tags == "{tags}" {{$from: from}}'] if written else []


def block_lines(step, block):
    configuration = step.configuration
    lines = earlier(configuration.origins.get(identity(block), {}), tags_of(block))
    outer = earlier(configuration.group_origins.get(identity(block), {}), tags_of(block.parent))
    outer += ["$lifecycle: prevent_destroy: true"] * (block is step.protected)
    if ignored := configuration.ignored.get(identity(block)):
        (outer if block.repeat == "for_each" else lines).append(f"$lifecycle: ignore_changes: {json.dumps(ignored)}")
    if isinstance(block, model.Module):
        awaited, template = block.depends_on, ""
        lines += members(step, block)
    else:
        awaited, template = [r.target for r in block.references if r.argument == "depends_on"], "_object & "
        lines += [f'label: "{block.uid}:{tags_of(block)}"', *(f"{name}: {getattr(block, name)}" for name in ARGUMENTS)]
        lines += ["$lifecycle: create_before_destroy: true"] * block.create_before_destroy
        for argument in ("links", "parents"):
            if references := [r for r in block.references if r.argument == argument]:
                lines.append(f"{argument}: {joined(block.parent, references)}")
    if named := [path for other in awaited for path in group_paths(other, scope(block.parent, other)).values()]:
        lines.append(f"$depends_on: [{', '.join(named)}]")
    return [cue_render.field(block, template + struct(lines)), *([f"{block.name}: {struct(outer)}"] if outer else [])]


def members(step, parent):
    blocks = step.configuration.resources + step.configuration.modules
    return [line for block in blocks if block.parent is parent for line in block_lines(step, block)]


def specification_files(step):
    lines = [f"_imports: {json.dumps({found['label']: found['id'] for found in step.imports})}",
             *members(step, step.configuration.root),
             *(f"{name}: _output & {{value: {joined(step.configuration.root, [read])}}}"
               for name, read in published(step.configuration).items())]
    return {"main.cue": HEAD + "".join(f"{line}\n" for line in lines)}
