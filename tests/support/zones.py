"""Configurations with one instance of the test provider `depot` for each zone, and a directory to run them in.

An object of `depot` is the file depot/ZONE/TYPE/NAME, so the files show which provider instance has served a call.
"""
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

from workplace import PRAVOC as _PRAVOC, SYSTEM, peers

PRAVOC = os.path.abspath(_PRAVOC)
CHILD = """
terraform {
  required_providers {
    depot = { source = "hashicorp/depot" }
  }
}
variable "name" { default = "child" }
resource "depot_item" "inner" { name = var.name }
output "name" { value = depot_item.inner.name }
"""


def block(header, *lines):
    return header + " {\n" + "".join(f"  {line}\n" for line in lines if line) + "}\n"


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


def plugin_environment(base):
    """An environment in which `init` finds `depot` and `lease` under the hosts of both registries."""
    program = os.environ.get("PRAVOC_PROVIDER") or peers.skip("PRAVOC_PROVIDER is not set")
    shutil.copy2(program, base / "plugin")
    for host in ("registry.terraform.io", "registry.opentofu.org"):
        for name in ("depot", "lease"):
            package = base / "mirror" / host / "hashicorp" / name / "1.0.0" / SYSTEM
            package.mkdir(parents=True)
            os.link(base / "plugin", package / f"terraform-provider-{name}")
    settings = base / "settings.tfrc"
    settings.write_text(f'provider_installation {{\n  filesystem_mirror {{\n    path = "{base}/mirror"\n  }}\n}}\n')
    return peers.environment() | {"TF_CLI_CONFIG_FILE": str(settings), "PRAVO_CACHE_DIR": str(base / "cache"),
                                  "TF_INPUT": "0", "TF_DISABLE_PLUGIN_TLS": "1", "GOGC": "800"}


class Directory:
    def __init__(self, path, environment):
        self.path, self.environment = path, environment
        self.write(CHILD, "child/main.tf")

    def write(self, text, name="main.tf"):
        (self.path / name).parent.mkdir(parents=True, exist_ok=True)
        (self.path / name).write_text(text)

    def run(self, program, *arguments, code=0):
        """A `code` of None accepts any."""
        answer = subprocess.run([program, *arguments], cwd=self.path, env=self.environment,
                                stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=300)
        answer.text = " ".join((answer.stdout + answer.stderr).split())
        if code not in (None, answer.returncode):
            raise AssertionError(f"{program} {arguments} exits with {answer.returncode}\n{answer.text}")
        return answer

    def plan(self, program, *arguments):
        """Saves the plan as `saved`. Its changes and outputs, or None if it is refused."""
        if self.run(program, "plan", "-out=saved", *arguments, code=None).returncode:
            return None
        plan = json.loads(self.run(program, "show", "-json", "saved").stdout)
        changes = sorted((c["address"], c.get("previous_address", ""), c["change"]["actions"],
                          c.get("action_reason", ""))
                         for c in plan.get("resource_changes", []) if c["mode"] != "ephemeral")
        outputs = plan.get("output_changes", {})
        return changes, {name: (c.get("after"), c["after_unknown"]) for name, c in outputs.items()}

    def files(self):
        """`ZONE/NAME` of each item."""
        return sorted(f"{file.parts[-3]}/{file.name}" for file in self.path.glob("depot/*/item/*"))

    def state(self):
        return json.loads((self.path / "terraform.tfstate").read_text())

    def providers(self):
        """By address, the end of what the state says of the provider: once for the resource, and for the object."""
        found = {}
        for resource in self.state()["resources"]:
            name = ".".join(filter(None, (resource.get("module"), resource["mode"], resource["name"])))
            for instance in resource["instances"]:
                found[name, instance.get("index_key"), "deposed" in instance] = tuple(
                    part["provider"].split('"]', 1)[1] if "provider" in part else None for part in (resource, instance))
        return found


class Case(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        base = tempfile.TemporaryDirectory()
        cls.addClassCleanup(base.cleanup)
        cls.base = pathlib.Path(base.name)
        cls.environment = plugin_environment(cls.base)

    def directory(self):
        return Directory(pathlib.Path(tempfile.mkdtemp(dir=self.base)), self.environment)
