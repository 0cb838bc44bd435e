"""A directory in which pravoc runs with the released providers, and one in which it runs with the built-in ones."""
import json

from arguments import CONTENTS, RESOURCES
from harness import Project, peers

PROVIDERS = ("local", "null", "random", "tls")
REQUIREMENTS = "terraform {\nrequired_providers {\n" + "".join(f"{name} = {{}}\n" for name in PROVIDERS) + "}\n}\n"
# The comparison replaces these on purpose.
SETTINGS = 'plan { data_types = ["!random_bytes", "!random_password", "!tls_private_key"] }\n'
FILES = {"text": "é e\u0301\r\n", "empty": "", "binary": "a\udcff\udcfeb\udce2\udc82c\0", "directory/file": ""}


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


class Side(Project):
    def __init__(self, root, name):
        super().__init__(root / name, FILES | {"providers.tf": REQUIREMENTS, "pravoc.hcl": SETTINGS},
                         environment=peers.environment(*PROVIDERS) | {"PRAVO_OWN_PROVIDERS": ""})
        self.name = name
        (root / "made").mkdir(exist_ok=True)
        (self.path / "made").symlink_to(root / "made")
        if name == "released":
            self.must("init")
            assert self.read(".terraform.lock.hcl").count("provider ") == len(PROVIDERS)

    def must(self, *arguments):
        return self.run(*arguments).stdout

    def start(self, text, resources=()):
        """Replaces the configuration and the state."""
        state = {"version": 4, "terraform_version": "1.11.4", "serial": 1, "lineage": "test", "outputs": {},
                 "resources": list(resources)}
        self.write({"main.tf": text, "terraform.tfstate": json.dumps(state)})

    def resources(self):
        """The resources of the state, by name."""
        return {r["name"]: r for r in self.state()["resources"]}

    def apply(self, text):
        self.start(text)
        self.must("apply", "-auto-approve")
        return self.resources()

    def plan(self, text, resources):
        """The planned changes, by name."""
        self.start(text, resources)
        self.must("plan", "-out=plan")
        return {c["name"]: c["change"] for c in self.json("show", "-json", "plan")["resource_changes"]}
