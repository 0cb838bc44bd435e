#!/usr/bin/env python3
"""Hover, completion, signature help, navigation, symbols and inlay hints for the Terraform language."""
import json
import re
import unittest

from sample_workspace import FILES, SECRET, WorkspaceTest

MAIN, DB, TEST = "prod/main.tf", "modules/db/main.tf", "prod/tests/main.tftest.hcl"


class Hover(WorkspaceTest):
    def test_types_marks_and_documentation(self):
        client = self.start(FILES)
        for name, where, *parts in [
            (MAIN, "= var.|token", "var.token: string", "**sensitive**", "The \\<b\\>API\\</b\\> token."),
            (MAIN, "|login =", "local.login: object(",
             "**sensitive** in `.password`, from `var.token` (prod/main.tf:12)"),
            (MAIN, "admin.|result", "result: string", "Read-only, sensitive.", "from `random_password.admin"),
            (MAIN, "|length ", "length: number", "Required."),
            (MAIN, "each.value.|port", "port: number"),
            (MAIN, ": |site.port", "site: object("),
            (MAIN, "|lower(", "lower(str string) string"),
            (MAIN, "db.|url", "output.url: string", "Where it listens."),
            (MAIN, 'module "|db"', "map of instances", "modules/db"),
            (MAIN, "|depends_on", "Dependencies"),
            (DB, "var.|password", "**sensitive**, from `random_password.admin", "prod/main.tf:29"),
            ("prod/terraform.tfvars", "|token", "var.token: string", "**sensitive**"),
            (TEST, "|token", "**sensitive**"),
        ]:
            with self.subTest(where):
                text = client.ask("hover", name, where)["contents"]["value"]
                for part in parts:
                    self.assertIn(part, text)
                self.assertNotIn(SECRET, text)
        self.assertNotIn("sensitive", client.ask("hover", MAIN, "login.|user")["contents"]["value"])
        self.assertIsNone(client.ask("hover", MAIN, "hunter|2"))

    def test_inlay_hints(self):
        ephemeral = 'variable "t" {\n  ephemeral = true\n}\nlocals {\n  a = ("${var.t}")\n}\n'
        client = self.start({**FILES, "e/main.tf": ephemeral})

        def hints(name):
            lines = client.text(name).splitlines()
            return [(lines[hint["position"]["line"]].split("=")[0].strip(), hint["label"])
                    for hint in client.ask("inlayHint", name, range=client.range(name))]
        self.assertEqual(hints(MAIN), [("login", "partly sensitive"), ("password", "sensitive"),
                                       ("for_each", "eu 1"), ("for_each", "eu 1")])
        self.assertEqual(hints(DB), [('variable "password" {', "sensitive"), ("input", "sensitive")])
        self.assertEqual(hints("e/main.tf"), [("a", "ephemeral")])
        self.assertEqual(hints("prod/terraform.tfvars"), [("token", "sensitive")])


