"""A root module with its state in a cloud fixture, for the tests of `gcs` and `azurerm`."""
import contextlib
import json
import os
import pathlib
import subprocess
import tempfile
import time
import unittest

import peers

PRAVOC = os.environ["PRAVOC"]
MODULE = """
variable "value" { default = "first" }
variable "command" { default = "true" }
resource "terraform_data" "it" {
  input            = var.value
  triggers_replace = var.command
  provisioner "local-exec" { command = var.command }
}
output "value" { value = terraform_data.it.output }
"""
APPLY = ("apply", "-auto-approve", "-input=false")


def wait_for(condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.02)


class Project:
    """A setting or a variable that is None is left out."""

    def __init__(self, test, settings, variables):
        self.fixture = test.fixture
        folder = tempfile.TemporaryDirectory()
        test.addCleanup(folder.cleanup)
        self.path = pathlib.Path(folder.name)
        (self.path / "main.tf").write_text(MODULE)
        settings = {**self.fixture.settings(test.state), **settings}
        (self.path / "backend.tf.json").write_text(json.dumps(
            {"terraform": {"backend": {self.fixture.name: {k: v for k, v in settings.items() if v is not None}}}}))
        # Of the user's variables, credentials and programs, none is inherited.
        (self.path / "bin").mkdir()
        (self.path / "bin/sleep").symlink_to(peers.program("sleep"))
        variables = {"PATH": str(self.path / "bin"), "HOME": str(self.path), "CHECKPOINT_DISABLE": "1", "NO_COLOR": "1",
                     "TF_CLI_ARGS": "-no-color", **self.fixture.environment(), **variables}
        self.variables = {k: v for k, v in variables.items() if v is not None}

    def start(self, *arguments, program=PRAVOC):
        variables = {k: v for k, v in self.variables.items() if program != PRAVOC or k != "TF_CLI_ARGS"}
        return subprocess.Popen([program, *arguments], cwd=self.path, env=variables, stdin=subprocess.DEVNULL,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def finish(self, process, succeeds=True):
        try:
            output = process.communicate(timeout=120)[0]
        finally:
            process.kill()
        assert (process.returncode == 0) == succeeds, f"{process.args}: {process.returncode}\n{output}"
        assert not [secret for secret in self.fixture.secrets if secret in output], output
        return output

    def run(self, *arguments, program=PRAVOC):
        return self.finish(self.start(*arguments, program=program))

    def fail(self, *arguments, program=PRAVOC):
        return " ".join(self.finish(self.start(*arguments, program=program), False).split())

    def apply(self, value="first", program=PRAVOC):
        self.run("init", program=program)
        self.run(*APPLY, f"-var=value={value}", program=program)
        return self

    def refusal(self):
        """The output of the first command that reaches the store, which must fail."""
        process = self.start("init")
        process.wait(120)
        if process.returncode:
            return " ".join(self.finish(process, False).split())
        self.finish(process)
        return self.fail("plan")

    @contextlib.contextmanager
    def paused_apply(self, program=PRAVOC):
        """An apply of the value "paused" that holds the lock until the block ends."""
        command = ": > started; until [ -e resume ]; do sleep 0.05; done"
        process = self.start(*APPLY, "-var=value=paused", f"-var=command={command}", program=program)
        try:
            wait_for(lambda: (self.path / "started").exists() or process.poll() is not None)
            assert process.poll() is None, process.communicate()[0]
            yield process
        finally:
            (self.path / "resume").touch()
            process.wait(120)


class CloudTest(unittest.TestCase):
    """A subclass sets `fixture`. Each test has a state of its own."""

    def setUp(self):
        self.state = self.id().rpartition(".")[2]

    def project(self, variables=None, **settings):
        return Project(self, settings, variables or {})

    def value(self, workspace="default"):
        return json.loads(self.fixture.stored(self.state, workspace))["outputs"]["value"]["value"]

    @contextlib.contextmanager
    def intercepted(self, intercept):
        """`intercept(request, serve)` answers in the fixture's place; `serve()` gives the fixture's reply."""
        original = self.fixture.serve
        self.fixture.serve = lambda request, *rest: intercept(request, lambda: original(request, *rest))
        try:
            yield
        finally:
            del self.fixture.serve

    @contextlib.contextmanager
    def once(self, matches, intercept):
        """The same, for the first request that matches, of which there must be one."""
        seen = []

        def first(request, serve):
            if seen or not matches(request):
                return serve()
            seen.append(request)
            return intercept(request, serve)

        with self.intercepted(first):
            yield
        self.assertTrue(seen)


def lose_reply(_, serve):
    serve()


def damage_reply(_, serve):
    status, headers, body = serve()
    assert b"first" in body
    return status, headers, body.replace(b"first", b"fir5t")


def damage_request(request, serve):
    assert b"second" in request.body
    request.body = request.body.replace(b"second", b"sec0nd")
    return serve()


def main(fixture):
    with fixture as CloudTest.fixture:
        unittest.main()
