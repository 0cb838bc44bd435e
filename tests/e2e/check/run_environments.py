#!/usr/bin/env python3
# ctest-labels: core terraform
"""`check` evaluates instances with each set of values, and with -providers lets the providers validate them."""
import itertools
import json
import unittest

import peers
from harness import ProjectCase, block, needs

DISABLED = """variable "on" { type = bool }
resource "terraform_data" "a" { count = var.on ? 1 : 0 }
output "o" { value = terraform_data.a[0].id }
"""
NONE = 'variable "n" { default = 0 }\nresource "terraform_data" "a" { count = var.n }\n'
CANARY = "canary-8d1f0c"


def data(*lines, name="a"):
    return block(f'resource "terraform_data" "{name}"', *lines)


def environments(**values):
    listed = [block(f'environment "{name}"', f'var_files = ["env/{name}.tfvars"]') for name in values]
    return {"pravoc.hcl": block("check", *listed)} | {f"env/{name}.tfvars": text for name, text in values.items()}


class Checked(ProjectCase):
    def findings(self, *arguments, **options):
        found = self.json("check", "-fail-on=error", "-json", *arguments, **options)["diagnostics"]
        return [d for d in found if not d["code"].startswith(("unused-", "secret-", "hard-coded-", "possible-"))]

    def finds(self, id_, text, *arguments, **options):
        found = self.findings(*arguments, **options)
        self.assertEqual([d["code"] for d in found], [id_], found)
        self.assertIn(text, found[0]["summary"])
        return found[0]


