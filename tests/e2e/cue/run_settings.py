#!/usr/bin/env python3
"""What settings do after an edit: dropped elements, ignored and unapplied arguments, and several earlier paths."""
import pathlib
import sys

from advice import last_quoted, offered
from harness import expect, main
from spec_directory import Directory

HEAD = """package estate

import (
    "encoding/json"
    "list"
    "pravo.dev/pravo"
    "pravo.dev/providers/hashicorp/local"
    "pravo.dev/providers/hashicorp/random"
    "pravo.dev/providers/hashicorp/tls"
    "pravo.dev/providers/terraform.io/builtin/terraform"
)

$local: local.#Provider
$random: random.#Provider
$terraform: terraform.#Provider
$tls: tls.#Provider
_data: $terraform.#Resource.terraform_data
_id: $random.#Resource.random_id & {byte_length: 4}
_out: pravo.#Output
_many: list.Range(0, 1200, 1)
file: $local.#Data.local_file & {filename: "keys"}
_keys: json.Unmarshal(file.content)
"""
PROTECTED = "$lifecycle: prevent_destroy: true"


def written(path, source):
    directory = Directory(path)
    directory.write("keys", '["x", "y"]')
    directory.write("main.cue", f"{HEAD}{source}\n".replace("SAFE", PROTECTED))
    return directory


def edited(path, before, after):
    written(path, before).apply()
    return written(path, after)


def dropped_elements(root):
    written(root, "g: {for k in [\"x\", \"y\"] {(k): {a: _id, b: [_id]}}}\ngg: _id").apply()
    element = "{a: _id, b: [_id]}"
    for source, address in (
            (f'g: {{SAFE, for k in ["x"] {{(k): {element}}}}}', "g.y.a"),
            ('g: {for k in ["x"] {(k): {a: _id & {SAFE}, b: [_id]}}}', "g.y.a"),
            ('h: {$from: "g", for k in ["x"] {(k): {SAFE, a: _id, b: [_id]}}}', "g.y.b[0]"),
            ('g: {for k in ["x", "z"] {(k): a: _id & {if k == "x" {SAFE}}}}', "g.y.a"),
            ("g: {[string]: {SAFE, a: _id, b: [_id]}, x: {}}", "g.y.a"),
            ("g: {SAFE, for k in [] {(k): _id}}", "g.x.b[0]"),
            ("g: {SAFE, if false {x: _id}}", "g.x.a"),
            ("g: {for k in [] {(k): a: _id & {SAFE}}}", "g.y.a"),
            ("#G: {SAFE, b: [_id]}\nfor k in [] {g: (k): #G}", "g.x.b[0]"),
            ("g: {for k in [] for l in [] {(k): (l): _id & {SAFE}}}", "g.y.a"),
            ('g: {for k in ["z"] {(k): {for l in ["c"] {(l): _id & {SAFE}}}}}', "g.y.a"),
            ("g: [string]: SAFE", "g.y.a"),
            ("g: x: b: [for k in [] {_id & {SAFE}}]", "g.x.b[0]"),
            ("let kept = _id & {SAFE}\nif false {g: x: a: kept}", "g.x.a"),
            ("#T: {SAFE, a: _id, more?: #T}\nif false {g: x: #T}", "g.x.a"),
            (f'h: {{SAFE, $from: "g", x: {element}}}', "g.y.a"),
            ('h: {$from: ["f", "g"], x: SAFE}', "g.x.a"),
            ("g: {for k in _keys {(k): {SAFE, a: _id}}}", "g.y.b[0]"),
            ('g: x: {SAFE, a: $local.#Data.local_file & {filename: "keys"}, b: [_id]}', "g.x.a@random_id"),
            (f"_g: {{SAFE, x: {element}}}\ng: {{for k, v in _g {{(k): v}}}}", "g.y.a")):
        for command in ("apply -auto-approve", "plan -destroy")[:1 if "@" in address else 2]:
            said = written(root, source).says(command, f"would destroy `{address}`", "main.cue:", code=1)
            expect("a neighbour is not protected", "would destroy `gg`" not in said, said)
    for source in ('g: {[string]: a: _id, x: a: SAFE, z: {}}', 'g: x: a: _id & {SAFE}',
                   'g: x: a: _id\nfor k in ["z"] {(k): _data & {SAFE}}',
                   'g: x: a: _id\nfor k in [] {(k): _data & {SAFE}}', 'g: {x: a: _id, if false {SAFE}}',
                   'g: x: a: _id & {SAFE}\nif false {gg: _id & {keepers: a: g.x.a.hex}}',
                   'g: x: a: _id\nif false {gg: _id & {$lifecycle: prevent_destroy: false}}'):
        written(root, source).says("plan", "4 to destroy")
    written(root, 'for k in ["z"] {(k): _id & {SAFE}}').says("plan", "would destroy `gg`", code=1)
    written(root, "g: {lifecycle: prevent_destroy: true, a: _id}").says("plan", "did you mean `$lifecycle`?")
    written(root, "SAFE\nother: _id").says("plan", "would destroy `gg`", code=1)
    written(root, f"g: {{$lifecycle: prevent_destroy: *true | bool, x: {element}}}\n"
                  "g: y: {$lifecycle: prevent_destroy: false, a: _id}").says("plan", "2 to destroy")
    loop = 'g: {for k in [%s] {(k): {a: _id & {if k == "x" {SAFE}}, b: [_id]}}}\ngg: _id'
    said = written(root, loop % '"x"').says("plan", code=1)
    option = last_quoted(offered(said, "repeat the command with `-allow-destroy={}`"))
    written(root, loop % '"x"').says(f"plan {option}", "2 to destroy")


