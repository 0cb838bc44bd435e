#!/usr/bin/env python3
"""Hover, completion, navigation, symbols and hints in specifications."""
import random

import cases
from cases import same
from lsp_client import Client, ResponseError, write_files

import specifications
from sampling import few_in_core, is_representative

HEADER = '''package estate

import (
  "strings"
  "example.com/estate/lib"
  "pravo.dev/pravo"
  "pravo.dev/providers/hashicorp/random"
  "pravo.dev/providers/hashicorp/tls"
)
'''
MAIN = HEADER + '''
$random: random.#Provider
$tls:    tls.#Provider

token: pravo.#SecretEnv & {name: "TOKEN"}
key: $random.#Resource.random_password & {
  length: 20
  keepers: password: "hunter2"
}
once: $random.#Ephemeral.random_password & {length: 8}
site: lib.#Site & {provider: $random, words: 2}

_header: "Bearer \\(token.value)"
_both:   strings.Join([_header, key.result], ",")
_size:   key.length

pools: {
  for zone, size in {a: 1, b: 2} let twice = size * 2 {
    (zone): $random.#Resource.random_pet & {length: twice, prefix: zone}
  }
}
if false {
  never: $random.#Resource.random_pet & {prefix: site.pet.id}
}
'''
FILES = {
    "cue.mod/module.cue": 'module: "example.com/estate"\n',
    "lib/site.cue": "package lib\n\n#Site: {\n\tprovider: _\n\twords!: int\n\tnote?: string\n"
                    "\tpet: provider.#Resource.random_pet & {length: words}\n}\n",
    "live/main.cue": MAIN,
    "live/out.cue": 'package estate\n\nimport "pravo.dev/pravo"\n\nname: pravo.#Output & {value: site.pet.id}\n',
}
NAME = "live/main.cue"


def opened(directory):
    write_files(directory, FILES)
    client = Client(directory, allNotes=True)
    client.open(NAME)
    return client


def hover(directory):
    with opened(directory) as client:
        same([d["code"] for d in client.settle()["live/main.cue"]], ["secret-stays-in-state"])
        for where, parts, absent in [
            ("|_header:", ["_header: string", "**ephemeral**: `token` is a `#SecretEnv` (`main.cue:14`)"], "sensitive"),
            ("|_both:", ["**ephemeral**: `token`", "**sensitive**: `key.result`"], "once"),
            ("|_size:", ["_size: int"], "**"),
            ("key.res|ult", ["result: string", "computed, sensitive"], "ephemeral"),
            ("|once:", ["#Ephemeral.random_password", "is an ephemeral resource"], "token"),
            ("|length: 20", ["length: number", "required", "`20`"], "**"),
            ("|keepers", ["{[string]: string}"], "hunter2"),
            ("|password:", ["password: string"], "hunter2"),
            ("strings.J|oin", ["Join(list, string) string"], "**"),
            ("length: |twice", ["twice: int"], "**"),
            ("|prefix: site", ["prefix: string", "optional"], "**"),
            ("prefix: site.|pet", ["#Resource.random_pet"], "**"),
        ]:
            text = client.ask("hover", NAME, where)["contents"]["value"]
            assert all(part in text for part in parts) and absent not in text, (where, text)
        same(client.ask("hover", NAME, '"TO|KEN"'), None)
        # Errors elsewhere do not matter.
        client.replace(NAME, "_size:   key.length", "_size: key.\n_a: absent + (\n_b: [1,")
        assert "`#SecretEnv`" in client.ask("hover", NAME, "|_header:")["contents"]["value"]


