"""A working directory for the tests of the commands on remote states."""
import contextlib
import json
import subprocess
import unittest
import uuid

from fixtures import wait_until
from guarded_project import GuardedProject
from harness import PRAVOC, Case

MAIN = """
variable "v" { default = "one" }
resource "terraform_data" "a" { input = var.v }
resource "terraform_data" "b" {}
output "v" { value = terraform_data.a.output }
"""
# Its apply waits in the middle of a creation until the file `go` exists.
SLOW = """
resource "terraform_data" "slow" {
  provisioner "local-exec" { command = "touch held; for i in $(seq 300); do [ -e go ] && break; sleep 0.1; done" }
}
"""
SPECIFICATION = """package estate

import "pravo.dev/pravo"
import rnd "pravo.dev/providers/hashicorp/random"

$random: rnd.#Provider
a: $random.#Resource.random_id & {byte_length: 4}
b: $random.#Resource.random_id & {byte_length: 4}
v: pravo.#Output & {value: a.hex}
"""


def encryption(passphrase="a passphrase of enough length"):
    return f"""
key_provider "pbkdf2" "k" {{
  passphrase = "{passphrase}"
  iterations = 200000
}}
method "aes_gcm" "m" {{ keys = key_provider.pbkdf2.k }}
state {{ method = method.aes_gcm.m }}
plan {{ method = method.aes_gcm.m }}
"""


def block(kind, settings):
    lines = "".join(f"  {name} = {json.dumps(value, ensure_ascii=False)}\n" for name, value in settings.items())
    return f'backend "{kind}" {{\n{lines}}}\n'


class WorkingDirectory(Case):
    """`fixtures` run for the whole module. No command may print their secrets."""

    fixtures = []

    def setUp(self):
        super().setUp()
        self.name = "s" + uuid.uuid4().hex[:8]
        self.project = GuardedProject(self.project.path, {"main.tf": MAIN}, environment=self.project.environment)
        self.project.secrets = [secret for fixture in self.fixtures for secret in fixture.secrets]
        self.path, self.environment, self.write = self.project.path, self.project.environment, self.project.write
        self.record = self.path / ".terraform/terraform.tfstate"
        # The built-in provider keeps `init` away from the registry.
        self.environment["PRAVO_OWN_PROVIDERS"] = "random"
        for fixture in self.fixtures:
            self.environment.update(fixture.environment())

    def backend(self, kind, settings):
        self.write("backend.tf", f"terraform {{\n{block(kind, settings)}}}\n")

    def use(self, fixture, suffix="", **changed):
        self.backend(fixture.name, {**fixture.settings(self.name + suffix), **changed})

    def specification(self):
        (self.path / "main.tf").unlink()
        self.write("main.cue", SPECIFICATION)

    def call(self, command, code=None, **options):
        return self.project.run(*command.split() if isinstance(command, str) else command, code=code, **options)

    def ok(self, command, **options):
        return self.call(command, 0, **options).stdout

    def refused(self, diagnostic, command, **options):
        errors = self.call(command, 1, **options).stderr
        self.assertIn(f"[{diagnostic}]", errors)
        return errors

    def start(self, command):
        process = subprocess.Popen([PRAVOC, *command.split()], cwd=self.path, env=self.environment, text=True,
                                   stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.addCleanup(process.__exit__, None, None, None)
        self.addCleanup(process.kill)
        return process

    def kill_an_apply(self):
        """Leaves the lock, and a journal with terraform_data.slow."""
        self.write("slow.tf", SLOW)
        process = self.start("apply -auto-approve")
        wait_until((self.path / "held").exists, "the provisioner runs")
        process.kill()
        process.wait()
        self.write("go", "")


def main(*fixtures):
    """A fixture is None in the tiers that lack its server."""
    with contextlib.ExitStack() as stack:
        WorkingDirectory.fixtures = [stack.enter_context(fixture) for fixture in fixtures if fixture]
        unittest.main()
