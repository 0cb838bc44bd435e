"""A directory in which pravoc runs with the released providers, and one in which it runs with the built-in ones."""
import json
import subprocess

from arguments import CONTENTS, RESOURCES

import peers
from expectations import PRAVOC, expect, main

__all__ = ["PROVIDERS", "Side", "block", "expect", "main", "peers", "resource"]

PROVIDERS = ("local", "null", "random", "tls")
REQUIREMENTS = "terraform {\nrequired_providers {\n" + "".join(f"{name} = {{}}\n" for name in PROVIDERS) + "}\n}\n"
FILES = {"text": "é e\u0301\r\n".encode(), "empty": b"", "binary": b"a\xff\xfeb\xe2\x82c\0", "directory/file": b""}


def block(kind, type_name, name, arguments):
    """Source text. Arguments named `subject.X` go into a nested block."""
    inner = [f"{key[8:]} = {value}\n" for key, value in arguments.items() if key.startswith("subject.")]
    outer = [f"{key} = {value}\n" for key, value in arguments.items() if not key.startswith("subject.")]
    subject = "subject {\n" + "".join(inner) + "}\n" if inner else ""
    return f'{kind} "{type_name}" "{name}" {{\n{"".join(outer)}{subject}}}\n'


def resource(type_name, name, changes, unique=None):
    """The base object of a type, with some arguments changed."""
    base = dict(RESOURCES[type_name][0])
    if any(key in CONTENTS for key in changes):
        base.pop("content")
    arguments = {key: value.replace("@", unique or name) for key, value in (base | changes).items()}
    return block("resource", type_name, name, arguments)


class Side:
    def __init__(self, root, name):
        self.name = name
        self.path = root / name
        for file, content in FILES.items():
            (self.path / file).parent.mkdir(parents=True, exist_ok=True)
            (self.path / file).write_bytes(content)
        (root / "made").mkdir(exist_ok=True)
        (self.path / "made").symlink_to(root / "made")
        self.environment = peers.environment(*PROVIDERS) | {"PRAVO_CACHE_DIR": str(root / "cache"),
                                                            "PRAVO_OWN_PROVIDERS": ""}
        (self.path / "providers.tf").write_text(REQUIREMENTS)
        if name == "released":
            self.must("init")
            assert (self.path / ".terraform.lock.hcl").read_text().count("provider ") == len(PROVIDERS)

    def run(self, *arguments):
        return subprocess.run([PRAVOC, *arguments], cwd=self.path, env=self.environment, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, timeout=300)

    def must(self, *arguments):
        answer = self.run(*arguments)
        assert answer.returncode == 0, f"{self.name}: {arguments}: {answer.stderr.partition('error: ')[2][:4000]}"
        return answer.stdout

    def start(self, text, resources=()):
        """Replaces the configuration and the state."""
        (self.path / "main.tf").write_text(text)
        state = {"version": 4, "terraform_version": "1.11.4", "serial": 1, "lineage": "test", "outputs": {},
                 "resources": list(resources)}
        (self.path / "terraform.tfstate").write_text(json.dumps(state))

    def resources(self):
        """The resources of the state, by name."""
        return {r["name"]: r for r in json.loads((self.path / "terraform.tfstate").read_text())["resources"]}

    def apply(self, text):
        self.start(text)
        self.must("apply", "-auto-approve")
        return self.resources()

    def plan(self, text, resources):
        """The planned changes, by name."""
        self.start(text, resources)
        self.must("plan", "-out=plan")
        return {c["name"]: c["change"] for c in json.loads(self.must("show", "-json", "plan"))["resource_changes"]}
