"""`init` of pravoc and of Terraform in two directories that start as one: what they leave has to be the same."""
import os
import pathlib
import re
import subprocess

from expectations import PRAVOC, expect
import peers

TERRAFORM = peers.optional("terraform-1.15")


def tree_of(directory):
    """Names, modes, links and texts below a directory; links into it start with `.`."""
    out = {}
    for path in sorted(directory.rglob("*")):
        name = str(path.relative_to(directory))
        if "/.git/" in name or name.endswith("/.git"):
            continue
        if path.is_symlink():
            out[name] = "-> " + os.readlink(path).replace(str(directory), ".")
        elif path.is_dir():
            out[name] = f"{path.stat().st_mode & 0o777:o} directory"
        else:
            out[name] = f"{path.stat().st_mode & 0o777:o} {path.read_bytes()!r}"
    return out


def difference(ours, theirs):
    names = sorted(set(ours) | set(theirs))
    return "\n".join(f"{name}\n  pravoc:    {ours.get(name, 'absent')[:600]}\n  terraform: {theirs.get(name, 'absent')[:600]}"
                     for name in names if ours.get(name) != theirs.get(name))


class Pair:
    """`files` are in both directories: {"main.tf": "text"}."""

    def __init__(self, root, site, name, files):
        self.site, self.name = site, name
        self.home = pathlib.Path(root, "home")
        self.home.mkdir(exist_ok=True)
        self.ours, self.theirs = pathlib.Path(root, name, "pravoc"), pathlib.Path(root, name, "terraform")
        self.tools = [(PRAVOC, self.ours)] + ([(TERRAFORM, self.theirs)] if TERRAFORM else [])
        for _, directory in self.tools:
            directory.mkdir(parents=True)
        self.write(files)

    def write(self, files):
        for _, directory in self.tools:
            for path, text in files.items():
                file = directory / path
                file.parent.mkdir(parents=True, exist_ok=True)
                if text is None:
                    file.unlink(missing_ok=True)
                else:
                    file.write_text(text)

    def each(self, action):
        for _, directory in self.tools:
            action(directory)

    def run(self, tool, directory, *arguments, **environment):
        return subprocess.run([tool, *arguments], cwd=directory, capture_output=True, text=True, timeout=300,
                              stdin=subprocess.DEVNULL, env=self.site.environment(self.home, **environment))

    def both(self, *arguments, compare=True, **environment):
        """The answer of pravoc, after comparing exit code and directory with Terraform's."""
        answers = [self.run(tool, directory, *arguments, **environment) for tool, directory in self.tools]
        if len(answers) == 1:
            return answers[0]
        ours, theirs = answers
        plain = re.sub(r"\x1b\[[0-9;]*m", "", theirs.stdout + theirs.stderr)
        told = f"pravoc: {ours.returncode}\n{ours.stdout}{ours.stderr}\nterraform: {theirs.returncode}\n{plain}"
        what = f"{self.name}: {' '.join(arguments)}"
        expect(f"{what}: the same exit code", ours.returncode == theirs.returncode, told)
        if compare:
            found = difference(tree_of(self.ours), tree_of(self.theirs))
            expect(f"{what}: the same directory", not found, found + "\n" + told)
        return ours

    def lock(self):
        return (self.ours / ".terraform.lock.hcl").read_text()


def requirements(*rows):
    """A `terraform` block that requires (name, source, version or "")."""
    body = "".join(f'    {name} = {{\n      source = "{source}"\n' + (f'      version = "{version}"\n' if version else "")
                   + "    }\n" for name, source, version in rows)
    return "terraform {\n  required_providers {\n" + body + "  }\n}\n"
