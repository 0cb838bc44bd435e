"""A copy of a configuration in which pravoc runs with real providers, and a record of all it printed and stored."""
import os
import pathlib
import shutil
import subprocess
import tempfile

import peers


def require(what, condition, detail=""):
    """Ends the test unless the condition holds: later steps build on earlier ones."""
    if not condition:
        raise SystemExit(f"FAILED {what}\n{detail}")


class Project:
    def __init__(self, source, *providers):
        pravoc = os.environ.get("PRAVOC") or peers.skip("pravoc is not built (PRAVOC is not set)")
        self.pravoc = os.path.abspath(pravoc)
        self.source = source
        self.environment = peers.environment(*providers)
        self.record = []  # (where, bytes)

    def __enter__(self):
        self.scratch = tempfile.TemporaryDirectory()
        self.root = pathlib.Path(self.scratch.name)
        self.path = shutil.copytree(self.source, self.root / "work")
        for variable, name in (("HOME", "home"), ("TMPDIR", "tmp"), ("PRAVO_CACHE_DIR", "cache")):
            (self.root / name).mkdir()
            self.environment[variable] = str(self.root / name)
        return self

    def __exit__(self, *_):
        self.scratch.cleanup()

    def run(self, *arguments, status=0):
        """Requires the exit code, and records the output and the files: a later run may overwrite them."""
        result = subprocess.run([self.pravoc, *arguments], cwd=self.path, env=self.environment, timeout=300,
                                stdin=subprocess.DEVNULL, capture_output=True, text=True)
        command = " ".join(arguments)
        require(f"`{command}` exits with {status}, not {result.returncode}", result.returncode == status,
                result.stdout + result.stderr)
        self.record.append((f"the output of `{command}`", (result.stdout + result.stderr).encode()))
        for path in self.root.rglob("*"):
            if path.is_file() and path.suffix != ".tf" and not path.name.startswith("terraform-provider-"):
                self.record.append((f"{path.relative_to(self.root)} after `{command}`", path.read_bytes()))
        return result.stdout

    def places_of(self, text):
        """The outputs and files that have ever held the text."""
        return [where for where, content in self.record if text.encode() in content]
