#!/usr/bin/env python3
"""`check`, `audit` and the editor on specifications whose tags are not set, before and after `init`."""
import itertools
import random
import shutil
import unittest

from harness import SOURCE, Case
from lsp_client import Client

HEAD = """package site

import "pravo.dev/pravo"
import loc "pravo.dev/providers/hashicorp/local"

$local: loc.#Provider
_file: $local.#Resource.local_file & {filename: *"f" | string}
password: pravo.#SecretEnv & {name: "DB_PASSWORD"}
"""
STAGE = '_stage: "dev" | "live" @tag(stage)\n'
LEAK = "leak: _file & {content: password.value}\n"
LEAKED = "ephemeral-in-resource"
CLEAN = "no errors, no warnings"
UNPROVED = "Nothing is proved"


def file_if(condition, text):
    return f"@if({condition})\npackage site\n{text}\n"


class BeforeInit(Case):
    def setUp(self):
        super().setUp()
        self.project.environment["PRAVO_OWN_PROVIDERS"] = "all"
        self.says = self.project.says
        self.write("")

    def write(self, text):
        self.project.write("main.cue", HEAD + text)

    def check(self, *options):
        return self.project.json("check", "-json", "-prove", *options, code=None)

    def test_a_leak_is_found_for_any_value(self):
        for tag in (STAGE, "_stage: string @tag(stage)\n", "_stage: int & >0 @tag(stage,type=int)\n"):
            self.write(tag + 'db: _file & {content: "\\(password.value)@\\(_stage)"}\n')
            self.assertNotIn("found with", self.says("check -prove", LEAKED, "not proved safe", "1 error", code=1))
        self.write('_s: string @tag(s)\nf: _file & {content: {a: key: "", b: key: password.value}[_s].key}\n')
        self.says("check", LEAKED, code=1)

    def test_a_leak_is_found_for_one_value(self):
        for tag, condition, note in (
                (STAGE, '_stage == "live"', "`-t stage=live`"),
                ('_s: *"dev" | "live" @tag(s)', '_s == "live"', "`-t s=live`"),
                ('#S: or([for k, _ in {a: 1, b: 2} {k}])\n_c: s: #S @tag(s)', '_c.s == "b"', "`-t s=b`"),
                ("_s: *false | bool @tag(s,type=bool)", "_s", "`-t s=true`"),
                ("_s: 1 | 2 @tag(s,type=int)", "_s > 1", "`-t s=2`"),
                ('_s: *"" | string @tag(s)', '_s == "x"', "an unknown `s`"),
                ('_s: "a" | "b" @tag(s)', '"\\(_s)" == _|_', "no further tag"),
                ('_token: *"" | "Zq8xK3vP9mW2tY7r" @tag(token)', '_token != ""', "value 2 of `token`"),
                (STAGE + '_r: or({dev: ["a"], live: ["b", "c"]}[_stage]) @tag(r)', '_r == "c"',
                 "`-t stage=live` and `-t r=c`")):
            with self.subTest(tag):
                self.write(f"{tag}\nif {condition} {{{LEAK}}}\n")
                self.says("check -prove", LEAKED, f"found with {note}", "1 error, no warnings", code=1)

    def test_a_valid_specification_is_proved(self):
        for text in (STAGE + "f: _file & {content: _stage}\nif _stage != _|_ {g: _file}\n",
                     '_s: =~"^[a-z]+$" @tag(s)\nf: _file & {content: _s}\n',
                     '_s: *1 | int @tag(s,type=int)\nf: _file & {content: "\\(_s + 1)"}\n',
                     '_s: string @tag(s)\n_c: {a: {key: password.value, text: "a"}, b: {key: "", text: "b"}}[_s]\n'
                     "f: _file & {content: _c.text}\n"):
            with self.subTest(text):
                self.write(text)
                self.says("check -prove -strict", "reaches nothing")

    def test_files_with_conditions(self):
        self.write("_size: string\nf: _file & {content: _size}\n")
        self.project.write({f"{name}.cue": file_if(name, f'_size: "{name}"') for name in ("dev", "live")})
        for command in ("check", "check -t dev"):
            self.says(command, CLEAN)
        self.project.write("more.cue",
                           file_if("live", f"_debug: *false | bool @tag(debug,type=bool)\nif _debug {{{LEAK}}}"))
        self.says("check", "more.cue:4", "found with `-t live` and `-t debug=true`", code=1)
        self.project.write("more.cue", file_if("live", "n: 1 & 2"))
        self.says("check -prove", "more.cue:3", UNPROVED, code=1)

    def test_what_is_not_checked_is_not_proved(self):
        variable = "v: pravo.#Env & {name: _name}\n"
        many = "".join(f"_t{i}: *false | bool @tag(t{i},type=bool)\n" for i in range(7))
        for text, plain in (("_name: string @tag(name)\n" + variable, "spec-not-checked"),
                            ('_name: *"A" | string @tag(name)\n' + variable, CLEAN), (many, "more than 64"),
                            ('_x: string\nf: _file & {content: "\\(password.value)\\(_x)"}\n', "not concrete"),
                            (f"_x: bool\nif _x {{{LEAK}}}\n", "_x"), ("n: 1 & 2\n", "cue-conflict")):
            with self.subTest(text):
                self.write(text)
                self.says("check -all", plain, code=None)
                self.assertNotRegex(self.says("check -prove -strict", UNPROVED, code=1),
                                    "reaches nothing|has no ephemeral")
                result = self.check()
                self.assertFalse(any(secret["proved"] for secret in result["secrets"]))
                self.assertIn("unchecked", [gap["kind"] for gap in result["unseen"]])
        self.write(many + f"if _t6 {{{LEAK}}}\n")
        self.says("check", LEAKED, code=1)

    def test_the_findings_are_those_of_all_combinations(self):
        def errors(*options):
            return {one["range"]["start"]["line"] for one in self.check(*options)["diagnostics"]
                    if one["severity"] == "error"}
        for seed in range(3):
            rng = random.Random(seed)
            forms = ('"x" | "y"', '*"x" | "y"', '"x" | *"y"', 'or(["y", "x"])')
            text = "".join(f"_{tag}: {rng.choice(forms)} @tag({tag})\n" for tag in "abc")
            for i in range(5):
                condition = " && ".join(f'_{rng.choice("abc")} == "{rng.choice("xy")}"' for _ in range(3))
                text += f'if {condition} {{f{i}: _file & {{filename: "{i}", content: "-\\(password.value)"}}}}\n'
            self.write(text)
            each = [errors("-t", f"a={a}", "-t", f"b={b}", "-t", f"c={c}")
                    for a, b, c in itertools.product("xy", repeat=3)]
            self.assertTrue(any(each), text)
            self.assertEqual(errors(), set().union(*each), text)

    def test_computed_attributes_of_elements(self):
        self.write('zone: $local.#Data.local_file & {filename: "zone"}\n'
                   "files: {for z in [if zone.content != \"\" {zone.content}] {(z): _file & {filename: z}}}\n"
                   "ids: pravo.#Output & {value: [for file in files {file.id}]}\n")
        self.says("check", CLEAN)

    def test_the_editor(self):
        self.write(STAGE + "f: _file & {content: _stage}\n")
        with Client(self.project.path, env=self.project.environment) as client:
            client.open("main.cue")
            self.assertFalse(any(client.codes().values()))
            client.replace("main.cue", "\nf: ", f'\nif _stage == "live" {{{LEAK}}}\nf: ')
            self.assertEqual(client.codes()["main.cue"], [LEAKED])


