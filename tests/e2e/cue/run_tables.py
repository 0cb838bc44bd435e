#!/usr/bin/env python3
# ctest-labels: core services
# ctest-timeout: 600
"""One object for each element of a data source or of remote outputs."""
import json
import pathlib
import random
import sys

from harness import expect, main
from sampling import sample
from spec_directory import Directory

HEAD = r"""package estate

import (
    "encoding/json"
    "strings"
    "pravo.dev/pravo"
    loc "pravo.dev/providers/hashicorp/local"
    rnd "pravo.dev/providers/hashicorp/random"
)

$local: loc.#Provider
$random: rnd.#Provider
_file: $local.#Resource.local_file & {_name: string, filename: "out/\(strings.Replace(_name, "/", "_", -1))"}
_unused: [json.Marshal(1), pravo.#Output]
"""
PENDING = 'source: $local.#Data.local_file & {filename: "items.json"}\n_items: json.Unmarshal(source.content)\n'
LABELS = ["a", "b", "south-1", "Up", "_x", "1", "ü", 'q"', "a.b", "[*]", "x/y"]
# Each declares `NAME`, whose members all have an `id`. FILE(text) is a file that is named after that text and holds it.
PRODUCERS = [
    r'NAME: {for k, v in _items {(k): FILE("NAME\(k)\(v.n)")}}',
    r'NAME: {for k, v in _items if v.on {"x-\(k)": FILE("NAME\(k)")}}',
    r'NAME: {for k, v in _items {if v.on {(k): FILE("NAME\(k)")}}}',
    r'NAME: {for k, v in _items for i, kid in v.kids {"\(k)-\(kid)": FILE("NAME\(k)\(i)")}}',
    r'NAME: {for k, v in _items {for kid in v.kids {"\(k)-\(kid)": FILE("NAME\(k)\(kid)")}}}',
    r'NAME: {for tier in ["l", "r"] for k, v in _items {"\(tier)\(k)": FILE("NAME\(tier)\(k)")}}',
    r'NAME: {for k, v in _items {"l\(k)": FILE("NAMEl\(k)"), "r\(k)": FILE("NAMEr\(k)\(v.n)")}}',
    r'NAME: {first: FILE("NAMEfirst"), for k, v in _items {(k): FILE("NAME\(k)")}, last: FILE("NAMElast")}',
    r'NAME: [for k, v in _items {FILE("NAME\(k)")}]',
    r'NAME: [FILE("NAMEfirst"), for k, v in _items if !v.on {FILE("NAME\(k)")}]',
    r'NAME: {[L=string]: FILE("NAME\(L)"), for k, v in _items {(k): {}}}',
    r'NAME: {for k, v in _items {(k): {one: FILE("NAME\(k)"), two: FILE("NAME\(one.id)"), id: two.id}}}',
    r'NAME: {for k, v in _items {(k): {one: FILE("NAME\(k)"), if v.on {two: FILE("NAME\(one.id)")}, id: one.id}}}',
    r'#NAME: {_in: _, for k, v in _in {(k): FILE("NAME\(k)")}}, NAME: #NAME & {_in: _items}',
    r'_NAME: {for k, v in _items {(k): FILE("NAME\(k)")}} & {}, NAME: _NAME',
    r'NAME: {if len(_items) > 2 {many: FILE("NAMEmany")}, always: FILE("NAMEalways")}',
]
# The same, from the members of `FROM`.
CONSUMERS = [
    r'NAME: {for k, s in FROM {"\(k)": FILE("NAME\(s.id)")}}',
    r'NAME: [for s in FROM {FILE("NAME\(s.id)")}]',
    r'NAME: {for k, _ in FROM {"\(k)": FILE("NAME\(FROM[k].id)\(len(FROM))")}}',
    r'NAME: {for k, s in FROM {"\(k)": #NAME & {in: s}}}, #NAME: {in: {id: string, ...}, id: f.id, '
    r'f: FILE("NAME\(in.id)")}',
    r'NAME: {for k, s in FROM {"\(k)": FILE("NAME\(s.id)\(len([for t in FROM if t.id < s.id {t}]))")}}',
    r'NAME: {for k, s in FROM {"\(k)": FILE("NAME\(k)") & {$depends_on: [s]}}}',
    r'NAME: {one: FILE("NAME\(len([for s in FROM {s.id}]))") & {$depends_on: [FROM]}}',
    r'NAME: FROM',
    r'NAMEgroup: {input: FROM, all: {for k, s in input {"\(k)": FILE("NAME\(s.id)")}}}, NAME: NAMEgroup.all',
]


