"""A project for CUE specifications."""
from harness import PRAVOC, Project, expect, peers


class Directory(Project):
    """Without an `environment`, the built-in providers run and nothing is installed."""

    def __init__(self, path, environment=None, program=PRAVOC):
        super().__init__(path, None, program, environment or peers.environment() | {"PRAVO_OWN_PROVIDERS": "all"})

    def says(self, command, *parts, **options):
        """White space must match too: these tests check the layout of plans."""
        text = super().says(command, **options)
        for part in parts:
            expect(f"{self.path.name}: `{command}` says {part!r}", part in text, text)
        return text

    def changes(self, *arguments):
        """The actions of a plan by address, without no-ops. The plan is saved as `saved`."""
        self.run("plan", "-out=saved", *arguments)
        found = self.json("show", "-json", "saved").get("resource_changes", [])
        return {one["address"]: "+".join(one["change"]["actions"]) for one in found
                if one["change"]["actions"] != ["no-op"]}

    def holders(self, text, *names):
        """The files in and below `names` that hold a text."""
        files = [file for name in names for file in [self.path / name, *(self.path / name).rglob("*")]]
        return [str(file.relative_to(self.path)) for file in files
                if file.is_file() and text.encode() in file.read_bytes()]
