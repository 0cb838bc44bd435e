"""Small configurations on disk, for the tests of `fmt` and `check -fix`."""
import tempfile

from harness import Project


def block(header, *lines):
    return header + " {\n" + "".join(f"  {line}\n" for line in lines) + "}\n"


class Sources(Project):
    def __init__(self, root, files, **options):
        super().__init__(tempfile.mkdtemp(dir=root), files, **options)

    def check(self, *arguments, **variables):
        return self.run("check", *arguments, code=None, **variables)

    def contents(self):
        return {str(path.relative_to(self.path)): path.read_bytes().decode()
                for path in self.path.rglob("*") if path.is_file()}
