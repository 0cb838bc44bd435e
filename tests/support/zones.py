"""Configurations with one instance of the test provider `depot` for each zone, and a directory to run them in.

An object of `depot` is the file depot/ZONE/TYPE/NAME, so the files show which provider instance has served a call.
"""
import json
import tempfile

from harness import PRAVOC, Project, ProjectCase, block

CHILD = """
terraform {
  required_providers {
    depot = { source = "acme/depot" }
  }
}
variable "name" { default = "child" }
resource "depot_item" "inner" { name = var.name }
output "name" { value = depot_item.inner.name }
"""


def lifecycle(*lines):
    return block("lifecycle", *lines)


def zones(*keys, alias="zone"):
    return block('provider "depot"', f'alias = "{alias}"', f"for_each = toset({json.dumps(keys)})", "zone = each.key")


def item(label, *lines, name=None):
    return block(f'resource "depot_item" "{label}"', f"name = {name or json.dumps(label)}", *lines)


def in_each(label, *keys, alias="zone", more=""):
    return item(label, f"for_each = toset({json.dumps(keys)})", f"provider = depot.{alias}[each.key]", more)


def call(label, *lines):
    return block(f'module "{label}"', 'source = "./child"', *lines)


class Directory(Project):
    def __init__(self, path, environment, program=PRAVOC):
        faster = {"TF_DISABLE_PLUGIN_TLS": "1", "GOGC": "800"}
        super().__init__(path, {"child/main.tf": CHILD}, program, environment | faster | {"TF_INPUT": "0"})

    def run(self, *arguments, **options):
        answer = super().run(*arguments, **options)
        answer.text = " ".join((answer.stdout + answer.stderr).split())
        return answer

    def plan(self, *arguments, program=None):
        """Saves the plan as `saved`. Its changes and outputs, or None if it is refused."""
        if self.run("plan", "-out=saved", *arguments, code=None, program=program).returncode:
            return None
        plan = self.json("show", "-json", "saved", program=program)
        changes = sorted((c["address"], c.get("previous_address", ""), c["change"]["actions"],
                          c.get("action_reason", ""))
                         for c in plan.get("resource_changes", []) if c["mode"] != "ephemeral")
        outputs = plan.get("output_changes", {})
        return changes, {name: (c.get("after"), c["after_unknown"]) for name, c in outputs.items()}

    def files(self):
        """`ZONE/NAME` of each item."""
        return sorted(f"{file.parts[-3]}/{file.name}" for file in self.path.glob("depot/*/item/*"))

    def providers(self):
        """By address, the end of what the state says of the provider: once for the resource, and for the object."""
        found = {}
        for resource in self.state()["resources"]:
            name = ".".join(filter(None, (resource.get("module"), resource["mode"], resource["name"])))
            for instance in resource["instances"]:
                found[name, instance.get("index_key"), "deposed" in instance] = tuple(
                    part["provider"].split('"]', 1)[1] if "provider" in part else None for part in (resource, instance))
        return found


class Case(ProjectCase):
    plugins = {"depot": "PRAVOC_PROVIDER"}
    in_process = True

    def directory(self, program=None):
        return Directory(tempfile.mkdtemp(dir=self.home), self.environment, program or self.program)
