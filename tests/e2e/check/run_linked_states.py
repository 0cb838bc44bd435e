#!/usr/bin/env python3
"""`check DIR/...` follows `terraform_remote_state`, `#RemoteOutputs` and Terragrunt's dependencies to other roots."""
import unittest

from harness import Case

MISSING, SECRET = "remote-output-missing", "secret-from-other-state"
PLAIN = 'output "vpc_id" { value = "v" }\n'
PASSWORD = '''resource "random_password" "db" { length = 8 }
locals { login = "admin:${random_password.db.result}" }
output "login" {
  value     = local.login
  sensitive = true
}
'''
OUTPUTS = "data.terraform_remote_state.net.outputs"


def backend(settings='bucket = "b"\n    key = "net"'):
    return f'terraform {{\n  backend "s3" {{\n    {settings}\n  }}\n}}\n'


def reader(*values, config='bucket = "b", key = "net"', more=""):
    return (f'data "terraform_remote_state" "net" {{\n  backend = "s3"\n  config = {{ {config} }}\n  {more}\n}}\n'
            + "".join(f'output "o{i}" {{ value = {value} }}\n' for i, value in enumerate(values)))


class LinkedStates(Case):
    def findings(self, *arguments, code=0):
        diagnostics = self.project.json("check", "-fail-on=error", "-json", *(arguments or ["./..."]),
                                        code=code)["diagnostics"]
        return [d for d in diagnostics if d["code"] in (MISSING, SECRET)]

    def places(self, *arguments):
        return [(d["code"], d["range"]["filename"], d["range"]["start"]["line"]) for d in self.findings(*arguments)]

    def missing(self):
        return [d["summary"].split("`")[3] for d in self.findings() if d["code"] == MISSING]

    def test_a_missing_output(self):
        self.project.write({"net/main.tf": backend() + PLAIN,
                            "app/main.tf": reader(f"{OUTPUTS}.vpc_id", f"{OUTPUTS}.vpcid")})
        self.assertEqual(self.places(), [(MISSING, "app/main.tf", 7)])
        self.project.says("check ./...", "`net` has no output `vpcid`", "did you mean `vpc_id`?", code=1)
        self.project.run("check", "-strict", "./...", code=1)
        self.assertEqual(self.findings("app"), [])
        self.project.run("check", "-fix", "./...", code=1)

    def test_the_ways_to_name_an_output(self):
        self.project.write({
            "net/main.tf": backend() + PLAIN,
            "app/main.tf": reader(f'{OUTPUTS}["a"]', "local.net.b", f'lookup({OUTPUTS}, "c")', "module.m.o")
            + f'locals {{ net = {OUTPUTS} }}\nmodule "m" {{\n  source = "./m"\n  net = local.net\n}}\n',
            "app/m/main.tf": 'variable "net" {}\noutput "o" { value = var.net.d }\n',
            "many/main.tf": reader("data.terraform_remote_state.net[0].outputs.e",
                                   "data.terraform_remote_state.net[*].outputs.f", more="count = 1")})
        self.assertEqual(sorted(self.missing()), list("abcdef"))

    def test_an_absence_that_is_allowed_for(self):
        self.project.write({"net/main.tf": backend() + PLAIN, "app/main.tf": reader(
            f"try({OUTPUTS}.a.b, null)", f"can({OUTPUTS}.b)", f'lookup({OUTPUTS}, "c", 1)', f"{OUTPUTS}.d",
            f'contains(keys({OUTPUTS}), "e") ? {OUTPUTS}.e : 1', f"{OUTPUTS}.f", more="defaults = { d = null }")})
        self.assertEqual(self.missing(), ["f"])

    def test_only_an_evident_writer_counts(self):
        variable = 'variable "v" {}\n'
        for written, config, linked in [
                ('key = "net"', 'bucket = var.v, key = "net"', True),
                ('key = "terraform.tfstate"', 'bucket = "b", key = "terraform.tfstate"', False),
                ('bucket = "b"\nkey = "net"', 'bucket = "b", key = "env:/${terraform.workspace}/net"', True),
                ('bucket = "b"\nkey = "net"', 'bucket = "b", key = "env:/live/net"', True),
                ('bucket = "b"\nkey = "net"', 'bucket = "other", key = "net"', False),
                ('bucket = "b"\nkey = "net"', 'bucket = "b", key = var.v', False),
                ('bucket = "b"', 'bucket = "b", key = "net"', False)]:
            with self.subTest(written=written, config=config):
                self.project.write({"net/main.tf": backend(written) + PLAIN,
                                    "app/main.tf": variable + reader(f"{OUTPUTS}.a", config=config)})
                self.assertEqual(self.missing(), ["a"] if linked else [])

    def test_a_writer_with_a_syntax_error_may_have_the_output(self):
        self.project.write({"net/main.tf": backend(), "net/outputs.tf": "output {{",
                            "app/main.tf": reader(f"{OUTPUTS}.a")})
        self.assertEqual(self.findings("./...", code=1), [])

    def test_a_sensitive_setting_is_no_secret(self):
        sources = "".join(f'variable "{name}" {{ sensitive = true }}\n'
                          for name in ("account_id", "db", "password", "redis_url"))
        sources += 'data "aws_ssm_parameter" "username" { name = "n" }\n'
        sources += 'data "aws_ssm_parameter" "token" { name = "n" }\n'
        for name, value, is_secret in [
                ("group", '"sns/${var.account_id}"', False), ("admin", "var.db.username", False),
                ("admin", "data.aws_ssm_parameter.username.value", False),
                ("admin", "data.aws_ssm_parameter.token.value", True), ("admin", "var.db.password", True),
                ("both", '"${var.account_id}:${var.password}"', True), ("cache", "var.redis_url", True),
                ("both", '"${var.db.username}:${var.db.password}"', True),
                ("both", '"${var.db.password}:${var.db.username}"', True), ("api_token", "var.account_id", True)]:
            with self.subTest(name=name, value=value):
                output = f'output "{name}" {{\n  value = {value}\n  sensitive = true\n}}\n'
                self.project.write({"net/main.tf": backend() + sources + output,
                                    "app/main.tf": reader(f"{OUTPUTS}.{name}")})
                self.assertEqual([d["code"] for d in self.findings()], [SECRET] if is_secret else [])

    def test_the_path_of_a_secret(self):
        self.project.write({"net/main.tf": backend() + PASSWORD,
                            "app/main.tf": backend('bucket = "b"\nkey = "app"') + reader(f'"x${{{OUTPUTS}.login}}"'),
                            "web/main.tf": reader(f"{OUTPUTS}.o0", config='bucket = "b", key = "app"')})
        app, web = self.findings()
        self.assertEqual((app["code"], app["range"]["filename"]), (SECRET, "app/main.tf"))
        for finding, roots in ((app, ["net", "app"]), (web, ["net", "app", "web"])):
            self.assertIn("`random_password.db.result`", finding["summary"])
            self.assertEqual(list(dict.fromkeys(s["range"]["filename"][:3] for s in finding["trace"])), roots)

    def test_a_secret_that_nothing_refers_to_is_stored_too(self):
        self.project.write({"net/main.tf": backend() + PLAIN + PASSWORD, "app/main.tf": reader(f"{OUTPUTS}.vpc_id")})
        self.assertEqual(self.places(), [(SECRET, "app/main.tf", 1)])
        self.project.says("check ./...", "reading a state stores all of its outputs")

    def test_a_sensitive_output_need_not_be_a_secret(self):
        hidden = 'output "%s" {\n  value = "canary-8c1f"\n  sensitive = true\n}\n'
        self.project.write({"net/main.tf": backend() + hidden % "vpc_id" + hidden % "db_password",
                            "app/main.tf": reader(f"{OUTPUTS}.vpc_id", f"{OUTPUTS}.db_password")})
        self.assertEqual(self.places(), [(SECRET, "app/main.tf", 7)])
        self.assertNotIn("canary", str(self.findings()))

    def test_comments_and_settings(self):
        self.project.write({"net/main.tf": backend() + PASSWORD, "app/main.tf": reader(f"{OUTPUTS}.login")
                            + f'# pravoc:ignore {MISSING} soon\noutput "a" {{ value = {OUTPUTS}.a }}\n'})
        self.assertEqual(self.places(), [(SECRET, "app/main.tf", 6)])
        self.project.says("check ./...", "1 suppressed")
        self.project.write("pravoc.hcl", f'check {{\n  severity = {{ {SECRET} = "off" }}\n}}\n')
        self.assertEqual(self.places(), [])
        self.project.write("pravoc.hcl", f'check {{\n  severity = {{ {SECRET} = "error" }}\n}}\n')
        self.assertEqual([d["severity"] for d in self.findings("./...", code=1)], ["error"])

    def test_a_baseline_keeps_what_a_partial_check_cannot_see(self):
        self.project.write({"net/main.tf": backend(), "app/main.tf": reader(f"{OUTPUTS}.vpc_id")})
        for directory in ("./...", "app", "app/..."):
            self.project.run("check", "-baseline=b.json", "-update-baseline", directory)
            self.assertIn(MISSING, self.project.read("b.json"))
        self.assertEqual(self.findings("-baseline=b.json", "./..."), [])
        self.project.write("net/outputs.tf", PLAIN)
        self.project.run("check", "-baseline=b.json", "-update-baseline", "./...")
        self.assertNotIn(MISSING, self.project.read("b.json"))

    def test_a_specification_gets_no_sensitive_output(self):
        self.project.write({"net/main.tf": backend() + PLAIN + PASSWORD, "app/main.cue": '''package app

import "pravo.dev/pravo"

net: pravo.#RemoteOutputs & {state: {backend: "s3", config: {bucket: "b", key: "net"}}}
a: pravo.#Output & {value: net.outputs.vpc_id}
b: pravo.#Output & {value: net.outputs.login}
c: pravo.#Output & {value: net.outputs.other}
d: pravo.#Output & {value: *net.outputs.optional | "x"}
'''})
        self.assertEqual(self.places(), [(MISSING, "app/main.cue", 7), (MISSING, "app/main.cue", 8)])

    def test_terragrunt(self):
        self.project.write({
            "modules/net/main.tf": PLAIN + PASSWORD,
            "live/common.hcl": "inputs = { a = dependency.net.outputs.included }\n",
            "live/net/terragrunt.hcl": 'terraform { source = "../../modules//net" }\n'
                                       'remote_state {\n  backend = "s3"\n'
                                       '  config = { bucket = "b", key = "net" }\n}\n',
            "live/far/terragrunt.hcl": 'terraform { source = "git::https://example.test/far.git" }\n',
            "plain/main.tf": reader(f"{OUTPUTS}.by_state", f"{OUTPUTS}.login"),
            "live/app/terragrunt.hcl": f'''include {{ path = find_in_parent_folders("common.hcl") }}
dependency "far" {{ config_path = "../far" }}
dependency "net" {{
  config_path  = "${{get_terragrunt_dir()}}/../net"
  mock_outputs = {{ mocked = 1 }}
}}
inputs = {{
  b = [dependency.net.outputs.vpc_id, dependency.net.outputs.mocked, try(dependency.net.outputs.tried, 1)]
  c = dependency.far.outputs.anything
  d = dependency.net.outputs["absent"]
  e = dependency.net.outputs.ignored # pravoc:ignore {MISSING} soon
  f = dependency.net.outputs.login
}}
'''})
        self.assertEqual(sorted(self.missing()), ["absent", "by_state", "included"])
        self.assertRegex(self.project.run("check", "-fail-on=error", "./...").stderr,
                         r"live/app/terragrunt.hcl:12:\d+: also read here")
        self.project.run("check", "-baseline=b.json", "-update-baseline", "./...")
        self.assertEqual(self.findings("-baseline=b.json", "./..."), [])


if __name__ == "__main__":
    unittest.main()
