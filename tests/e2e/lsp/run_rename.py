#!/usr/bin/env python3
"""Rename: what it edits and what it refuses. `«name»` is renamed, and the cursor is tried at each such place."""
import re
import unittest

from lsp_client import ResponseError
from sample_workspace import WorkspaceTest

MARK = re.compile("«(.*?)»")
CALL = 'module "m" {\n  source = "./m"\n}\n'
COUNTED = 'module "m" {\n  source = "./m"\n  count = 1\n}\n'
OUTPUT = {"m/main.tf": 'output "«a»" {\n  value = 1\n}\n'}
VARIABLE = {"main.tf": 'variable "«a»" {}\n'}
DEFAULT = 'variable "a" {\n  default = 0\n}\n'
ROOTS = {"r/main.tf": DEFAULT.replace('"a"', '"«a»"'), "q/main.tf": DEFAULT}
RESOURCE = 'resource "t" "«a»" {}\n'


def moved(source, target):
    return f"\nmoved {{\n  from = {source}\n  to   = {target}\n}}\n"


def local(expression):
    return f"locals {{\n  x = {expression}\n}}\n"


def unmarked(files, name=r"\1"):
    return {path: MARK.sub(name, text) for path, text in files.items()}


def cursors(files):
    return [(path, len(MARK.sub(r"\1", text[:match.start()]))) for path, text in files.items()
            for match in MARK.finditer(text)]


