#!/usr/bin/env python3
"""An error of `check` is certain. What a run may accept is a warning that can be suppressed."""
import unittest

from harness import Case

COMMON = """# pravoc:ignore-file unused-variable, unused-local
variable "on" { default = false }
variable "apps" {
  type    = map(object({ public = bool, accounts = list(string) }))
  default = {}
}
variable "secret" {
  default   = "canary"
  sensitive = true
}
resource "random_password" "one" { length = 8 }
resource "random_password" "two" {
  count  = 2
  length = 8
}
resource "random_password" "some" {
  count  = var.on ? 1 : 0
  length = 8
}
locals {
  apps = { for name, app in var.apps : name => merge(app, { for a in app.accounts : "${a}_key" => var.secret }) }
}
"""
CHILD = 'variable "in" {}\noutput "out" { value = { it = var.in } }\n'
OUTPUT, FOR_EACH, ATTRIBUTE = "sensitive-in-output", "sensitive-in-for-each", "no-such-attribute"


def output(value):
    return f'output "o" {{ value = {value} }}\n'


def resource(*lines):
    return "\n".join(['resource "terraform_data" "a" {', *lines, "}\n"])


def call(value):
    return f'module "m" {{\n  source = "./m"\n  in = {value}\n}}\n'


UNCERTAIN = [
    (FOR_EACH, resource("for_each = { for name, app in local.apps : name => name if app.public }")),
    (ATTRIBUTE, resource("for_each = var.apps", "input = each.value.publik")),
    (ATTRIBUTE, output("[for app in var.apps : app.publik]")),
    (ATTRIBUTE, resource("input = { a = 1 }") + output("var.on ? terraform_data.a.output.b : 1")),
    ("latent-fault", 'provider "tls" {\n  proxy {\n    url = var.absent\n  }\n}\n'),
    (ATTRIBUTE, "locals { t = { default = { a = 1 }, prod = { a = 2 } } }\n" + resource(
        "count = can(local.t[terraform.workspace].b) ? 1 : 0", "input = local.t[terraform.workspace].b")),
    ("unknown-function", output('var.on ? list("a") : []')),
] + [(OUTPUT, output(value)) for value in (
    "random_password.some[*].result", "try(random_password.some[0].result, null)", "[for a in var.apps : var.secret]",
    'var.on ? random_password.some[0].result : ""', '[var.secret, "b"][var.on ? 0 : 1]', "var.on ? [var.secret] : []",
    'lookup({ a = var.secret }, terraform.workspace, "")')]
CERTAIN = [
    (FOR_EACH, resource("for_each = toset([var.secret])")),
    (OUTPUT, call("random_password.one") + output("module.m.out.it.result")),
    (OUTPUT, resource("for_each = { a = var.secret }", "input = each.value") + output('terraform_data.a["a"].input')),
    (ATTRIBUTE, call("1") + output("module.m.out.that")),
    (ATTRIBUTE, resource("for_each = { a = { b = 1 } }", "input = each.value.c")),
    (ATTRIBUTE, resource("input = { a = 1 }") + output("terraform_data.a.output.b")),
    (ATTRIBUTE, resource() + output("var.on ? terraform_data.a.absent : 1")),
    ("undeclared-variable", output("var.on ? var.absent : 1")),
    ("ephemeral-in-resource", resource("input = var.on ? list(terraform.applying) : []")),
] + [(OUTPUT, output(value)) for value in (
    "random_password.one", "random_password.two[*].result", "jsonencode({ a = random_password.two[1].result })",
    'var.on ? var.secret : ""', "merge(var.apps, { a = var.secret })", "{ for k in [1] : k => var.secret }")]


