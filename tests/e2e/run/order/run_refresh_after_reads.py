#!/usr/bin/env python3
# ctest-labels: terraform
"""An object is refreshed after each data source that its block depends on, which may write the object's file."""
import unittest

from harness import ProjectCase, block

# A refresh that does not wait comes within the pause.
SCRIPT = """sleep 0.5
for name in direct local module resource data named; do printf text >$name; done
echo '{"text": "text"}'
"""
TEXT = "data.external.build.result.text"
SOURCES = block('data "external" "build"', 'program = ["sh", "build.sh"]') + "".join([
    block("locals", f"text = {TEXT}"), block('module "m"', 'source = "./pass"', f"in = {TEXT}"),
    block('resource "terraform_data" "t"', f"input = {TEXT}"),
    block('data "external" "second"', 'program = ["cat"]', f"query = {{ text = {TEXT} }}")])
ROUTES = {"direct": TEXT, "local": "local.text", "module": "module.m.out", "resource": "terraform_data.t.input",
          "data": "data.external.second.result.text", "named": '"text"\n  depends_on = [data.external.build]'}
SPECIFICATION = """package estate
import "pravo.dev/providers/hashicorp/external"
import "pravo.dev/providers/hashicorp/local"
$external: external.#Provider
$local: local.#Provider
build: $external.#Data.external & {program: ["sh", "build.sh"]}
file: $local.#Resource.local_file & {filename: "direct", content: build.result.text}
"""


class RefreshAfterReads(ProjectCase):
    providers = ("external", "local")

    def check(self, files, names):
        self.write(files | {"build.sh": SCRIPT})
        self.pravoc("init")
        self.apply()
        for command in ("plan -detailed-exitcode", "plan -detailed-exitcode -refresh-only", "drift"):
            for name in names:
                self.remove(name)
            self.says(command)

    def test_the_terraform_language(self):
        files = "".join(block(f'resource "local_file" "{name}"', f'filename = "{name}"', f"content = {content}")
                        for name, content in ROUTES.items())
        self.check({"main.tf": SOURCES + files, "pass/main.tf": 'variable "in" {}\noutput "out" { value = var.in }\n'},
                   ROUTES)

    def test_a_specification(self):
        self.check({"main.cue": SPECIFICATION}, ["direct"])


if __name__ == "__main__":
    unittest.main()
