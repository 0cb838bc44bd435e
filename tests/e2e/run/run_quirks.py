#!/usr/bin/env python3
# ctest-labels: core terraform
"""A quirk of Terraform gives a warning where it decides a result, and none in similar code or after the advice."""
import json
import re
import unittest

from harness import ProjectCase, block, needs

SURPRISING, REFUSED = "surprising-result", "not-portable"
MAPPINGS = "a: &a {k: 1, s: 0}\nb: &b {k: 2, s: 0}\nc: &c {s: 0}\nv:\n"
FILES = {"null.tpl": "${null}", "yaml.tpl": "${yamldecode(text).v}", "crlf.tpl": "5%\r\n%{~ if true }.%{ endif }",
         "lf.tpl": "5%\n%{~ if true }.%{ endif }", "tofu.tpl": '${urldecode("a%20b")}', "a/x": "", "b/y": "",
         "variables.tf": "locals { none = tostring(null) }\n"}


def yaml(text):
    return f"yamldecode({json.dumps(text)}).v"


def data(name, *lines):
    return block(f'resource "terraform_data" "{name}"', *lines)


# An expression, its value and its warning.
EXPRESSIONS = [
    (yaml("v: >-\n  1.30"), "1.3", SURPRISING),
    (yaml("v: |-\n  012345678901"), "12345678901", SURPRISING),
    (yaml("v: |\n"), None, SURPRISING),
    (yaml("v: >-\n  1.3"), "1.3", None),
    (yaml("v: |\n  1.30\n"), "1.30\n", None),
    (yaml("v: '1.30'"), "1.30", None),
    (yaml("v: 1.30"), 1.3, None),
    ('true ? "" : ' + yaml("v: >-\n  1.30"), "", None),
    (r'templatefile("yaml.tpl", { text = "v: >-\n  yes" })', "true", SURPRISING),
    (r'length(distinct([for i in range(600) : yamldecode(">-\n  1.0")]))', 1, SURPRISING),
    (r'yamlencode("\uFEFFa")', '"\\uFEFF\\x61"\n', SURPRISING),
    (r'yamlencode(trimprefix("\uFEFFa", "\uFEFF"))', '"a"\n', None),
    ('jsondecode("[1]], 2]")', [1], SURPRISING),
    ('try(merge(null, []), "fallback")', {}, SURPRISING),
    ("merge(null, [])", {}, None),
    ('replace("ab", "/(a)/", "$01")', "b", SURPRISING),
    ('replace("ab", "/(c)/", "$01")', "ab", None),
    ('replace("ab", "/(a)/", "$${0}1")', "a1b", None),
    ('try(contains(["a"], local.none), true)', True, None),
    ('try(templatefile("yaml.tpl", { text = "v: [x?y]" }), "fallback")', "fallback", None),
    ('local.none == null ? true : contains(["a"], local.none)', True, None),
    ('templatefile("crlf.tpl", {})', "5%\r.", SURPRISING),
    ('templatefile("lf.tpl", {})', "5%.", None),
    ("<<E\n5% \n%{~ if true }.%{ endif }\nE\n", "5% .\n", SURPRISING),
    ('fileset(".", "{a,b}/*")', ["a/x", "b/y"], None),
]
# An expression that Terraform refuses, and the remedy in pravoc's error.
REFUSALS = {
    'contains(["a"], local.none)': "x == null ? false",
    'yamldecode("[x?y]")': "quote the `?`",
    r'yamldecode("\"a\\/b\"")': "write `/`",
    'templatefile("null.tpl", {})': "try(templatefile",
    'fileset(".", "{a/*,b/*}")': "setunion",
    'fileexists("a/x/z")': "try(fileexists",
    'urldecode("a")': "opentofu",
    'templatefile("tofu.tpl", {})': "opentofu",
}
EXPRESSIONS += [(f"can({expression})", False, None) for expression in REFUSALS if "urldecode" not in expression]
# Terraform 1.15 does not decode these.
MERGES = [
    (yaml(MAPPINGS + "  <<: [*a, *b]") + ".k", 2, SURPRISING),
    (yaml(MAPPINGS + "  <<: [*a, *b]\n  k: 1") + ".k", 1, None),
    (yaml(MAPPINGS + "  <<: [*a, *c]") + ".k", 1, None),
]


