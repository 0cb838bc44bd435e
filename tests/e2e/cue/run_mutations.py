#!/usr/bin/env python3
# ctest-labels: core services
# ctest-timeout: 600
"""Changing or adding any one field of a generated specification changes a plan, or is an error."""
import copy
import pathlib
import random
import re
import sys

from harness import expect, main
from sampling import sample
from spec_directory import Directory

HEAD = """package estate

import (
    loc "pravo.dev/providers/hashicorp/local"
    rnd "pravo.dev/providers/hashicorp/random"
)

$local: loc.#Provider
$random: rnd.#Provider
_probe: *"1" | string @tag(probe)
_open: _
_text: string
_map: {[string]: string}
awaited: $random.#Resource.random_pet
awaited_too: $random.#Resource.random_pet
trigger: $random.#Resource.random_pet
trigger_too: $random.#Resource.random_pet
"""
KEEPERS = {"keepers": "{probe: _probe}"}
# The required arguments, and two values other than the default for each argument. Many are optional and computed.
TYPES = {
    "$random.#Resource.random_string": ({"length": "12"} | KEEPERS, {
        "length": ("13", "14"), "min_upper": ("1", "2"), "min_numeric": ("1", "2"), "special": ("false", '"no"'),
        "override_special": ('"!"', '"?"')}),
    "$random.#Resource.random_pet": (KEEPERS, {
        "length": ("3", "4"), "separator": ('"_"', '"."'), "prefix": ('"p"', '"q"')}),
    "$local.#Resource.local_file": ({"filename": '"file"', "content": "_probe"}, {
        "file_permission": ('"0600"', '"0640"'), "directory_permission": ('"0700"', '"0750"')}),
}
# The first value is also used in the specification that is mutated.
SETTINGS = {
    "$depends_on": ("[awaited]", "[awaited_too]"),
    "$lifecycle: create_before_destroy": ("true", "false"),
    "$lifecycle: ignore_changes": ('["all"]', "[]"),
    "$lifecycle: replace_triggered_by": ("[trigger]", "[trigger_too]"),
}
NOT_CONCRETE = ["_open", "_text", "_map", "SELF", "_open | _text", "{x: _}.x"]
UNKNOWN = {"$protect": "true", "$lifecyle: prevent_destroy": "true", "$lifecycle: prevent_destory": "true",
           "$import": "1", "$depends": "[awaited]", "$version": '"1"'}


class Node:
    """A resource if it has a type, else a group, which may be an instance of a closed definition."""

    def __init__(self, rng, depth, taken):
        self.type = rng.choice(list(TYPES)) if depth == 2 or rng.random() < 0.3 * depth else None
        self.closed = rng.random() < 0.5
        self.fields = {name: values[0] for name, values in SETTINGS.items() if name not in taken and rng.random() < 0.2}
        self.children = []
        if self.type:
            required, optional = TYPES[self.type]
            self.fields |= {name: values[0] for name, values in optional.items() if rng.random() < 0.4} | required
        else:
            self.children = [Node(rng, depth + 1, taken | set(self.fields)) for _ in range(rng.randint(1, 2))]

    def walk(self, path="top", outer=()):
        yield path, self, outer
        for n, child in enumerate(self.children):
            yield from child.walk(f"{path}.m{n}", (*outer, self))

    def text(self, path):
        own = [f"{name}: {value.replace('SELF', name)}" for name, value in self.fields.items()]
        if self.type:
            return f"{self.type} & {{{', '.join(own)}}}".replace('"file"', f'"{path}"')
        members = ", ".join(f"m{n}: {child.text(f'{path}.m{n}')}" for n, child in enumerate(self.children))
        if self.closed:
            return f"{{#Closed: {{{members}}}}}.#Closed & close({{m0: _, m1?: _}}) & {{{', '.join(own)}}}"
        return f"{{{', '.join([*own, members])}}}"


def mutations(top):
    for path, node, outer in top.walk():
        related = {name for other in (*outer, *(inner for _, inner, _ in node.walk())) for name in other.fields}
        for name, values in SETTINGS.items():
            if name in node.fields or name not in related:
                yield path, name, values[name in node.fields]
            # With the schema's `[...string]` it is an empty list, as in `cue`.
            if not (node.type and name.endswith("ignore_changes")):
                yield path, name, "_open"
        yield path, "$lifecycle: prevent_destroy", "true"
        yield path, "$from", f'"{path.replace("top", "old")}"'
        yield from ((path, name, value) for name, value in UNKNOWN.items())
        for name, values in TYPES[node.type][1].items() if node.type else ():
            yield from ((path, name, value) for value in (values[1], *NOT_CONCRETE))
            yield path, name + "s", values[0]


def plans(directory, source, addresses):
    """Generates what each of several plans says. Between them, they show every setting."""
    directory.write("main.cue", source)
    for arguments in (["plan", "-state=empty"], ["plan", "-t", "probe=2"], ["plan", "-replace=trigger"], ["graph"],
                      ["plan", *(f"-replace={address}" for address in addresses)]):
        done = directory.run(*arguments, code=None)
        expect(f"{arguments} ends normally\n{source}", done.returncode in (0, 1), done)
        lines = [line for line in done.stdout.splitlines() if "Refreshing" not in line]
        warnings = sorted(set(re.findall(r"\[[a-z-]+\]$", done.stderr, re.M)))
        yield done.returncode, warnings, re.sub(r"main\.cue:\d+", "", "\n".join(lines))


def mutate(root, seed, count):
    rng = random.Random(seed)
    top = Node(rng, 0, set())
    addresses = [path for path, node, _ in top.walk() if node.type]
    directory = Directory(root / str(seed))
    directory.write("main.cue", f"{HEAD}top: {top.text('top')}\nold: {top.text('old')}\n")
    directory.apply()
    source = f"{HEAD}top: {top.text('top')}\n"
    expected = list(plans(directory, source, addresses))
    expect(f"{seed}: the plans succeed\n{source}", not any(code for code, *_ in expected), expected)
    expect(f"{seed}: the plans are repeatable", list(plans(directory, source, addresses)) == expected, source)
    every = list(mutations(top))
    for path, name, value in rng.sample(every, min(count, len(every))):
        mutant = copy.deepcopy(top)
        next(node for place, node, _ in mutant.walk() if place == path).fields[name] = value
        changed = f"{HEAD}top: {mutant.text('top')}\n"
        differs = (found != known for found, known in zip(plans(directory, changed, addresses), expected))
        expect(f"{seed}: `{name}: {value}` at {path} has an effect", any(differs), changed)


def body(directory):
    for seed in range(int(sys.argv[1])) if sys.argv[1:] else sample(10, parts=3):
        mutate(pathlib.Path(directory), seed, 60)


if __name__ == "__main__":
    sys.exit(main(body))
