#!/usr/bin/env python3
# ctest-timeout: 900
"""`pravoc cue`: its options, its errors with their positions, and its limits."""
import json
import pathlib
import sys

from harness import expect, main
from spec_directory import Directory

VALUES = [
    ("#S: {port: *80 | int, name!: string}\nx: #S & {name: \"a\"}", {"port": 80, "name": "a"}),
    ("_t: [N=string]: {name: N}\n_t: a: {}\nx: _t", {"a": {"name": "a"}}),
    ("#L: {v: int, next?: #L}\nx: #L & {v: 1, next: v: 2}", {"v": 1, "next": {"v": 2}}),
    ("x: {a: b + 100, b: a - 100, a: 200}", {"a": 200, "b": 100}),
    ("x: {if b {c: 1}, if a {b: true}, a: true, b: *false | bool}", {"a": True, "b": True, "c": 1}),
    ("x: (*1 | 2 | 3) & (2 | *3) & (2 | 3)", 3),
    ("x: 0.1 + 0.2 == 0.3", True),
    ("x: 12345678901234567890123 * 10", 123456789012345678901230),
    ("_c: {c: 1, if true {z: 1}, a: 3}\nx: [for k, _ in _c {k}]", ["c", "z", "a"]),
    ('import "encoding/json"\n#A: {z: 1, y?: 2, k: 1}\nx: json.Marshal(#A & {y: 2})', '{"z":1,"y":2,"k":1}'),
    ('import "list"\nx: list.Sort([{n: 2}, {n: 1}], {x: _, y: _, less: x.n < y.n})', [{"n": 1}, {"n": 2}]),
    ('x: "a" & matchN(1, [int, string])', "a"),
]
# The source, the diagnostic, and what its text must hold.
ERRORS = [
    ("a: 1\nb: a\nb: >5\n", "cue-conflict", "`1` does not satisfy `>5`", "a.cue:2:4", "a.cue:3:4"),
    ('x: "c"\nx: "a" | "b"\n', "cue-conflict", "matches no term", "a.cue:1:4", "a.cue:2:4"),
    ("#A: {colour?: string}\nx: #A & {color: \"red\"}\n", "cue-field-not-allowed", "mean `colour`?", "a.cue:2:"),
    ("a: {name: 1}\nb: a.nmae\n", "cue-undefined-field", "did you mean `name`?"),
    ('import "strings"\nb: strings.ToUper("a")\n', "cue-undefined-field", "did you mean `ToUpper`?"),
    ('a: "x" + 1\n', "cue-invalid-operation", "`string` and `int`"),
    ("a: b + 1\nb: a - 1\n", "cue-cycle", "depends on itself"),
    ("#L: {next: #L}\n", "cue-cycle", "structural cycle"),
    ("_f: {n: int, out: (_f & {\"n\": n + 1}).out}\nx: (_f & {n: 0}).out\n", "cue-cycle", "nested more than"),
    ("team: string\n", "cue-incomplete", "`team`", "a.cue:1:7"),
    ("#A: {name!: string}\nx: #A\n", "cue-incomplete", "`x.name`", "required"),
    ("x: " + " & ".join(f"({{a{i}: 1}} | {{b{i}: 1}})" for i in range(40)), "cue-limit", "too many combinations"),
    ('import "list"\n_r: list.Range(0, 1000, 1)\nx: [for a in _r for b in _r for c in _r {a}]\n',
     "cue-limit", "results"),
    ("_a0: {x: 1}\n" + "".join(f"_a{i + 1}: [_a{i}, _a{i}]\n" for i in range(60)), "cue-limit", "memory"),
    ('import "tool/exec"\nx: exec.Run\n', "cue-import", "tool/exec"),
]


def values(directory):
    for source, value in VALUES:
        directory.write("a.cue", source + "\n")
        answer = directory.run("cue", "export", "-e", "x", "a.cue")
        expect(f"{source} is {value}", answer.returncode == 0 and json.loads(answer.stdout) == value, answer)
    directory.write("a.cue", "".join(f"a{i}: a{i + 1} + 1\n" for i in range(20000)) + "a20000: 0\n")
    directory.says("cue export -e a0 a.cue", "20000")
    directory.write("a.cue", "package p\n_x: {y: 1}\n")
    directory.write("b.cue", "package p\n_x\n")
    directory.says("cue export -e y", "1")


def errors(directory):
    for source, *parts in ERRORS:
        directory.write("a.cue", source)
        directory.says("cue export a.cue", *parts, code=1)


def options(directory):
    directory.write("a.cue", 'package p\nstage: *"test" | string @tag(stage)\nsize: int\nnames: ["a", stage]\n')
    directory.says("cue export -e names --out yaml -t stage=live", "- a\n- live\n")
    directory.says("cue export -e stage -e len(names) .", '"test"\n2\n')
    directory.says("cue eval", 'stage: "test"\nsize:  int\nnames: ["a", "test"]\n')
    directory.says("cue eval -c", "cue-incomplete", code=1)
    directory.says("cue vet", "cue-incomplete", code=1)
    directory.run("cue", "vet", "-c=false")
    directory.says("cue export -e nothing", "nothing", code=1)
    directory.says("cue export --out toml", "toml", code=1)
    directory.write("good.json", '{"size": 1}')
    directory.write("bad.yaml", "size: large\n")
    directory.run("cue", "vet", "a.cue", "good.json")
    directory.says("cue vet a.cue good.json bad.yaml", "cue-conflict", "bad.yaml", code=1)


def body(directory):
    for part in (values, errors, options):
        part(Directory(pathlib.Path(directory) / part.__name__))


if __name__ == "__main__":
    sys.exit(main(body))