class Instances(Checked):
    FAILING = {
        "with `terraform.tfvars`": {"main.tf": DISABLED, "terraform.tfvars": "on = false"},
        "`disk`": {"main.tf": 'variable "env" {}\nlocals { s = { dev = { disk = 2 }, prod = {} } }\n'
                              'output "o" { value = local.s[var.env].disk }', "a.auto.tfvars": 'env = "prod"'},
        "no entry of the table has an attribute `szie`": {
            "main.tf": 'locals { s = jsondecode(file("${path.module}/s.json")) }\n'
                       'output "o" { value = local.s[terraform.workspace].szie }',
            "s.json": '{"default":{"size":1,"x":1},"prod":{"size":2}}'},
        "in `terraform_data.a[2]`": {"main.tf": data("count = 4", 'input = ["a", "b"][count.index]')},
        'in `terraform_data.a["b"]`': {
            "main.tf": data("for_each = { a = { disk = 1 }, b = {} }", "input = each.value.disk")},
        "with the default values": {
            "main.tf": 'variable "on" { default = true }\n' + data(
                "count = var.on ? 1 : 0", 'input = templatefile("t.tpl", { a = var.on })'), "t.tpl": "${a.b}"},
        "`[0]` (in `terraform_data.b`": {"main.tf": NONE + data(
            block("lifecycle", "replace_triggered_by = [terraform_data.a[0].id]"), name="b")},
        "import target": {"main.tf": NONE + block("import", "to = terraform_data.a[0]", 'id = "x"')},
        "no instance `[1]`": {"main.tf": NONE + block('check "c"', block(
            "assert", 'condition = terraform_data.a[1].id != ""', 'error_message = "no"'))},
        "`terraform_data.a[7]` is not": {"main.tf": NONE + block(
            "import", "for_each = { a = 7 }", "to = terraform_data.a[each.value]", "id = each.key")},
        "null or empty": {"main.tf": 'variable "id" { default = "" }\n' + data() + block(
            "import", "to = terraform_data.a", "id = var.id")},
        "no instance `[2]`": {"main.tf": NONE + block(
            'check "c"', block('data "terraform_remote_state" "s"', "backend = terraform_data.a[2].id"),
            block("assert", "condition = var.n == 0", 'error_message = "no"'))},
        "Too large": {
            "main.tf": block('module "m"', 'source = "./m"', "count = 3", "n = count.index"),
            "m/main.tf": block('variable "n"', block("validation", "condition = var.n < 2",
                                                     'error_message = "Too large"'))},
    }

    def test_the_plan_confirms_each_warning(self):
        for text, files in self.FAILING.items():
            with self.subTest(text):
                self.fresh_directory()
                self.write(files)
                self.finds("plan-would-fail", text)
                self.pravoc("check", "-strict", code=1)
                self.pravoc("init")
                self.pravoc("plan", code=1)

    def test_what_only_a_plan_knows_fails_nothing(self):
        for text in (
                DISABLED,
                'output "o" { value = { prod = 1 }[terraform.workspace] }',
                'output "o" { value = try({ a = { x = 1 }, b = {} }[terraform.workspace].y, 0) }',
                'variable "env" {}\nvariable "l" { default = [] }\noutput "o" { value = var.l[0] }',
                'variable "s" {}\nvariable "on" { default = false }\n' + data("for_each = var.on ? var.s : []"),
                'variable "s" {}\nvariable "on" { default = false }\n' + data("count = var.on ? 1 : 0") + data(
                    "for_each = { for k in var.s : k => k if var.on }", "input = terraform_data.a[0].id", name="b")):
            with self.subTest(text):
                self.write("main.tf", text)
                self.assertEqual(self.findings(), [])

    def test_a_block_of_unknown_size(self):
        self.write({"main.tf": 'variable "n" {}\n' + data("count = var.n", 'input = templatefile("t.tpl", {})'),
                    "t.tpl": "${a}"})
        self.finds("plan-would-fail", "in any instance of `terraform_data.a`", code=1)

    def test_an_index_of_a_single_resource(self):
        for count, text in (("var.n", "`terraform_data.b` has no `count`"), ("1", "in `terraform_data.a[0]`")):
            self.write("main.tf", 'variable "n" {}\n' + data(name="b") + data(
                f"count = {count}", "input = terraform_data.b[count.index].id"))
            self.finds("plan-would-fail", text)
            self.pravoc("plan", "-var=n=1", code=1)

    def test_configured_arguments(self):
        def network(read, *lines):
            self.write("main.tf", block('resource "aws_vpc" "v"', "count = 1", 'cidr_block = "10.8.0.0/24"', *lines) +
                       data(f"input = [aws_vpc.v[0].id, cidrsubnet({read}, 12, 0)]"))

        for read in "aws_vpc.v[0].cidr_block", "one(aws_vpc.v[*].cidr_block)", 'true ? aws_vpc.v[0].cidr_block : ""':
            network(read)
            self.finds("plan-would-fail", "by 12 bits")
            network(read, "lifecycle { ignore_changes = [cidr_block] }")
            self.assertEqual(self.findings(), [])
        network('lookup(aws_vpc.v[0], "ipv6_cidr_block", aws_vpc.v[0].cidr_block)')
        self.assertEqual(self.findings(), [])

    def test_an_argument_that_the_provider_rewrites(self):
        self.write("main.tf", block('resource "azurerm_resource_group" "g"', 'location = "West Europe"') +
                   data("input = { westeurope = 1 }[azurerm_resource_group.g.location]"))
        self.assertEqual(self.findings(), [])

    def test_a_file_may_yet_be_built(self):
        self.write("main.tf", data("count = 1", 'input = filemd5("${count.index}.json")'))
        self.finds("missing-file", "in `terraform_data.a[0]`")

    def test_equal_names(self):
        self.write("main.tf", 'variable "env" { default = "dev" }\n' + block(
            'resource "aws_iam_role" "a"', "count = 2", "name = var.env", "assume_role_policy = uuid()"))
        self.finds("same-unique-name", "aws_iam_role.a[1]")

    def test_a_failure_in_an_installed_module_is_at_its_call(self):
        record = {"Key": "m", "Source": "git::https://example.com/m.git", "Dir": ".terraform/modules/m"}
        self.write({"main.tf": block('module "m"', f'source = "{record["Source"]}"', "on = false"),
                    ".terraform/modules/m/main.tf": DISABLED,
                    ".terraform/modules/modules.json": json.dumps({"Modules": [record]})})
        self.assertEqual(self.finds("plan-would-fail", "in `module.m`")["range"]["filename"], "main.tf")

    def test_many_failures_are_all_listed(self):
        self.write("main.tf", "".join(data("count = 2", "input = [1][count.index]", name=f"a{i}") for i in range(12)))
        self.assertEqual(self.pravoc("check", "-fail-on=error").stderr.count("[plan-would-fail]"), 12)

    def test_the_budget(self):
        self.write("main.tf", data("count = 900000") + data("count = 2", "input = [1][count.index]", name="b"))
        self.assertEqual({d["code"] for d in self.findings()}, {"evaluation-incomplete", "plan-would-fail"})
        loops = "[for a in range(999) : length([for b in range(999) : length([for c in range(999) : a + b + c])])]"
        self.write("main.tf", data("count = 2", f"input = [count.index, {loops}]"))
        self.finds("evaluation-incomplete", "budget", "-strict")

    def test_no_message_has_what_is_named_like_a_secret(self):
        secret = "hunter2Xk29fjQ"
        sources = {"var.db_password": "variable db_password {}", "var.db.token": "variable db {}",
                   "local.password": f'locals {{ password = "{secret}" }}'}
        uses = ("input = tonumber(%s)", "input = { a = 1 }[%s]", block("lifecycle", block(
            "precondition", "condition = count.index > 0", 'error_message = "bad ${%s}"')))
        for (name, declaration), use in itertools.product(sources.items(), uses):
            with self.subTest(name=name, use=use):
                self.write({"main.tf": declaration + "\n" + data("count = 1", use % name),
                            "terraform.tfvars": f'db = {{ token = "{secret}" }}' * (name == "var.db.token")})
                output = self.out("check", "-json", TF_VAR_db_password=secret, code=None)
                self.assertIn("plan-would-fail", output)
                self.assertNotIn(secret, output)

    def test_no_message_has_what_is_computed_from_a_likely_secret(self):
        changes = ("%s", "upper(%s)", 'replace(%s, "r", "-r-")', "substr(%s, 1, 5)", "base64encode(%s)",
                   'join("", [for c in split("", %s) : c])', "jsondecode(jsonencode({ a = %s })).a")
        uses = ("count = 1\ninput = tonumber(%s)", "count = 1\ninput = file(%s)", "count = 1\ninput = { a = 1 }[%s]",
                "for_each = toset([%s])\ninput = tonumber(each.key)",
                "for_each = { (%s) = 1 }\ninput = tonumber(each.value[0])")
        cases = list(itertools.product(changes, uses))
        # One call for each case, since failures with one cause are merged.
        for i, (change, use) in enumerate(cases):
            resource = data(*(use % (change % "var.password")).split("\n"))
            self.write({f"m{i}.tf": block(f'module "m{i}"', f'source = "./m{i}"', "password = var.plain"),
                        f"m{i}/main.tf": 'variable "password" {}\n' + resource})
        self.write('variable "plain" {}\n')
        first, second = (self.findings(TF_VAR_plain=secret) for secret in ("swordfish", "marmalade"))
        self.assertEqual(len(first), len(cases))
        self.assertEqual(first, second)

    def test_no_error_has_what_is_named_like_a_secret(self):
        rule = ("condition = length(var.db_password) > 30", 'error_message = "short: ${var.db_password}"')
        for id_, text in {
            "validation-failed": block('variable "db_password"', block("validation", *rule)),
            "output-refused": 'variable "db_password" {}\n' + block(
                'output "o"', "value = 1", block("precondition", *rule)),
            "certain-failure": 'output "o" { value = tonumber(yamldecode(file("c.yaml")).db.password) }',
        }.items():
            self.write({"main.tf": text, "c.yaml": f"db: {{password: {CANARY}}}"})
            found = self.findings(code=1, TF_VAR_db_password=CANARY)
            self.assertEqual([d["code"] for d in found], [id_])
            self.assertNotIn(CANARY, json.dumps(found))

    def test_a_value_beside_a_secret_is_shown(self):
        self.write({"s.yaml": "db:\n  password: swordfish\n  disk: large\n", "main.tf": data(
            'for_each = yamldecode(file("s.yaml"))', "input = [each.value.password, tonumber(each.value.disk)]")})
        self.assertIn("large", self.finds("plan-would-fail", 'terraform_data.a["db"]')["summary"])

    def test_no_message_has_a_secret_from_a_file(self):
        for name, text, value in (
                ("s.yaml", "frontend:\n  password: %s\n", "yamldecode(%s).frontend.password"),
                ("s.yaml", "- name: DB_PASSWORD\n  value: %s\n", "jsonencode(yamldecode(%s)[0].value)"),
                ("secrets.json", '{"frontend":"%s","b":1}', "jsondecode(%s).frontend"),
                ("s.json", '{"url":"pg://a:%s@b"}', "jsondecode(%s).url"),
                (".env", "A=1\nDB_PASSWORD=%s\n", "%s"), ("s.txt", "%s\n", "trimspace(%s)")):
            with self.subTest(text):
                read = value % f'file("{name}")'
                self.write({name: text % "swordfish", "main.tf": data(
                    f"for_each = {{ frontend = {read} }}", "input = tonumber(each.value)")})
                self.assertNotIn("swordf", str(self.finds("plan-would-fail", 'terraform_data.a["frontend"]')))

    def test_no_message_has_a_passphrase(self):
        self.write({".env": "A=1\nDB_PASSWORD=zebra mango\n",
                    "main.tf": data("count = 1", 'input = tonumber(split("=", file(".env"))[count.index + 2])')})
        self.assertNotRegex(str(self.finds("plan-would-fail", "a number is required")), "zebra|mango")

    def test_no_message_has_a_secret(self):
        for expression in ("tonumber(var.s)", "{ a = 1 }[var.s]", "file(var.s)", "[for x in [var.s] : x + 1]",
                           "{ for x in [1, 2] : var.s => x }", "jsondecode(var.s)"):
            self.write({"main.tf": 'variable "s" { sensitive = true }\n' + data(f"input = {expression}")})
            output = self.out("check", "-fail-on=error", "-json", TF_VAR_s=CANARY)
            self.assertIn("with `TF_VAR_*`", output)
            self.assertNotIn(CANARY, output)

    def test_no_format_has_a_secret(self):
        self.write({"a/main.tf": 'variable "s" { sensitive = true }\nvariable "db_password" {}\n' +
                    data("input = tonumber(var.s)") + data("input = tonumber(var.db_password)", name="b"),
                    "a/prod.tfvars": 's = "swordfish"\ndb_password = "swordplay"\n',
                    "b/main.cue": 'package b\nimport "strconv"\nimport "pravo.dev/pravo"\n_db_password: "swordtail"\n'
                                  "o: pravo.#Output & {value: strconv.Atoi(_db_password)}\n"})
        for form in ("text", "json", "sarif", "github", "junit"):
            with self.subTest(form):
                done = self.pravoc("check", f"-format={form}", "./...", code=1)
                shown = done.stdout + done.stderr
                self.assertIn("a number is required", shown)
                self.assertIn("is not an integer", shown)
                self.assertNotRegex(shown, "swordfish|swordplay|swordtail")