class CertainErrors(Case):
    def severities(self, text, kind, code):
        self.project.write({"main.tf": text, "common.tf": COMMON, "m/main.tf": CHILD})
        return {d["severity"] for d in self.project.json("check", "-fail-on=error", "-json", code=code)["diagnostics"]
                if d["code"] in (kind, "invalid-ignore-comment")}

    def test_what_applies_is_a_warning(self):
        for kind, text in UNCERTAIN:
            with self.subTest(text=text):
                self.assertEqual(self.severities(text, kind, 0), {"warning"})
                self.assertEqual(self.severities(f"# pravoc:ignore-file {kind}\n{text}", kind, 0), set())
                self.project.run("apply", "-auto-approve")

    def test_what_always_fails_is_an_error(self):
        for kind, text in CERTAIN:
            with self.subTest(text=text):
                self.assertEqual(self.severities(text, kind, 1), {"error"})
                self.project.run("apply", "-auto-approve", code=1)

    def test_the_ways_to_be_stricter(self):
        kind, text = UNCERTAIN[0]
        self.severities(text, kind, 0)
        self.project.run("check", "-strict", code=1)
        self.project.run("check", "-prove", code=1)
        self.project.run("check", "-baseline=b.json", "-update-baseline")
        self.project.run("check", "-baseline=b.json", "-strict")

    def test_values_that_fail_make_it_an_error(self):
        kind, text = UNCERTAIN[1]
        self.project.write({"pravoc.hcl": f'check {{\n  severity = {{ {kind} = "off" }}\n}}\n',
                            "prod.tfvars": "apps = { web = { public = true, accounts = [] } }"})
        self.assertEqual(self.severities(text, kind, 0), set())
        found = self.project.json("check", "-json", "-var-file=prod.tfvars", code=1)["diagnostics"]
        [error] = [d for d in found if d["range"]["filename"] == "main.tf"]
        self.assertEqual(error["code"], kind)
        self.assertIn('in `terraform_data.a["web"]`, with `prod.tfvars`', error["summary"])
        self.project.run("plan", "-var-file=prod.tfvars", code=1)

    def test_values_that_leak_make_it_an_error(self):
        keys = resource('for_each = toset([[var.secret, "b"][var.on ? 0 : 1]])')
        unset = 'variable "unset" { sensitive = true }\n' + output("[for k in var.on ? [1] : [] : var.unset]")
        for kind, text in ((OUTPUT, output("one(random_password.some[*].result)")), (FOR_EACH, keys), (OUTPUT, unset)):
            with self.subTest(text=text):
                self.assertEqual(self.severities(text, kind, 0), {"warning"})
                self.project.says("check -compact -var=on=true", f"with `-var`) [{kind}]", code=1)
                self.project.says("plan -var=on=true", "sensitive", code=1, TF_VAR_unset="a")

    def test_a_block_that_terraform_does_not_validate(self):
        def request(*subjects):
            return ('resource "tls_private_key" "k" { algorithm = "ED25519" }\nresource "tls_cert_request" "r" {\n'
                    "private_key_pem = tls_private_key.k.private_key_pem\n" + "".join(
                        f'dynamic "subject" {{\nfor_each = {over}\ncontent {{\n{line}\n}}\n}}\n'
                        for over, line in subjects) + "}\n")

        self.project.write({"main.tf": request(), "common.tf": COMMON})
        self.project.run("init", PRAVO_OWN_PROVIDERS="random,tls")
        for fault, kind in (('colour = "a"', "unknown-argument"), ("colour {}", "unknown-block")):
            good, bad = ("var.apps", 'country = "a"'), ("var.on ? [1] : []", fault)
            self.assertEqual(self.severities(request(bad, good), kind, 1), {"error"})
            self.assertEqual(self.severities(request(good, bad), "latent-fault", 0), {"warning"})
            self.project.run("plan")
            self.project.says("plan -var=on=true", "`colour` is not", code=1)
            self.project.write("main.tf", request(good, ('split(",", tls_private_key.k.id)', fault)))
            self.project.says("plan", "`colour` is not", code=1)

    def test_a_warning_hides_no_advice(self):
        text = "locals {\n  used = 1\n  spare = 2\n}\n" + output("var.on ? list(local.used) : []")
        self.assertEqual(self.severities(text, "unused-local", 0), {"warning"})
        self.project.run("check", "-fail-on=error", "-fix")
        self.assertIn("used = 1", self.project.read("main.tf"))


if __name__ == "__main__":
    unittest.main()
