"""A scratch Git repository, and the pieces of configuration that the tests of `pravoc affected` share."""
import json
import os
import re

from harness import SOURCE, Case, Project, peers

EMPTY = 'resource "terraform_data" "a" {}\n'
CUE_MODULE = 'module: "example.test/estate"\nlanguage: version: "v0.16.0"\n'


def call(source, *arguments, name="m"):
    return f'module "{name}" {{\n  source = "{source}"\n' + "".join(f"  {line}\n" for line in arguments) + "}\n"


def output(expression, name="o"):
    return f'output "{name}" {{\n  value = {expression}\n}}\n'


def backend(kind, *arguments):
    return f'terraform {{\n  backend "{kind}" {{\n' + "".join(f"    {line}\n" for line in arguments) + "  }\n}\n"


def s3(key):
    return backend("s3", 'bucket = "b"', f'key = "{key}"')


def reader(kind, config, *arguments, name="r"):
    lines = (f'backend = "{kind}"', f"config = {{ {config} }}", *arguments)
    return f'data "terraform_remote_state" "{name}" {{\n' + "".join(f"  {line}\n" for line in lines) + "}\n"


def s3_reader(key, name="r"):
    return reader("s3", f'bucket = "b", key = "{key}"', name=name)


def specification(body, *imports):
    lines = "".join(f'import "{path}"\n' for path in ("pravo.dev/pravo", *imports))
    return f'package main\n{lines}version: pravo.#Output & {{value: 1}}\n{body}\n'


def guide_block(language, text):
    """The one code block of the CI recipes that has the text."""
    blocks = re.findall(rf"```{language}\n(.*?)```", (SOURCE / "docs/reference/ci.md").read_text(), re.S)
    block, = (block for block in blocks if text in block)
    return block


class Estate(Project):
    def __init__(self, path):
        kept = {name: value for name, value in peers.environment().items() if not name.startswith(("GIT_", "TG_"))}
        who = {f"GIT_{role}_{part}": "test@example.test" for role in ("AUTHOR", "COMMITTER")
               for part in ("NAME", "EMAIL")}
        super().__init__(path, environment=kept | who | {
            "GIT_CONFIG_GLOBAL": os.devnull, "GIT_CONFIG_NOSYSTEM": "1", "HOME": str(path.parent),
            "GIT_CEILING_DIRECTORIES": str(path.parent)})
        self.git("init", "-q", "-b", "main")

    def git(self, *arguments, **options):
        return self.run(*arguments, program=peers.program("git"), **options).stdout

    def symlink(self, name, target):
        (self.path / name).parent.mkdir(parents=True, exist_ok=True)
        (self.path / name).unlink(missing_ok=True)
        (self.path / name).symlink_to(target)

    def commit(self, files=None):
        self.write(files or {})
        self.git("add", "-A")
        self.git("commit", "-q", "--allow-empty", "-m", "change")

    def report(self, *arguments, since="HEAD", **options):
        return json.loads(self.run("affected", "-json", f"-since={since}", *arguments, **options).stdout)

    def roots(self, *arguments, **options):
        return [root["directory"] for root in self.report(*arguments, **options)["roots"]]


class EstateCase(Case):
    maxDiff = None

    def setUp(self):
        super().setUp()
        self.estate = Estate(self.home.resolve() / "estate")

    def check_reach(self, expected, *arguments):
        """For each file, the roots that an edit of it, or its creation, must list; in their order, and no others."""
        self.assertEqual(self.estate.roots(*arguments), [])
        for name, roots in expected.items():
            path = self.estate.path / name
            before = path.read_text() if path.exists() else None
            self.estate.write(name, (before or "") + "\n")
            with self.subTest(name):
                self.assertEqual(self.estate.roots(*arguments), roots.split())
            if before is None:
                path.unlink()
            else:
                path.write_text(before)
