#!/usr/bin/env python3
# ctest-labels: terraform
"""Headless Neovim, with the `init.lua` of docs/guide/editors.md, goes through neovim.lua."""
import os
import pathlib
import re

import cases
from harness import SOURCE, Project, peers

HERE = pathlib.Path(__file__).resolve().parent
PAGE = SOURCE / "docs/guide/editors.md"
FILES = {
    ".git/HEAD": "",
    "live/main.tf": '''variable "token" {
  type      = string
  ephemeral = true
}

module "app" {
  source = "../app"
  key    = "Bearer ${var.token}"
}

resource "terraform_data" "old" {
  input = upper("a")
}

output "id" {
  value = terraform_data.old.id
}
''',
    "live/windows.tf": '\ufefflocals {\r\n  spare = "é"\r\n}\r\n',
    "app/main.tf": '''variable "key" {
  ephemeral = true
}

resource "terraform_data" "probe" {
  input = /* 😀 é */ var.key
}
''',
    "spec/main.cue": '''package estate

import (
  "pravo.dev/pravo"
  "pravo.dev/providers/hashicorp/random"
)

$random: random.#Provider
token: pravo.#SecretEnv & {name: "TOKEN"}
pet: $random.#Resource.random_pet & {prefix: token.value}
''',
}


def session(directory):
    nvim = peers.program("nvim")
    [setup] = re.findall(r"^```lua\n(.*?)^```$", PAGE.read_text(), re.M | re.S)
    environment = {name: value for name, value in peers.environment().items() if not name.startswith("XDG_")}
    project = Project(directory / "a project é", FILES | {"../init.lua": setup}, nvim, environment)
    done = project.run("--headless", "-n", "-i", "NONE", "-u", directory / "init.lua", "-l", HERE / "neovim.lua",
                       HOME=str(directory),
                       PATH=os.path.dirname(project.link("pravoc")) + os.pathsep + os.environ["PATH"])
    assert "session complete" in done.stderr, done.stdout + done.stderr
    errors = [line for log in directory.rglob("lsp.log") for line in log.read_text().splitlines() if "[ERROR]" in line]
    assert not errors, errors


if __name__ == "__main__":
    cases.run([session])
