#!/usr/bin/env python3
"""Data that reaches no object, habits from Terraform and the definitions of pravo-systems/pravo are reported."""
import unittest

from harness import Case

HEAD = """package site

import (
    "pravo.dev/pravo"
    "pravo.dev/providers/hashicorp/local"
    "pravo.dev/providers/hashicorp/tls"
)

$local: local.#Provider
$tls: tls.#Provider
_live: *false | bool @tag(live, type=bool)
_file: $local.#Resource.local_file & {filename: "app.conf", content: *"x" | string}
credentials: _file
shown: pravo.#Output & {value: *1 | _}
"""
MODE = 'file_permission: "0600"'


class Slips(Case):
    def says(self, command, source, *words, code=0, files=None):
        project = self.new_project({"main.cue": f"{HEAD}{source}\n"} | (files or {}))
        project.environment["PRAVO_OWN_PROVIDERS"] = "all"
        with self.subTest(source):
            text = project.says(command.replace("check", "check -all -fail-on=error"), *words, code=code)
            if not words:
                self.assertNotRegex(text, r"\[(spec-|unused-field)")

    def test_arguments_of_a_missing_object(self):
        for command in "check", "plan":
            self.says(command, "", "hardening.cue:2", "[spec-no-effect]", "did you mean `credentials`?",
                      files={"hardening.cue": f"package site\ncredential: {MODE}\n"})
        for source, path, meant in (
            (f"former: {MODE}", "former", "credentials"),
            ('credential: file_permission?: "0600"', "credential", "credentials"),
            (f"_strict: {MODE}\ncredential: _strict", "credential", "credentials"),
            (f"credential: {{if !_live {{{MODE}}}}}", "credential", "credentials"),
            (f'for name in ["credential"] {{(name): {MODE}}}', "credential", "credentials"),
            (f"group: key: _file\ngruop: key: {MODE}", "gruop", "group"),
            (f"group: key: _file\ngruop: [string]: {MODE}", "gruop", "group"),
            (f"group: {{key: _file, old: {MODE}}}\ncredentials: $depends_on: [group]", "group.old", "key"),
            (f"#Group: key: _file\n#Group: kye: {MODE}\ngroup: #Group", "group.kye", "key"),
            (f"pool: [{{key: _file, kye: {MODE}}}]", "pool[0].kye", "key"),
            ("_app: {size: *1 | int, szie: 2}\nshown: value: _app.size", "_app.szie", "size"),
        ):
            self.says("plan", source, f"`{path}` has no effect", f"did you mean `{meant}`?")

    def test_unused_fields(self):
        for source, path in (
            ("region: 1", "region"), ("id: credentials.id", "id"), ("group: {key: _file, size: [1]}", "group.size"),
            ("app: {size: 1, colour: 2}\nshown: value: app.size", "app.colour"),
        ):
            self.says("check", source, f"`{path}`", "[unused-field]")
        self.says("plan", "region: 1")

    def test_data_with_a_purpose(self):
        for source in (
            "size: 2\nif _live {shown: value: size}",
            'sizes: {dev: 1, live: 2}\n_key: "dev"\nshown: value: sizes[_key]',
            "names: {a: 1, b: 2}\nfiles: {for name, _ in names {(name): _file}}",
            "N=size: 2\nshown: value: N",
            'stage: *"dev" | "live" @tag(stage)',
            "_note: 1\n#Spare: a: 1",
            'valid: credentials.id & !=""\nport: <10\nport: 1',
            'checks: {if shown.value > 1 {error("not yet")}}',
            "spare: {if _live {key: _file}}\npool: [if _live {_file}]\nnone: [string]: _file",
            "#Group: {on: bool, if on {key: _file}}\ngroup: #Group & {on: _live}",
            "#Group: {key: _file, id: key.id, out: filename: key.filename}\ngroup: #Group\nother: group",
        ):
            self.says("check", source)
        self.says("check", "size: 2", files={"big.cue": "@if(big)\npackage site\nshown: value: size\n"})

    def test_interpolation_of_terraform(self):
        for text in ('"${credentials.id}"', r'"\(_live) ${var.name}"', '"${local_file.credentials.id}"', '"${_live}"',
                     '"""\n\t${HOME} ${credentials[0].id}\n\t"""'):
            self.says("plan", f"shown: value: {text}", "[spec-dollar-interpolation]")
        self.says("plan", 'shown: value: ["${HOME} ${value} ${aws:username} ${a.b} $${var.a} ${", #"${var.a}"#]')

    def test_provider_inputs(self):
        keys = '#Keys: {through: tls.#Provider, key: through.#Resource.tls_private_key & {algorithm: "ED25519"}}\n'
        configured = keys + "$tls: proxy: [{from_env: false}]\n"
        for command in "check", "plan":
            self.says(command, configured + "a: #Keys", "[spec-provider-not-passed]", "`a.through`", "`$tls`")
        for source in "a: #Keys & {through: $tls}", "a: #Keys & {through: tls.#Provider}", "a: p: tls.#Provider":
            self.says("plan", configured + source)
        self.says("plan", keys + "a: #Keys")

    def test_definitions_of_pravo(self):
        for source, advice in (
            ("$settings: pravo.#Settings", "pravoc.hcl"),
            ("_state: pravo.#S3State", "`backend` block"),
            ("$environments: pravo.#Environments\nshown: value: $environment.$name", "workspace_tag"),
            ("_rule: pravo.#Policy", "policy/NAME.cue"), ("key: pravo.#Secret", "#SecretEnv"),
            ("key: pravo.#SecretVersion", "no equivalent"), ("#Group: {pravo.#Movable}", "accepts `$from`"),
            ("all: $local.#Discovery.local_file", "pravoc query"), ('$local: $path: "a"', "dev_overrides"),
            ('$local: $protocol: "tfplugin"', "TF_REATTACH_PROVIDERS"), ('$local: $from: "a"', "can be moved"),
            ('credentials: $lifecycle: refresh: "never"', "-incremental"),
            ('$lifecycle: refresh: "never"', "-incremental"), ('$settings: state: path: "a"', "pravoc.hcl"),
        ):
            self.says("check", source, advice, code=1)
        self.says("check", '#Policy: {$path: "a"}\nshown: value: #Policy')


if __name__ == "__main__":
    unittest.main()