class Completion(WorkspaceTest):
    def complete(self, text, name="prod/new.tf"):
        self.client.open(name, text.replace("|", ""))
        return {item["label"]: item for item in self.client.ask("completion", name, text.index("|"))["items"]}

    def test_expressions(self):
        self.start(FILES)
        cases = {
            "var.|": {"sites", "token"},
            "var.to|": {"sites", "token"},
            "local.login.|": {"user", "password"},
            "local.first.|": {"url"},
            "module.|": {"db"},
            'module.db["a"].|': {"url"},
            "values(module.db)[*].|": {"url"},
            "random_password.|": {"admin"},
            "path.|": {"cwd", "module", "root"},
            "each.|": {"key", "value"},
            "each.value.|": {"host", "port"},
            "var.sites.a.|": {"host", "port"},
            "merge(local.login, { z = 1 }).|": {"user", "password", "z"},
            "[for s in var.sites : s.|": {"host", "port"},
            "[for s in var.|": {"sites", "token"},
            "{ for k, s in var.sites : s.|": {"host", "port"},
            "{ for k, s in var.sites : k => s.|": {"host", "port"},
            "{ a = var.|": {"sites", "token"},
            "true ? var.|": {"sites", "token"},
            "upper(join(1, [var.|": {"sites", "token"},
            '"é😀 ${var.|': {"sites", "token"},
            '"${var.|}"': {"sites", "token"},
            "<<EOT\n${var.|\nEOT": {"sites", "token"},
            "<<EOT\n%{ if var.|": {"sites", "token"},
            "1 + -var.|": {"sites", "token"},
            '"var.|"': set(),
            "1 # var.|": set(),
            "1.|": set(),
        }
        for tail in ["", "\n", "\n}\n", '\n  triggers_replace = 1\n}\n\noutput "z" {\n  value = 1\n}\n']:
            for expression, expected in cases.items():
                with self.subTest(expression, tail=tail):
                    text = 'resource "terraform_data" "n" {\n  for_each = var.sites\n  input = ' + expression + tail
                    self.assertEqual(set(self.complete(text)), expected)

    def test_names_in_context(self):
        self.start(FILES)
        for text, present, absent in [
            ("|", {"resource", "variable", "moved"}, {"var"}),
            ("res|\nlocals {\n}\n", {"resource"}, set()),
            ('resource "random_|', {"random_password", "random_id"}, set()),
            ('resource "|" "x" {\n}\n', {"random_password", "terraform_data"}, set()),
            ('data "|"\n', {"tls_public_key", "terraform_remote_state"}, {"random_id"}),
            ('resource "aws_|" "x" {}', {"aws_db_instance"}, set()),
            ('resource "random_id" "|" {}', set(), {"admin", "var"}),
            ('resource "random_password" "n" {\n  length = 1\n  |\n}\n', {"special", "count", "lifecycle"},
             {"length", "result"}),
            ('resource "random_password" "n" {\n  le|', {"length"}, set()),
            ('resource "random_password" "n" { | }', {"length"}, set()),
            ('resource "tls_cert_request" "n" {\n  subject {\n    |\n', {"common_name"}, {"count"}),
            ('resource "tls_cert_request" "n" {\n  dynamic "|" {}\n}', {"subject"}, {"dns_names"}),
            ('resource "tls_cert_request" "n" {\n  dynamic "subject" {\n    for_each = var.sites\n    content {\n'
             '      country = subject.value.|', {"host"}, set()),
            ('resource "random_id" "n" {\n  lifecycle {\n    |\n  }\n}', {"prevent_destroy"}, {"byte_length"}),
            ('resource "random_id" "n" {\n  lifecycle {\n    ignore_changes = [|', {"byte_length"}, {"var"}),
            ('resource "random_id" "n" {\n  provisioner "local-exec" {\n    command = self.|', {"hex"}, set()),
            ('resource "random_id" "n" {\n  provider = random.|\n}', {"random.east"}, set()),
            ('resource "random_id" "n" {\n  count = 1\n  byte_length = |\n}',
             {"count", "var", "max", "random_password"}, {"each", "self"}),
            ('resource "random_id" "n" {\n  byte_length = count.|\n  count = 1\n}', {"index"}, set()),
            ("locals {\n  x = random_password.admin.|\n}", {"result", "length"}, set()),
            ("locals {\n  x = [for item in [] : |]\n}", {"item"}, set()),
            ("locals {\n  x = up|per(1)\n}", {"upper"}, {"var"}),
            ("locals {\n  |\n}", set(), {"var", "login"}),
            ('module "n" {\n  source = "../modules/db"\n  |\n}', {"password", "size", "for_each"}, {"source"}),
            ('variable "n" {\n  type = list(|', {"string", "object"}, {"var"}),
            ('moved {\n  to = module.db["a"].|\n}', {"terraform_data"}, {"url"}),
        ]:
            with self.subTest(text):
                labels = set(self.complete(text))
                self.assertEqual((present - labels, absent & labels), (set(), set()))

    def test_variable_and_test_files(self):
        self.start(FILES)
        self.assertEqual(set(self.complete('token = "x"\n|', "prod/env/us.tfvars")), {"sites"})
        self.assertEqual(set(self.complete("sites = {\n  a = {\n    |\n", "prod/us.tfvars")), {"host", "port"})
        self.assertEqual(set(self.complete("token = |", "prod/us.tfvars")), {"true", "false", "null"})
        self.assertEqual(set(self.complete('run "a" {\n  assert {\n    condition = output.|', TEST)), {"urls"})

    def test_edits(self):
        self.start(FILES)
        self.assertEqual(next(iter(self.complete('resource "random_string" "n" {\n  |\n}\n'))), "length")
        items = self.complete('resource "tls_cert_request" "n" {\n  pri|v\n}\n')
        self.assertEqual(self.client.excerpt("prod/new.tf", items["subject"]["textEdit"]["range"]), "priv")
        self.assertEqual(items["subject"]["textEdit"]["newText"], "subject {\n\t$0\n}")
        self.assertEqual(items["dns_names"]["textEdit"]["newText"], "dns_names = $0")
        items = self.complete('resource "tls_cert_request" "n" {\n  pri| = 1\n}\n')
        self.assertEqual(items["dns_names"]["textEdit"]["newText"], "dns_names")

    def test_signature_help(self):
        client = self.start(FILES)
        for expression, expected in {
            "replace(|": ("replace", 0),
            'replace("a,b", |': ("replace", 1),
            "replace(upper(1), [1, 2], |)": ("replace", 2),
            "replace(\n    1,\n    |\n  )": ("replace", 1),
            "replace(1, { a = upper(|": ("upper", 0),
            'replace(1, "${var.|}")': ("replace", 1),
            "format(1, 2, 3, |": ("format", 1),
            "provider::terraform::encode_expr(|": ("provider::terraform::encode_expr", 0),
            "upper(1)|": None,
            "(|": None,
        }.items():
            with self.subTest(expression):
                text = "locals {\n  a = lower(1)\n  x = " + expression + "\n}\n"
                client.open("prod/new.tf", text.replace("|", ""))
                found = client.ask("signatureHelp", "prod/new.tf", text.index("|"))
                self.assertEqual(found and (found["signatures"][0]["label"].split("(")[0], found["activeParameter"]),
                                 expected)


