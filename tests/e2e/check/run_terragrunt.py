#!/usr/bin/env python3
"""`check` reads the files that Terragrunt's `generate` blocks add to a module."""
from harness import expect, expect_equal, main
from lint_repository import GIVEN_PASSWORD, STORED_PASSWORD, Repository, variables

INCLUDE = 'include "root" {\n  path = find_in_parent_folders("root.hcl")\n}\n'
STAGE = 'variable "stage" {\n  type = string\n}\n'
USE = 'output "name" {\n  value = "cache-${var.stage}"\n}\n'
MODULE = "stacks/cache/main.tf"
UNIT = "live/prod/cache/terragrunt.hcl"
REMOTE_STATE = """remote_state {
  backend  = "s3"
  generate = { path = "backend.tf", if_exists = "overwrite" }
  config   = { bucket = get_env("BUCKET"), key = path_relative_to_include() }
}
"""


def generate(contents, extra="", label="shared", if_exists="overwrite"):
    return (f'generate "{label}" {{\n  path = "{label}.tf"\n  if_exists = "{if_exists}"\n{extra}'
            f'  contents = {contents}\n}}\n')


def heredoc(text):
    return f"<<-EOF\n{text}EOF"


def source(address="../../../stacks//cache"):
    return f'terraform {{\n  source = "{address}"\n}}\n'


def estate(top, root, files=None):
    return Repository(top, {"live/root.hcl": root, UNIT: INCLUDE + source(), MODULE: USE} | (files or {}))


def codes(repository):
    return sorted(f"{d['severity']} {d['code']}" for d in repository.report("./...")["diagnostics"])


def contents(top):
    files = {"live/stage.tf.in": STAGE, "live/any.tftpl": 'variable "${name}" {\n  default = "${other}"\n}\n'}
    padding = "".join(f"# line {n} of a long file\n" for n in range(400))
    roots = {
        "file": generate('file("${get_parent_terragrunt_dir()}/stage.tf.in")'),
        "templatefile": generate('templatefile("any.tftpl", { name = "stage", other = get_env("X") })'),
        "heredoc": generate(heredoc(STAGE)) + REMOTE_STATE,
        "long, with unknown values": generate(heredoc(
            padding + 'locals {\n  a = ${get_env("A")}\n  b = "x${get_env("B")}"\n}\n' + STAGE)),
        "local": f"locals {{\n  text = {heredoc(STAGE)}\n}}\n" + generate("local.text"),
        "attribute": f'generate = {{\n  a = {{\n    path = "a.tf"\n    contents = {heredoc(STAGE)}\n  }}\n}}\n',
    }
    for name, root in roots.items():
        repository = estate(top, root, files)
        expect_equal(name, codes(repository), [])
        expect_equal(f"{name}, by its directory", repository.findings(cwd="stacks/cache"), [])
        repository.write(MODULE, USE + USE.replace("stage", "stgae").replace("name", "other"))
        expect_equal(f"{name}: a typo", repository.findings("./..."), [("undeclared-variable", MODULE, 5)])
    repository.says("check ./...", "did you mean `var.stage`", code=1)
    repository.write(MODULE, USE)
    repository.run("validate", cwd="stacks/cache", code=1)


def units(top):
    root = generate(heredoc(STAGE))
    error = ["error undeclared-variable"]
    for name, unit, wanted in (
            ("a package", INCLUDE + source("git::https://example.com/infra.git//stacks/cache?ref=v1"), []),
            ("another module", INCLUDE + source("../../../stacks//other"), error),
            ("a source in a missing file", INCLUDE.replace("root.hcl", "absent.hcl")
             + "terraform {\n  source = include.root.locals.source\n}\n", ["warning possibly-generated"]),
            ("no include", source() + REMOTE_STATE, error),
            ("replaced", INCLUDE + source() + generate('""'), error),
            ("disabled", source() + generate(heredoc(STAGE), "  disable = true\n"), error),
            ("yields", source() + generate(heredoc(STAGE), label="main", if_exists="skip"), error)):
        expect_equal(name, codes(estate(top, root, {UNIT: unit})), wanted)

    repository = estate(top, "", {MODULE: USE + 'output "zone" {\n  value = local.zone\n}\n',
                                  "live/prod/cache/stage.tf": STAGE + 'output "id" {\n  value = var.stage\n}\n',
                                  "live/test/terragrunt.hcl": source("../../stacks/cache") + generate(heredoc(
                                      STAGE + 'locals {\n  zone = "a"\n}\n'))})
    expect_equal("several units, and a copied file", codes(repository), [])
    repository = estate(top, "", {MODULE: STAGE + USE, "live/prod/cache/more.tf": USE.replace("name", "more")})
    expect_equal("a copied file uses the source", codes(repository), [])


