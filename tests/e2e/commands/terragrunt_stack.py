"""Ten Terragrunt units that depend on each other, with their states in S3."""
import json

import fixture_s3
from harness import ProjectCase, peers

DEPENDENCIES = {
    "network": [], "keys": [], "dns": ["network"], "database": ["network", "keys"], "queue": ["keys"],
    "cache": ["network"], "api": ["database", "cache", "queue"], "worker": ["database", "queue"],
    "gateway": ["api", "dns"], "monitor": ["gateway", "worker"],
}
# Starting a plugin takes most of a unit's time, so only these have one.
WITH_PROVIDER = ("network", "monitor")

ROOT = """
remote_state {
  backend = "s3"
  generate = {
    path      = "backend.tf"
    if_exists = "overwrite_terragrunt"
  }
  config = merge(%s, { key = "${path_relative_to_include()}/state" })
}
terraform {
  source = "${get_parent_terragrunt_dir()}/../modules//unit"
}
"""
DEPENDENCY = """
dependency "%s" {
  config_path                             = "../%s"
  mock_outputs                            = { id = "mock" }
  mock_outputs_allowed_terraform_commands = ["init", "validate", "plan", "show"]
}
"""
PROVIDER = """
generate "provider" {
  path      = "provider.tf"
  if_exists = "overwrite_terragrunt"
  contents  = <<-END
    provider "time" {}
    resource "time_static" "created" {}
  END
}
"""
MODULE = """
variable "name" { type = string }
variable "upstream" { type = list(string) }
variable "release" { type = string }
variable "log" { type = string }
module "label" {
  source = "../label"
  parts  = concat([var.name], var.upstream)
}
resource "terraform_data" "unit" {
  input = { id = module.label.text, name = var.name, log = var.log }
  provisioner "local-exec" {
    when    = destroy
    command = "echo ${self.input.name} >> ${self.input.log}"
  }
}
resource "terraform_data" "release" { input = var.release }
output "id" { value = terraform_data.unit.output.id }
"""
LABEL = 'variable "parts" {}\noutput "text" { value = "(${join(" ", var.parts)})" }\n'


def expected_id(unit):
    return "(" + " ".join([unit, *map(expected_id, DEPENDENCIES[unit])]) + ")"


class StackCase(ProjectCase):
    providers = ("time",)

    def setUp(self):
        super().setUp()
        self.program = peers.program("terragrunt")
        self.store = self.enterContext(fixture_s3.Fixture())
        for name in [name for name in self.environment if name.startswith(("TG_", "TERRAGRUNT_", "XDG_CACHE_HOME"))]:
            del self.environment[name]
        self.environment |= {**self.store.environment(), "TG_NON_INTERACTIVE": "true", "TG_NO_COLOR": "true"}
        self.log = self.home / "destroyed"
        self.write("modules/unit/main.tf", MODULE)
        self.write("modules/label/main.tf", LABEL)
        settings = {**self.store.settings(""), "skip_credentials_validation": True, "skip_requesting_account_id": True}
        self.write("live/root.hcl", ROOT % json.dumps(settings))
        for unit, needed in DEPENDENCIES.items():
            upstream = ", ".join(f"dependency.{name}.outputs.id" for name in needed)
            self.write(f"live/{unit}/terragrunt.hcl", "".join([
                'include "root" { path = find_in_parent_folders("root.hcl") }\n',
                *(DEPENDENCY % (name, name) for name in needed), PROVIDER if unit in WITH_PROVIDER else "",
                f'inputs = {{ name = "{unit}", upstream = [{upstream}], log = "{self.log}", '
                'release = get_env("RELEASE", "1") }\n']))

    def run_all(self, tool, *arguments, options=(), **settings):
        result = self.pravoc("run", "--all", "--tf-path", tool, *options, "--", *arguments, program=self.program,
                             cwd="live", **settings)
        return result.stdout + result.stderr

    def state(self, unit):
        return json.loads(self.store.s3.get_object(Bucket=fixture_s3.BUCKET, Key=f"{unit}/state")["Body"].read())

    def check_applied(self):
        for unit in DEPENDENCIES:
            self.assertEqual(self.state(unit)["outputs"]["id"]["value"], expected_id(unit))

    def check_destroyed(self):
        order = self.log.read_text().split()
        self.assertCountEqual(order, DEPENDENCIES)
        for unit, needed in DEPENDENCIES.items():
            self.assertEqual(self.state(unit)["resources"], [])
            for name in needed:
                self.assertLess(order.index(unit), order.index(name))
        self.assertEqual([key for key in self.store.keys() if not key.endswith("/state")], [])

    def check_peer_plans_nothing(self, peer):
        """In the directories that Terragrunt has prepared and pravoc has initialized."""
        for unit in DEPENDENCIES:
            directory, = (self.path / "live" / unit).glob(".terragrunt-cache/*/*/unit")
            inputs = {"name": unit, "upstream": json.dumps([expected_id(name) for name in DEPENDENCIES[unit]]),
                      "log": str(self.log), "release": "1"}
            if peer == "tofu":  # its record of an s3 backend has other attributes than Terraform's
                self.out("init", "-reconfigure", program=peers.program(peer), cwd=directory)
            self.out("plan", "-detailed-exitcode", program=peers.program(peer), cwd=directory,
                     **{f"TF_VAR_{name}": value for name, value in inputs.items()})

    def check_lifecycle(self, link, peer, destroying_link):
        tool = self.link(link)
        plan = self.run_all(tool, "plan", "-detailed-exitcode", code=2)
        self.assertEqual(plan.count("Plan: 2 to add") + plan.count("Plan: 3 to add"), 10)
        self.assertIn("(gateway mock mock)", plan)
        self.assertEqual(self.store.keys(), [])

        self.run_all(tool, "apply")
        self.check_applied()
        self.check_peer_plans_nothing(peer)

        saved = ("--out-dir", str(self.home / "plans"))
        self.run_all(tool, "plan", options=saved, RELEASE="2")
        applied = self.run_all(tool, "apply", options=saved, RELEASE="2")
        self.assertEqual(applied.count("Resources: 0 added, 1 changed, 0 destroyed."), 10)

        self.run_all(self.link(destroying_link), "destroy")
        self.check_destroyed()
