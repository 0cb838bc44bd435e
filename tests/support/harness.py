"""What every test script needs: a scratch project, a way to run programs in it, and expectations.

A new script derives from `ProjectCase` and calls `unittest.main()` (docs/internals/testing.md).
"""
import json
import os
import pathlib
import platform
import re
import shutil
import subprocess
import tempfile
import unittest

import peers
from expectations import expect, failures, main
from provider_sources import declare_providers, source

__all__ = ["PRAVOC", "SOURCE", "SYSTEM", "Case", "Project", "ProjectCase", "block", "built", "expect", "expect_equal",
           "failures", "main", "mirror_environment", "needs", "peers", "require"]

SOURCE = peers.SOURCE
SYSTEM = "linux_" + {"x86_64": "amd64", "aarch64": "arm64"}.get(platform.machine(), platform.machine())


def built(variable):
    """The program of this build that an environment variable names."""
    return os.path.abspath(os.environ.get(variable) or peers.skip(f"{variable} is not set"))


PRAVOC = built("PRAVOC")


def expect_equal(what, actual, wanted):
    expect(what, actual == wanted, f"{actual}\n  is not\n  {wanted}")


def require(what, condition, detail=""):
    """Like `expect`, but ends the test: later steps build on this one."""
    if not condition:
        if isinstance(detail, subprocess.CompletedProcess):
            detail = f"exit {detail.returncode}\n{detail.stdout}\n{detail.stderr}"
        raise AssertionError(f"{what}\n{detail}")


def mirror_environment(base, plugins, *providers, mirrors=()):
    """An environment in which `init` installs `plugins` (name or source: program), and real `providers`."""
    base = pathlib.Path(base)
    for host in ("registry.terraform.io", "registry.opentofu.org"):
        for name, program in plugins.items():
            package = base / "mirror" / host / (name if "/" in name else source(name)) / "1.0.0" / SYSTEM
            package.mkdir(parents=True, exist_ok=True)
            shutil.copy2(program, package / f"terraform-provider-{name.split('/')[-1]}_v1.0.0")
    mirrors = [base / "mirror", *mirrors, *([peers.MIRROR] if providers else [])]
    blocks = "".join(f'  filesystem_mirror {{\n    path = "{path}"\n  }}\n' for path in mirrors)
    (base / "settings.tfrc").write_text(f"provider_installation {{\n{blocks}}}\n")
    return peers.environment(*providers) | {"TF_CLI_CONFIG_FILE": str(base / "settings.tfrc")}


class Project:
    """A directory in which a test writes files and runs a program. By default, its cache is beside it."""

    def __init__(self, path, files=None, program=PRAVOC, environment=None):
        self.path, self.program = pathlib.Path(path), program
        self.path.mkdir(parents=True, exist_ok=True)
        self.environment = {"PRAVO_CACHE_DIR": str(self.path.parent / "cache")} | (environment or peers.environment())
        self.write(files or {})

    def write(self, files, text=None):
        """`write({name: text})`, `write(name, text)`, or `write(text)` for main.tf. Line endings are kept.

        A module that uses a provider of another publisher gets its `required_providers` (provider_sources.py).
        """
        if not isinstance(files, dict):
            files = {"main.tf": files} if text is None else {files: text}
        for name, content in files.items():
            (self.path / name).parent.mkdir(parents=True, exist_ok=True)
            (self.path / name).write_bytes(content.encode(errors="surrogateescape"))
        declare_providers(self.path, files)

    def read(self, name):
        return (self.path / name).read_text()

    def remove(self, name):
        (self.path / name).unlink()

    def run(self, *arguments, code=0, program=None, cwd=".", stdin="", timeout=300, **variables):
        """Requires the exit code, unless it is None. The output is decoded strictly, with its line endings."""
        done = subprocess.run([program or self.program, *arguments], cwd=self.path / cwd, input=stdin.encode(),
                              env=self.environment | variables, capture_output=True, timeout=timeout)
        done.stdout, done.stderr = done.stdout.decode(), done.stderr.decode()
        require(f"{self.path.name}: {arguments} must exit with {code}", code in (None, done.returncode), done)
        return done

    def attempt(self, *arguments, **options):
        """Like `run`, with any exit code."""
        return self.run(*arguments, code=None, **options)

    def start(self, *arguments, **variables):
        """The program in the background, with pipes for its output."""
        return subprocess.Popen([self.program, *arguments], cwd=self.path, env=self.environment | variables, text=True,
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE)

    def says(self, command, *parts, **options):
        """Requires each of `parts` in the output, wherever its lines are wrapped, and returns that output."""
        done = self.run(*command.split(), **options)
        for part in parts:
            require(f"{self.path.name}: `{command}` must say {part!r}",
                    " ".join(part.split()) in " ".join((done.stdout + done.stderr).split()), done)
        return done.stdout + done.stderr

    def json(self, *arguments, **options):
        return json.loads(self.run(*arguments, **options).stdout)

    def apply(self, *arguments, **options):
        return self.run("apply", "-auto-approve", *arguments, **options)

    def state_text(self):
        file = self.path / "terraform.tfstate"
        return file.read_text() if file.exists() else ""

    def state(self):
        return json.loads(self.state_text() or '{"resources": []}')

    def instances(self, name):
        return [i for resource in self.state()["resources"] if resource["name"] == name for i in resource["instances"]]

    def link(self, name):
        """pravoc under another name."""
        path = self.path.parent / "bin" / name
        if not path.exists():
            path.parent.mkdir(exist_ok=True)
            path.symlink_to(PRAVOC)
        return str(path)