def switched_off(root):
    for number, (source, on, off) in enumerate((
            ("%s", "g: db: _id & {SAFE}", 'if false {new: _id & {$from: "g.db", SAFE}}'),
            ("#S: {db?: _id & {SAFE}}\ng: #S & {%s}", "db: {}", ""),
            ('_v: {big: db: _id & {SAFE}, small: {}}\ng: _v["%s"]', "big", "small"),
            ('#S: {kind: "big", db: _id & {SAFE}} | {kind: "small"}\ng: #S & {kind: "%s"}', "big", "small"),
            ('g: {for k in [%s"x"] {(k): _id & {$lifecycle: prevent_destroy: k == "db"}}}', '"db", ', ""))):
        path = root / str(number)
        edited(path, source % on, source % off).says("apply -auto-approve", "would destroy `g.db`", code=1)
        # The advice: an apply without changes lifts the protection.
        edited(path, "g: db: _id", source % off).says("plan", "1 to destroy")
    conditional = '_stage: "%s"\nif %s {db: _id & {$lifecycle: prevent_destroy: _stage == "live"}}'
    for stage, words, code in (("dev", "1 to destroy", 0), ("live", "would destroy `db`", 1)):
        directory = edited(root / "stages", conditional % (stage, "true"), conditional % (stage, "false"))
        directory.says("plan", words, code=code)
    for number, setting in enumerate(('$lifecycle: prevent_destroy: _stage == "live"', 'if _stage == "live" {SAFE}')):
        behind = f'_stage: "%s"\nif false {{db: _id & {{{setting}}}}}'
        edited(root / f"behind{number}", "db: _id", behind % "live").says("plan", "would destroy `db`", code=1)
        written(root / f"behind{number}", behind % "dev").says("plan", "1 to destroy")
    template = "_kept: _data & {SAFE}\n"
    written(root / "imported", template + "db: _kept").says("import db abc", "Import successful")
    said = written(root / "imported", template + "new: _kept").says("plan", "would destroy `db`", code=1)
    field = last_quoted(offered(said, "declare it again or move it with `$from`"))
    written(root / "imported", template + f'new: _kept & {{{field}: "db"}}').says("plan", "0 to destroy")
    directory = edited(root / "deleted", "a: _id & {SAFE}\ndb: _id & {SAFE}", "a: _id & {SAFE}")
    directory.says("plan", "[protected-destroy]", code=1)
    directory.write("db.cue", f"@if(db)\n{HEAD.splitlines()[0]}\ndb: _id & {{{PROTECTED}}}\n")
    directory.says("plan -t db -out=saved", "No changes")
    directory.says("apply saved", "0 destroyed")
    directory.says("plan", "would destroy `db`", "db.cue:3", code=1)