class MarkedKeys(WorkspaceTest):
    FILES = {"main.tf": """variable "typed" {
  type      = map(string)
  sensitive = true
  default   = { KEY1 = "a" }
}
variable "loose" {
  ephemeral = true
  default   = [{ KEY2 = "a" }]
}
variable "declared" {
  type      = object({ user = string, extra = any })
  sensitive = true
  default   = { user = "a", extra = { KEY3 = "a" } }
}
locals {
  whole = sensitive({ KEY4 = "a" })
  part  = { open = { name = "a" }, closed = local.whole, list = [local.whole] }
  both  = { inner = true ? { KEY5 = sensitive("a") } : var.loose }
  each  = [for one in sensitive([{ KEY6 = "a" }]) : one]
  loops = [for one in { a = sensitive({ b = { KEY = 1 } }) }.a : [for two in [one] : two]]
  uses  = [local.part.closed, local.both, local.each, var.typed, var.loose, var.declared, module.m.out, module.m.first]
}
module "m" {
  source = "./m"
  given  = { KEY7 = "a" }
  nested = { extra = { KEY8 = "a" } }
}
""", "m/main.tf": """variable "given" {
  sensitive = true
}
variable "nested" {
  type      = object({ extra = any })
  sensitive = true
}
output "out" {
  value     = { KEY9 = [var.given, var.nested] }
  sensitive = true
}
output "first" {
  value     = [{ KEY10 = 1 }][0]
  ephemeral = true
}
""", "terraform.tfvars": 'typed = { KEY11 = "a" }\ndeclared = { user = "a", extra = { KEY12 = 1 } }\n'}

    def test_hover(self):
        client = self.start(self.FILES)
        for name, text in self.FILES.items():
            for word in re.finditer(r"\w+", text):
                self.assertNotIn("KEY", json.dumps(client.ask("hover", name, word.start())), (name, word))
            self.assertNotIn("KEY", json.dumps(client.ask("inlayHint", name, range=client.range(name))))
        for name, where, part in [("main.tf", "|default", "map(string)"), ("main.tf", "var.|declared", "user"),
                                  ("main.tf", "|part", "name"), ("terraform.tfvars", "|user", "**sensitive**")]:
            self.assertIn(part, client.ask("hover", name, where)["contents"]["value"])

    def test_completion(self):
        client = self.start(self.FILES)
        for expression, expected in {
            "local.": {"whole", "part", "both", "each", "loops", "uses"}, "module.m.": {"out", "first"},
            "local.part.": {"open", "closed", "list"}, "local.part.open.": {"name"}, "var.declared.": {"user", "extra"},
            "local.whole.": set(), "local.part.closed.": set(), "local.part.list[0].": set(), "local.each[0].": set(),
            "module.m.out.": set(), "module.m.first.": set(), "sensitive({ KEY = 1 }).": set(),
        }.items():
            with self.subTest(expression):
                text = 'output "new" {\n  value = ' + expression
                client.open("new.tf", text + "\n}\n")
                items = client.ask("completion", "new.tf", len(text))["items"]
                self.assertEqual({item["label"] for item in items}, expected)
                self.assertNotIn("KEY", json.dumps(items))


class CodeActions(WorkspaceTest):
    def test_findings_with_one_fix_share_an_action(self):
        text = "".join(f'variable "{name}" {{\n  sensitive = true\n}}\n' for name in "ab")
        client = self.start({"main.tf": text + 'output "o" {\n  value = [var.a, var.b]\n}\n'})
        client.open("main.tf")
        found = client.settle()["main.tf"]
        actions = client.ask("codeAction", "main.tf", range=client.range("main.tf"), context={"diagnostics": []})
        self.assertEqual(len({action["title"] for action in actions}), len(actions))
        self.assertEqual((len(found), actions[0]["diagnostics"]), (2, found))


