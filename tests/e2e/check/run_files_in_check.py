#!/usr/bin/env python3
"""What `check` and `validate` find out about files that functions name: missing ones (a warning of `check`, since a build may
still make them), templates that cannot be rendered whatever their variables are, documents that cannot be decoded. And what
they leave alone."""
# ctest-labels: golden
import json
import os
import pathlib
import subprocess
import sys
import tempfile

from expectations import PRAVOC, expect, main

CONFIGURATION = """
variable "n" { type = string }
locals {
  text     = file("${path.module}/text.txt")
  missing  = file("${path.module}/missing.txt")
  document = jsondecode(file("broken.json"))
  key      = jsondecode(file("good.json")).b
  hash     = filemd5("gone.bin")
}
output "locals" { value = [local.text, local.missing, local.document, local.key, local.hash] }
output "unset" { value = templatefile("t.tpl", { name = var.n }) }
output "syntax" { value = templatefile("s.tpl", { name = var.n }) }
output "fine" { value = templatefile("${path.root}/t.tpl", { name = var.n, other = 1 }) }
output "guarded" { value = fileexists("gone") ? file("gone") : try(file("gone"), "") }
output "pipe" { value = file("pipe") }
output "large" { value = filesha256("large.bin") }
resource "terraform_data" "repeated" {
  count = 0
  input = file("gone")
}
module "m" {
  source = "./m"
}
"""


def faults(directory, *command):
    """{place: (severity, summary)}"""
    answer = subprocess.run([PRAVOC, *command, "-json"], cwd=directory, capture_output=True, text=True, timeout=60)
    found = [d for d in json.loads(answer.stdout)["diagnostics"] if d["code"] in ("certain-failure", "missing-file")]
    return {(d["range"]["filename"], d["range"]["start"]["line"]): (d["severity"], d["summary"]) for d in found}, answer


def everything(_):
    with tempfile.TemporaryDirectory() as name:
        root = pathlib.Path(name)
        (root / "m").mkdir()
        (root / "main.tf").write_text(CONFIGURATION)
        (root / "m/main.tf").write_text('output "o" {\n  value = "${file("${path.module}/here.txt")}${file("here.txt")}"\n}\n')
        (root / "m/here.txt").write_text("x")
        (root / "text.txt").write_text("x")
        (root / "broken.json").write_text("{")
        (root / "good.json").write_text('{"a": 1}')
        (root / "t.tpl").write_text("${name} ${other}")
        (root / "s.tpl").write_text("${name")
        os.mkfifo(root / "pipe")
        with open(root / "large.bin", "wb") as large:
            large.truncate(1 << 30)
        wanted = {("main.tf", line): word for line, word in
                  ((5, "missing.txt"), (6, ""), (7, "`b`"), (8, "gone.bin"), (11, "other"), (12, "s.tpl"))}
        wanted[("m/main.tf", 2)] = "here.txt"
        missing = {("main.tf", 5), ("main.tf", 8), ("m/main.tf", 2)}
        for command in ("check", "validate"):
            found, answer = faults(root, command)
            expect(f"{command} finds each of them, and nothing else", found.keys() == wanted.keys(), answer)
            for place, word in wanted.items():
                severity, summary = found.get(place, ("", ""))
                expect(f"{place} says what", word in summary, answer)
                late = command == "check" and place in missing
                expect(f"{command} at {place}: how grave it is", severity == ("warning" if late else "error"), answer)
        answer = subprocess.run([PRAVOC, "check", name], cwd="/", capture_output=True, text=True, timeout=60)
        expect("from elsewhere, too: paths are relative to the configuration",
               answer.stderr.count("error:") == len(wanted) - len(missing), answer)


if __name__ == "__main__":
    sys.exit(main(everything))
