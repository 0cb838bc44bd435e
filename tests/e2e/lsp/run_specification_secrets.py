#!/usr/bin/env python3
"""Two specifications that differ only in the letters of a literal secret have the same hovers, and show other values.

    run_specification_secrets.py [SEED [COUNT]]
"""
import pathlib
import random
import re
import sys

from harness import expect, main
from lsp_client import Client, write_files
from sampling import few_in_core
from specifications import complete

NAME = "main.cue"
SECRETS = ["canary-finch", "condor-heron"]
PARTS = 'strings.Split($, "-")'
DECODED = r'json.Unmarshal("{\"k\": \"\(hex.Encode($))\", \"n\(hex.Encode($))\": 1}")'
# Declarations, and a string that they compute from the string `$`. `@` makes their names unique.
ROUTES = [
    ("_v@: hex.Encode($)", "_v@"),
    ("let V@ = hex.Encode($)", "V@"),
    ('_v@: *"default" | string\n_v@: hex.Encode($)', "_v@"),
    ("#D@: {given: string, made: [hex.Encode(given)]}", "(#D@ & {given: $}).made[0]"),
    ("_v@: [string]: {p: hex.Encode($)}\n_v@: one: {}", "_v@.one.p"),
    ('_v@: {hot: hex.Encode($), cold: "c"}\n_w@: _v@', "_w@.hot"),
    ("_v@: X={a: hex.Encode($), b: X.a}", "_v@.b"),
    ("_v@: *{k: hex.Encode($)} | null", "_v@.k"),
    (f"_v@: [for p in {PARTS} {{p}}]", "_v@[0]"),
    (f"_v@: [for p in {PARTS} let q = p {{n: q}}]", "_v@[0].n"),
    (f"_v@: {PARTS}\n_w@: _v@[0:1]", "_w@[0]"),
    (f"_v@: *{PARTS} | []", "_v@[0]"),
    (f"_v@: {{{PARTS}}}", "_v@[0]"),
    (f'_v@: list.Concat([{PARTS}, ["x"]])', "_v@[0]"),
    (f"_v@: {DECODED}", "_v@.k"),
    (f"_v@: *{DECODED} | null", "_v@.k"),
    (f"_v@: close({DECODED})", "_v@.k"),
    (f"_v@: {{{DECODED}, more: 1}}", "_v@.k"),
    (f"_v@: {{if true {{{DECODED}}}}}", "_v@.k"),
    (f"_v@: {{let D = {DECODED}, D}}", "_v@.k"),
    (f"_v@: {DECODED}\n_w@: {{_v@, more: 1}}", "_w@.k"),
    (f"_v@: {{inner: {DECODED}}}\n_w@: _v@ & {{}}", "_w@.inner.k"),
    (f"_v@: [for _ in [1] {{{DECODED}}}]", "_v@[0].k"),
    (f"_v@: {{for k, v in {DECODED} {{(k): v}}}}", "_v@.k"),
    (f"_v@: [for k, _ in {DECODED} {{k}}]", "_v@[1]"),
    (f"_v@: {{for p in {PARTS} {{(p): n: 1}}}}\n_w@: [for k, _ in _v@ {{k}}]", "_w@[0]"),
    ("_v@: {(hex.Encode($)): 1}\n_w@: _v@", "json.Marshal(_w@)"),
    (r'_v@: {"x\(hex.Encode($))": {}, [K=string]: n: K}', "[for v in _v@ {v.n}][0]"),
    ("_v@: {($): 1}\n_w@: {for k, _ in _v@ {n: hex.Encode(k)}}", "_w@.n"),
    ('_v@: {a: hex.Encode($), b: "b"}\n_w@: {for k, v in _v@ {(v): n: k}}', "json.Marshal(_w@)"),
    (f"_v@: {{{PARTS}[0:1]}}", "_v@[0]"),
    (f"_v@: {{list.Sort({PARTS}, list.Ascending)}}", "_v@[0]"),
    (f"_v@: {{or([{DECODED}]), more: 1}}", "_v@.k"),
    (f"_v@: {{and([for p in {PARTS} {{(p): p}}]), more: 1}}", "json.Marshal(_v@)"),
    (f"_v@: {{n: {{or({PARTS}[0:1])}}}}", "_v@.n"),
    (f"_v@: {{[string]: {DECODED}, one: _}}", "_v@.one.k"),
    ('_v@: {regexp.FindNamedSubmatch("(?P<k>..?)", $), more: 1}', "_v@.k"),
    ("_v@: [for n in strings.Runes($) {n + 1}]", r'"\(_v@[0])"'),
    ("_v@: {_h: hex.Encode($), _h}", "_v@"),
    ("_v@: {let H = hex.Encode($), H}", "_v@"),
    ("_v@: {if true {hex.Encode($)}}", "_v@"),
    ("_v@: {#in: string, hex.Encode(#in)}\n_w@: _v@ & {_, #in: $}", "_w@"),
    ("#F@: {in: string, out: hex.Encode(in)}\n_v@: [for p in [$] {(#F@ & {in: p}).out}]", "_v@[0]"),
    (r'_v@: {a: "\(c)\(b)", b: hex.Encode($), c: "c", (a): 1}', "json.Marshal(_v@)"),
    (r'for p in ["a", hex.Encode($)] {"o@\(p)": pravo.#Output & {value: 1, sensitive: true}}', "$"),
]


def hovers(client, routes, source, value):
    """What each word shows."""
    lines = ["always: pravo.#Output & {value: 1}", f'{source}: "{value}"']
    for number, (declarations, result) in enumerate(routes):
        lines.append(f"{declarations}\n_r@: {result}".replace("@", str(number)).replace("$", source))
        source = f"_r{number}"
    text = complete("\n".join([*lines, f"_end: len({source}) > 0", '_other: "shown"', ""]))
    client.change(NAME, text)
    client.save(NAME)
    client.settle()
    answers = [(word[0], client.ask("hover", NAME, word.start())) for word in re.finditer(r"\w+", text)]
    return text, [(word, answer["contents"]["value"]) for word, answer in answers if answer]


def test(directory):
    seed, count = ([int(word) for word in sys.argv[1:]] + [1, few_in_core(10)][len(sys.argv) - 1:])
    rng = random.Random(seed)
    write_files(pathlib.Path(directory), {NAME: ""})
    with Client(directory) as client:
        client.open(NAME)
        for routes in [[route] for route in ROUTES] + [rng.choices(ROUTES, k=2) for _ in range(count)]:
            (text, first), (_, second) = (hovers(client, routes, "_password", secret) for secret in SECRETS)
            expect("no hover depends on the secret", first == second, (text, sorted(set(first) - set(second))))
            expect("an unrelated value is shown", '"shown"' in dict(first)["_other"], text)
            text, plain = hovers(client, routes, "_name", "a-b")
            expect("a plain value is shown", "`true`" in dict(plain)["_end"], (text, plain))


if __name__ == "__main__":
    raise SystemExit(main(test))
