"""A repository of Terragrunt units."""
import json
import os

from harness import PRAVOC, peers
from project_case import ProjectCase, block

ROOT = """remote_state {
  backend  = "local"
  generate = { path = "backend.tf", if_exists = "overwrite_terragrunt" }
  config   = { path = "${get_repo_root()}/state/${path_relative_to_include()}.tfstate" }
}
"""


def unit(module, inputs, *more):
    return ('include "root" { path = find_in_parent_folders("root.hcl") }\n'
            f'terraform {{\n source = "../../modules//{module}"\n' + "\n".join(one for one in more if "_hook" in one or
                                                                              "extra_arguments" in one) + "\n}\n" +
            "".join(one for one in more if "_hook" not in one and "extra_arguments" not in one) +
            f"inputs = {inputs}\n")


def dependency(name, *lines):
    return block(f'dependency "{name}"', f'config_path = "../{name}"', *lines)


class Units(ProjectCase):
    def setUp(self):
        super().setUp()
        program = peers.program("terragrunt")
        self.environment["PATH"] = os.path.dirname(program) + os.pathsep + self.environment["PATH"]

    def start(self, files):
        self.write({".gitignore": ".terragrunt-cache\n.terraform\nstate\n", "live/root.hcl": ROOT, **files})
        self.run_program("git", "init", "-q")

    def run_program(self, *command):
        return self.project.run(*command[1:], program=command[0]).stdout

    def terragrunt(self, *arguments, program=PRAVOC):
        return self.run_program(peers.program("terragrunt"), "run", "--all", "--non-interactive", "--no-color",
                                "--tf-path", program, "--", *arguments)

    def preview(self, *options, code=0):
        document = json.loads(self.out("plan", "-json", *options, "./...", code=code))
        return {root["directory"].removeprefix("live/"): root for root in document["roots"]}
