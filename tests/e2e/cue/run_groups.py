#!/usr/bin/env python3
"""`$lifecycle`, `$depends_on` and `$from` on groups, and `replace_triggered_by`."""
import pathlib
import sys

from harness import expect, main
from spec_directory import Directory

HEAD = """package estate

import rnd "pravo.dev/providers/hashicorp/random"

$random: rnd.#Provider
_id: $random.#Resource.random_id & {byte_length: 4}
_pet: $random.#Resource.random_pet
#App: {size: *2 | int, name: _pet & {length: size}, keys: [_id, _id]}
"""
APP = ["app.keys[0]", "app.keys[1]", "app.name"]


def written(root, name, source):
    directory = Directory(root / name)
    directory.write("main.cue", f"{HEAD}{source}\n")
    return directory


def lifecycle(root):
    protected = "$lifecycle: prevent_destroy: true"
    for number, source in enumerate((
            f"app: #App & {{{protected}}}", f"{protected}\napp: #App", f"outer: {{{protected}, app: #App}}",
            f"#Safe: {{#App, {protected}}}\napp: #Safe", f"app: {{[string]: _id, a: _, {protected}}}",
            f"app: {{{protected}, a: _id & {{$lifecycle: prevent_destroy: *false | bool}}}}",
            f"app: {{{protected}, a: _id}}\nall: [for x in app {{x.hex}}]\nsame: app")):
        directory = written(root, f"protected-{number}", source)
        directory.apply()
        directory.says("destroy -auto-approve", "prevent-destroy", code=1)
    written(root, "app", "app: #App").apply()
    directory = written(root, "app", "app: #App & {size: 3, $lifecycle: create_before_destroy: true}")
    expect("create_before_destroy", directory.changes() == {"app.name": "create+delete"}, directory.changes())
    written(root, "app", 'app: #App & {size: 3, $lifecycle: ignore_changes: ["length"]}')
    expect("ignore_changes", directory.changes() == {}, directory.changes())


def depends_on(root):
    directory = written(root, "order", "app: #App & {$depends_on: [base]}\nbase: {$depends_on: [z], a: _id}\nz: _id")
    printed = directory.apply().stdout
    for first, second in [("z", "base.a"), *(("base.a", address) for address in APP)]:
        expect(f"{second} waits", printed.index(f"{first}: Creation complete") < printed.index(f"{second}: Creating"),
               printed)


def moves(root):
    steps = [
        ("app: #App", APP),
        ('web: #App & {$from: "app"}', [address.replace("app", "web") for address in APP]),
        ('web: inner: #App & {$from: "web"}', [address.replace("app", "web.inner") for address in APP]),
        ('site: {$from: "web", main: #App & {$from: "site.inner"}}', [a.replace("app", "site.main") for a in APP]),
        ('app: {$from: "site.main", keys: [_id, _id], pet: _pet & {length: 2, $from: "app.name"}}',
         [*APP[:2], "app.pet"]),
        ('site: {$from: "app", keys: [_id, _id], pet: _pet & {length: 2, $from: "app.name"}}',
         ["site.keys[0]", "site.keys[1]", "site.pet"]),
        ('site: keys: [_id, _id]\nother: {$from: "site", pet: _pet & {length: 2}}',
         ["other.pet", "site.keys[0]", "site.keys[1]"]),
    ]
    for number, (source, addresses) in enumerate(steps):
        directory = written(root, "moves", source)
        for expected in (0 if number else 3, 0):
            directory.says("apply -auto-approve", f"{expected} added, 0 changed, 0 destroyed")
        listed = directory.run("state", "list").stdout.split()
        expect(f"{source} has {addresses}", listed == addresses, listed)
    written(root, "moves", 'site: keys: [_id, _id]\ncopy: {$from: "site", keys: [_id, _id]}')
    directory.says("plan", "moved-instance-declared", code=1)


