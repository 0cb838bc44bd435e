"""Generates specifications in which secrets flow to sinks. A seed and a number determine each.

In a template, $S, $N, $B, $L and $O stand for a string, a number, a bool, a list of strings and a struct, and @ for a
number that makes its names unique.
"""
import dataclasses
import enum
import json
import random
import re

import canaries

import pending_programs

EPHEMERAL = ["text", "word", "other word", "key", "field", "result", "private"]
SENSITIVE = ["file"]
SECRET_NUMBER = "7391846205"
IMPORTS = {**pending_programs.IMPORTS, "hex": "encoding/hex", "yaml": "encoding/yaml", "regexp": "regexp",
           "time": "time", "pravo": "pravo.dev/pravo", "safe": "pravo.dev/providers/hashicorp/safe",
           "local": "pravo.dev/providers/hashicorp/local"}
# Each is declared if the specification uses its name. A declaration may use later ones.
DECLARATIONS = {
    "token": 'pravo.#SecretEnv & {name: "TEXT"}',
    "pin": 'pravo.#SecretEnv & {name: "NUMBER"}',
    "words": 'pravo.#SecretEnv & {name: "WORDS"}',
    "document": 'pravo.#SecretEnv & {name: "DOCUMENT"}',
    "region": 'pravo.#Env & {name: "FLOW_REGION", default: "blue"}',
    "alias": "opened",
    "opened": "safes.#Ephemeral.safe_secret",
    "guarded": 'files.#Data.local_sensitive_file & {filename: "../sensitive"}',
    "_item": "safes.#Resource.safe_item",
    "safes": "safe.#Provider",
    "files": "local.#Provider",
}


class Taint(enum.IntEnum):
    """Whether a value depends on an ephemeral one."""
    NO = 0
    MAYBE = 1
    YES = 2


SECRETS = {
    "S": ["token.value", "token.value", "opened.value", "opened.fields.password", "opened.list[1]"],
    "N": ["strconv.Atoi(pin.value)", "len(opened.value)"],
    "B": ['(token.value == "blue")', '(opened.value =~ "^blue")', "(json.Unmarshal(document.value).port != _|_)"],
    "L": ['strings.Split(words.value, ",")', "opened.list"],
    "O": ["json.Unmarshal(document.value)", "opened.fields"],
}
OTHERS = {
    "S": ["region.value", '"plain"', "guarded.content", "guarded.content"],
    "N": ["len(region.value)", "1"],
    "B": ['(region.value == "blue")', "false"],
    "L": ['strings.Split(region.value, "u")', "[guarded.content]"],
    "O": ["{a: region.value}", '{(guarded.content): "v"}'],
}
# Strings that depend on their operand, so `check` must follow them.
CARRIERS = [
    r'"<\($S)>"', "strings.ToUpper($S)", "base64.Encode(null, $S)", "hex.Encode($S)", "json.Marshal($O)",
    "yaml.Marshal($L)", 'strings.Join($L, "-")', r'"\($N)"', r'"\($B)"', '[if $B {"yes"}, "no"][0]',
    '{v: *"no" | string, if $B {v: "yes"}}.v', '["even", "odd"][mod(len($S), 2)]', '[for k, _ in {($S): 1} {k}][0]',
    r'"\(len([for _ in $L {0}]))"', '(*"default" | string) & $S', '[if {blue: 1}[$S] != _|_ {"yes"}, "no"][0]',
    '[if ($S & "blue") != _|_ {"yes"}, "no"][0]', '({k: $B} & ({k: true, v: "yes"} | {k: false, v: "no"})).v',
    r'"\({if $B {x: 1}}.x != _|_)"', '{[K=string]: K, ($S): _}["blue"]',
]
# (declarations, the string that they pass on, the most that is known of its taint)
DETOURS = [
    ("v@: $S", "v@", Taint.YES),
    ("_v@: $S", "_v@", Taint.YES),
    ("let V@ = $S", "V@", Taint.YES),
    ('v@: *"default" | string\nv@: $S', "v@", Taint.YES),
    ("#D@: {given: string, made: [given]}", "(#D@ & {given: $S}).made[0]", Taint.YES),
    ("v@: [string]: {p: $S}\nv@: one: {}", "v@.one.p", Taint.YES),
    ('v@: {hot: $S, cold: "c"}\nw@: v@', "w@.hot", Taint.YES),
    ('v@: {hot: $S, cold: "c"}', "v@.cold", Taint.NO),
    ('v@: ["c", $S]', "v@[0]", Taint.NO),
    ('v@: {cold: "c", if $B {hot: 1}}', "v@.cold", Taint.MAYBE),
    ('v@: {blue: *"c" | string, ($S): "c"}', "v@.blue", Taint.MAYBE),
    ('v@: {cold: "c"} & {[string]: string, ($S): "c"}', r'"\(len(v@))"', Taint.MAYBE),
    ('v@: "blue" & $S', "v@", Taint.MAYBE),
    ("r@: _item & {secret_wo: $S}", "r@.secret_wo", Taint.MAYBE),
    ("r@: _item & {secret_wo: $S}\nn@: r@", "n@.secret_wo", Taint.MAYBE),
    ("r@: _item & {entry: [{key_wo: $S}]}", "r@.entry[0].key_wo", Taint.MAYBE),
    ('r@: _item & {if $B {secret_wo: "x"}}', r'"\(r@.secret_wo != _|_)"', Taint.MAYBE),
    ("r@: _item & {secret_wo: $S}", "json.Marshal(r@)", Taint.MAYBE),
    ("r@: _item & {secret_wo: $S}", 'json.Marshal([for k, v in r@ if k == "secret_wo" {v}])', Taint.MAYBE),
    ("r@: _item & {secret_wo: $S}", "r@.id", Taint.NO),
    ('r@: _item & {secret_wo: $S, label: "l"}', "r@.label", Taint.NO),
    ("p@: safe.#Provider & {password: $S}", "p@.password", Taint.MAYBE),
    ("p@: safe.#Provider & {password: $S}\nr@: p@.#Resource.safe_item", "r@.id", Taint.NO),
    ("#U@: {given!: _, made: given.secret_wo}\nr@: _item & {secret_wo: $S}\nu@: #U@ & {given: r@}", "u@.made",
     Taint.MAYBE),
]
# Everything that is read from an ephemeral resource is ephemeral.
OPENINGS = [("e@: safes.#Ephemeral.safe_secret & {name: $S}", "e@.name"),
            ("e@: safes.#Ephemeral.safe_secret & {name: $S}\nn@: e@", "n@.value")]