class QuirkCase(ProjectCase):
    def warns(self, warning, command):
        """The command succeeds with that one warning, or with none. Returns its output."""
        output = self.says(command)
        found = re.findall(rf"^warning: .*\[({SURPRISING}|{REFUSED}|override-ignored)\]$", output, re.M)
        self.assertEqual(found, [warning] if warning else [], output)
        return output


class Expressions(QuirkCase):
    def configure(self, expressions):
        self.write(FILES | {"main.tf": block('output "v"', f"value = [{', '.join(expressions)}]")})

    def test_plan_and_check(self):
        for expression, value, warning in EXPRESSIONS + MERGES:
            with self.subTest(expression):
                self.configure([expression])
                self.warns(warning, "check -all -fail-on=error")
                self.warns(warning, "apply -auto-approve")
                self.assertEqual(self.outputs()["v"], [value])

    def test_refusals_have_a_remedy(self):
        for expression, remedy in REFUSALS.items():
            self.configure([expression])
            self.says("plan", remedy, code=1)

    def test_only_a_chosen_dialect_gives_the_fallback_for_a_function_of_opentofu(self):
        self.configure(['try(urldecode("a%20b"), "fallback")'])
        self.says("plan", "[unknown-function]", code=1)
        self.warns(SURPRISING, "apply -auto-approve -dialect=terraform")
        self.assertEqual(self.outputs()["v"], ["fallback"])

    def test_the_dialect_of_opentofu_has_its_functions_everywhere(self):
        self.configure(['try(urldecode("a%20b"), "")', 'templatefile("tofu.tpl", {})', "module.m.v"])
        self.write({"call.tf": 'module "m" { source = urldecode("./%6D") }\n',
                    "m/main.tf": 'output "v" { value = 1 }\n'})
        self.warns(None, "apply -auto-approve -dialect=opentofu")
        self.assertEqual(self.outputs()["v"], ["a b", "a b", 1])

    @needs("terraform-1.15")
    def test_terraform_has_the_same_values_and_refuses_the_rest(self):
        accepted = {expression: value for expression, value, warning in EXPRESSIONS}
        self.configure(accepted)
        self.terraform("apply", "-auto-approve")
        self.assertEqual(self.outputs()["v"], list(accepted.values()))
        for expression in REFUSALS:
            self.configure([expression])
            self.terraform("plan", code=1)

    def test_only_a_public_document_gets_a_line(self):
        self.write("v.yaml", "a: 1\nv: >-\n  0123456\n")
        for text, has_line in (('file("v.yaml")', True), ('sensitive(file("v.yaml"))', False)):
            self.write(data("a", "count = 3", f'input = "${{count.index}}${{yamldecode({text}).v}}"'))
            output = self.warns(SURPRISING, "plan -out=plan")
            self.assertEqual(("line 2 " in output, "123456" in output), (has_line, has_line))
            self.says("show -markdown plan", SURPRISING)

    def test_check_accepts_the_default_of_a_sensitive_null(self):
        self.write("m/main.tf", 'variable "w" { type = object({ a = optional(string, "d") }) }\n'
                                'output "a" { value = var.w.a }\n')
        for default, code in (("null", 0), ('"x"', 1)):
            self.write(block('variable "s"', "type = string", "sensitive = true", f"default = {default}")
                       + block('module "m"', 'source = "./m"', "w = { a = var.s }")
                       + 'output "a" { value = module.m.a }\n')
            self.pravoc("check", code=code)
            self.apply(code=code)


