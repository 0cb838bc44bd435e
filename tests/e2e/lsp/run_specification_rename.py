#!/usr/bin/env python3
"""After a rename in an applied specification, the plan changes no resource. A rename that cannot do so is refused."""
import json
import re

import cases
from cases import same
from lsp_client import Client, ResponseError, write_files

from spec_directory import Directory

HEADER = 'package estate\n\nimport "pravo.dev/providers/hashicorp/random"\n\n$random: random.#Provider\n'
PET = "$random.#Resource.random_pet"
FILES = {
    "cue.mod/module.cue": 'module: "example.com/estate"\n',
    "lib/site.cue": "package lib\n\n#Site: {\n\tprovider: _\n\twords: *2 | int\n"
                    "\tinner: provider.#Resource.random_pet & {length: words}\n}\n",
    "live/main.cue": HEADER.replace("import ", 'import "example.com/estate/lib"\nimport ') + f'''
single: {PET} & {{
  length: _count
}}
bare: {PET}
user: {PET} & {{prefix: single.id, $depends_on: [group]}}
alias: single
_count: 3
group: {{
  "quoted": {PET} & {{}}
  X=deep: leaf: {PET} & {{prefix: group["quoted"].id}}
  reader: {PET} & {{prefix: X.leaf.id}}
}}
pool: [{PET} & {{length: 1}}, {PET} & {{length: 2}}]
looped: [for n in [1, 2] {{{PET} & {{length: n}}}}]
_zones: {{north: 1, south: 2}}
zones: {{
  for zone, size in _zones let twice = size * 2 {{
    (zone): {PET} & {{length: twice}}
  }}
}}
named: [Name=string]: {PET} & {{prefix: Name}}
named: first: {{}}
site: lib.#Site & {{provider: $random, words: 4}}
''',
    "test/main.cue": HEADER.replace("import ", 'import "example.com/estate/lib"\nimport ').replace("\n", "\r\n")
    + "other: lib.#Site & {provider: $random}",
}


def actions(root):
    plan = root.json("plan", "-json")
    return {action for change in plan["resource_changes"] for action in change["change"]["actions"]}


def every_name(directory):
    """Tries each identifier of the files."""
    write_files(directory, FILES)
    roots = [Directory(directory / name) for name in ("live", "test")]
    for root in roots:
        root.apply()
    renamed, refused = set(), {}
    with Client(directory) as client:
        for name in ("lib/site.cue", "live/main.cue"):
            words = {match[0]: match.start() for match in re.finditer(r"[#$\w]+", FILES[name])}
            for word, offset in words.items():
                try:
                    edit = client.ask("rename", name, offset, newName=re.match(r"[_#]*", word)[0] + "renamed")
                except ResponseError as error:
                    same(error.code, -32803)
                    refused[word] = str(error)
                    continue
                renamed.add(word)
                client.apply(edit)
                texts = dict(client.texts)
                write_files(directory, texts)
                for root in roots[:1 + ("test/main.cue" in texts or "lib/site.cue" in texts)]:
                    same((word, texts, actions(root)), (word, texts, {"no-op"}))
                assert not re.search(r"[^\r]\n", texts.get("test/main.cue", ""))
                write_files(directory, FILES)
                for changed in texts:
                    client.close(changed)
    same(renamed, {"#Site", "provider", "words", "inner", "$random", "single", "bare", "user", "alias", "_count",
                   "group", "quoted", "X", "deep", "leaf", "reader", "pool", "n", "_zones", "north", "south", "zones",
                   "zone", "size", "twice", "named", "Name", "site"})
    for word, reason in [("first", "would change the arguments of `named.first`"),
                         ("looped", "no place for its `$from`"), ("length", "defined by a schema"),
                         ("id", "not declared"), ("lib", "import")]:
        assert reason in refused[word], (word, refused[word])