RECORDED = [
    "r@: _item & {label: $S}", "r@: _item & {tags: t: $S}", 'r@: _item & {tags: ($S): "v"}',
    'r@: _item & {if $B {label: "on"}}', 'r@: _item & {label: *"off" | string, if $B {label: "on"}}',
    "r@: _item & {secret_wo_version: $N}", "r@: _item & {entry: [for x in $L {name: x}]}",
    'r@: _item & {entry: [if $B {name: "n"}]}', "r@: _item & {secret_wo: $S, label: secret_wo}",
    'r@: _item & {entry: [for x in $L {name: "n", key_wo: x}]}',
    "r@: _item & {entry: [{key_wo: $S, name: key_wo}]}", "d@: safes.#Data.safe_lookup & {query: $S}",
    "o@: pravo.#Output & {value: $S}", "o@: pravo.#Output & {value: $O, sensitive: true}",
    "o@: pravo.#Output & {value: [$L, $N], sensitive: true}", "o@: pravo.#Output & {value: {if $B {on: 1}}}",
    "f@: files.#Function.direxists & {args: [$S]}\no@: pravo.#Output & {value: f@.result, sensitive: true}",
]
# `check` may accept or refuse these. If it accepts one, the runs must not differ.
DOUBTFUL = [
    "r@: _item & {entry: [for x in $L {key_wo: x}]}", 'r@: _item & {entry: [if $B {key_wo: "k"}]}',
    'r@: _item & {label: "l", if $B {secret_wo: "x"}}', "r@: _item & {secret_wo: $S}\no@: pravo.#Output & {value: r@}",
    'r@: _item & ({secret_wo: "blue", label: "b"} | {secret_wo: !="blue", label: "o"}) & {secret_wo: $S}',
    'r@: _item & {secret_wo: $S, if secret_wo == "blue" {label: "b"}}',
]
ALLOWED = [
    "r@: _item & {secret_wo: $S, secret_wo_version: 1}", 'r@: _item & {entry: [{name: "n", key_wo: $S}]}',
    "p@: safe.#Provider & {password: $S, options: ($S): $S}\nr@: p@.#Resource.safe_item",
    "e@: safes.#Ephemeral.safe_secret & {name: $S}\nr@: _item & {secret_wo: e@.value}", "v@: $O",
]
# These fail in most runs, and their messages could quote a value.
FAILING = [
    '$S & =~"^never"', '$S & "other"', '$S & ("a" | "b")', "$S & strings.MaxRunes(2)", "$N & <0", '"x" & =~$S',
    "strconv.Atoi($S)", "json.Unmarshal($S)", 'yaml.Unmarshal("[" + $S)', 'time.Parse("2006", $S)',
    'regexp.Find("(" + $S, "x")', "{a: 1}[$S]", "[1][$N]", "$L[99]", "$O.missing", "$O & {[string]: bool}",
    "$O & close({})", "$L & [...int]", '$L & [..."x"]', '{for x in [1, 2] {($S): x}}', "$O & {a: 1}", "div($N, 0)",
    "strings.Repeat($S, -1)", 'hex.Decode($S)', "{for k, v in $O {(k): v & null}}", "$L & list.MaxItems(0)",
]


