"""A root module with its state in a cloud fixture, for the tests of `gcs` and `azurerm`."""
import contextlib
import json
import subprocess
import unittest

from fixtures import wait_until
from guarded_project import GuardedProject
from harness import PRAVOC, Case, peers, require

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
PROGRAMS = list(filter(None, (PRAVOC, peers.optional("terraform-1.15"))))


def present(mapping):
    return {name: value for name, value in mapping.items() if value is not None}


class CloudProject(GuardedProject):
    """A setting or a variable that is None is left out."""

    def __init__(self, path, fixture, settings, variables):
        backend = json.dumps({"terraform": {"backend": {fixture.name: present(settings)}}})
        # Of the user's variables, credentials and programs, none is inherited.
        super().__init__(path, {"main.tf": MODULE, "backend.tf.json": backend}, environment=present({
            "PATH": str(path / "bin"), "HOME": str(path), "CHECKPOINT_DISABLE": "1", "NO_COLOR": "1",
            **fixture.environment(), **variables}))
        self.secrets = fixture.secrets
        (path / "bin").mkdir()
        (path / "bin/sleep").symlink_to(peers.program("sleep"))

    @staticmethod
    def without_colour(program):
        return {} if program == PRAVOC else {"TF_CLI_ARGS": "-no-color"}

    def run(self, *arguments, program=PRAVOC, **options):
        return super().run(*arguments, program=program, **options, **self.without_colour(program))

    def start(self, *arguments, program=PRAVOC):
        return subprocess.Popen([program, *arguments], env=self.environment | self.without_colour(program), text=True,
                                cwd=self.path, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                stderr=subprocess.STDOUT)

    def finish(self, process, succeeds=True):
        try:
            output = process.communicate(timeout=120)[0]
        finally:
            process.kill()
        require(f"{process.args} exits with {process.returncode}", (process.returncode == 0) == succeeds, output)
        return self.guard(output)

    def fail(self, *arguments, program=PRAVOC):
        return " ".join(self.run(*arguments, program=program, code=1).output.split())

    def apply(self, value="first", program=PRAVOC):
        self.run("init", program=program)
        self.run(*APPLY, f"-var=value={value}", program=program)
        return self

    def refusal(self):
        """The output of the first command that reaches the store, which must fail."""
        done = self.run("init", code=None)
        return " ".join(done.output.split()) if done.returncode else self.fail("plan")

    @contextlib.contextmanager
    def paused_apply(self, program=PRAVOC):
        """An apply of the value "paused" that holds the lock until the block ends."""
        command = ": > started; until [ -e resume ]; do sleep 0.05; done"
        self.environment["PRAVO_LEASE_DURATION"] = "18s"  # as in BackendCase.hold()
        process = self.start(*APPLY, "-var=value=paused", f"-var=command={command}", program=program)
        try:
            wait_until(lambda: (self.path / "started").exists() or process.poll() is not None, "the apply pauses")
            assert process.poll() is None, process.communicate()[0]
            yield process
        finally:
            (self.path / "resume").touch()
            process.wait(120)


class CloudTest(Case):
    """A subclass sets `fixture`. Each test has a state of its own."""

    def setUp(self):
        super().setUp()
        self.state = self.id().rpartition(".")[2]

    def root(self, variables=None, **settings):
        return CloudProject(self.new_project().path, self.fixture, self.fixture.settings(self.state) | settings,
                            variables or {})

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