class Environments(Checked):
    def test_one_finding_names_all_that_fail(self):
        files = {"main.tf": DISABLED} | environments(a="on = false", b="on = true", c="on = false")
        self.write({f"live/{name}": text for name, text in files.items()})
        self.finds("plan-would-fail", "(with environment `a`; also with environment `c`)", "./...")
        self.assertEqual(self.findings("-var", "on=true", "live"), [])
        self.write("live/main.tf", DISABLED.replace("output", "# pravoc:ignore plan-would-fail\noutput"))
        self.assertEqual(self.findings("-strict", "live"), [])

    def test_workspaces(self):
        self.write("main.tf", 'output "o" { value = { dev = 1 }[terraform.workspace] }')
        self.finds("plan-would-fail", "workspace `prod`", TF_WORKSPACE="prod")
        self.write("pravoc.hcl", block("check", block('environment "live"', 'workspace = "prod"')))
        self.finds("plan-would-fail", "environment `live`")

    def test_a_placeholder_that_all_override(self):
        self.write({"main.tf": DISABLED, "terraform.tfvars": 'on = "TODO"'} | environments(a="on = true"))
        self.assertEqual(self.findings(), [])
        self.write(environments(a="on = true", b="", c=""))
        self.finds("invalid-variable-value", "`var.on`", code=1)

    def test_a_misspelling_behind_an_untyped_variable(self):
        self.write({"main.tf": 'variable "all" {}\n' + block(
            'module "m"', 'source = "./m"', "for_each = var.all", "disks = each.value"),
            "m/main.tf": 'variable "disks" { type = list(object({ encrypted = optional(bool) })) }'} | environments(
                dev="all = { a = [{ comment = 1, encrypter = [] }] }", prod="all = { a = [{ encrpyted = true }] }"))
        self.finds("misspelt-attribute", '`encrypted` is not set (in `module.m["a"]`, with environment `prod`)')

    def test_the_places_of_a_finding_in_a_variable_file(self):
        self.write({"app/main.tf": 'output "o" { value = var.v }\n'
                                   'variable "v" { type = object({ size = optional(number) }) }',
                    "app/p.tfvars": "v = { szie = 3 }"})
        text = self.pravoc("check", "-fail-on=error", "-var-file=app/p.tfvars", "app").stderr
        self.assertIn("--> app/p.tfvars:1:", text)
        self.assertIn("app/main.tf:2:", text)
        self.fails_with("no.tfvars:1:1: error: cannot read `no.tfvars`", "check", "-compact", "-var-file=no.tfvars",
                        "app")

    def test_a_value_that_one_lacks(self):
        self.write({"main.tf": DISABLED} | environments(dev="on = true", prod=""))
        self.finds("environment-lacks-value", "`prod` has no value for `var.on`")

    def test_a_value_that_a_variable_file_lacks(self):
        self.write({"main.tf": DISABLED + 'variable "region" {}', "env/dev.tfvars": "on = true", "env/prod.tfvars": ""})
        self.finds("environment-lacks-value", "`var.on`, which `env/dev.tfvars` sets", "-var-file=env/prod.tfvars")
        self.assertEqual(self.findings("-var-file=env/prod.tfvars", TF_VAR_on="true"), [])

    def test_instances_that_are_unknown_in_one(self):
        self.write({"main.tf": 'variable "on" { type = bool }\n' + data() + data(
            "for_each = toset(var.on ? [terraform_data.a.id] : [])", name="b")} | environments(
                dev="on = false", prod="on = true"))
        self.finds("instances-unknown", "(with environment `prod`)")
        self.pravoc("plan", "-var-file=env/prod.tfvars", code=1)
        self.pravoc("plan", "-var-file=env/dev.tfvars")

    def test_bad_settings(self):
        self.write({"main.tf": DISABLED, "bad.values": "on = []"})
        for line, id_, file in (('var_files = ["gone.tfvars"]', "file-unreadable", "pravoc.hcl"),
                                ('var_files = ["bad.values"]', "invalid-variable-value", "bad.values"),
                                ('var_files = "bad.values"', "invalid-check-setting", "pravoc.hcl"),
                                ('workspace = ""', "invalid-check-setting", "pravoc.hcl")):
            self.write("pravoc.hcl", block("check", block('environment "a"', line)))
            self.assertEqual(self.finds(id_, "", code=1)["range"]["filename"], file)

    def test_a_dependency_cycle_is_not_evaluated(self):
        for id_, values in (("self-reference", ["a = true ? local.a : {}"]),
                            ("reference-cycle", ["a = [for x in [1] : local.b]", "b = [for x in [1] : local.a]"])):
            self.write({"main.tf": block("locals", *values) + data("input = local.a")})
            self.assertEqual([d["code"] for d in self.findings("-providers", code=1)], [id_])

    def test_a_missing_provider_is_an_error(self):
        self.write("main.tf", 'resource "acme_thing" "a" {}')
        self.finds("provider-missing", "acme", "-providers", code=1)


