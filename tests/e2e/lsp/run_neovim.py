#!/usr/bin/env python3
# ctest-labels: services
"""Headless Neovim, with the `init.lua` of docs/guide/editors.md, goes through neovim.lua."""
import os
import pathlib
import re
import subprocess

import cases
from client import write_files

import peers

HERE = pathlib.Path(__file__).resolve().parent
PAGE = HERE.parents[2] / "docs/guide/editors.md"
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
    project = directory / "a project é"
    write_files(project, FILES)
    write_files(directory, {"init.lua": setup})
    (directory / "bin").mkdir()
    (directory / "bin/pravoc").symlink_to(os.path.abspath(os.environ["PRAVOC"]))
    environment = {name: value for name, value in peers.environment().items() if not name.startswith("XDG_")}
    environment.update(HOME=str(directory), PATH=f"{directory}/bin{os.pathsep}{os.environ['PATH']}")
    command = [nvim, "--headless", "-n", "-i", "NONE", "-u", directory / "init.lua", "-l", HERE / "neovim.lua"]
    done = subprocess.run(command, cwd=project, env=environment, stdin=subprocess.DEVNULL, capture_output=True,
                          text=True, timeout=300, check=False)
    assert done.returncode == 0 and "session complete" in done.stderr, done.stdout + done.stderr
    errors = [line for log in directory.rglob("lsp.log") for line in log.read_text().splitlines() if "[ERROR]" in line]
    assert not errors, errors


if __name__ == "__main__":
    cases.run([session])
