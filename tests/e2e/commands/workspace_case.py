"""A test case that runs pravoc in an empty directory, under its own name or through a link."""
import os
import pathlib
import subprocess
import tempfile
import unittest

import peers

LINKS = ("terraform", "tofu")


class WorkspaceCase(unittest.TestCase):
    providers = ()  # released ones that `init` may install

    def setUp(self):
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.work = self.home / "work"
        self.work.mkdir()
        self.environment = {**peers.environment(*self.providers), "HOME": str(self.home),
                            "XDG_CACHE_HOME": str(self.home / "cache")}

    def link(self, name):
        path = self.home / "bin" / name
        if not path.exists():
            path.parent.mkdir(exist_ok=True)
            path.symlink_to(os.environ["PRAVOC"])
        return str(path)

    def write(self, name, text):
        path = self.work / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(text.encode())

    def call(self, *arguments, program=None, code=0, stdin="", cwd=".", **environment):
        result = subprocess.run([program or os.environ["PRAVOC"], *arguments], cwd=self.work / cwd, input=stdin,
                                env={**self.environment, **environment}, capture_output=True, text=True, timeout=240)
        self.assertEqual(result.returncode, code, f"{arguments}\n{result.stdout}{result.stderr}")
        return result

    def out(self, *arguments, **options):
        return self.call(*arguments, **options).stdout

    def refuses(self, expected, *arguments, **options):
        errors = self.call(*arguments, code=1, **options).stderr
        self.assertIn(expected, " ".join(errors.split()))
        return errors
