"""A small repository on which a test runs `pravoc check`."""
import json
import os
import pathlib
import subprocess
import tempfile

from expectations import PRAVOC

LEAK = """variable "token" {
  type      = string
  ephemeral = true
}
locals {
  header = "Bearer ${var.token}"
}
resource "terraform_data" "a" {
  input = local.header
}
"""
STORED_PASSWORD = """resource "random_password" "db" {
  length = 20
}
resource "aws_db_instance" "main" {
  instance_class = "db.t3.micro"
  password       = random_password.db.result
}
"""
ENVIRONMENT = {k: v for k, v in os.environ.items() if not k.startswith(("TF_", "GIT", "CI_"))} | {"NO_COLOR": "1"}


def variables(*names):
    return "".join(f'variable "{name}" {{\n  default = 1\n}}\n' for name in names)


def call(source):
    return f'module "m" {{\n  source = "{source}"\n}}\n'


class Repository:
    def __init__(self, top, files, git=True):
        self.path = pathlib.Path(tempfile.mkdtemp(dir=top)).resolve()
        if git:
            (self.path / ".git").mkdir()
        self.write(files)

    def write(self, files):
        for name, text in files.items():
            (self.path / name).parent.mkdir(parents=True, exist_ok=True)
            (self.path / name).write_bytes(text.encode(errors="surrogateescape"))

    def run(self, *arguments, cwd=".", **environment):
        """The output is decoded strictly, and its line endings are kept."""
        done = subprocess.run([PRAVOC, *arguments], cwd=self.path / cwd, env=ENVIRONMENT | environment,
                              stdin=subprocess.DEVNULL, capture_output=True, timeout=120)
        done.stdout, done.stderr = done.stdout.decode(), done.stderr.decode()
        return done

    def report(self, *arguments, cwd="."):
        return json.loads(self.run("check", "-json", *arguments, cwd=cwd).stdout)

    def findings(self, *arguments, cwd="."):
        """The id, file and line of each, sorted."""
        nowhere = {"filename": "", "start": {"line": 0}}
        return sorted((d["code"], d.get("range", nowhere)["filename"], d.get("range", nowhere)["start"]["line"])
                      for d in self.report(*arguments, cwd=cwd)["diagnostics"])