class Case(unittest.TestCase):
    """A test with a scratch folder, which is also its home, and an empty project in it."""
    providers = ()  # real ones, for `init`

    def setUp(self):
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.project = self.new_project()

    def new_project(self, files=None, program=PRAVOC):
        environment = peers.environment(*self.providers) | {"HOME": str(self.home)}
        return Project(tempfile.mkdtemp(dir=self.home), files, program, environment)


def block(header, *lines):
    return header + " {\n" + "".join(f"  {line}\n" for line in lines if line) + "}\n"


def needs(*names):
    """Switches a test, or a class of tests, off in a tier that lacks one of these peers."""
    return lambda test: test if all(map(peers.optional, names)) else None


class ProjectCase(Case):
    """A test in one scratch project, where Terraform and OpenTofu may take turns with pravoc.

    The attributes of the project are those of the test; `pravoc` is its `run`. `init` asks no registry.
    """
    maxDiff = None
    plugins = {}  # test providers for `init`: by name, the environment variable that has the program
    # Plans and applies use the copies of `plugins` in pravoc_with_test_provider, which saves the start of each plugin.
    # A test of a provider's crash, log or environment needs the plugin: see `use_plugins`. So does one with several
    # roots, because these providers keep their objects in the working directory of their process.
    in_process = False

    @classmethod
    def setUpClass(cls):
        base = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (base / "mirror").mkdir()
        plugins = {name: built(variable) for name, variable in cls.plugins.items()}
        cls.shared = {"PRAVO_CACHE_DIR": str(base / "cache")} | mirror_environment(base, plugins, *cls.providers)

    def setUp(self):
        super().setUp()
        if self.in_process:
            self.project.program = built("PRAVOC_WITH_TEST_PROVIDER")
        self.environment = self.project.environment
        self.environment |= self.shared | {"HOME": str(self.home)}

    def __getattr__(self, name):
        return getattr(object.__getattribute__(self, "project"), name)

    def use_plugins(self):
        """Overrides `in_process` for one test."""
        self.project.program = PRAVOC

    def fresh_directory(self):
        self.project.path = pathlib.Path(tempfile.mkdtemp(dir=self.home))

    def pravoc(self, *arguments, **options):
        return self.project.run(*arguments, **options)

    def tofu(self, *arguments, **options):
        return self.project.run(*arguments, program=peers.program("tofu"), **options)

    def terraform(self, *arguments, **options):
        return self.project.run(*arguments, program=peers.program("terraform-1.15"), **options)

    def out(self, *arguments, **options):
        return self.pravoc(*arguments, **options).stdout

    def apply(self, *arguments, **options):
        return self.pravoc("apply", "-auto-approve", *arguments, **options)

    def fails_with(self, text, *arguments, **options):
        """Returns the standard error, which must have the text."""
        errors = self.pravoc(*arguments, code=1, **options).stderr
        self.assertIn(text, " ".join(errors.split()))
        return errors

    def refused(self, diagnostic, *arguments, **variables):
        """The command fails with this error alone, and leaves the state as it is."""
        before = self.state_text()
        result = self.pravoc(*arguments, code=1, **variables)
        self.assertEqual(set(re.findall(r"^error: .*\[([a-z-]+)\]$", result.stderr, re.M)), {diagnostic},
                         result.stderr)
        self.assertEqual(self.state_text(), before)
        return result

    def outputs(self):
        return {name: output["value"] for name, output in self.state()["outputs"].items()}

    def names(self):
        return sorted(resource["name"] for resource in self.state()["resources"])
