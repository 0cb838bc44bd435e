"""Generates CUE programs that compute with the inputs `s`, `n`, `l` and `o`, whose values only a run knows."""
import random

IMPORTS = {"strings": "strings", "strconv": "strconv", "list": "list", "json": "encoding/json",
           "base64": "encoding/base64", "math": "math"}
INPUTS = """
_s: text.value
_n: strconv.Atoi(number_.value)
_l: strings.Split(words.value, ",")
_o: json.Unmarshal(document.value)
"""
VALUES = {
    "TEXT": ["blue", "red", "", "\u00e9x", "a b"],
    "NUMBER": ["0", "1", "2", "80", "-3", "4100"],
    "WORDS": ["elm,ash,oak", "blue", "a,a", "red,blue"],
    "DOCUMENT": ['{"z": 1, "a": "x"}', '{"a": "blue", "port": 8080, "f": 1.50}', "{}",
                 '{"a": "y", "b": {"c": [1, 2]}}'],
}
# By type. $S, $N, $B, $L and $O stand for a string, a number, a bool, a list of strings and a struct.
LEAVES = {
    "S": ["_s", "_s", '"blue"', '"k"', "_l[0]"],
    "N": ["_n", "_n", "1", "80", "0.5", "len(_l)"],
    "B": ["true", "_n > 1", '_s == "blue"', "_o.a != _|_", "_o.port == _|_"],
    "L": ["_l", "_l", '["x", _s]', "[]"],
    "O": ["_o", "{z: _n, a: _s}", '{a: "x"}'],
}
FORMS = {
    "S": ['"\\($S)-\\($N)"', "$S + $S", "strings.ToUpper($S)", 'strings.Join($L, "/")', "json.Marshal($O)",
          "json.Marshal($L)", "base64.Encode(null, $S)", "[if $B {$S}, $S][0]", '(*"grey" | string) & $S',
          '("blue" | "red") & $S', '*($S & =~"^b") | "other"', "$S & strings.MinRunes(2)", '{blue: $S, red: "f00"}[$S]',
          "{if $B {$S}, if $B {$S}}", '{v: *"d" | string, if $B {v: $S}}.v', '$L[$N]', '"\\($B)"',
          '($O & {a: *"none" | string}).a', "$S & $S"],
    "N": ["$N + $N", "$N * $N", "$N / 4", "-$N", "div($N, 2)", "len($S)", "len($L)", "len($O)", "(*80 | int) & $N",
          "$N & >0", "1 & <=$N", "*($N & >1024) | 8080", "math.Floor($N)", "list.Sum([for x in $L {len(x)}])",
          "($O & {port: *80 | int}).port", "{v: *1 | number, if $B {v: $N}}.v"],
    "B": ["$N < $N", "$S == $S", "!$B", "$B && $B", "$B || $B", '$S =~ "^b"', "list.Contains($L, $S)", "$L == $L",
          "($N & int) != _|_", "$O[$S] != _|_", "strings.HasPrefix($S, $S)"],
    "L": ["[for x in $L {x + $S}]", "[for x in $L if $B && x != $S {x}]", '[for i, x in $L {"\\(i):\\(x)"}]',
          "[$S, if $B {$S}, for x in $L {x}]", "list.Concat([$L, $L])", "list.Sort($L, list.Ascending)", "$L[1:]",
          "[for k, _ in _o {k}]", "[for x in $L for y in $L if x < y {x + y}]", "$L & [...string]", '$L & [...!="a"]',
          "$L & list.MinItems(2)", "$L & [_, ...]", "list.Reverse($L)", "[for x in $L let y = x + $S {y}]"],
    "O": ["{a: $S, if $B {b: $N}}", "{($S): $N}", "{for x in $L {(x): $N}}", "{z: 1, if $B {n: {p: $S}}, n: q: 2}",
          "$O & {a?: string}", '$O & {extra: $S}', "{for k, v in _o if k != $S {(k): v}}", "$O & {[string]: _}",
          "{[string]: {name: string, port: *80 | int}, for x in $L {(x): name: x}}", "$O & close({a?: _, z?: _})",
          '{kind: $S} & ({kind: "blue", n: 1} | {kind: "red", n: 2})', "{[K=string]: name: K, ($S): {}}",
          "{l: [...{p: *1 | int, x: _}] & [for v in $L {x: v}]}"],
}


def expression(rng, kind, depth):
    if depth == 0 or rng.random() < 0.15:
        return rng.choice(LEAVES[kind])
    first, *rest = rng.choice(FORMS[kind]).split("$")
    return first + "".join(f"({expression(rng, part[0], depth - 1)}){part[1:]}" for part in rest)


def program(value):
    """A specification with the output `result`."""
    body = f"{INPUTS}result: pravo.#Output & {{value: {value}}}\n"
    imports = "".join(f'\t"{path}"\n' for name, path in IMPORTS.items() if f"{name}." in body)
    variables = "".join(f'{field}: pravo.#Env & {{name: "{name}"}}\n'
                        for field, name in zip(("text", "number_", "words", "document"), VALUES))
    return f'package estate\n\nimport (\n{imports}\t"pravo.dev/pravo"\n)\n\n{variables}{body}'


def case(seed):
    """An expression, and the values of the environment variables."""
    rng = random.Random(seed)
    variables = {name: rng.choice(values) for name, values in VALUES.items()}
    return expression(rng, rng.choice("SSNBLLOO"), rng.choice((1, 1, 2, 2, 3))), variables
