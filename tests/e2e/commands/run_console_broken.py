#!/usr/bin/env python3
# ctest-labels: golden
"""Expressions beside a configuration that has errors: what does not need what is wrong is answered all the same."""
import json
import os
import pathlib
import subprocess
import sys
import tempfile

from run_console import Prompt

PRAVOC = os.environ["PRAVOC"]
BROKEN = """
variable "n" {
  type    = number
  default = 7
}
locals {
  object  = { a = 1 }
  fine    = 3
  bad     = var.zz
  needs   = local.bad + 1
  picks   = true ? local.fine : local.bad
  unknown = nofunc(1)
  argument = upper([1])
  one     = local.two
  two     = local.one
}
output "x" {
  value = local.object.b
}
module "inner" {
  source = "./inner"
}
resource "terraform_data" "x" {
  inptu = 1
}
"""
INNER = """
output "bad" {
  value = var.none
}
output "good" {
  value = 5
}
"""
CALLING = """
terraform {
  required_providers {
    files = { source = "nobody/files" }
  }
}
locals {
  fine  = 3
  there = provider::files::exists(".")
}
"""
failures = []


def expect(what, condition, found):
    if not condition:
        failures.append(f"{what}\n  found: {found!r}")


def run(*arguments, cwd, stdin=""):
    return subprocess.run([PRAVOC, *arguments], capture_output=True, text=True, cwd=cwd, input=stdin, timeout=60)


def answers(directory):
    answer = run("eval", "1 + 1", cwd=directory)
    expect("what needs nothing", (answer.stdout, answer.returncode) == ("2\n", 0), answer)
    for said in ("variable `zz`", "`nofunc`", "variable `none`", "`inptu`", "has no attribute `b`"):
        expect(f"{said} is reported, once", answer.stderr.count(said) == 1, answer.stderr)
    for expression, value in [("local.fine", "3"), ("local.picks", "3"), ("module.inner.good", "5"), ("var.n", "7"),
                              ("local.object", '{\n  "a" = 1\n}')]:
        answer = run("eval", expression, cwd=directory)
        expect(expression, (answer.stdout, answer.returncode) == (value + "\n", 0), answer)
    for expression, place in [("local.bad", "main.tf:9:13"), ("local.needs", "main.tf:9:13"), 
                              ("local.unknown", "main.tf:12:13"), ("local.argument", "main.tf:13:20"),
                              ("module.inner.bad", "inner/main.tf:3:11"), ("local.one", "main.tf:1")]:
        answer = run("eval", expression, cwd=directory)
        last = answer.stderr.split("\nerror: ")[-1]
        expect(f"{expression} fails with what is wrong there", answer.returncode == 1 and answer.stdout == "" and
               place in last, answer)
        expect("and says it once", answer.stderr.count("--> main.tf:9:13") == 1, answer.stderr)

    document = json.loads(run("eval", "-json", "1 + 1", cwd=directory).stdout)
    expect("JSON is about the expression alone", document["value"] == 2 and "diagnostics" not in document, document)
    answer = run("eval", "-json", "local.needs", cwd=directory)
    [diagnostic] = json.loads(answer.stdout)["diagnostics"]
    expect("JSON: why it fails", diagnostic["code"] == "undeclared-variable" and answer.returncode == 1, answer)

    answer = run("eval", "-lines", cwd=directory, stdin="1\nlocal.needs\nlocal.fine\n")
    expect("one answer a line", answer.stdout == "1\nERROR\n3\n", answer)
    expect("errors of the configuration are not repeated for each", answer.stderr.count("`nofunc`") == 1, answer.stderr)
    answer = run("console", cwd=directory, stdin="local.fine\n")
    expect("console behind a pipe", (answer.stdout, answer.returncode) == ("3\n", 0), answer)


def at_a_terminal(directory):
    prompt = Prompt(directory)
    shown = prompt.until("\n> ")
    expect("errors stand before the prompt", shown.endswith("\n> ") and "variable `zz`" in shown, shown)
    expect("and nowhere else", prompt.answer("1 + 1") == "2", "")
    found = prompt.answer("local.needs")
    expect("but where they matter", "main.tf:9:13" in found and "nofunc" not in found, found)
    prompt.type("exit\n")
    prompt.end()


def values(directory):
    (directory / "terraform.tfvars").write_text('n = "many"\n')
    answer = run("eval", "1 + 1", cwd=directory)
    expect("a value that does not fit", answer.stdout == "2\n" and "`var.n`" in answer.stderr, answer)
    answer = run("eval", "var.n", cwd=directory)
    expect("is not replaced by the default", answer.stdout == "(known after apply)\n", answer)
    (directory / "terraform.tfvars").unlink()
    answer = run("eval", "-var", "nn=1", "var.n", cwd=directory)
    expect("a misspelt option changes the question", answer.returncode == 1 and answer.stdout == "", answer)
    (directory / "more.tf").write_text("locals {\n  open = [1,\n}\n")
    for json_too in ((), ("-json",)):
        answer = run("eval", *json_too, "1 + 1", cwd=directory)
        expect("errors of syntax may hide anything", answer.returncode == 1 and "more.tf" in answer.stderr + answer.stdout,
               answer)


def providers():
    with tempfile.TemporaryDirectory() as work:
        directory = pathlib.Path(work)
        (directory / "main.tf").write_text(CALLING)
        answer = run("eval", "local.fine", cwd=directory)
        expect("a provider's function that is called elsewhere", (answer.stdout, answer.returncode) == ("3\n", 0) and
               "[provider-missing]" in answer.stderr, answer)
        answer = run("eval", "local.there", cwd=directory)
        expect("and where it is needed", answer.returncode == 1 and "main.tf:9:11" in answer.stderr.split("\nerror: ")[-1],
               answer)


def main():
    with tempfile.TemporaryDirectory() as work:
        directory = pathlib.Path(work)
        (directory / "main.tf").write_text(BROKEN)
        (directory / "inner").mkdir()
        (directory / "inner/main.tf").write_text(INNER)
        for test in (answers, at_a_terminal, values):
            test(directory)
    providers()
    for failure in failures:
        print(failure)
    print(f"{len(failures)} failures")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
