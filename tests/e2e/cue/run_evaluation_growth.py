#!/usr/bin/env python3
"""Recursive disjunctions and groups as inputs need memory in proportion to their size.

An evaluation frees nothing, so its memory counts its work.
"""
import os
import pathlib
import subprocess
import sys

from harness import PRAVOC, expect, main
from spec_directory import Directory

MAX_RATIO = 6  # for 4 times the size; quadratic growth gives 16

RENDER = """package a
#Render: {
    of!: "string" | "number"
    text: of
} | {
    of!: ["list", _]
    let inner = of[1]
    text: "list(\\((#Render & {of: inner}).text))"
} | {
    of!: ["map", _]
    let inner = of[1]
    text: "map(\\((#Render & {of: inner}).text))"
}
"""
ESTATE = """package a
import ("list", "pravo.dev/providers/hashicorp/random")
$random: random.#Provider
_id: $random.#Resource.random_id & {byte_length: 2}
_range: list.Range(0, COUNT, 1)
"""
NETWORKS = 'networks: {for i in _range {"n\\(i)": _id}}\n'


def nested_calls(count, render=RENDER):
    value = '["list", ["map", ' * count + '"string"' + "]]" * count
    return f"{render}x: (#Render & {{of: {value}}}).text\n", "cue export", "list(map(" * count + "string)"


def nested_calls_with_regular_fields(count):
    return nested_calls(count, RENDER.replace("of!", "of"))


def tag_after_child(count):
    value = "{child: " * count + "null" + ', kind: "b"}' * count
    return (f'package a\n#T: null | {{child: #T, kind: "a"}} | {{child: #T, kind: "b"}}\nx: #T & {value}\n',
            "cue export", '"child": null')


def group_as_input(count, constraint="_", networks_first=True):
    services = (f"#Service: {{available: {constraint}, home: string, id: _id & {{keepers: n: available[home].hex}}}}\n"
                "services: {for name, _ in networks {(name): #Service & {available: networks, home: name}}}\n")
    parts = NETWORKS + services if networks_first else services + NETWORKS
    return ESTATE.replace("COUNT", str(count)) + parts, "plan", f"{2 * count} to add"


def later_group_as_struct(count):
    return group_as_input(count, "{...}", False)


def megabytes(path, source, command, part):
    directory = Directory(path)
    directory.write("main.cue", source)
    with (path / "out").open("w") as out:
        process = subprocess.Popen([PRAVOC, *command.split()], cwd=path, env=directory.environment, stdout=out,
                                   stderr=out, stdin=subprocess.DEVNULL)
        _, process.returncode, usage = os.wait4(process.pid, 0)
    expect(f"{path.name} has its value", process.returncode == 0 and part in directory.read("out"),
           directory.read("out")[:1000])
    return usage.ru_maxrss / 1024


def shared_groups(path):
    directory = Directory(path)
    head = ESTATE.replace("COUNT", "2") + NETWORKS
    for source, reason in [("a: {x: b}\nb: {y: a}", "cue-cycle"),
                           ('b: networks\nb: n0: prefix: "x"', "spec-second-name"),
                           ("b: networks\nb: [string]: int", "cue-conflict")]:
        directory.write("main.cue", f"{head}{source}\n")
        directory.says("check", reason, code=1)


def body(scratch):
    for case, size in [(nested_calls, 10), (nested_calls_with_regular_fields, 10), (tag_after_child, 20),
                       (group_as_input, 200), (later_group_as_struct, 200)]:
        small, large = (megabytes(pathlib.Path(scratch, f"{case.__name__}-{n}"), *case(n)) for n in (size, 4 * size))
        print(f"{case.__name__}: {small:.0f} MB, then {large:.0f} MB")
        expect(f"{case.__name__} grows in proportion", large < MAX_RATIO * small, f"{small} MB, then {large} MB")
    shared_groups(pathlib.Path(scratch, "shared"))


if __name__ == "__main__":
    sys.exit(main(body))
