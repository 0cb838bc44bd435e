"""A repository of Terragrunt units."""
import os

from harness import PRAVOC, ProjectCase, block, peers

ROOT = """remote_state {
  backend  = "local"
  generate = { path = "backend.tf", if_exists = "overwrite_terragrunt" }
  config   = { path = "${get_repo_root()}/state/${path_relative_to_include()}.tfstate" }
}
"""


def unit(module, inputs, *blocks, terraform=""):
    """`module` is a folder of `modules`, or a remote source."""
    source = module if "::" in module else f"../../modules//{module}"
    return (block('include "root"', 'path = find_in_parent_folders("root.hcl")') +
            block("terraform", f'source = "{source}"', terraform) + "".join(blocks) + f"inputs = {inputs}\n")


def dependency(name, *lines):
    return block(f'dependency "{name}"', f'config_path = "../{name}"', *lines)


def hook(kind, script):
    return block(f'{kind}_hook "{kind}"', 'commands = ["plan"]', f'execute = ["sh", "-c", "{script}"]')


class Units(ProjectCase):
    def start(self, files):
        self.write({".gitignore": ".terragrunt-cache\n.terraform\nstate\nlog\n", "live/root.hcl": ROOT, **files})
        self.git("init", "-q")

    def git(self, *arguments, **options):
        return self.out("-c", "user.name=a", "-c", "user.email=a@example.com", *arguments, program="git", **options)

    def commit(self, **options):
        self.git("add", "-A", **options)
        self.git("commit", "-qm", "Change", **options)

    def edit(self, name, old, new):
        self.assertIn(old, self.read(name))
        self.write(name, self.read(name).replace(old, new))


class RunnableUnits(Units):
    def setUp(self):
        super().setUp()
        self.environment["PATH"] = os.path.dirname(peers.program("terragrunt")) + os.pathsep + self.environment["PATH"]

    def apply_all(self, program=PRAVOC):
        self.out("run", "--all", "--non-interactive", "--tf-path", program, "--", "apply",
                 program=peers.program("terragrunt"))

    def preview(self, *options, code=0):
        document = self.json("plan", "-json", *options, "./...", code=code)
        return {root["directory"].removeprefix("live/"): root for root in document["roots"]}