class Lifecycle(QuirkCase):
    def test_a_key_in_ignore_changes(self):
        for value, ignored, warning in (("%s", 'input["build"]', SURPRISING), ("%s", "input.build", None),
                                        ("%s", 'input["build"], input["size"]', None),
                                        ("tomap(%s)", 'input["build"]', None)):
            self.write('variable "build" { default = "1" }\nvariable "size" { default = "s" }\n' + data(
                "a", "count = 2", "input = " + value % "{ build = var.build, size = var.size }",
                f"lifecycle {{ ignore_changes = [{ignored}] }}"))
            self.warns(warning, "check -all -fail-on=error")
            self.warns(None, "apply -auto-approve")
            self.warns(None, "plan -var build=2")
            self.warns(warning, "plan -var size=l")
            self.warns(None, "destroy -auto-approve")

    def test_triggers(self):
        for trigger, destroyed in ((".output.absent", 0), (".input.absent", 0), (".output", 1), ('["input"]', None)):
            self.write('variable "v" { default = 1 }\n' + data("a", "count = 1", "input = { v = var.v }")
                       + data("b", f"lifecycle {{ replace_triggered_by = [terraform_data.a[0]{trigger}] }}"))
            self.warns(None, "apply -auto-approve")
            if destroyed is None:
                self.says("plan -var v=two", "write `.name`", code=1)
            else:
                self.assertIn(f"{destroyed} to destroy", self.warns(None, "plan -var v=two"))

    def test_a_trigger_in_an_untyped_unknown(self):
        self.write(data("a", 'input = "{}"') + data("b", "input = jsondecode(terraform_data.a.output)")
                   + data("c", "lifecycle { replace_triggered_by = [terraform_data.b.input.absent] }"))
        self.warns(None, "apply -auto-approve")
        self.assertIn("1 to destroy", self.warns(SURPRISING, "plan -replace=terraform_data.a"))

    def test_create_before_destroy_of_a_dependent_that_is_left_out(self):
        self.write(data("a") + data("b", "input = terraform_data.a.id", "lifecycle { create_before_destroy = true }"))
        self.apply()
        self.warns(SURPRISING, "plan -replace=terraform_data.a -target=terraform_data.a")
        self.warns(None, "plan -replace=terraform_data.a -target=terraform_data.b")
        self.warns(None, "plan -target=terraform_data.a")


class UnneededCode(QuirkCase):
    PARTIAL = ("plan -target=terraform_data.other", "plan -refresh-only", "plan -destroy -refresh=false")

    def apply_and_remove(self, text):
        self.write({"app.zip": "true", "main.tf": data("other") + text})
        self.apply()
        self.remove("app.zip")

    def test_a_missing_artifact(self):
        self.apply_and_remove(data("a", "input = local.sum") + 'locals { sum = md5(file(abspath("app.zip"))) }\n')
        self.warns(REFUSED, "plan -target=terraform_data.other")
        for command in (["plan"], ["plan", "-target=terraform_data.a"]):
            self.assertNotIn(REFUSED, self.refused("evaluation-failed", *command).stderr)
        self.warns(REFUSED, "plan -destroy -refresh=false")
        self.write(data("other") + data("a", 'input = filemd5("app.zip")'))
        self.warns(REFUSED, "plan -refresh-only")
        self.warns(REFUSED, "destroy -refresh=false -auto-approve")
        self.assertEqual(self.names(), [])

    def test_guards(self):
        for guard in ('terraform.workspace == "live" ? "" : file("ERROR")', 'file("${terraform.workspace}.yaml")',
                      'fileexists("UNLOCKED") ? "" : file("ERROR")', 'local.frozen ? file("ERROR") : ""',
                      'regex("/dev$", path.cwd)', 'regex("/dev$", abspath("."))', 'regex("dev", file("site.json"))',
                      'can(file("UNLOCKED")) ? "" : file("ERROR")',
                      'jsondecode(file("site.json")).frozen ? file("ERROR") : ""'):
            self.write({"site.json": '{"frozen": true}', "main.tf": "locals { frozen = true }\n" + data("other")
                        + data("guard", f"input = {guard}", 'triggers_replace = filemd5("app.zip")')})
            for command in self.PARTIAL:
                self.says(command, "may be a guard", code=1)

    def test_a_missing_file_that_a_guard_reads_too(self):
        for guard in ('local.site.name == terraform.workspace ? "" : file("ERROR")', "local.site[terraform.workspace]",
                      "regex(terraform.workspace, local.site.name)", ""):
            self.write('locals { site = yamldecode(file("${path.module}/site.yaml")) }\n'
                       + data("a", "input = local.site.name") + data("guard", guard and f"input = {guard}"))
            self.says("plan -destroy -refresh=false", "may be a guard" if guard else REFUSED, code=1 if guard else 0)

    def test_a_missing_key_of_a_connection(self):
        connection = block("connection", 'host = "127.0.0.1"', 'private_key = file("key")')
        self.apply_and_remove(data("a"))
        for own in ("", 'connection { user = "a" }'):
            self.write(data("a", connection, block('provisioner "remote-exec"', 'inline = ["true"]', own)))
            self.warns(REFUSED, "plan")
            self.refused("evaluation-failed", "plan", "-replace=terraform_data.a")

    def test_guards_that_compute_nothing(self):
        for guard in ('locals { allowed = file("live") }\n',
                      data("guard", 'count = terraform.workspace == "live" ? 0 : "wrong workspace"')):
            self.fresh_directory()
            self.write(data("other") + guard)
            for command in self.PARTIAL:
                self.says(command, "may be a guard", code=1)
            self.write("live", "")
            self.pravoc("workspace", "new", "live")
            for command in self.PARTIAL:
                self.warns(None, command)

    def test_a_provisioner_stops_only_a_plan_that_runs_it(self):
        for when, code in (("create", 0), ("destroy", 1)):
            self.apply_and_remove(
                data("a", block('provisioner "local-exec"', f"when = {when}", 'command = file("app.zip")')))
            self.warns(REFUSED, "apply -auto-approve -replace=terraform_data.other")
            self.refused("evaluation-failed", "apply", "-auto-approve", "-replace=terraform_data.a")
            self.pravoc("destroy", "-auto-approve", code=code)
            self.assertEqual(self.names(), ["a", "other"] if code else [])

    def test_an_assertion_in_a_destroy(self):
        check = block('check "c"', block("assert", "condition = terraform_data.other.id != %s", 'error_message = "."'))
        self.apply_and_remove(check % 'file("app.zip")')
        self.refused("evaluation-failed", "plan")
        self.warns(REFUSED, "plan -destroy")
        self.write(data("other") + check % "local.guard" + 'locals { guard = file("app.zip") }\n')
        self.refused("evaluation-failed", "plan", "-destroy")


