"""A test case that runs pravoc in an empty directory, with a state in S3."""
import concurrent.futures
import contextlib
import json
import os
import re
import shutil

import fixture_s3
from guarded_project import GuardedProject
from harness import PRAVOC, Case, peers
from waiting import wait_until

PROGRAMS = list(filter(None, (PRAVOC, peers.optional("terraform-1.15"))))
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


class S3Case(Case):
    """A subclass sets `self.defaults` (of the block) and adds to `self.environment` and `self.project.secrets`."""

    def setUp(self):
        super().setUp()
        self.project = GuardedProject(self.home / "work", environment={
            "PATH": os.environ["PATH"], "HOME": str(self.home), "AWS_EC2_METADATA_DISABLED": "true",
            "TF_CLI_CONFIG_FILE": os.devnull, "CHECKPOINT_DISABLE": "1", "NO_COLOR": "1", "TF_INPUT": "0"})
        self.work, self.environment = self.project.path, self.project.environment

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

    @contextlib.contextmanager
    def running(self, program):
        """A subtest in which this one of PROGRAMS runs the commands."""
        self.project.program, self.environment["TF_CLI_ARGS"] = program, "" if program == PRAVOC else "-no-color"
        with self.subTest(program):
            yield
        self.project.program, self.environment["TF_CLI_ARGS"] = PRAVOC, ""

    def ok(self, *arguments, program=None):
        return self.project.run(*arguments, program=program).output

    def fails(self, expected, *arguments):
        output = self.project.run(*arguments, code=1).output
        self.assertIn(expected, " ".join(output.split()))
        return output

    def init(self, **settings):
        self.configure(**settings)
        self.ok("init")

    def refuses(self, expected, **settings):
        """`init` fails, or else the first command that reads the state."""
        self.configure(**settings)
        self.fails(expected, "plan" if self.project.run("init", code=None).returncode == 0 else "init")

    def apply(self, release="r1", command="true"):
        return self.ok("apply", "-auto-approve", f"-var=release={release}", f"-var=command={command}")

    def apply_until(self, condition, what, release="r1"):
        """The apply stays in its provisioner until the condition holds."""
        hold = self.work / "hold"
        hold.touch()
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            applied = pool.submit(self.apply, release, "while [ -e hold ]; do sleep 0.02; done")
            try:
                wait_until(lambda: applied.done() or condition(), what)
            finally:
                hold.unlink()
            return applied.result()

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
        self.project.secrets = mock.secrets
        self.environment["AWS_ENDPOINT_URL"] = mock.url

    def export_keys(self, identity, lifetime=None):
        names = ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN")
        self.environment.update(zip(names, self.mock.issue(identity, lifetime)))

    def requests(self, service, method=None):
        return [one for one in self.mock.requests if one.service == service and method in (None, one.method)]
