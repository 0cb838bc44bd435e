"""A copy of a configuration in which pravoc runs with real providers, and a record of all it printed and stored."""
import pathlib
import shutil
import tempfile

from harness import Project, peers


class RealProject(Project):
    def __init__(self, source, *providers):
        environment = peers.environment(*providers)
        self.scratch = tempfile.TemporaryDirectory()
        self.root = pathlib.Path(self.scratch.name)
        for variable, name in (("HOME", "home"), ("TMPDIR", "tmp"), ("PRAVO_CACHE_DIR", "cache")):
            (self.root / name).mkdir()
            environment[variable] = str(self.root / name)
        super().__init__(shutil.copytree(source, self.root / "work"), environment=environment)
        self.record = []  # (where, bytes)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.scratch.cleanup()

    def run(self, *arguments, **options):
        """Records the output and the files: a later run may overwrite them."""
        done, command = super().run(*arguments, **options), " ".join(arguments)
        self.record.append((f"the output of `{command}`", (done.stdout + done.stderr).encode()))
        for path in self.root.rglob("*"):
            if path.is_file() and path.suffix != ".tf" and not path.name.startswith("terraform-provider-"):
                self.record.append((f"{path.relative_to(self.root)} after `{command}`", path.read_bytes()))
        return done

    def places_of(self, text):
        """The outputs and files that have ever held the text."""
        return [where for where, content in self.record if text.encode() in content]
