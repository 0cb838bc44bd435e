"""For run_reads.py: a root that reads other states, and the texts that it is made of."""
import json

from guarded_project import GuardedProject
from harness import expect, peers
from spec_directory import Directory


def state(**outputs):
    """A Terraform state with these string outputs. One named `password` is sensitive."""
    records = {name: {"value": value, "type": "string", "sensitive": name == "password"}
               for name, value in outputs.items()}
    return json.dumps({"version": 4, "terraform_version": "1.11.4", "serial": 1, "lineage": "other",
                       "outputs": records, "resources": []}).encode()


def data(name, server, state_name=None, extra="", settings=None, backend=None):
    config = server.settings(state_name or name) if settings is None else settings
    return (f'data "terraform_remote_state" "{name}" {{\nbackend = "{backend or server.name}"\n'
            f'config = {json.dumps(config, indent=2)}\n{extra}\n}}\n')


def output(name, attribute, index=""):
    return f'output "{name}" {{ value = data.terraform_remote_state.{name}{index}.{attribute} }}\n'


class Root(GuardedProject, Directory):
    """No command may print a credential of the server."""

    def __init__(self, path, server):
        super().__init__(path, peers.environment() | server.environment())
        self.secrets = server.secrets

    def terraform(self, *arguments):
        Directory.run(self, *arguments, program=peers.program("terraform-1.15"))

    def expect_output(self, name, expected):
        answer = self.run("output", "-json", name)
        expect(f"{self.path.name}: `{name}` is {expected}", json.loads(answer.stdout or "null") == expected, answer)

    def expect_no_secrets(self):
        found = [file for secret in self.secrets
                 for file in self.holders(secret, "saved", "terraform.tfstate", "pravo.state")]
        expect(f"{self.path.name}: no plan or state holds a credential", not found, str(found))
