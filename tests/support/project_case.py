"""A test case that works in one scratch project, where Terraform and OpenTofu may take turns with pravoc."""
import pathlib
import re
import tempfile

import peers
from harness import PRAVOC, Case, built, mirror_environment


def block(header, *lines):
    return header + " {\n" + "".join(f"  {line}\n" for line in lines if line) + "}\n"


def needs(*names):
    """Switches a test, or a class of tests, off in a tier that lacks one of these peers."""
    return lambda test: test if all(map(peers.optional, names)) else None


class ProjectCase(Case):
    """The attributes of the project are those of the test; `pravoc` is its `run`. `init` asks no registry."""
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
        cls.shared = mirror_environment(base, plugins, *cls.providers) | {"PRAVO_CACHE_DIR": str(base / "cache")}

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