def layout_of_from(directory):
    with Client(directory) as client:
        for before, after in [
            (f"a: {PET} & {{\n\tlength: 1 // one\n}}\n", f'b: {PET} & {{\n\tlength: 1 // one\n\t$from: "a"\n}}\n'),
            (f"a: {PET} & {{length: 1}}\n", f'b: {PET} & {{length: 1, $from: "a"}}\n'),
            (f'a: "x y": {PET}\n', f'b: "x y": {PET}\n\nb: "x y": $from: "a.\\"x y\\""\n'),
        ]:
            client.open("main.cue", HEADER + before)
            same(client.ask("prepareRename", "main.cue", len(HEADER))["placeholder"], "a")
            client.apply(client.ask("rename", "main.cue", len(HEADER), newName="b"))
            same(client.texts["main.cue"], HEADER + after)


def refusals(directory):
    tagged = '_stage: *"test" | string @tag(stage)\n'
    with Client(directory) as client:
        for text, new_name, reason in [
            (f"|a: {PET}\n", "_a", "cannot add or remove"),
            (f"|a: {PET}\n", "a b", "not an identifier"),
            (f"|a: {PET}\nb: {PET}\n", "b", "add or remove objects"),
            ("|a: 1\nc: {b: 1, d: a}\n", "b", "taken"),
            (f'|a: {PET} & {{$from: "old"}}\n', "b", "`$from` already"),
            (f'|a: {PET}\nc: {PET} & {{$from: "b"}}\n', "b", "names `b`"),
            (f'a: {PET} & {{keepers: |k: "1"}}\n', "b", "would change the arguments"),
            (f'_c: |a: 1\n_key: "a"\nif _c[_key] != _|_ {{p: {PET}}}\n', "b", "add or remove objects"),
            (f"|a: {PET}\nc: a.\n", "b", "fix the errors"),
            (f"|a: {PET}\nc: 1 & 2\n", "b", "fix the errors"),
            (f'{tagged}|a: {{if _stage == "live" {{p: {PET}}}}}\n', "b", "other tags"),
        ]:
            client.open("main.cue", HEADER + text.replace("|a", "a").replace("|k", "k"))
            try:
                edit = client.ask("rename", "main.cue", len(HEADER) + re.search(r"\|[ak]", text).start(),
                                  newName=new_name)
            except ResponseError as error:
                assert reason in str(error), (text, error)
            else:
                raise AssertionError((text, edit))
        table = ('import "pravo.dev/pravo"\n\n$random: random.#Provider\n'
                 'net: pravo.#RemoteOutputs & {state: path: "x"}\n'
                 f"pets: {{for k in net.outputs.zones {{(k): {PET}}}}}\n")
        client.open("main.cue", HEADER.replace("$random: random.#Provider\n", table))
        try:
            raise AssertionError(client.ask("rename", "main.cue", "pets", newName="b"))
        except ResponseError as error:
            assert "several objects" in str(error), error
        client.open("main.cue", f"{HEADER}{tagged}a: {PET}\n")
        assert "$from" in json.dumps(client.ask("rename", "main.cue", "a: $", newName="b"))


def users_elsewhere(directory):
    header = 'package estate\n\nimport "pravo.dev/pravo"\n\n'
    write_files(directory, {
        **FILES, "base/main.cue": header + "zone: pravo.#Output & {value: 1}\nspare: pravo.#Output & {value: 2}\n",
        "app/main.cue": header + 'base: pravo.#RemoteOutputs & {state: path: "../base"}\n_a: base.outputs.zone\n'})
    for folder, name, where, reason in [("lib", "lib/site.cue", "inner", "as a workspace folder"),
                                        ("live", "live/main.cue", "words", "as a workspace folder"),
                                        ("live", "live/main.cue", "single", None),
                                        (".", "base/main.cue", "zone", "may read the output `zone`"),
                                        (".", "base/main.cue", "spare", None)]:
        with Client(directory, folders=[folder]) as client:
            client.open(name)
            try:
                assert client.ask("rename", name, where, newName="renamed")["documentChanges"] and not reason, where
            except ResponseError as error:
                assert reason and reason in str(error), (where, error)


if __name__ == "__main__":
    cases.run([every_name, layout_of_from, refusals, users_elsewhere])