def completion(directory):
    with opened(directory) as client:
        def complete(line):
            client.change(NAME, MAIN + line.replace("|", ""))
            found = client.ask("completion", NAME, len(MAIN) + line.index("|"))
            return {item["label"]: item for item in found["items"]}

        for line, offered, withheld in [
            ("a: $random.|", ["#Resource", "#Ephemeral"], ["key"]),
            ("a: $random.#Resource.|\nb: 1\n", ["random_pet", "random_password"], ["tls_private_key"]),
            ("a: $tls.#Data.tls_p| & {}", ["tls_public_key"], ["tls_private_key"]),
            ("a: $random.#Resource.random_pet & {\n\tlength: 1\n\t|\n}\n", ["prefix", "$from"],
             ["length", "id", "$kind"]),
            ("a: $random.#Resource.random_pet & {\n\tpre|", ["prefix"], ["key"]),
            ("a: $tls.#Resource.tls_cert_request & {subject: [{|}]}", ["common_name"], ["dns_names"]),
            ("a: {for x in [] {(x): $random.#Resource.random_pet & {|}}}", ["prefix"], ["id"]),
            ("a: $random.#Resource.random_pet & {$lifecycle: {|}}", ["prevent_destroy"], ["prefix"]),
            ("a: lib.#Site & {provider: $random, |}", ["words", "note"], ["provider"]),
            ("a: pravo.|", ["#Output", "#SecretEnv"], []),
            ("a: pravo.#Env & {|}", ["name", "default"], ["value"]),
            ('a: "x\\(key.|', ["result", "length"], ["$kind"]),
            ("a: strings.ToUpper(site.pet.|", ["id"], ["result"]),
            ("a: pools.|", ["a", "b"], ["key"]),
            ("a: strings.|", ["Join", "MinRunes"], ["len"]),
            ("for k, v in pools {(k): v.|}", ["id"], ["a"]),
            ("a: {let b = 1, c: |}", ["b", "key", "name", "strings", "len", "string"], ["zone"]),
            ("for k, v in po|", ["pools"], []),
        ]:
            items = complete(line)
            assert set(offered) <= set(items) and not set(withheld) & set(items), (line, list(items))
        for line in ['a: "ke|"', "// ke|"]:
            same(complete(line), {})
        items = complete("a: $random.#Resource.random_password & {le|}")
        same(next(iter(items)), "length")
        same([items[name]["textEdit"]["newText"] for name in ("length", "$from")], ["length: $0", "\\$from: $0"])
        same(client.excerpt(NAME, items["length"]["textEdit"]["range"]), "le")
        assert "encoding/json" in [item["label"] for item in client.ask("completion", NAME, '"str|ings"')["items"]]


def marked_labels(directory):
    """The labels in a marked value are data."""
    text = MAIN + """
hidden: pravo.#Output & {sensitive: true, value: {KEY1: "a", inner: {KEY2: "a"}}}
shown: pravo.#Output & {value: {label: "a"}}
_copy: hidden.value
_wrapped: [hidden.value.inner]
"""
    with opened(directory) as client:
        client.change(NAME, text)
        for where in ["|value: {KEY1", "|inner:", "hidden.|value", "|_copy", "|_wrapped", "value.|inner"]:
            assert "KEY" not in str(client.ask("hover", NAME, where)["contents"]), where
        assert "label" in client.ask("hover", NAME, "|value: {label")["contents"]["value"]
        for line, offered in [("a: hidden.value.|", None), ("a: hidden.|", "value"), ("a: _copy.|", None),
                              ("a: _wrapped[0].|", None), ("a: |", "_copy"), ("a: shown.value.|", "label"),
                              ("a: once.|", "result"), ("hidden: value: {KEY3: 1, b: |}", "key")]:
            client.change(NAME, text + line.replace("|", ""))
            items = client.ask("completion", NAME, len(text) + line.index("|"))["items"]
            assert "KEY" not in str(items), line
            assert offered in [item["label"] for item in items] if offered else not items, (line, items)


def signatures(directory):
    with opened(directory) as client:
        for line, label, active in [("strings.Join(", "Join(list, string) string", 0),
                                    ('strings.Join(["a,", "b"], "', "Join(list, string) string", 1),
                                    ("strings.Repeat(a, div(4, ", "div(int, int) int", 1),
                                    ("strings.Repeat(len(a), (1 + ", "Repeat(string, int) string", 1),
                                    ("matchN(1, [", "matchN(count, schemas) constraint", 1)]:
            client.change(NAME, f"{MAIN}a: {line}")
            found = client.ask("signatureHelp", NAME, len(client.texts[NAME]))
            same((found["signatures"][0]["label"], found["activeParameter"]), (label, active))
        same(client.ask("signatureHelp", NAME, "_size"), None)


