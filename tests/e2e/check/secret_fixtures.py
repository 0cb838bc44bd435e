"""What the tests of `secret-in-state` and of the schema index share."""
import json
import os
import pathlib
import subprocess
import tempfile

from expectations import PRAVOC

PASSWORD = 'resource "random_password" "p" {\n  length = 24\n}\n'
SECRET_VARIABLE = 'variable "secret" {\n  type = string\n  sensitive = true\n}\n'
STORED = 'data "aws_secretsmanager_secret_version" "s" {\n  secret_id = "db"\n}\n'


def block(header, **arguments):
    return header + " {\n" + "".join(f"  {name} = {value}\n" for name, value in arguments.items()) + "}\n"


def database(value, name="db", argument="password", **more):
    return block(f'resource "aws_db_instance" "{name}"', **{argument: value}, **more)


def schema_file(provider, **tables):
    """The output of `providers schema -json` for one provider; each table maps types to their blocks."""
    schemas = {f"{kind}_schemas": {name: {"version": 0, "block": body} for name, body in types.items()}
               for kind, types in tables.items()}
    return json.dumps({"format_version": "1.0",
                       "provider_schemas": {provider: {"provider": {"version": 0, "block": {}}, **schemas}}})


class Checkout:
    """A directory with these files, in which `init` has not run."""

    def __init__(self, parent, files):
        self.path = pathlib.Path(tempfile.mkdtemp(dir=parent))
        for name, text in ({"main.tf": files} if isinstance(files, str) else files).items():
            (self.path / name).parent.mkdir(parents=True, exist_ok=True)
            (self.path / name).write_text(text)

    def run(self, *arguments):
        environment = {**os.environ, "PRAVO_CACHE_DIR": str(self.path.parent / "cache"), "NO_COLOR": "1"}
        return subprocess.run([PRAVOC, *arguments], cwd=self.path, env=environment, capture_output=True, text=True,
                              stdin=subprocess.DEVNULL, timeout=60)

    def check(self, *arguments):
        return json.loads(self.run("check", "-json", *arguments).stdout)

    def diagnostics(self, code, *arguments):
        return [d for d in self.check(*arguments)["diagnostics"] if d["code"] == code]
