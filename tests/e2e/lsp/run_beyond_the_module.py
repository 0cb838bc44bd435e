#!/usr/bin/env python3
"""The editor follows edits under a version pin, with generated files, test files and the optional rules."""
import pathlib

from harness import expect, expect_equal, main
from lsp_client import Client, write_files

OUTPUT = 'output "name" {\n  value = %s\n}\n'
GENERATE = 'generate "a" {\n  path = "a.tf"\n  contents = "variable \\"stage\\" {}"\n}\n'
TEST = 'run "a" {\n  assert {\n    condition = output.name == 1\n    error_message = "wrong"\n  }\n}\n'
PIN = 'terraform {\n  required_version = "~> 1.9.0"\n}\n'


def follow(directory, files, steps):
    """Each step is a text of main.tf, and the ids and severities that the editor then shows."""
    write_files(directory, files | {".git/HEAD": "", "app/main.tf": steps[0][0]})
    with Client(directory) as client:
        client.open("app/main.tf")
        for text, wanted in steps:
            client.edit("app/main.tf", 0, len(client.texts["app/main.tf"]), text)
            shown = sorted((d["code"], d["severity"]) for file in client.settle().values() for d in file)
            expect_equal(text, shown, wanted)
        if "var.stage" in text:
            for method in ("hover", "definition", "references"):
                answer = client.ask(method, "app/main.tf", "var.|stage", context={"includeDeclaration": True})
                expect(f"{method} names no file that does not exist", "generated" not in str(answer), str(answer))


def body(top):
    top = pathlib.Path(top).resolve()
    pin = ("unsupported-version", 2)
    follow(top / "pin", {"app/versions.tf": PIN},
           [(OUTPUT % 1, [pin]), (OUTPUT % 1 + 'variable "v" {}\n', [pin, ("unused-variable", 2)])])
    follow(top / "units", {"live/terragrunt.hcl": 'terraform {\n  source = "../app"\n}\n' + GENERATE},
           [(OUTPUT % 1, []), (OUTPUT % "var.stag", [("undeclared-variable", 1)]), (OUTPUT % "var.stage", [])])
    follow(top / "tests", {"app/tests/a.tftest.hcl": TEST},
           [(OUTPUT % 1, []), (OUTPUT.replace("name", "other") % 1, [("invalid-test-reference", 2)]), (OUTPUT % 2, [])])
    used = OUTPUT % "var.v"
    follow(top / "rules", {".tflint.hcl": "", "app/versions.tf": PIN.replace("~>", ">=")},
           [(used + 'variable "v" {}\n', [("untyped-variable", 2)]), (used + 'variable "v" { type = any }\n', []),
            (OUTPUT % 1 + 'resource "aws_vpc" "a" {}\n', [("incomplete-provider-requirement", 2)]), (OUTPUT % 1, [])])


if __name__ == "__main__":
    raise SystemExit(main(body))
