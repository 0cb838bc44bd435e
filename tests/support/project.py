"""A scratch directory with a configuration, for tests of whole runs."""
import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

import peers

PRAVOC = os.path.abspath(os.environ["PRAVOC"])


class Project(unittest.TestCase):
    providers = ()  # real ones, for `init`

    def setUp(self):
        self.environment = peers.environment(*self.providers)
        self.fresh_directory()

    def fresh_directory(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.path = pathlib.Path(directory.name)

    def write(self, files):
        """A string is main.tf."""
        for name, text in ({"main.tf": files} if isinstance(files, str) else files).items():
            (self.path / name).parent.mkdir(parents=True, exist_ok=True)
            (self.path / name).write_text(text)

    def pravoc(self, *arguments, code=0, **variables):
        result = subprocess.run([PRAVOC, *arguments], cwd=self.path, env=self.environment | variables, timeout=300,
                                stdin=subprocess.DEVNULL, capture_output=True, text=True)
        self.assertEqual(result.returncode, code, f"{arguments}\n{result.stdout}\n{result.stderr}")
        return result

    def apply(self, *arguments, **options):
        return self.pravoc("apply", "-auto-approve", *arguments, **options)

    def refused(self, diagnostic, *arguments, **variables):
        """The command fails with this error alone, and leaves the state as it is."""
        before = self.state_text()
        result = self.pravoc(*arguments, code=1, **variables)
        self.assertEqual(set(re.findall(r"^error: .*\[([a-z-]+)\]$", result.stderr, re.M)), {diagnostic},
                         result.stderr)
        self.assertEqual(self.state_text(), before)
        return result

    def state_text(self):
        file = self.path / "terraform.tfstate"
        return file.read_text() if file.exists() else ""

    def state(self):
        return json.loads(self.state_text())

    def instances(self, name):
        return [i for resource in self.state()["resources"] if resource["name"] == name for i in resource["instances"]]
