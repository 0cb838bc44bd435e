"""A working directory for the tests of the commands on remote states."""
import json
import os
import pathlib
import subprocess
import tempfile
import time
import unittest
import uuid

import peers

PRAVOC = os.environ["PRAVOC"]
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


def wait_for(condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.02)


class WorkingDirectory(unittest.TestCase):
    """`fixtures` run for the whole module. No command may print their secrets."""

    fixtures = []

    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.path = pathlib.Path(directory.name)
        self.name = "s" + uuid.uuid4().hex[:8]
        # The built-in provider keeps `init` away from the registry.
        self.environment = {**peers.environment(), "PRAVO_OWN_PROVIDERS": "random"}
        for fixture in self.fixtures:
            self.environment.update(fixture.environment())
        self.write("main.tf", MAIN)

    def write(self, name, text):
        (self.path / name).write_text(text)

    def backend(self, kind, settings):
        self.write("backend.tf", f"terraform {{\n{block(kind, settings)}}}\n")

    def use(self, fixture, suffix="", **changed):
        self.backend(fixture.name, {**fixture.settings(self.name + suffix), **changed})

    def specification(self):
        (self.path / "main.tf").unlink()
        self.write("main.cue", SPECIFICATION)

    @property
    def record(self):
        return self.path / ".terraform/terraform.tfstate"

    def call(self, command, program=PRAVOC, stdin="", **variables):
        arguments = command.split() if isinstance(command, str) else command
        answer = subprocess.run([program, *arguments], cwd=self.path, env={**self.environment, **variables},
                                input=stdin, capture_output=True, text=True, timeout=120)
        for secret in (secret for fixture in self.fixtures for secret in fixture.secrets):
            self.assertNotIn(secret, answer.stdout + answer.stderr)
        return answer

    def ok(self, command, **options):
        answer = self.call(command, **options)
        self.assertEqual(answer.returncode, 0, answer)
        return answer.stdout

    def refused(self, diagnostic, command, **options):
        answer = self.call(command, **options)
        self.assertEqual(answer.returncode, 1, answer)
        self.assertIn(f"[{diagnostic}]", answer.stderr)
        return answer.stderr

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
        wait_for((self.path / "held").exists)
        process.kill()
        process.wait()
        self.write("go", "")