def renamed_import(root):
    source = '%s: _data & {$import: "abc"}'
    said = edited(root, source % "old", source % "new").says("apply -auto-approve", "destroys at `old`", code=1)
    field = last_quoted(offered(said, "to keep the object, add `$from` with that address"))
    written(root, source % "new" + f'\nnew: {field}: "old"').says("plan", "0 to destroy")
    written(root, 'new: _data & {$import: "other"}').says("plan", "1 to import", "1 to destroy")


def copied_members(root):
    template = "_g: {SAFE, inner: a: _id}\n#G: {SAFE, n: int, a: _id}\n"
    written(root, "x: a: _id").apply()
    for source in ("x: _g.inner", "x: a: _g.inner.a", "x: {for k, v in _g.inner {(k): v}}", "x: a: (#G & {n: 1}).a",
                   "_h: _g.inner\nx: a: _h.a", "_h: [for v in _g {v}]\nx: _h[0]", "x: a: [for v in _g {v.a}][0]"):
        written(root, template + source).says("plan -destroy", "would destroy `x.a`", code=1)
    for source in ("_g: {SAFE, size: byte_length: 4, b: _id}\nx: a: _id & _g.size", "_g: {SAFE, _a: _id}\nx: a: _g._a"):
        written(root, source).says("plan -destroy", "1 to destroy")
    written(root, "_g: {$depends_on: [z], a: _id}\nx: a: _g.a\nz: _id").says("plan -target=x.a", "1 to add")
    said = written(root, '_g: {$from: "x", a: _id}\ny: a: _g.a').says("plan", "`_g.$from` has no effect")
    setting = last_quoted(offered(said, "put `$from` on the struct or the resource that receives them"))
    written(root, f'_g: a: _id\ny: {{{setting}: "x", a: _g.a}}').says("plan", "0 to add, 0 to change, 0 to destroy")
    ignoring = '_g: {$lifecycle: ignore_changes: ["%s"], a: _id, b: _data}\nx: a: _g.a'
    written(root, ignoring % "input").says("plan", "No changes")
    written(root, ignoring % "inptu").says("plan", "`_g` has no attribute `inptu`", code=1)


def ignored_paths(root):
    source = """key: $tls.#Resource.tls_private_key & {algorithm: "ED25519"}
request: $tls.#Resource.tls_cert_request & {
    private_key_pem: key.private_key_pem, subject: [{common_name: "%s"}], $lifecycle: ignore_changes: ["%s"]
}"""
    written(root, source % ("one", "*")).apply()
    for path in ("*", "all", "subject", "subject[0].common_name"):
        written(root, source % ("two", path)).says("plan", "No changes")
    for path, hint in (("subject.common_name", "`subject[0].common_name`"), ("subject[0].comon_name", "did you mean"),
                       ("private_key_pem.x", "of type string"), ("subject[*]", "write a path")):
        written(root, source % ("two", path)).says("plan", f"no attribute `{path}`", hint, "main.cue:", code=1)


READERS = r"""
a: _data & {input: "TEXT", triggers_replace: len(a.input), $lifecycle: ignore_changes: ["input"]}
g: {$lifecycle: ignore_changes: ["*"], b: _id & {prefix: *"TEXT" | string}}
m: _id & {keepers: {k: "TEXT", fixed: "f"}, $lifecycle: ignore_changes: ["keepers.k"]}
t: {$lifecycle: ignore_changes: ["prefix"], for k in _keys {(k): _id & {prefix: "TEXT"}}}
_g: {$lifecycle: ignore_changes: ["prefix"], c: _id & {prefix: "TEXT"}}
c: _g.c
same: a
#Use: {of: _, text: "\(of.prefix)/x"}
_through: a.input
by: (m.keepers.fixed): _id
if a.input != _|_ {present: _id}
triggered: _id & {$lifecycle: replace_triggered_by: [a.input]}
let values = [a.input, same.input, _through, (#Use & {of: g.b}).text, [for v in g {v.prefix}], m.keepers, c.prefix,
    m["keepers"]["k"], json.Marshal(m.keepers), [for v in m.keepers {v}], t.x.prefix, [for v in t {v.prefix}], g.b,
    {for k, v in g.b if k == "prefix" {(k): v}}]
readers: [for v in values {_data & {input: v}}]
o: _out & {value: "\(a.input)!"}
"""


