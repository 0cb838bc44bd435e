#!/usr/bin/env python3
"""Slips that are common: `check` says each of them once, and its help leads to what is accepted."""
# ctest-labels: golden
import json
import pathlib
import subprocess
import sys
import tempfile

from expectations import PRAVOC, expect, main

# A configuration, the id of the one error, and what message and help say.
SLIPS = [
    ('output "o": {\n  value = 1\n}\n', "block-header", "remove the `:`"),
    ('resource "terraform_data" "a" = {\n  input = 1\n}\n', "block-header", "remove the `=`"),
    ('output "o" {\n  value = "x ${upper("a") y"\n}\n', "unclosed-bracket", "`}`"),
    ('output "o" {\n  value = "a" and "b"\n}\n', "missing-newline", "`&&`"),
    ('output "o" {\n  value = [for x : ["a"] : x]\n}\n', "invalid-for", "`in`"),
    ('output "o" {\n  value = [for x : ["a"] : x if x != ""]\n}\n', "invalid-for", "`in`"),
    ('output "o" {\n  value = format(<<EOT\n%d\nEOT, 1)\n}\n', "heredoc-marker-not-alone", "next line"),
    ('output "o" {\n  value = <<EOT\nx\nEOT, 1\n}\n', "heredoc-marker-not-alone", "next line"),
    ('output "o" {\n  "value" = 1\n}\n', "quoted-argument-name", "quoted"),
    ('output "o" {\n  "value": 1\n}\n', "quoted-argument-name", "quoted"),
    ('output "o" {\n  valeu = 1\n}\n', "unknown-argument", "did you mean `value`?"),
    ('resource "terraform_data" "a" {\n  provisioner "local-exec" {\n    comand = "x"\n  }\n}\n',
     "unknown-argument", "did you mean `command`?"),
    ('resource "terraform_data" "a" {\n  dynamic "lifecycle" {\n    foreach = []\n    content {}\n  }\n}\n', None, "`for_each`"),
    ('terraform {\n  backend = "local"\n}\n', "unknown-argument", '`backend "local" { ... }`'),
    ('terraform {\n  backend = { path = "x" }\n}\n', "unknown-argument", '`backend "TYPE" { ... }`'),
    ('variable "a" {\n  validation = { condition = true }\n}\noutput "a" {\n  value = var.a\n}\n',
     "unknown-argument", "`validation { ... }`"),
    ('resource "terraform_data" "a" {\n  lifecycle = { prevent_destroy = true }\n}\n',
     "unknown-argument", "`lifecycle { ... }`"),
    ('output "o" {\n  value = True\n}\n', "incomplete-reference", "did you mean `true`?"),
    ('output "o" {\n  value = None\n}\n', "incomplete-reference", "did you mean `null`?"),
    ('output "o" {\n  value = hello\n}\n', "incomplete-reference", 'write "hello"'),
    ('output "o" {\n  value     = 1\n  sensitive = yes\n}\n', "not-constant", "did you mean `true`?"),
    ('variable "a" {\n  default = hello\n}\noutput "a" {\n  value = var.a\n}\n', "not-constant", 'write "hello"'),
]


def errors(folder):
    answer = subprocess.run([PRAVOC, "check", "-json"], cwd=folder, capture_output=True, text=True, timeout=60)
    return [d for d in json.loads(answer.stdout)["diagnostics"] if d["severity"] == "error"], answer


def everything(_):
    for text, code, words in SLIPS:
        with tempfile.TemporaryDirectory() as name:
            pathlib.Path(name, "main.tf").write_text(text)
            found, answer = errors(name)
            if code is None:
                expect(f"the help names what was meant\n{text}", any(words in json.dumps(d, ensure_ascii=False) for d in found), answer)
                continue
            expect(f"one error, {code}\n{text}", [d["code"] for d in found] == [code], answer)
            said = " ".join(d["summary"] + " " + d["detail"] for d in found)
            expect(f"it says {words}\n{text}", words in said, answer)


if __name__ == "__main__":
    sys.exit(main(everything))
