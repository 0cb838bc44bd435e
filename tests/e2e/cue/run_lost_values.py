#!/usr/bin/env python3
"""Valid CUE that would drop a value of the author is reported."""
import unittest

from harness import Case

HEAD = """package estate

import (
    rnd "pravo.dev/providers/hashicorp/random"
    "pravo.dev/providers/hashicorp/tls"
)

$random: rnd.#Provider
$tls: tls.#Provider
_text: $random.#Resource.random_string & {length: 8}
_request: $tls.#Resource.tls_cert_request & {private_key_pem: "key"}
keepers: team: "blue"
"""


class LostValues(Case):
    def plan(self, source, code, *words):
        project = self.new_project({"main.cue": f"{HEAD}{source}\n"})
        project.environment["PRAVO_OWN_PROVIDERS"] = "all"
        return project.says("plan", *words, code=code)

    def test_a_field_that_names_itself(self):
        for value in ("keepers", 'keepers & {a: "b"}', '{keepers, a: "b"}', "*keepers | {}",
                      '{for k, v in keepers {(k): v}, a: "b"}'):
            with self.subTest(value):
                self.plan(f"a: _text & {{keepers: {value}}}", 1, "refers to the field that it defines")
        self.plan("#Group: {keepers: [string]: string}\ng: #Group & {keepers: keepers}", 1, "[cue-cycle]")

    def test_other_uses_of_the_own_name(self):
        self.plan("let outer = keepers\na: _text & {keepers: outer}", 0, "blue")
        self.plan('a: _text & {keepers: {a: "red", b: keepers.a}}', 0, "red")
        self.plan("hosts: a: {}\nhosts: {for k, _ in hosts {(k): name: k}}", 0)

    def test_defaults_that_conflict(self):
        for value in ("(*true | bool) & (*false | bool)", "#On & #Off"):
            self.plan(f"#On: *true | bool\n#Off: *false | bool\na: _text & {{special: {value}}}", 1, "a.special")
        self.plan("a: _text & {special: true | false}", 0)

    def test_a_required_argument_that_the_provider_would_fill_in(self):
        strict = "_strict: _text & {special!: bool, id!: string, result!: string}\n"
        self.plan(strict + "a: _strict", 1, "a.special", "the required field is not set")
        self.plan(strict + "a: _strict & {special: false}", 0)
        self.plan("a: _text\ng: {input: {special!: bool, ...}} & {input: a}", 0)

    def test_a_pattern_in_place_of_a_block(self):
        pattern = 'a: _request & {subject: [...{country: "NL"}]}\n'
        self.plan(pattern, 0, "[spec-no-effect]", "a.subject")
        for source in (pattern + "a: subject: [{}]", "a: _request", "a: _request & {subject: []}"):
            self.assertNotIn("no-effect", self.plan(source, 0))


if __name__ == "__main__":
    unittest.main()
