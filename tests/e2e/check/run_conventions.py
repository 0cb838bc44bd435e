#!/usr/bin/env python3
# ctest-labels: core terraform
"""The optional rules on versions and types report what tflint does, and only where they are enabled."""
import json
import pathlib

from harness import expect_equal, main
from lint_repository import Repository, call
from recordings import Recording

RULES = {"terraform_required_version": "missing-required-version",
         "terraform_required_providers": "incomplete-provider-requirement",
         "terraform_module_version": "missing-module-version",
         "terraform_module_pinned_source": "unpinned-module-source",
         "terraform_typed_variables": "untyped-variable"}
ALL = set(RULES.values())
SOURCES = ("a/b/c", "example.com/a/b/c", "git::https://example.com/x.git", "git::https://example.com/x.git?ref=main",
           "git::https://example.com/x.git?ref=feature", "git::ssh://git@example.com/x.git//m?ref=develop",
           "github.com/a/b//c?depth=1&ref=master", "github.com/a/b?ref=v1.0.0", "git@github.com:a/b.git",
           "hg::http://example.com/x", "hg::http://example.com/x?rev=default", "hg::http://example.com/x?rev=v1",
           "https://example.com/x.zip", "s3::https://example.com/x.zip")
MAIN = """terraform {
  required_providers {
    a      = { source = "x/a" }
    b      = { version = "1.0" }
    c      = "1.0"
    d      = { source = "x/d", configuration_aliases = [d.x] }
    e      = { source = "x/e", version = "1.0" }
    f      = {}
    p      = { source = "x/p" }
    unused = { source = "x/unused" }
  }
}
data "h_x" "n" {}
provider "j" {}
ephemeral "k_x" "n" {}
resource "terraform_data" "n" {
  input = provider::p::f()
}
variable "untyped" {}
variable "typed" { type = any }
# tflint-ignore: terraform_typed_variables
variable "ignored" {}
module "versioned" {
  source    = "a/b/c"
  version   = ">= 1"
  providers = { l = l }
}
""" + "".join(f'resource "{name}_x" "n" {{}}\n' for name in "abcdef") + "".join(
    f'module "m{n}" {{ source = "{source}" }}\n' for n, source in enumerate(SOURCES))
ON = "check {\n  conventions = true\n}\n"


def reported(repository, *arguments):
    return {finding for finding in repository.findings(*arguments) if finding[0] in ALL}


def like_tflint(top):
    repository = Repository(top, {"main.tf": MAIN, "pravoc.hcl": ON})

    def ask(tflint):
        report = json.loads(repository.run("--format=json", "--call-module-type=none", program=tflint, code=2).stdout)
        return sorted({(RULES[i["rule"]["name"]], i["range"]["filename"], i["range"]["start"]["line"])
                       for i in report["issues"] if i["rule"]["name"] in RULES})

    theirs = Recording(pathlib.Path(__file__).with_name("tflint.json"), "tflint").answer("conventions", MAIN, ask)
    expect_equal("the same findings as tflint", reported(repository), set(map(tuple, theirs)))
    expect_equal("they are warnings", repository.report()["error_count"], 0)


def settings(top):
    def rule(enabled):
        return f'rule "terraform_typed_variables" {{\n  enabled = {enabled}\n}}\n'

    def severity(level):
        return f'check {{\n  severity = {{ untyped-variable = "{level}" }}\n}}\n'

    typed = {"untyped-variable"}
    only_named = "config {\n  disabled_by_default = true\n}\n"
    for files, wanted in (
            ({}, set()),
            ({"pravoc.hcl": ON}, ALL),
            ({"pravoc.hcl": severity("note")}, typed),
            ({"pravoc.hcl": ON, "app/pravoc.hcl": severity("off")}, ALL - typed),
            ({"pravoc.hcl": ON, "app/pravoc.hcl": ON.replace("true", "false")}, set()),
            ({".tflint.hcl": ""}, ALL),
            ({".tflint.hcl": "", "app/.tflint.hcl": rule("false")}, ALL - typed),
            ({".tflint.hcl": only_named + rule("true")}, typed),
            ({".tflint.hcl": only_named + 'plugin "terraform" {\n  enabled = true\n  preset = "all"\n}\n'}, ALL),
            ({".tflint.hcl": 'plugin "terraform" {\n  enabled = false\n}\n'}, set()),
            ({".tflint.hcl": "rule {{"}, set()),
            ({".tflint.hcl": "", "pravoc.hcl": ON.replace("true", "false")}, set())):
        repository = Repository(top, files | {"app/main.tf": MAIN})
        expect_equal(str(files), {code for code, _, _ in reported(repository, "./...")}, wanted)
    Repository(top, {"main.tf": "", "pravoc.hcl": ON.replace("true", '"yes"')}).run("check", code=1)


def modules(top):
    manifest = {"Modules": [{"Key": "r", "Source": "registry.terraform.io/a/b/c", "Version": "1.0.0",
                             "Dir": ".terraform/modules/r"}]}
    untyped = 'variable "v" {\n  default = 1\n}\n'
    repository = Repository(top, {
        "pravoc.hcl": ON, "m/main.tf": untyped, ".terraform/modules/r/main.tf": untyped,
        ".terraform/modules/modules.json": json.dumps(manifest),
        "main.tf": call("./m") + 'module "r" {\n  source  = "a/b/c"\n  version = "1.0.0"\n}\n',
        "versions.tf": 'terraform {\n  required_version = ">= 1"\n}\n'})
    expect_equal("local modules, and no installed ones", reported(repository),
                 {("missing-required-version", "m/main.tf", 1), ("untyped-variable", "m/main.tf", 1)})
    repository.says("check", "3 modules")


def body(top):
    for part in (like_tflint, settings, modules):
        part(top)


if __name__ == "__main__":
    raise SystemExit(main(body))