class AfterInit(BeforeInit):
    def setUp(self):
        super().setUp()
        self.says("init", "pravoc plan")

    def test_a_forgotten_tag_is_one_error(self):
        uses = "".join(f'f{i}: _file & {{filename: "{i}-\\(_stage)"}}\n' for i in range(11))
        self.write(STAGE + "_spare: string @tag(spare)\n" + uses)
        for command in ("plan", "validate"):
            text = self.says(command, "the tag `stage` is not set", "-t stage=VALUE", code=1)
            self.assertEqual(text.count("error:"), 1, text)
        self.write(STAGE + uses + "team: string\n")
        self.says("plan", "the tag `stage` is not set", "`team`: `string` is not concrete", code=1)
        self.write("f: _file & {content: _size}\n")
        self.project.write("dev.cue", file_if("dev", '_size: "s"'))
        self.says("plan", "`-t dev` selects other files", code=1)

    def test_an_unknown_tag_excuses_no_incomplete_value(self):
        self.write("_name: string @tag(name)\n_x: string\nf: _file & {filename: _name, content: _x}\n")
        self.says("check", "cue-incomplete", code=1)

    def test_variable_files_get_a_warning(self):
        self.project.write({"terraform.tfvars": "a = 1\n", "b.auto.tfvars.json": "{}"})
        for command in ("check -fail-on=error", "plan"):
            self.says(command, "`terraform.tfvars` has no effect", "`b.auto.tfvars.json` has no", DB_PASSWORD="x")


class Repository(Case):
    def test_environments_beside_other_roots(self):
        says = self.project.says
        self.project.environment["PRAVO_OWN_PROVIDERS"] = "all"
        self.project.write({
            "app/pravoc.hcl": 'workspace_tag = "stage"\n',
            "app/main.cue": 'package app\nimport "pravo.dev/providers/hashicorp/random"\n$random: random.#Provider\n'
                            + STAGE
                            + "login: $random.#Resource.random_password & {length: 16, keepers: stage: _stage}\n",
            "plain/main.cue": HEAD, "dns/main.tf": 'resource "terraform_data" "zone" {}\n'})
        for step in ("init", "apply -auto-approve -t stage=live"):
            for arguments in ("./...", "-t stage=live ./...", "-t stage=live app dns plain", "-fix -t stage=dev ./..."):
                says(f"check {arguments}", "3 configurations", "no errors")
            says("check -t stag=live ./...", "tag `stag` is not used in any root", code=1)
            says("check -t stage=prod ./...", "cue-conflict", code=1)
            says(step, cwd="app")
        says("check -t stage=live dns", "tag-without-specification", code=1)
        says("audit -t stage=live", "login", "result", cwd="app")
        says("audit -t stage=lve", "there is no state", cwd="app", code=1)
        says("audit", "-t stage=NAME", cwd="app", code=1)

    def test_outputs_of_each_environment_can_be_read(self):
        head = 'package site\nimport "pravo.dev/pravo"\n' + STAGE
        reader = head + ('net: pravo.#RemoteOutputs & {state: path: "../net/pravo.state"}\n'
                         'if _stage == "live" {seen: pravo.#Output & {value: net.outputs.%s}}\n')
        self.project.write({"net/main.cue": head + 'if _stage == "live" {id: pravo.#Output & {value: 1}}\n',
                            "app/main.cue": reader % "id"})
        self.project.says("check ./...", CLEAN)
        self.project.write("app/main.cue", reader % "idd")
        self.project.says("check -strict ./...", "`idd`", code=1)

    def test_the_example_needs_no_init(self):
        shutil.copytree(SOURCE / "docs/examples/estate", self.project.path / "estate")
        for arguments in ("./...", "-t stage=dev estate"):
            text = self.project.says(f"check -prove {arguments}", CLEAN, "`database.server.password_wo`")
            self.assertNotIn(UNPROVED, text)


if __name__ == "__main__":
    unittest.main()
