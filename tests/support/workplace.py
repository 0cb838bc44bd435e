"""A directory in which pravoc or Terraform 1.15 runs, and the parts of their output that are about identities."""
import json
import os
import pathlib
import platform
import shutil
import subprocess

import peers
from expectations import PRAVOC, expect, main

__all__ = ["PRAVOC", "Workplace", "expect", "expect_equal", "main", "peers", "plugin_environment"]

SYSTEM = "linux_" + {"x86_64": "amd64", "aarch64": "arm64"}.get(platform.machine(), platform.machine())


def expect_equal(what, actual, wanted):
    expect(what, actual == wanted, f"{actual}\n  is not\n  {wanted}")


def plugin_environment(base, name, variable):
    """An environment in which `init` installs the program that `variable` names as hashicorp/NAME."""
    program = os.environ.get(variable) or peers.skip(f"{variable} is not set")
    package = pathlib.Path(base, "mirror/registry.terraform.io/hashicorp", name, "1.0.0", SYSTEM)
    package.mkdir(parents=True)
    shutil.copy2(program, package / f"terraform-provider-{name}")
    settings = pathlib.Path(base, "settings.tfrc")
    settings.write_text(f'provider_installation {{\n  filesystem_mirror {{\n    path = "{base}/mirror"\n  }}\n}}\n')
    return peers.environment() | {"TF_CLI_CONFIG_FILE": str(settings)}


class Workplace:
    def __init__(self, base, name, program, environment, configuration, file="main.tf"):
        self.path = pathlib.Path(base, name)
        self.program = program
        self.environment = environment | {"PRAVO_CACHE_DIR": f"{base}/cache", "TF_INPUT": "0"}
        for folder in ("objects", "cloud"):
            (self.path / folder).mkdir(parents=True)
        self.write(file, configuration)
        self.run("init")

    def write(self, name, text):
        (self.path / name).write_text(text)

    def run(self, command, status=0, **variables):
        """A `status` of None accepts any."""
        answer = subprocess.run([self.program, *command.split()], cwd=self.path, env=self.environment | variables,
                                stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=300)
        expect(f"{self.path.name}: `{command}` exits with {status}", status in (None, answer.returncode), answer)
        return answer

    def says(self, command, *parts, status=0, **variables):
        answer = self.run(command, status, **variables)
        text = " ".join((answer.stdout + answer.stderr).split())
        for part in parts:
            expect(f"{self.path.name}: `{command}` says {part!r}", part in text, answer)
        return text

    def json(self, command, **variables):
        return json.loads(self.run(command, **variables).stdout)

    def state(self):
        path = self.path / "terraform.tfstate"
        return json.loads(path.read_text() or '{"resources": []}')

    def recorded(self):
        """The version and the identity of each object in the state file that has one."""
        return sorted(((f"{resource['name']}{' deposed' if 'deposed' in instance else ''}",
                        instance["identity_schema_version"], instance["identity"])
                       for resource in self.state()["resources"] for instance in resource["instances"]
                       if "identity" in instance), key=lambda row: row[0])

    def planned(self, options="", **variables):
        """Saves a plan as `saved`, and returns what its JSON says of identities."""
        self.run(f"plan -out=saved {options}", **variables)
        plan = self.json("show -json saved", **variables)
        kept = ("actions", "importing", "before_identity", "after_identity")
        out = {kind: {row["address"]: {key: row["change"][key] for key in kept if key in row["change"]}
                      for row in plan.get(kind, [])} for kind in ("resource_changes", "resource_drift")}
        return out | {"planned": shown(plan["planned_values"]),
                      "prior": shown(plan.get("prior_state", {}).get("values", {}))}

    def shown(self):
        return shown(self.json("show -json")["values"])


def shown(values):
    return {row["address"]: {key: value for key, value in row.items() if key.startswith("identity")}
            for row in values.get("root_module", {}).get("resources", [])}