def triggers(root):
    source = """a: _pet & {length: %d, separator: "-"}
g: {b: _id, c: _id}
_through: a.length
#Use: {on: _, id: _id & {$lifecycle: replace_triggered_by: [on]}}
whole: _id & {$lifecycle: replace_triggered_by: [a]}
computed: _id & {$lifecycle: replace_triggered_by: [a.id]}
configured: _id & {$lifecycle: replace_triggered_by: [_through]}
unchanged: _id & {$lifecycle: replace_triggered_by: [a.separator]}
input: #Use & {on: a.length}
group: {$lifecycle: replace_triggered_by: [g], one: _id}
"""
    written(root, "triggers", source % 2).apply()
    directory = written(root, "triggers", source % 2)
    expect("nothing triggers", directory.changes() == {}, directory.changes())
    expect("a group", set(directory.changes("-replace=g.c")) == {"g.c", "group.one"}, "")
    written(root, "triggers", source % 3)
    expect("a resource and its attributes",
           set(directory.changes()) == {"a", "whole", "computed", "configured", "input.id"}, directory.changes())


REFUSED = [
    ("app: #App & {$lifecyle: prevent_destroy: true}", "not allowed"),
    ("g: {a: _id, $lifecyle: prevent_destroy: true}", "did you mean `$lifecycle`?"),
    ("g: {a: _id, $lifecycle: prevent_destory: true}", "did you mean `prevent_destroy`?"),
    ('g: {a: _id, $lifecycle: prevent_destroy: "true"}', "must be of type `bool`"),
    ("g: {a: _id, $lifecycle: true}", "must be of type `struct`"),
    ("g: {a: _id, $lifecycle: prevent_destroy: bool}", "not concrete"),
    ("g: {a: _id, $depend_on: [b]}\nb: _id", "did you mean `$depends_on`?"),
    ('g: {a: _id, $import: "x"}', "has no setting `$import`"),
    ('$version: "1"', "has no setting `$version`"),
    ('$from: "x"\na: _id', "cannot have `$from`"),
    ('g: {a: _id, $from: "a..b"}', "not a path"),
    ("g: {a: _id, $depends_on: b}\nb: _id", "must be of type `list`"),
    ('g: {a: _id, $depends_on: ["b"]}', "can only depend on"),
    ("g: {a: _id, $depends_on: [_id]}", "can only depend on"),
    ("g: {a: _id, b: _id, $depends_on: [a]}", "reference-cycle"),
    ('g: {a: _id, $lifecycle: ignore_changes: ["prefx"]}', "no attribute `prefx`"),
    ('g: {a: _id, if b.hex == "" {$lifecycle: prevent_destroy: true}}\nb: _id', "must be known before the run"),
    ("g: {$lifecycle: prevent_destroy: true, a: _id & {$lifecycle: prevent_destroy: false}}", "a group around it"),
    ("g: {a: _id}\nh: g & {$lifecycle: prevent_destroy: true}", "declares no resource"),
    ('a: _id & {keepers: k: "v"}\nb: _id & {$lifecycle: replace_triggered_by: ["a"]}', "can only be replaced by"),
    ('a: _id\nb: _id & {$lifecycle: replace_triggered_by: ["x\\(a.hex)"]}', "can only be replaced by"),
]


def refused(root):
    for number, (source, message) in enumerate(REFUSED):
        for command in ("check", "apply -auto-approve"):
            written(root, f"refused-{number}", source).says(command, message, "main.cue:", code=1)
    written(root, "data", '_doc: {$schema: "s", $from: "f"}\ndoc: _doc\n'
                          'a: _id & {keepers: {for k, v in doc {(k): v}}}').says("plan", '$from:', "$schema:")


def without_objects(root):
    protected = "$lifecycle: prevent_destroy: true"
    for source, warns in ((f"app: #App\napb: {protected}", True), (f"app: #App\napb: {{size: 3, {protected}}}", True),
                          ('app: #App\napb: $from: "old"', True), ("app: #App\napb: $lifecyle: {}", True),
                          (f"app: {{{protected}, if false {{a: _id}}}}", False),
                          (f"app: {{{protected}, all: {{for k in [] {{(k): _id}}}}}}", False),
                          (f"safe: {protected}\na: _id & safe", False), (f"safe: {protected}\napp: #App & safe", False),
                          (f"safe: {protected}\na: _id & {{$lifecycle: safe.$lifecycle}}", False)):
        text = written(root, "stray", source).says("plan")
        expect(f"{source} warns: {warns}", ("[spec-no-effect]" in text) == warns, text)


def body(directory):
    for part in (lifecycle, depends_on, moves, triggers, refused, without_objects):
        part(pathlib.Path(directory))


if __name__ == "__main__":
    sys.exit(main(body))
