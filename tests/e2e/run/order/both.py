"""Test cases that must hold for pravoc and, in its tier, for Terraform."""
import json

import peers
from harness import ProjectCase, block

EMPTY_STATE = '{"version": 4, "terraform_version": "1.11.4", "serial": 1, "lineage": "l", "outputs": {}}'


def thing(name, *lines):
    return block(f'resource "terraform_data" "{name}"', *lines)


def call(name, *lines, source=None):
    return block(f'module "{name}"', f'source = "./{source or name}"', *lines)


def runs(command, *lines):
    return block('provisioner "local-exec"', f'command = "{command}"', *lines)


def condition(kind, expression):
    return block(kind, f"condition = {expression}", 'error_message = "Refused by the guard."')


def reader(name, *lines):
    """A data source that needs no plugin."""
    return block(f'data "terraform_remote_state" "{name}"', 'backend = "local"', 'config = {path = "other"}', *lines)


class OrderCase(ProjectCase):
    peer = None

    def start(self, files):
        """In a new directory."""
        self.fresh_directory()
        self.project.program = self.peer or self.project.program
        self.write({"other": EMPTY_STATE})
        self.write(files)
        self.pravoc("init")

    def planned(self, *options):
        """The actions by address, without no-ops and without the type of `thing`."""
        self.pravoc("plan", "-out=saved", *options)
        return {change["address"].replace("terraform_data.", ""): "+".join(change["change"]["actions"])
                for change in self.json("show", "-json", "saved").get("resource_changes", [])
                if change["change"]["actions"] != ["no-op"]}

    def events(self, *options, code=0):
        """Of an apply, as in `start create a`."""
        lines = map(json.loads, self.apply("-json", *options, code=code).stdout.splitlines())
        return [f"{line['type'][6:]} {line['hook']['action']} {line['hook']['resource']['resource_name']}"
                for line in lines if line["type"] in ("apply_start", "apply_complete")]

    def assert_before(self, events, first, second):
        last = max(i for i, event in enumerate(events) if event == f"complete {first}")
        self.assertLess(last, events.index(f"start {second}"), events)

    def depose(self, name, **attributes):
        """Adds a deposed copy of a resource's object to the state."""
        state = self.state()
        objects = next(resource for resource in state["resources"] if resource["name"] == name)["instances"]
        objects.append(objects[0] | {"deposed": "00000001", "attributes": objects[0]["attributes"] | attributes})
        self.write("terraform.tfstate", json.dumps(state))


def with_terraform(case):
    """The same tests for the peer; None in a tier that lacks it."""
    peer = peers.optional("terraform-1.15")
    return peer and type(f"{case.__name__}InTerraform", (case,), {"peer": peer})
