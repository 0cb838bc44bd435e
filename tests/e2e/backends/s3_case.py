"""A test case that runs pravoc in an empty directory, with a state in S3."""
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

import fixture_s3

CONFIGURATION = """
variable "release" { default = "r1" }
variable "command" { default = "true" }
resource "terraform_data" "first" { input = var.release }
resource "terraform_data" "second" {
  input            = terraform_data.first.output
  triggers_replace = var.release
  provisioner "local-exec" { command = var.command }
}
output "release" { value = terraform_data.second.output }
"""


class S3Case(unittest.TestCase):
    """A subclass sets `self.defaults` (of the block) and adds to `self.environment` and `self.secrets`."""

    def setUp(self):
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.work = self.home / "work"
        self.secrets = []
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(self.home), "AWS_EC2_METADATA_DISABLED": "true",
                            "TF_CLI_CONFIG_FILE": os.devnull, "CHECKPOINT_DISABLE": "1", "NO_COLOR": "1",
                            "TF_INPUT": "0"}

    def write(self, name, text):
        path = self.home / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def configure(self, **settings):
        """Starts from a fresh directory. None leaves a default out."""
        shutil.rmtree(self.work, ignore_errors=True)
        lines = [f"    {name} = {json.dumps(value, ensure_ascii=False)}\n"
                 for name, value in {**self.defaults, **settings}.items() if value is not None]
        self.write("work/main.tf", 'terraform {\n  backend "s3" {\n' + "".join(lines) + "  }\n}\n" + CONFIGURATION)

    def run_program(self, *arguments, program=None):
        result = subprocess.run([program or os.environ["PRAVOC"], *arguments], cwd=self.work, env=self.environment,
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                                timeout=120)
        for secret in self.secrets:
            self.assertNotIn(secret, result.stdout)
        return result

    def ok(self, *arguments, program=None):
        result = self.run_program(*arguments, program=program)
        self.assertEqual(result.returncode, 0, result.stdout)
        return result.stdout

    def fails(self, expected, *arguments):
        result = self.run_program(*arguments)
        self.assertEqual(result.returncode, 1, result.stdout)
        self.assertIn(expected, " ".join(result.stdout.split()))
        return result.stdout

    def init(self, **settings):
        self.configure(**settings)
        self.ok("init")

    def refuses(self, expected, **settings):
        """`init` fails, or else the first command that reads the state."""
        self.configure(**settings)
        self.fails(expected, "plan" if self.run_program("init").returncode == 0 else "init")

    def apply(self, release="r1", command="true"):
        return self.ok("apply", "-auto-approve", f"-var=release={release}", f"-var=command={command}")

    def workspaces(self, program=None):
        return re.findall(r"^[* ] (\S+)$", self.ok("workspace", "list", program=program), re.MULTILINE)


class MockCase(S3Case):
    def setUp(self):
        super().setUp()
        self.defaults = {"bucket": fixture_s3.BUCKET, "key": "state", "region": "eu-west-1", "use_lockfile": True,
                         "max_retries": 1}

    def use(self, mock):
        self.addCleanup(mock.close)
        self.mock = mock
        self.secrets = mock.secrets
        self.environment["AWS_ENDPOINT_URL"] = mock.url

    def export_keys(self, identity, lifetime=None):
        names = ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN")
        self.environment.update(zip(names, self.mock.issue(identity, lifetime)))

    def requests(self, service, method=None):
        return [one for one in self.mock.requests if one.service == service and method in (None, one.method)]