class Rename(WorkspaceTest):
    def renames(self, files, expected=None, name="b"):
        client = self.start(unmarked(files))
        edits = [client.ask("rename", path, offset, newName=name) for path, offset in cursors(files)]
        self.assertEqual(edits, edits[:1] * len(edits))
        client.apply(edits[0])
        self.assertEqual({path: client.text(path) for path in files}, {**unmarked(files, name), **(expected or {})})

    def refuses(self, reason, files, name="b", **options):
        client = self.start(unmarked(files), **options)
        with self.assertRaisesRegex(ResponseError, reason):
            client.ask("rename", *cursors(files)[0], newName=name)

    def test_variable(self):
        self.renames({
            "m/main.tf": 'variable «a» {\n  validation {\n    condition = var.«a» != "var.a" # var.a\n  }\n}\n'
                         + local('[var.«a», "😀${var . «a»}$${var.a}", local.a, { a = 1 }, [for var in [] : var.a]]'),
            "m/more.tf": 'resource "t" "r" {\n  provider = p.x[var.«a»]\n}\n',
            "m/override.tf": 'variable "«a»" {\n  default = 1\n}\n',
            "m/terraform.tfvars": "«a» = { a = 1 }\n",
            "m/env/x.tfvars.json": '{"«a»": {"a": 1}}',
            "m/tests/t.tftest.hcl": 'variables {\n  «a» = 1\n}\nrun "r" {\n  variables {\n    «a» = var.«a»\n  }\n'
                                    '  expect_failures = [var.«a»]\n}\n',
            "one/main.tf": 'variable "a" {}\nmodule "x" {\n  source = "../m"\n  «a» = var.a\n}\n',
            "two/main.tf": 'variable "a" {}\nmodule "x" {\n  source = "../m"\n}\n',
            "two/terraform.tfvars": "a = 1\n",
            "one/env/x.tfvars.json": "{}",
            "two/env/x.tfvars.json": '{"a": 1}',
            "one/x_override.tf": 'module "x" {\n  _ {\n    «a» = 2\n  }\n}\n',
            "one/t.tftest.hcl": 'run "r" {\n  module {\n    source = "../m"\n  }\n  variables {\n    «a» = 1\n  }\n}\n',
            ".hidden/main.tf": 'module "y" {\n  source = "./../m/"\n  «a» = 1\n}\n',
        }, name="größe")

    def test_each_root_has_its_own_variable_files(self):
        for files in [
            {"r/env/prod.tfvars": "«a» = 1", "q/env/prod.tfvars": "a = 2"},
            {"r/env/prod.tfvars": "«a» = 1", "q/env/prod.tfvars": ""},
            {"r/env/prod.tfvars": "«a» = 1", "r/env/dev.tfvars": "«a» = 1", "q/env/prod.tfvars": "a = 2"},
            {"r/r.tfvars": "«a» = 1", "q/q.tfvars": "a = 2"},
            {"r/terraform.tfvars": "«a» = 1", "q/x.auto.tfvars.json": '{"a": 2}', "q/other.tfvars": "c = 1"},
            {"r/env/prod.tfvars": "«a» = 1", "q/env/prod.tfvars": "", "main.tf": DEFAULT, "env/prod.tfvars": "a = 2"},
            {"changed_first.tfvars": "b = 1"},
        ]:
            with self.subTest(files=files):
                self.renames({**ROOTS, **files})
        self.renames({"m/main.tf": ROOTS["r/main.tf"], "main.tf": CALL + DEFAULT, "prod.tfvars": "a = 1"})

    def test_variable_files_that_roots_may_share(self):
        unedited, edited = "it is not clear for which module", "would be edited, but q/main.tf declares"
        for reason, files in [
            (unedited, {"versions.tf": "terraform {}", "common.tfvars": "a = 1"}),
            (unedited, {"versions.tf": "terraform {}", "terraform.tfvars": "a = 1"}),
            (unedited, {"r/sub/main.tf": "", "r/sub/x.tfvars": "a = 1"}),
            (unedited, {"main.tf": DEFAULT, "common.tfvars": "a = 1"}),
            (unedited, {"main.tf": DEFAULT, "common.tfvars": "a = 1", "r/x.tfvars": "a = 1", "q/x.tfvars": ""}),
            (unedited, {"q/shared.tfvars.json": '{"a": 1}'}),
            (unedited, {"q/env/terraform.tfvars": "a = 1"}),
            (unedited, {"q/main.tf": 'variable "b" {}', "q/shared.tfvars": "b = 1"}),
            (unedited, {"r/p.tf": 'provider "p" {}', "r/example/main.tf": 'module "m" {\n  source = "../"\n}\n',
                        "common.tfvars": "a = 1"}),
            ("syntax error", {"q/shared.tfvars": "c = [\na = 1"}),
            (edited, {"r/shared.tfvars": "a = 1"}),
            (edited, {"r/shared.tfvars": "a = 1", "q/terraform.tfvars": "a = 1"}),
            (edited, {"r/shared.tfvars": "a = 1", "q/main.tf": 'variable "b" {}'}),
        ]:
            with self.subTest(files=files):
                self.refuses(reason, {**ROOTS, **files})

    def test_warning_about_values_that_cannot_be_seen(self):
        for files, count in [(ROOTS, 1), (VARIABLE, 0), ({"m/main.tf": ROOTS["r/main.tf"], "main.tf": CALL}, 0)]:
            client = self.start(unmarked(files))
            client.ask("rename", *cursors(files)[0], newName="b")
            shown = [one["params"] for one in client.received if one["method"] == "window/showMessage"]
            self.assertEqual([(one["type"], "`TF_VAR_a`" in one["message"]) for one in shown], [(2, True)] * count)

    def test_output(self):
        uses = ["module.m[0].«a»", "module.m.0.«a»", "module.m[*].«a»", "module.m.*.«a»", 'module.m[0]["«a»"]',
                "[for i in module.m : i.«a» if i.«a» > 0]", "one(module.m).«a»", "try(module.m[0], null).«a»",
                'lookup(module.m[0], "«a»", 0)', "(true ? module.m : [])[0].«a»", "length(module.m)",
                "{ for k, i in module.m : k => i }.x.«a»", '"%{ for i in module.m }${i.«a»}%{ endfor }"', "module.n.a"]
        self.renames({
            **OUTPUT, "n/main.tf": 'output "a" {\n  value = 1\n}\n',
            "main.tf": COUNTED + 'module "n" {\n  source = "./n"\n}\n' + local(f"[{', '.join(uses)}]")
            + 'resource "t" "r" {\n  for_each = { for k, i in module.m : k => i }\n  v = each.value.«a»\n'
              '  depends_on = [module.m, module.m[0].«a»]\n'
              '  dynamic "d" {\n    for_each = module.m\n    content {\n      v = d.value.«a»\n    }\n  }\n}\n',
            "t.tftest.hcl": 'override_module {\n  target = module.m[0]\n  outputs = { «a» = 1 }\n}\n'
                            'run "s" {\n  module {\n    source = "./m"\n  }\n'
                            '  assert {\n    condition = output.«a»\n  }\n}\n'
                            'run "r" {\n  variables {\n    v = run.s.«a»\n  }\n}\n'})

    def test_local_data_source_and_loop_variable(self):
        self.renames({"main.tf": "locals {\n  «a» = 1\n  c = local.«a»\n}\n",
                      "override.tf": "locals {\n  «a» = 2\n}\n"})
        self.renames({"main.tf": 'data "t" "«a»" {}\nresource "t" "a" {\n  v = [data.t.«a».id, t.a, data.u.a]\n}\n'})
        self.renames({"main.tf": local("[[for «a» in [] : [«a».a, [for a in «a» : a]]], [for a in [] : a]]")})

    def test_resource(self):
        files = {
            "m/main.tf": 'resource "t" "«a»" {\n} # note\n\nresource "t" "c" {\n  depends_on = ["t.«a»"]\n'
                         '  v = resource.t.«a».id\n'
                         '  lifecycle {\n    replace_triggered_by = [t.«a»[count.index].id]\n  }\n}\n',
            "m/override.tf": 'resource "t" "«a»" {}\n',
            "main.tf": CALL + "import {\n  to = module.m.t.«a»[each.key]\n  id = 1\n}\n" + moved("t.a", "module.m.t.a"),
            "t.tftest.hcl": 'run "r" {\n  plan_options {\n    target = [module.m.t.«a»]\n  }\n}\n',
            "mocks/x.tfmock.hcl": "override_resource {\n  target = module.m.t.«a»\n}\n"}
        expected = unmarked(files, "b")["m/main.tf"].replace("# note\n", "# note\n" + moved("t.a", "t.b"))
        self.renames(files, {"m/main.tf": expected})
        self.renames({"main.tf": RESOURCE.replace("\n", "\r\n")},
                     {"main.tf": ('resource "t" "b" {}\n' + moved("t.a", "t.b")).replace("\n", "\r\n")})

    def test_module_call(self):
        call = 'module "«a»" {\n  source = "x/y/z"\n}\n'
        rest = local("module.«a».o") + "removed {\n  from = module.«a».t.r\n}\n" + moved("module.«a».t.x", "t.x")
        rest += moved("module.z", "module.a")
        self.renames({"main.tf": call + rest}, unmarked({"main.tf": call + moved("module.a", "module.b") + rest}, "b"))

    def test_renaming_back_reverses_the_move(self):
        self.renames({"main.tf": RESOURCE + moved("t.b", "t.a")},
                     {"main.tf": 'resource "t" "b" {}\n' + moved("t.a", "t.b")})

    def test_unsaved_and_unannounced_files(self):
        client = self.start(unmarked(VARIABLE))
        client.ask("rename", "main.tf", '"|a', newName="b")
        (self.directory / "late.tf").write_text(local("var.a"))
        client.open("unsaved.tfvars", "a = 1")
        client.apply(client.ask("rename", "main.tf", '"|a', newName="b"))
        self.assertEqual((client.text("late.tf"), client.text("unsaved.tfvars")), (local("var.b"), "b = 1"))

    def test_refusals(self):
        setup = 'run "s" {\n  module {\n    source = "./m"\n  }\n}\nrun "r" {}\n'
        remote = 'data "terraform_remote_state" "s" {}\n'
        for reason, files, *name in [
            ("must start with", VARIABLE, "1x"),
            ("must start with", VARIABLE, 'x" {'),
            ("must start with", VARIABLE, ""),
            ("reserved", VARIABLE, "count"),
            ("already declared at other.tf:1", {**VARIABLE, "other.tf": 'variable "b" {}'}),
            ("already used at x.tfvars:1", {**VARIABLE, "x.tfvars": "b = 1"}),
            ("already used", {"main.tf": RESOURCE + "removed {\n  from = t.b\n}\n"}),
            ("already has a meaning", {"main.tf": local("[for «a» in [] : var.x]")}, "var"),
            ("a state may hold other objects", {"main.tf": RESOURCE + moved("t.b", "t.c")}),
            ("cycle", {"main.tf": RESOURCE + moved("t.a[0]", "t.c") + moved("t.c", "t.a[1]")}),
            ("not declared", {"main.tf": local("var.«a»")}),
            ("more than once", {**VARIABLE, "other.tf": 'variable "a" {}'}),
            ("not declared by the configuration", {"main.tf": 'resource "t" "r" {\n  «a» = 1\n}\n'}),
            ("provider configurations", {"main.tf": 'provider "p" {\n  alias = "«a»"\n}\n'}),
            ("installed module", {".terraform/modules/m/main.tf": VARIABLE["main.tf"]}),
            ("not in the workspace", {"main.tf": 'module "m" {\n  source = "x/y/z"\n  «a» = 1\n}\n'}),
            ("other.tf:2 has a syntax error", {**VARIABLE, "other.tf": local("var.")}),
            ("main.tf:1 has a syntax error", {**OUTPUT, "main.tf": 'module "m" "\n  source = "./m"\n}\n',
                                              "b.tf": local("module.m.a")}),
            ("JSON", {**VARIABLE, "x.tf.json": '{"locals": {"x": "${var.a}"}}'}),
            ("JSON", {**VARIABLE, "x.tf.json": '{"locals": {"x": "${var.\\u0061}"}}'}),
            ("JSON", {**OUTPUT, "main.tf.json":
                      '{"module": {"m": {"source": "./m"}}, "locals": {"x": "${module.m.a}"}}'}),
            ("x.tofu mentions", {**VARIABLE, "x.tofu": local("var.a")}),
            ("terragrunt.hcl mentions", {**VARIABLE, "live/terragrunt.hcl": "inputs = { a = 1 }"}),
            ("not clear for which module", {"infra/main.tf": VARIABLE["main.tf"], "envs/x.tfvars": "a = 1"}),
            ("not a literal", {**OUTPUT, "main.tf": 'module "m" {\n  source = var.s\n}\n' + local("module.m.a")}),
            ("also sets", {**VARIABLE, "m/main.tf": 'variable "a" {}',
                           "t.tftest.hcl": "variables {\n  a = 1\n}\n" + setup}),
            ("main.tf:5 passes on all outputs", {**OUTPUT, "main.tf": CALL + local("module.m")}),
            ("passes on", {**OUTPUT, "main.tf": CALL + local("module.m[var.k]")}),
            ("passes on", {**OUTPUT, "main.tf": CALL + local("[for k, v in module.m : k]")}),
            ("passes on", {**OUTPUT, "main.tf": COUNTED + local("jsonencode(module.m[*])")}),
            ("passes on", {**OUTPUT, "main.tf": COUNTED + local("try(module.m[0], { a = 1 }).a")}),
            ("remote_state", {**OUTPUT, "main.tf": remote + local("data.terraform_remote_state.s.outputs.a")}),
            ("remote_state", {**OUTPUT, "main.tf": remote + local("[data.terraform_remote_state.s][0].outputs.a")}),
            *(("remote_state", {**OUTPUT, **sign, "main.tf": CALL,
                                "q/main.tf": remote + local("data.terraform_remote_state.s.outputs.a")})
              for sign in ({"m/terraform.tfstate": "{}"}, {"m/provider.tf": 'provider "t" {}'})),
            ("would be a syntax error", {**OUTPUT, "main.tf": CALL, "t.tftest.hcl":
                                         "override_module {\n  target = module.m\n  outputs = { a = 1 }\n}\n"}, "for"),
        ]:
            with self.subTest(reason, files=files):
                self.refuses(reason, files, *name)
        self.refuses("outside the workspace", {**OUTPUT, "root/main.tf": ""}, folders=["root"])

    def test_byte_order_mark_and_linked_folder(self):
        client = self.start({"real/main.tf": '\ufeffvariable "a" {}\n', "real/x/main.tf": ""}, folders=())
        (self.directory / "link").symlink_to("real")
        client.notify("workspace/didChangeWorkspaceFolders",
                      {"event": {"added": [{"uri": client.uri("link"), "name": "link"}], "removed": []}})
        client.open("link/x/main.tf", 'module "m" {\n  source = "../../real"\n  a = 1\n}\n')
        client.apply(client.ask("rename", "link/x/main.tf", "|a = 1", newName="b"))
        self.assertEqual(client.texts, {"link/main.tf": 'variable "b" {}\n',
                                        "link/x/main.tf": 'module "m" {\n  source = "../../real"\n  b = 1\n}\n'})

    def test_linked_file(self):
        client = self.start({"a/variables.tf": 'variable "a" {}\n', "b/main.tf": local("var.a")})
        (self.directory / "b/shared.tf").symlink_to("../a/variables.tf")
        for path, where in [("a/variables.tf", '"|a'), ("b/main.tf", "var.|a")]:
            with self.assertRaisesRegex(ResponseError, "b/shared.tf is a symbolic link"):
                client.ask("rename", path, where, newName="b")


if __name__ == "__main__":
    unittest.main(warnings="ignore")