@dataclasses.dataclass
class Specification:
    text: str
    recorded: Taint  # of what reaches a sink that is recorded
    has_secret: bool
    assignments: list  # two environments that differ only in ephemeral values


class Generator:
    def __init__(self, rng):
        self.rng = rng
        self.lines = []
        self.serial = 0
        self.secret_share = rng.choice([0.5, 0.8, 1])

    def fill(self, template, depth):
        """The text, and the highest taint of its operands."""
        self.serial += 1
        first, *rest = template.replace("@", str(self.serial)).split("$")
        operands = [self.value(part[0], depth) for part in rest]
        text = first + "".join(f"({operand}){part[1:]}" for (operand, _), part in zip(operands, rest))
        return text, max((taint for _, taint in operands), default=Taint.NO)

    def detour(self, declarations, result, depth):
        text, taint = self.fill(f"{declarations}\n{result}", depth)
        *lines, result = text.split("\n")
        self.lines += lines
        return result, taint

    def value(self, kind, depth):
        rng = self.rng
        if depth <= 0 or rng.random() < 0.15:
            if rng.random() >= self.secret_share:
                return rng.choice(OTHERS[kind]), Taint.NO
            return rng.choice(SECRETS[kind]).replace("opened", rng.choice(["opened", "alias"])), Taint.YES
        choice = rng.random()
        if kind != "S" or choice < 0.25:
            expression = pending_programs.expression(rng, kind, 1)
            text, taint = self.fill(re.sub(r"\b_([snlo])\b", lambda leaf: "$" + leaf[1].upper(), expression), depth - 1)
            return text, min(taint, Taint.MAYBE)
        if choice < 0.55:
            return self.fill(rng.choice(CARRIERS), depth - 1)
        if choice < 0.6:
            return self.detour(*rng.choice(OPENINGS), depth - 1)[0], Taint.YES
        declarations, result, most = rng.choice(DETOURS)
        text, taint = self.detour(declarations, result, depth - 1)
        return text, min(taint, most)

    def sink(self):
        """Declares one, and returns the taint of what it records."""
        sinks, most = self.rng.choices([(RECORDED, Taint.YES), (DOUBTFUL, Taint.MAYBE), (ALLOWED, Taint.NO),
                                        (FAILING, Taint.NO)], [11, 1, 2, 5])[0]
        template = self.rng.choice(sinks)
        depth = self.rng.choice([0, 1, 1, 2, 2, 3])
        text, taint = self.fill(f"c@: {template}" if sinks is FAILING else template, depth)
        self.lines.append(text)
        return min(taint, most)


def complete(body):
    """Adds the declarations and imports that `body` uses."""
    for name, value in DECLARATIONS.items():
        if re.search(rf"\b{name}\b", body):
            body = f"{name}: {value}\n{body}"
    imports = "".join(f'import "{path}"\n' for name, path in IMPORTS.items() if re.search(rf"\b{name}\.", body))
    return f"package estate\n{imports}{body}"


def assignments(rng):
    """Canaries, and values that decide conditions the other way."""
    secret = canaries.secret
    document = {secret("key"): secret("field"), "a": secret("field"), "port": int(SECRET_NUMBER)}
    first = {"TEXT": secret("text"), "NUMBER": SECRET_NUMBER, "WORDS": f"{secret('word')},{secret('other word')}",
             "DOCUMENT": json.dumps(document), "SAFE_SECRET": secret("result"), "SAFE_PRIVATE": secret("private")}
    return [first, {"TEXT": "blue", "NUMBER": rng.choice(["0", "1"]), "WORDS": rng.choice(["blue", "red,blue,oak"]),
                    "DOCUMENT": rng.choice(["{}", '{"a": "blue"}']), "SAFE_SECRET": "blues", "SAFE_PRIVATE": "other"}]


def specification(seed, number):
    rng = random.Random(f"specification {seed} {number}")
    generator = Generator(rng)
    # Every specification has an output, so that it is one even if it uses no provider.
    generator.lines.append("always: pravo.#Output & {value: 1}")
    recorded = generator.sink()
    text = complete("".join(f"{line}\n" for line in generator.lines))
    return Specification(text, recorded, bool(re.search("#SecretEnv|#Ephemeral|guarded", text)), assignments(rng))
