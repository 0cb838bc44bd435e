#!/usr/bin/env python3
"""`check` warns of the names in test files that make `pravoc test` fail, and of no others."""
from harness import expect_equal, main
from lint_repository import Repository

FILES = {
    "main.tf": """variable "size" {
  default = 1
}
locals {
  name = "shop"
}
resource "terraform_data" "a" {
  input = var.size
}
module "m" {
  source = "./helper"
}
output "name" {
  value = local.name
}
""",
    "helper/main.tf": 'output "id" {\n  value = "h"\n}\n',
}
TEST = "tests/name.tftest.hcl"
SETUP = """variables {
  shared = 1
}
run "setup" {
  module {
    source = "./helper"
  }
  assert {
    condition     = output.id == "h"
    error_message = "wrong"
  }
}
"""


def assertion(expression):
    return (f'  assert {{\n    condition = length([var.own, {expression}]) > 0\n    error_message = "wrong"\n  }}\n'
            "  variables {\n    own = 1\n  }\n")


def given(expression):
    return f"  variables {{\n    size = {expression}\n  }}\n"


def with_run(repository, text):
    repository.write(TEST, f'{SETUP}run "main" {{\n{text}}}\nrun "later" {{}}\n')
    return [(d["severity"], d["code"], d["range"]["filename"]) for d in repository.report()["diagnostics"]]


def body(top):
    repository = Repository(top, FILES)
    for text in (assertion("output.name, var.size, var.shared, local.name, terraform_data.a.id, module.m.id"),
                 assertion("run.setup.id, path.module, [for output in [{ x = 1 }] : output.x]"),
                 given('"${run.setup.id}${var.shared}"')):
        expect_equal(text, with_run(repository, text), [])
        repository.run("test")

    wrong = ("output.nmae", "output.id", "var.szie", "local.nmae", "terraform_data.b.id", "data.terraform_data.a",
             "module.n.id", "module.m.di", "run.stup.id", "run.later.name", "run.setup.name")
    for text in (*map(assertion, wrong), *map(given, ("var.shard", "local.name", "run.main.name", "output.name")),
                 "  command = plan\n  expect_failures = [var.szie]\n",
                 "  command = plan\n  expect_failures = [terraform_data.b]\n"):
        expect_equal(text, with_run(repository, text), [("warning", "invalid-test-reference", TEST)])
        repository.run("test", code=1)

    with_run(repository, assertion("output.nmae"))
    repository.says("check", "did you mean `name`?", code=1)
    expect_equal("validate does not report it", "invalid-test-reference" in repository.says("validate"), False)
    repository.write(TEST, "# pravoc:ignore-file invalid-test-reference\n" + repository.read(TEST))
    expect_equal("it can be suppressed", repository.findings(), [])


if __name__ == "__main__":
    raise SystemExit(main(body))