class Declarations(QuirkCase):
    def test_an_override_with_a_local_source(self):
        self.write({"main.tf": block('module "m"', 'source = "a/b/c"', 'version = "1.0.0"'), "m/main.tf": data("a")})
        self.write("override.tf", block('module "m"', 'source = "./m"'))
        self.says("plan", "[invalid-module-source]", "remove `version`", code=1)
        self.write("override.tf", block('module "m"', 'source = "./m"', "version = null"))
        self.assertIn("1 to add", self.warns(None, "plan"))

    def test_an_overridden_type(self):
        self.write("override.tf", 'variable "v" { type = string }\n')
        for default, warning in (("007", SURPRISING), ("7", None)):
            self.write(block('variable "v"', "type = number", f'default = "{default}"'))
            self.warns(warning, "plan")

    def test_an_ephemeral_override_without_an_original(self):
        self.write({"main.tf": data("a"), "override.tf": 'ephemeral "random_password" "a" { length = 8 }\n'})
        self.warns("override-ignored", "plan")
        self.says("plan -dialect=opentofu", "ephemeral resource", "override", code=1)

    def test_a_computed_provider_meta(self):
        self.write(block("terraform", 'provider_meta "random" { name = var.name }') + data("a"))
        self.refused("invalid-provider-meta", "plan")

    def test_an_empty_setting_of_another_state(self):
        self.write("other/main.tf", data("a"))
        self.apply(cwd="other")
        for config in ('path = "other/terraform.tfstate", workspace_dir = ""', 'path = ""'):
            self.write(block('data "terraform_remote_state" "a"', 'backend = "local"', f"config = {{ {config} }}"))
            self.says("plan", "must not be empty", code=1)


class NestedBlocks(QuirkCase):
    plugins = {"ledger": "PRAVOC_PROVIDER"}

    def configure(self, mode, *lines, more=""):
        self.write(block(f'{mode} "ledger_blocks" "a"', 'label = "a"', *lines) + more)
        self.pravoc("init")

    def test_omitted_attributes(self):
        self.configure("resource", "list_objects = var.rules", more='variable "rules" { type = any }\n')
        self.says("plan -var rules=[{port=1}]", "`text`", "required", code=1)
        self.warns(None, "plan -var rules=[{port=1,text=null}]")

    def test_an_empty_json_override(self):
        self.write("override.tf.json", json.dumps({"resource": {"ledger_blocks": {"a": {"list_block": []}}}}))
        for original, warning in (("list_block {}", "override-ignored"), ("", None)):
            self.configure("resource", original)
            self.warns(warning, "plan")

    def test_a_computed_attribute_in_an_unread_set(self):
        for kind, name, warning in (("set", "derived", SURPRISING), ("set", "text", None), ("list", "derived", None)):
            self.configure("data", "set_block {}", "list_block {}", "depends_on = [terraform_data.a]", more=data("a")
                           + data("b", f"input = [for one in data.ledger_blocks.a.{kind}_block : one.{name}]"))
            self.warns(warning, "plan")


if __name__ == "__main__":
    unittest.main()