def navigation(directory):
    with opened(directory) as client:
        def lines(method, name, where, **params):
            return [(client.name(one["uri"]), client.text(client.name(one["uri"])).split("\n")[
                one["range"]["start"]["line"]].split()[0]) for one in client.ask(method, name, where, **params)]

        same(lines("definition", "live/out.cue", "|site.pet"), [(NAME, "site:")])
        same(lines("definition", "live/out.cue", "site.|pet"), [("lib/site.cue", "pet:")])
        same(lines("definition", NAME, "lib.#S|ite"), [("lib/site.cue", "#Site:")])
        same(lines("definition", NAME, "key.|length"), [(NAME, "length:")])
        same(lines("definition", NAME, "length: |twice"), [(NAME, "for")])
        same(lines("definition", NAME, "|strings.Join"), [(NAME, '"strings"')])
        same(lines("references", "lib/site.cue", "|pet:", context={"includeDeclaration": False}),
             [(NAME, "never:"), ("live/out.cue", "name:")])
        same(lines("references", NAME, "|words", context={"includeDeclaration": True}),
             [("lib/site.cue", "words!:"), ("lib/site.cue", "pet:"), (NAME, "site:")])


def symbols(directory):
    with opened(directory) as client:
        client.replace(NAME, "_size:   key.length", "_size: key.(")
        outline = {one["name"]: one for one in client.ask("documentSymbol", NAME)}
        same(list(outline), ["$random", "$tls", "token", "key", "once", "site", "_header", "_both", "pools", "never"])
        same((outline["key"]["detail"], [one["name"] for one in outline["key"]["children"]]),
             ("#Resource.random_password", ["length", "keepers"]))
        same([(one["name"], one["containerName"]) for one in client.request("workspace/symbol", {"query": "PT"})],
             [("pet", "#Site")])


def hints(directory):
    with opened(directory) as client:
        lines = MAIN.split("\n")
        same({lines[hint["position"]["line"]].split(":")[0]: hint["label"]
              for hint in client.ask("inlayHint", NAME, range=client.range(NAME))},
             {"token": "ephemeral", "once": "ephemeral", "_header": "ephemeral", "_both": "ephemeral, sensitive"})


def hints_agree_with_check(directory):
    """In generated specifications, an output has an ephemeral hint if and only if `check` reports a leak into it."""
    verdicts = []
    with Client(directory) as client:
        client.open("main.cue", "")
        for number in range(few_in_core(150)):
            generator = specifications.Generator(random.Random(number))
            value, _ = generator.value("S", 2)
            text = specifications.complete("\n".join([*generator.lines, f"out: pravo.#Output & {{value: {value}}}\n"]))
            client.change("main.cue", text)
            codes = {one["code"] for one in client.settle().get("main.cue", []) if one["severity"] == 1}
            if all("ephemeral" in code or "sensitive" in code for code in codes):
                end = client.range("main.cue", len(text) - 2, len(text) - 2)
                hinted = any("ephemeral" in hint["label"] for hint in client.ask("inlayHint", "main.cue", range=end))
                leaks = any("ephemeral" in code for code in codes)
                # Without the schema of a provider, `check` drops an incomplete value and reports nothing.
                assert hinted == leaks or (hinted and "#Provider" in text), (codes, text)
                verdicts.append(leaks)
    assert not is_representative() or min(verdicts.count(True), verdicts.count(False)) >= 15, verdicts


def half_typed(directory):
    """No query has an internal error on damaged text, and each range lies in its file."""
    rng = random.Random(7)
    pieces = [*'{}[]()".:,&|*\n', "\\(", '"""\n', "for x in ", "if ", "let a = ", "X=", "...", "[_]: ", "_|_",
              "key", "é"]
    with opened(directory) as client:
        for number in range(few_in_core(150)):
            text = MAIN if number % 2 else specifications.specification(0, number).text
            at = rng.randrange(len(text) // 3, len(text))
            rest = rng.choice([at, at, at + 3, text.find("\n", at), len(text)])
            client.change(NAME, text[:at] + "".join(rng.choices(pieces, k=rng.randrange(3))) + text[rest:])
            offsets = [min(offset, len(client.texts[NAME])) for offset in (at, rng.randrange(len(text)))]
            try:
                client.ask("inlayHint", NAME, range=client.range(NAME))
                for symbol in client.ask("documentSymbol", NAME):
                    client.span(NAME, symbol["range"])
                for offset in offsets:
                    for item in client.ask("completion", NAME, offset)["items"][:1]:
                        begin, end = client.span(NAME, item["textEdit"]["range"])
                        assert begin <= offset <= end
                    for method in ("hover", "signatureHelp", "definition", "references"):
                        client.ask(method, NAME, offset)
                client.ask("rename", NAME, offsets[1], newName="other")
            except ResponseError as error:
                assert error.code == -32803, (error, offsets, client.texts[NAME])


if __name__ == "__main__":
    cases.run([hover, completion, marked_labels, signatures, navigation, symbols, hints,
               hints_agree_with_check, half_typed])