@needs("terraform-1.15")
class Providers(Checked):
    def test_each_environment_is_validated(self):
        self.environment |= peers.environment("tls")
        files = environments(dev='keys = ["RSA"]', prod='keys = ["RSA", "DSA"]') | {
            "main.tf": 'variable "keys" { type = set(string) }\n' + block(
                'resource "tls_private_key" "a"', "for_each = var.keys", "algorithm = each.key")}
        self.write({f"live/{name}": text for name, text in files.items()})
        self.terraform("init", cwd="live")
        self.finds("disallowed-value", "`DSA`", "-fail-on=error", "./...", code=0)
        self.finds("provider-rejects", '`tls_private_key.a["DSA"]`, with environment `prod`)', "-providers", "./...")
        self.terraform("validate", cwd="live")
        self.terraform("plan", "-var-file=env/prod.tfvars", cwd="live", code=1)

    def test_a_provider_block(self):
        self.environment |= peers.environment("tls")
        self.write("main.tf", block('provider "tls"', block("proxy", 'username = "a"')) +
                   'resource "tls_private_key" "a" { algorithm = "RSA" }')
        self.pravoc("init")
        self.finds("provider-rejects", "Invalid Attribute Combination", "-providers")
        self.terraform("plan", code=1)

    def test_a_rejected_secret_is_redacted(self):
        self.environment |= peers.environment("tls")
        self.write("main.tf", 'variable "s" { sensitive = true }\nresource "tls_private_key" "a" { algorithm = var.s }')
        self.pravoc("init")
        self.assertNotIn(CANARY, str(self.finds("provider-rejects", "algorithm", "-providers", TF_VAR_s=CANARY)))


if __name__ == "__main__":
    unittest.main()