class Navigation(WorkspaceTest):
    def lines(self, locations):
        names = [self.client.name(location["uri"]) for location in locations]
        return [(name, self.client.text(name).splitlines()[location["range"]["start"]["line"]].strip())
                for name, location in zip(names, locations)]

    def test_definition(self):
        client = self.start(FILES)
        for name, where, expected in [
            (MAIN, "= var.|token", (MAIN, 'variable "token" {')),
            (MAIN, "|password  =", (DB, 'variable "password" {')),
            (MAIN, "db.|url", (DB, 'output "url" {')),
            (MAIN, "first.|url", (DB, 'output "url" {')),
            (MAIN, "../mod|ules", (DB, "terraform {")),
            (MAIN, "provider = random.|east", (MAIN, 'alias = "east"')),
            (MAIN, "[random_password.|admin", (MAIN, 'resource "random_password" "admin" {')),
            (MAIN, "terraform_data.|server", (DB, 'resource "terraform_data" "server" {')),
            (MAIN, "|subject.value", (MAIN, 'dynamic "subject" {')),
            ("prod/env/eu.tfvars", "|sites", (MAIN, 'variable "sites" {')),
            (TEST, "|token", (MAIN, 'variable "token" {')),
            (TEST, "output.|urls", (MAIN, 'output "urls" {')),
        ]:
            with self.subTest(where):
                self.assertEqual(self.lines(client.ask("definition", name, where)), [expected])
        self.assertEqual(client.excerpt(DB, client.ask("definition", MAIN, "random.|main")[0]["range"]), "random.main")

    def test_installed_modules_and_json(self):
        manifest = {"Modules": [{"Key": "a", "Source": "./a", "Dir": "a"},
                                {"Key": "a.b", "Source": "x/y/z", "Dir": ".terraform/modules/a.b"}]}
        client = self.start({
            "main.tf.json": json.dumps({"module": {"a": {"source": "./a", "v": 1}}, "locals": {"l": "${module.a.o}"}}),
            "use.tf": "locals {\n  m = local.l\n}\n",
            "a/main.tf": 'variable "v" {}\nmodule "b" {\n  source = "x/y/z"\n}\n'
                         'output "o" {\n  value = module.b.id\n}\n',
            ".terraform/modules/modules.json": json.dumps(manifest),
            ".terraform/modules/a.b/main.tf": 'output "id" {\n  value = 1\n}\n'})
        self.assertEqual(self.lines(client.ask("definition", "a/main.tf", "b.|id")),
                         [(".terraform/modules/a.b/main.tf", 'output "id" {')])
        self.assertEqual(self.lines(client.ask("definition", "use.tf", "local.|l"))[0][0], "main.tf.json")
        found = client.ask("references", "a/main.tf", 'output "|o"', context={"includeDeclaration": False})
        self.assertEqual([client.excerpt("main.tf.json", location["range"]) for location in found], ["o"])

    def test_references(self):
        client = self.start(FILES)

        def files(name, where, declaration=False):
            found = client.ask("references", name, where, context={"includeDeclaration": declaration})
            return sorted(client.name(location["uri"]) for location in found)
        self.assertEqual(files(DB, '"|password"'), [DB, MAIN, "stage/main.tf"])
        self.assertEqual(files(DB, '"|password"', True), [DB, DB, MAIN, "stage/main.tf"])
        self.assertEqual(files(DB, '"|url"'), [MAIN, MAIN, "stage/main.tf"])
        self.assertEqual(files(MAIN, '"|token"'), [MAIN, "prod/terraform.tfvars", TEST])
        self.assertEqual(files(MAIN, '"|east"'), [MAIN, MAIN])
        self.assertEqual(files(MAIN, "for |site"), [MAIN])
        client.open("new/unsaved.tf", 'module "x" {\n  source = "../modules/db"\n  size = 2\n')
        self.assertEqual(files(DB, '"|size"'), [DB, "new/unsaved.tf"])

    def test_symbols(self):
        client = self.start(FILES)
        symbols = {symbol["name"]: symbol for symbol in client.ask("documentSymbol", MAIN)}
        self.assertLessEqual({"var.token", "random_password.admin", "module.db", "output.urls"}, set(symbols))
        self.assertEqual([child["name"] for child in symbols["locals"]["children"]],
                         ["local.login", "local.ports", "local.first"])
        found = client.request("workspace/symbol", {"query": "OutUrl"})
        self.assertEqual([(symbol["name"], symbol["containerName"]) for symbol in found],
                         [("output.url", "modules/db"), ("output.url", "stage"), ("output.urls", "prod")])


if __name__ == "__main__":
    unittest.main(warnings="ignore")