def unknown_text(top):
    module = USE + 'resource "aws_vpc" "a" {\n  provider = aws.east\n}\n' + "locals {\n  spare = 1\n}\n"
    for text in ('run_cmd("touch", "ran")', heredoc('%{ for n in ["a"] }\nvariable "${n}" {}\n%{ endfor }\n'),
                 "local.text"):
        repository = estate(top, "locals {\n  text = \"${local.text}${local.text}\"\n}\n" + generate(text),
                            {MODULE: module})
        expect_equal(text, codes(repository), ["warning possibly-generated", "warning unused-local"])
        repository.run("check", "-fix", "./...")
        expect_equal("what it may use is not removed", repository.read(MODULE), module)
        expect_equal("no command runs", list(repository.path.rglob("ran")), [])
    repository.write(MODULE, "# pravoc:ignore-file possibly-generated\n" + USE)
    expect_equal("it can be suppressed", codes(repository), [])

    aliased = 'resource "aws_vpc" "a" {\n  provider = aws.east\n}\n'
    provider = 'provider "aws" {\n  alias = "east"\n}\n'
    root = generate(heredoc('%{ if get_env("A") == "" }\n' + provider + "%{ endif }\n"))
    files = {MODULE: "", "modules/cache/main.tf": aliased, UNIT: INCLUDE + source("../../../modules//cache")}
    expect_equal("a conditional alias, for a library", codes(estate(top, root, files)), [])
    repository = estate(top, generate(heredoc(provider.replace("east", "west"))), {MODULE: aliased})
    expect_equal("a known text lacks the alias", codes(repository), ["error provider-not-configured"])

    repository = estate(top, generate(heredoc('locals {\n  stage = "${get_env("S")}"\n}\n')),
                        {MODULE: 'output "size" {\n  value = { prod = 1 }[local.stage]\n}\n'})
    expect_equal("a value that is not known fails nothing", codes(repository), [])


def in_place(top):
    provider = 'provider "aws" {\n  alias  = "east"\n  region = var.region\n}\n'
    root = generate(heredoc(provider + variables("of_other_units"))) + REMOTE_STATE
    files = {"root.hcl": root, "app/terragrunt.hcl": INCLUDE}
    for uses in ("", 'resource "aws_vpc" "a" {\n  provider = aws.east\n}\n'):
        repository = Repository(top, files | {"app/main.tf": variables("region", "regio") + uses}, git=False)
        expect_equal("what a generated file uses", repository.findings("./..."),
                     [("unused-variable", "app/main.tf", 4)])


def secrets(top):
    password, database = STORED_PASSWORD.split('resource "aws_db')
    repository = estate(top, "\n" + generate(heredoc(STAGE + STORED_PASSWORD)))
    expect_equal("a secret is reported at the block", repository.findings("./..."),
                 [("secret-in-state", "live/root.hcl", 2)])
    repository.write("live/root.hcl", "# pravoc:ignore secret-in-state" + repository.read("live/root.hcl"))
    expect_equal("and suppressed there", codes(repository), [])

    repository = estate(top, generate(heredoc(password)), {MODULE: 'resource "aws_db' + database})
    expect_equal("a secret from a generated file", repository.findings("./..."), [("secret-in-state", MODULE, 3)])
    report = repository.run("check", "-json", "./...")
    expect("no path is made up", "(generated)" not in report.stdout, report)
    said = repository.run("check", "-fix=secret-in-state", "./...").stderr
    expect("it is not migrated", "Terragrunt generates" in said and "password_wo" not in repository.read(MODULE), said)

    pin = 'terraform {\n  required_providers {\n    aws = { version = "5.64.0" }\n  }\n}\n'
    repository = estate(top, generate(heredoc(STAGE + pin)), {MODULE: USE + STORED_PASSWORD})
    said = repository.run("check", "-fix=secret-in-state", "./...").stderr
    expect("a generated constraint is named", "shared.tf` cannot be raised" in said, said)

    use = 'output "p" {\n  sensitive = true\n  value = random_password.%s.result\n}\n' % password.split('"')[3]
    lock = {"live/prod/cache/.terraform.lock.hcl": 'provider "registry.terraform.io/hashicorp/aws" {\n'
                                                   '  version = "4.67.0"\n}\n'}
    for root, files, obstacle in ((use, {}, "also reaches output `p`"), (pin, {}, "cannot be raised"),
                                  ("", lock, "the lock file has major version 4")):
        repository = estate(top, generate(heredoc(root)), {MODULE: STORED_PASSWORD} | files)
        said = repository.run("check", "-fix=secret-in-state", "./...").stderr
        expect(f"a module that needs no generated file: {obstacle}",
               obstacle in said and "ephemeral" not in repository.read(MODULE), said)


def copied_files(top):
    shared = 'locals {\n  prefix = "shop"\n}\n' + GIVEN_PASSWORD
    for name, git in (("names", True), ('${get_env("NAMES")}', True), ("names", False)):
        repository = Repository(top, {
            "root.hcl": generate(f'file("${{get_parent_terragrunt_dir()}}/shared/{name}.tf")'),
            "shared/names.tf": shared, "other/main.tf": "locals {\n  spare = 1\n}\n",
            "web/terragrunt.hcl": INCLUDE, "web/main.tf": USE.replace("var.stage", "local.prefix")}, git=git)
        if git:
            expect_equal("a copied local is not reported", repository.diagnostics("unused-local", "shared"), [])
        said = repository.check("-fix", "-fix=secret-in-state", "./...").stderr
        expect(f"a copied file stays: {name}", repository.read("shared/names.tf") == shared and
               "Terragrunt may copy" in said and "spare" not in repository.read("other/main.tf"), said)


def libraries(top):
    text = USE + 'variable "key" {\n  sensitive = true\n}\noutput "key" {\n  value = var.key\n}\n'
    root = generate(heredoc(STAGE + 'provider "aws" {\n  region = "eu-west-1"\n}\n'))
    repository = Repository(top, {"live/terragrunt.hcl": source("../modules/a") + root, "modules/a/main.tf": text})
    expect_equal("a library stays one", codes(repository), ["warning sensitive-in-output"])


def body(top):
    for part in (contents, units, unknown_text, in_place, secrets, copied_files, libraries):
        part(top)


if __name__ == "__main__":
    raise SystemExit(main(body))
