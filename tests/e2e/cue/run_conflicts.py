#!/usr/bin/env python3
"""A conflict shows both values and both positions, unless one of the values may be marked."""
import pathlib
import sys

from harness import expect, main, peers
from spec_directory import Directory

HEAD = """package site

import (
    "pravo.dev/pravo"
    loc "pravo.dev/providers/hashicorp/local"
    rnd "pravo.dev/providers/hashicorp/random"
    tl "pravo.dev/providers/hashicorp/tls"
)

$local: loc.#Provider
$random: rnd.#Provider
$tls: tl.#Provider
_file: $local.#Resource.local_file & {filename: "f"}
_output: pravo.#Output
"""
# FIRST is in main.cue and SECOND in rules.cue.
SHOWN = [
    ('a: _file & {content: "x", file_permission: FIRST}', "a: file_permission: SECOND"),
    ("a: $random.#Resource.random_id & {byte_length: 1, keepers: k: FIRST}", "a: keepers: k: SECOND"),
    ("a: $tls.#Resource.tls_cert_request & {subject: [{country: FIRST}]}",
     "a: subject: [{country: SECOND}]"),
    ("a: _file & {content: FIRST}\nb: _file & {content: a.content}", "b: content: SECOND"),
    ("a: _file & {content: FIRST}", "a: content: =~SECOND"),
    ("a: FIRST", "a: SECOND"),
]
HIDDEN = [
    ("a: $local.#Resource.local_sensitive_file & {content: FIRST}", "a: content: SECOND"),
    ("a: $tls.#Resource.tls_cert_request & {private_key_pem_wo: FIRST}", "a: private_key_pem_wo: SECOND"),
    ("a: $random.#Ephemeral.random_password & {override_special: FIRST}", "a: override_special: SECOND"),
    ("a: password: FIRST", "a: password: SECOND"),
    ("a: _output & {sensitive: true, value: FIRST}", "a: value: SECOND"),
    ("a: $random.#Resource.random_id & {byte_length: 1, keepers: password: FIRST}", "a: keepers: password: SECOND"),
    ('a: _file & {sensitive_content: FIRST}\nb: _file & {content: "\\(a.sensitive_content)"}', "b: content: SECOND"),
    ("a: _file & {sensitive_content: FIRST}\nb: _file & {content: a.sensitive_content}\n"
     "c: _file & {content: b.content}", "c: content: SECOND"),
    ("a: $random.#Ephemeral.random_password & {length: 1, override_special: FIRST}\nb: a.override_special",
     "b: SECOND"),
    ("a: _file & {sensitive_content: FIRST}\nb: $random.#Resource.random_id", "b: byte_length: a.sensitive_content"),
]


def conflict(path, first, second, environment=None):
    """The values are computed, so that no excerpt of the source has them."""
    directory = Directory(path, environment)
    directory.write({"main.cue": HEAD + first.replace("FIRST", '"06\\(60+6)"') + "\n",
                     "rules.cue": "package site\n" + second.replace("SECOND", '"06\\(20+20)"') + "\n"})
    return directory.says("check", "cue-conflict", code=1)


def body(scratch):
    for number, (first, second) in enumerate(SHOWN):
        text = conflict(pathlib.Path(scratch, f"shown-{number}"), first, second)
        expect(f"{first} shows both", all(part in text for part in ("0666", "0640", "main.cue", "rules.cue")), text)
    for number, (first, second) in enumerate(HIDDEN):
        text = conflict(pathlib.Path(scratch, f"hidden-{number}"), first, second)
        expect(f"{first} shows neither", "0666" not in text and "0640" not in text, text)
    # No provider is installed, so the schemas of the built-in ones are assumed.
    text = conflict(pathlib.Path(scratch, "assumed-plain"), *SHOWN[0], peers.environment())
    expect("an assumed schema shows both", "0666" in text and "0640" in text, text)
    text = conflict(pathlib.Path(scratch, "assumed-marked"), *HIDDEN[0], peers.environment())
    expect("an assumed schema shows neither", "0666" not in text and "0640" not in text, text)
    plain = Directory(pathlib.Path(scratch, "plain"))
    plain.write("a.cue", 'package a\nimport "strings"\n_s: strings.Repeat("é", 200)\n'
                         'long: (_s + "one") & (_s + "two")\nkind: int & "text"\n')
    plain.says("cue export", 'étwo"` conflicts with `"...', 'éone"`', '`"text"` conflicts with type `int`', code=1)


if __name__ == "__main__":
    sys.exit(main(body))
