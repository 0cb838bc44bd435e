"""Writes a step of a cue_model.Configuration as a specification."""
import json
import zlib

HEAD = """package estate

import (
    "list"
    "strings"
    "pravo.dev/providers/acme/ledger"
    "pravo.dev/providers/hashicorp/safe"
)

$ledger: ledger.#Provider
$safe: safe.#Provider
#Joined: {ids: [...string], text: strings.Join(list.SortStrings(ids), " ")}
_object: $ledger.#Resource.ledger_object & {
    label: string
    if _moves[label] != _|_ {$from: _moves[label]}
    if _imports[label] != _|_ {$import: _imports[label]}
}
"""


def ids(reference):
    """Elements of a list."""
    target = reference.target
    if target.repeat and not target.retyped and reference.tag not in target.tags.values():
        return [f"for o in {path} {{o.id}}" for path in target.paths()]
    return [f"{address}.id" for address in target.selected(reference.tag)]


def resource_text(resource):
    tags = "".join(rf"\(tag_{block.name})" for block in reversed([resource, *resource.ancestors()[:-1]]))
    lines = [f'label: "{resource.uid}:{tags}"']
    if resource.create_before_destroy:
        lines.append("$lifecycle: create_before_destroy: true")
    if resource.retyped:
        # These get no `$from`, and an apply refuses to delete an object whose id another address has too.
        lines[0] = f'label: "{zlib.crc32(repr(list(resource.instances())).encode())}:{tags}"'
        return f"$safe.#Resource.safe_item & {struct(lines)}"
    lines += [f"generation: {resource.generation}", f"setting: {resource.setting}"]
    for argument in ("links", "parents"):
        if references := [reference for reference in resource.references if reference.argument == argument]:
            elements = ", ".join(element for reference in references for element in ids(reference))
            lines.append(f"{argument}: (#Joined & {{ids: [{elements}]}}).text")
    if awaited := [path for other in resource.awaited() for path in other.paths()]:
        lines.append(f"$depends_on: [{', '.join(awaited)}]")
    return f"_object & {struct(lines)}"


def struct(lines):
    return "{\n" + "".join(f"    {line}\n" for text in lines for line in text.splitlines()) + "}"


def field(block, value):
    """The instances of a block. `value` can use the tag of each."""
    tag = f"tag_{block.name}"
    if block.repeat == "count":
        return f"{block.name}: [for {tag} in {json.dumps([block.tags[i] for i in sorted(block.tags)])} {{{value}}}]"
    if block.repeat == "for_each":
        return f"{block.name}: {{for key, {tag} in {json.dumps(block.tags)} {{(key): {value}}}}}"
    return f"{block.name}: " + value.replace(rf"\({tag})", block.tags[None])


def fields(configuration, parent):
    return ([field(r, resource_text(r)) for r in configuration.resources if r.parent is parent]
            + [field(m, struct(fields(configuration, m))) for m in configuration.modules if m.parent is parent])


def files(step):
    imports = {found["label"]: found["id"] for found in step.imports}
    lines = [f"_moves: {json.dumps(step.moves())}", f"_imports: {json.dumps(imports)}",
             *fields(step.configuration, step.configuration.root)]
    return {"main.cue": HEAD + "".join(f"{line}\n" for line in lines)}
