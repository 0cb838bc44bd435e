#!/usr/bin/env python3
"""Messages as people see them: on a terminal no line is longer than it is, marks stand below what they mark, and one mistake is
told once."""
import pathlib
import re
import subprocess
import sys

from expectations import PRAVOC, expect, main
from screen import Screen

LONG = """
variable "a_variable_with_a_name_that_is_rather_long" {
  default = "x"
}
locals {
  quite_far_to_the_right = [1, 2, 3, "some words that take room", "and some more of them", "${var.a_variable_with_a_name_that_is_rather_lung}", 4, 5, 6, "the end"]
}
output "o" {
  value = local.quite_far_to_the_right
}
"""
MANY = """
variable "k" {
  default = "abcdefghi"
}
resource "terraform_data" "a" {
  count = length(var.k)
  input = var.k[count.index]
}
"""
TUNNEL = """
terraform {
  required_providers {
    terraform = { source = "terraform.io/builtin/terraform" }
  }
}
ephemeral "terraform_ssh_tunnels" "db" {
  server       = "127.0.0.1:1"
  username     = "deploy"
  auth_methods = [{ password = "correct horse" }]
  tcp_local_to_remote "db" {
    remote = "10.0.0.5:5432"
  }
}
check "tunnel" {
  assert {
    condition     = ephemeral.terraform_ssh_tunnels.db.server != ""
    error_message = "There is none."
  }
}
"""


def fresh(directory, name, text):
    path = pathlib.Path(directory) / name
    path.mkdir()
    (path / "main.tf").write_text(text)
    return path


def written(path, *arguments, columns=80):
    """The lines as the program wrote them, without colours."""
    screen = Screen([PRAVOC, *arguments], path, columns=columns, rows=200)
    screen.end()
    return re.sub(r"\x1b\[[0-9;]*[A-Za-z]", "", screen.raw).replace("\r", "").splitlines()


def widths(directory):
    path = fresh(directory, "widths", LONG)
    for columns in (80, 60):
        for arguments in (["-help"], ["help", "plan"], ["help", "apply"], ["help", "state", "mv"], ["plan"],
                          ["apply", "-destroy", "-refresh-only"]):
            lines = written(path, *arguments, columns=columns)
            wide = [line for line in lines if len(line) > columns]
            expect(f"{arguments} on {columns} columns", lines and not wide, "\n".join(wide or ["nothing"]))


def marks(directory):
    path = fresh(directory, "marks", LONG)
    for columns in (200, 80, 60):
        lines = written(path, "plan", columns=columns)
        marked = [number for number, line in enumerate(lines) if re.fullmatch(r" *\| *\^+", line)]
        expect(f"there are marks on {columns} columns", marked, "\n".join(lines))
        for number in marked:
            begin, end = re.search(r"\^+", lines[number]).span()
            expect(f"marks below the place on {columns} columns",
                   lines[number - 1][begin:end].startswith("var.a_variable_with"), "\n".join(lines[number - 1:number + 1]))
    answer = subprocess.run([PRAVOC, "plan"], cwd=path, capture_output=True, text=True, timeout=60)
    first = answer.stderr.splitlines()[0]
    expect("one line for programs", first.startswith("error: ") and first.endswith("]"), answer)


def repetitions(directory):
    path = fresh(directory, "repetitions", MANY)
    answer = subprocess.run([PRAVOC, "plan"], cwd=path, capture_output=True, text=True, timeout=60)
    expect("one mistake is told once", answer.returncode == 1 and answer.stderr.count("error: ") == 1, answer)


def names_in_ephemeral_blocks(directory):
    """Where a tunnel should lead is no secret, as the password beside it is."""
    path = fresh(directory, "tunnel", TUNNEL)
    answer = subprocess.run([PRAVOC, "plan"], cwd=path, capture_output=True, text=True, timeout=60)
    expect("a server's name is told", "cannot connect to 127.0.0.1:1" in answer.stderr, answer)
    expect("a password is not", "correct horse" not in answer.stderr + answer.stdout, answer)


def body(directory):
    widths(directory)
    marks(directory)
    repetitions(directory)
    names_in_ephemeral_blocks(directory)


if __name__ == "__main__":
    sys.exit(main(body))