def ignored_arguments(root):
    directory = edited(root, READERS.replace("TEXT", "old"), READERS.replace("TEXT", "new"))
    directory.says("plan", "No changes")
    ignoring = 'a: _data & {input: %s, $lifecycle: ignore_changes: ["input"]}\n'
    written(root, ignoring % '"k"' + "by: (a.input): _id").says("plan", "[spec-pending-object]", code=1)
    secret = "p: $random.#Resource.random_password & {length: 8}\no: _out & {value: a.input}"
    written(root, ignoring % "p.result" + secret).says("check", "sensitive", code=1)
    written(root, 'g: {a: _data & {input: 1}, if a.input == 1 {$lifecycle: ignore_changes: ["input"]}}').says(
        "plan", "before it is known that its changes are ignored", code=1)


def unapplied_arguments(root):
    source = r"""a: _id & {prefix: "TEXT", keepers: {k: "v"}}
t: {for k in _keys {(k): _data & {input: "TEXT"}}}
direct: _out & {value: a.prefix}
computed: _out & {value: "\(a.prefix)!"}
all: _out & {value: [for v in t {v.input}]}
x: _out & {value: t.x.input}
"""
    directory = edited(root, source.replace("TEXT", "old"), source.replace("TEXT", "new") + """
absent: _id & {prefix: "new"}
unmade: _out & {value: absent.prefix}
applied: _out & {value: a.keepers}""")
    old = {"direct": "old", "computed": "old!", "all": ["old", "old"], "x": "old", "applied": {"k": "v"}}
    for option, expected in (("-refresh-only", old), ("-target=t.x", old | {"x": "new"}),
                             ("-target=t.y", old | {"x": "new", "all": ["new", "new"]})):
        directory.run("apply", "-auto-approve", option)
        outputs = {name: output["value"] for name, output in directory.json("output", "-json").items()}
        expect(f"the outputs after {option}", outputs == expected, outputs)


HISTORIES = [
    ["a: _id", "b: _id", 'c: _id & {$from: ["a", ".b"]}'],
    ["g: a: _id", "h: a: _id", "h: b: _id", 'i: {$from: ["g", "h"], c: _id & {$from: ["h.a", ".b"]}}'],
    ["g: {a: _id, b: _id}", 'i: {$from: ["g", "h"], a: _id}\nout: _id & {$from: "h.b"}'],
    ["#D: a: _id\nx: #D\ny: [#D]", '#D: inner: b: _id & {$from: "..a"}\nx: #D\ny: [#D]'],
    ["g: a: _id", 'h: $from: "g"\nout: _id & {$from: "h.a"}'],
    ["g: [_id]", 'g: a: _id & {$from: ".[0]"}'],
    ["t: {for k in _keys {(k): a: _id}}", 'u: {$from: "t", for k in _keys {(k): c: _id & {$from: [".a", ".b"]}}}'],
]


def earlier_paths(root):
    for number, (*versions, last) in enumerate(HISTORIES):
        for behind, version in enumerate(versions):
            directory = edited(root / f"{number}-{behind}", version, last)
            directory.says("apply -auto-approve", "0 added, 0 changed, 0 destroyed")
            directory.says("plan", "No changes")
    written(root / "both", "g: a: _id\nh: a: _id").apply()
    for source, message in (('c: _id & {$from: ["g.a", "h.a"]}', "colliding-moves"),
                            ('i: {$from: ["g", "h"], a: _id}', "colliding-moves"),
                            ('c: _id & {$from: "..a"}', "not a path"), ("c: _id & {$from: [1]}", "not a path"),
                            ('t: {for k in _keys {(k): _id & {$from: ".x"}}}', "outside its element")):
        written(root / "both", source).says("plan", message, "main.cue:", code=1)


def large_groups(root):
    written(root, "users: [for _ in _many {_id}]\ngrants: [for _ in _many {_id & {$depends_on: [users]}}]").run("check")


def body(directory):
    for part in (dropped_elements, copied_members, ignored_paths, ignored_arguments, unapplied_arguments, earlier_paths,
                 large_groups, switched_off, renamed_import):
        part(pathlib.Path(directory) / part.__name__)


if __name__ == "__main__":
    sys.exit(main(body))