def with_files(text):
    while (start := text.find("FILE(")) >= 0:
        depth, end = 1, start + len("FILE(")
        while depth:
            depth += {"(": 1, ")": -1}.get(text[end], 0)
            end += 1
        text = f"{text[:start]}(_file & {{_name: {text[start + 5:end - 1]}, content: _name}}){text[end:]}"
    return text


def random_items(rng):
    return {label: {"n": rng.randrange(3), "on": rng.random() < 0.6, "kids": rng.sample("pqr", rng.randrange(3))}
            for label in rng.sample(LABELS, rng.randrange(5))}


def random_program(rng, seed):
    lines = [PRODUCERS[seed % len(PRODUCERS)].replace("NAME", "g0")]
    for n in range(1, 4):
        template = CONSUMERS[(seed + n * (seed // len(CONSUMERS) + 1)) % len(CONSUMERS)]
        lines.append(template.replace("NAME", f"g{n}").replace("FROM", f"g{rng.randrange(n)}"))
    lines += [f'o{n}: pravo.#Output & {{value: [for k, s in g{n} {{"\\(k)=\\(s.id)"}}]}}' for n in range(4)]
    return with_files("\n".join(lines)) + "\n"


def outcome(directory):
    addresses = sorted(set(directory.run("state", "list").stdout.splitlines()) - {"source"})
    files = {file.name: file.read_text() for file in directory.path.glob("out/*")}
    return addresses, files, {name: sorted(one["value"]) for name, one in directory.json("output", "-json").items()}


def as_constants(root, seed):
    """The oracle is the same program with the elements written out."""
    rng = random.Random(seed)
    program = random_program(rng, seed)
    pending, constant = Directory(root / f"pending-{seed}"), Directory(root / f"constant-{seed}")
    pending.write("main.cue", HEAD + PENDING + program)
    for items in (random_items(rng), random_items(rng)):
        pending.write("items.json", json.dumps(items))
        constant.write("main.cue", f"{HEAD}_items: {json.dumps(items)}\n{program}")
        expected = constant.changes()
        expect(f"{seed}: the plan for {items}\n{program}", pending.changes() == expected, (pending.changes(), expected))
        for directory in (pending, constant):
            directory.run("apply", "saved")
        # A file can be replaced by one of the same name at another address, in either order.
        for directory in (pending, constant):
            directory.apply()
        expect(f"{seed}: the result\n{program}", outcome(pending) == outcome(constant),
               (outcome(pending), outcome(constant)))
    constant.write({"main.cue": HEAD + PENDING + program, "items.json": json.dumps(items)})
    expect(f"{seed}: a data source takes over from constants", constant.changes() == {}, program)
    pending.run("destroy", "-auto-approve")
    expect(f"{seed}: nothing is left", outcome(pending)[:2] == ([], {}), outcome(pending))


def estate(root, name, body, items=("a", "b")):
    directory = Directory(root / name)
    directory.write({"main.cue": HEAD + PENDING + with_files(body) + "\n", "items.json": json.dumps(list(items))})
    return directory


IDS = "ids: {for k in _items {(k): $random.#Resource.random_id & {byte_length: 4, %s}}}\n"


def single_instances(root):
    directory = estate(root, "single", IDS % "" + r'uses: {for k, s in ids {(k): FILE("\(k)\(s.hex)")}}')
    expect("-target", directory.changes("-target=ids.a") == {"ids.a": "create"}, "")
    expect("-exclude", directory.changes("-exclude=ids.a") == {"ids.b": "create"}, "")
    directory.says("plan -exclude=ids.c", "exclude-unmatched", "`ids.a`", code=1)
    directory.run("import", "ids.b", "AAAAAA")
    directory.apply()
    expect("an import", (directory.path / "out/b00000000").exists(), "no file")
    expect("-replace", directory.changes("-replace=ids.a") == dict.fromkeys(["ids.a", "uses.a"], "delete+create"), "")
    for excluded in ("source", "ids", "ids.a", "uses.a"):
        changes = directory.changes(f"-exclude={excluded}")
        expect(f"nothing is taken for an orphan without {excluded}", changes == {}, changes)
    directory.says("why -replace=ids.a uses.a", "`hex` of `ids.a` is known only after apply")
    directory.says("plan -incremental")
    directory.says("plan -incremental", "No changes", "planned 5 of 5")
    directory.write("items.json", '["b"]')
    printed = directory.apply().stdout
    expect("what uses an object goes before it",
           printed.index("uses.a: Destruction complete") < printed.index("ids.a: Destroying"), printed)


def single_elements(root):
    """Selecting an element that is a group leaves the other elements alone, as with constants."""
    group = r'g: {for k in _items {(k): {one: FILE(k), two: FILE("\(one.id)"), three: FILE("3\(k)") & %s}}}'
    group %= "{$depends_on: [two]}"
    pending, constant = estate(root, "pending", group, "abc"), Directory(root / "constant")
    constant.write("main.cue", f'{HEAD}_items: ["a", "b", "c"]\n{with_files(group)}\n')
    for selections in (["-target=g.b", "-exclude=g.b"],
                       ["-destroy -target=g.b", "-destroy -target=g.b.one", "-destroy -exclude=g.b.two"]):
        for selection in selections:
            found, expected = (one.changes(*selection.split()) for one in (pending, constant))
            expect(selection, found == expected != {}, (found, expected))
        for directory in (pending, constant):
            directory.apply()
    pending.write("items.json", '["a"]')
    printed = pending.apply().stdout
    for key in "bc":
        expect("an element is destroyed in order",
               printed.index(f"g.{key}.two: Destruction complete") < printed.index(f"g.{key}.one: Destroying"), printed)


def settings(root):
    directory = estate(root, "settings", IDS % "$lifecycle: prevent_destroy: true")
    directory.apply()
    directory.says("destroy -auto-approve", "prevent-destroy", "`ids.a`", code=1)
    directory.write("items.json", '["b"]')
    directory.says("plan", "prevent-destroy", "`ids.a`", code=1)
    estate(root, "settings", IDS.replace("ids: {", 'moved: {$from: "ids", ') % "")
    directory.says("apply -auto-approve", "ids.a (random_id) has moved to moved.a", "planned 3 of 3",
                   "0 added, 0 changed, 0 destroyed")
    estate(root, "settings", 'moved: {for k in _items {(k): FILE(k)}}')
    expect("another type", directory.changes() == {"moved.a": "create", "moved.b": "create",
                                                   "moved.a@random_id": "delete", "moved.b@random_id": "delete"}, "")
    for trigger in ("s", "s.hex", "s.byte_length, ids[k].hex"):
        uses = "uses: {for k, s in ids {(k): FILE(k) & {$lifecycle: replace_triggered_by: [%s]}}}" % trigger
        directory = estate(root, "triggers", IDS % "" + uses)
        directory.apply()
        expect(f"the trigger {trigger}", set(directory.changes("-replace=ids.a")) == {"ids.a", "uses.a"}, "")


def remote_outputs(root):
    other = Directory(root / "other")
    other.write("main.cue", HEAD + 'zones: pravo.#Output & {value: {north: 1, south: 2}}\n')
    other.apply()
    directory = Directory(root / "reader")
    directory.write("main.cue", HEAD + with_files(r"""
net: pravo.#RemoteOutputs & {state: path: "../other/pravo.state"}
for zone, n in net.outputs.zones {(zone): FILE("\(n)")}
"""))
    expect("objects at the top", directory.changes() == {"north": "create", "south": "create"}, directory.changes())


def marks(root):
    """An attribute takes no mark from the others of its object."""
    body = ("ids: {for k in _items {(k): $random.#Resource.random_password & {length: 12}}}\n"
            "o: pravo.#Output & {value: [for s in ids {s.%s}]}")
    estate(root, "marks", body % "length").says("apply -auto-approve", "12")
    estate(root, "marks", body % "result").says("check -strict", "sensitive-in-output", code=1)
    secret = ('hidden: $local.#Data.local_sensitive_file & {filename: "items.json"}\n'
              "ids: {for k in json.Unmarshal(hidden.content) {(k): FILE(k)}}")
    for command in ("check", "plan"):
        text = estate(root, "keys", secret, ["Zq81secret"]).says(command, "sensitive", "ids[*]", code=1)
        expect("a sensitive key is not shown", "Zq81secret" not in text and "for_each" not in text, text)


REFUSED = [
    ('g: {for k in _items {(k): FILE(k)}}', ["a", "a"], "the label `a` occurs twice"),
    ('g: {a: FILE("x"), for k in _items {(k): FILE(k)}}', ["a"], "the label `a` occurs twice"),
    ('g: {for k in _items {(k): FILE(k)}}\ng: b: $lifecycle: prevent_destroy: true', ["a"], "declares no resource"),
    ('g: {for k in _items {(k): {one: FILE(k), two: FILE(g.a.one.id)}}}', ["a", "b"], "cycle"),
    ('g: {for k in _items {(k): {one: FILE(k), two: FILE("2\\(k)") & {$depends_on: [g.a.one]}}}}', ["a"], "cycle"),
    ('g: {for k in _items {(k): FILE("x")}}', [1], "a label must be a string"),
    ('g: {for k in _items {(k): FILE(k)}}\nh: FILE(g.c.filename)', ["a"], "no element `c`"),
    ('g: {for k in _items {(k): FILE(k)}}\nh: FILE(g.a.idd)', ["a"], "undefined field `idd`"),
    ('g: {for k in _items {(k): FILE(k) & {contents: 1}}}', ["a"], "cue-field-not-allowed"),
    ('g: {for k in _items {(k): {f: FILE(k), n: len(k) & >5}}}', ["a"], "does not satisfy `>5`"),
    ('g: {for k in _items {(k): {for j in _items {(j): FILE(k)}}}}', ["a"], "more than one label"),
    ('g: {for k in _items {(k): pravo.#Output & {value: k}}}', ["a"], "only resources and data sources"),
    ('g: {for k in _items {(k): FILE(k) & {$from: "x"}}}', ["a"], "cannot have `$from`"),
    ('g: {for k in _items {(k): FILE(k) & {$import: "x"}}}', ["a"], "pravoc import"),
    ('g: {for k in _items {same: FILE(k)}}', ["a"], "spec-pending-object"),
    ('f: FILE("x")\ng: {for k in strings.Split(f.id, "") {(k): FILE(k)}}', [], "-allow-deferral"),
    ('g: {in: *_items | _, t: {for k in in {(k): FILE(k)}}}\nh: g & {t: {for k in _items {"x\\(k)": FILE(k)}}}', ["a"],
     "spec-second-name"),
    ('g: {for k in _items {(k): FILE(k) & {$depends_on: [h]}}}\nh: FILE("h") & {$depends_on: [g]}', ["a"], "cycle"),
    ('f: FILE("x")\nlate: $local.#Data.local_file & {filename: f.filename}\ng: {(late.content): FILE("y")}', [],
     "known only after apply"),
]


def refused(root):
    for number, (body, items, message) in enumerate(REFUSED):
        directory = estate(root, f"refused-{number}", body, items)
        text = directory.says("apply -auto-approve", message, "main.cue:", code=1)
        expect(f"{body} changes nothing", not (directory.path / "out").exists() and "for_each" not in text, text)


def body(directory):
    root = pathlib.Path(directory)
    for part in (single_instances, single_elements, settings, remote_outputs, marks, refused):
        part(root)
    # A seed chooses its producer in turn, so each part has them all.
    for seed in range(int(sys.argv[1])) if sys.argv[1:] else sample(2 * len(PRODUCERS), few=len(PRODUCERS)):
        as_constants(root, seed)


if __name__ == "__main__":
    sys.exit(main(body))
