"""A directory in which terraform-provider-fake is installed as a plugin (tests/support/plugins/fake_plugin.cpp)."""
import json
import os
import pathlib
import platform
import shutil
import time

from harness import Project, expect
from processes import processes_below

PLUGIN = os.environ.get("FAKE_PLUGIN")
SYSTEM = "linux_" + {"x86_64": "amd64", "aarch64": "arm64"}.get(platform.machine(), platform.machine())
CONFIGURATION = """
terraform {
  required_providers {
    fake = { source = "hashicorp/fake" }
  }
}
variable "size" {
  default = 1
}
resource "fake_object" "first" {
  name = "first"
  size = var.size
}
resource "fake_object" "second" {
  name   = "second"
  parent = fake_object.first.id
}
output "parent" {
  value = fake_object.second.parent
}
"""


class Place(Project):
    """A directory with a configuration, the installed provider and its cloud. `versions` can be had, the newest is installed."""

    def __init__(self, base, name, versions=("1.0.0",), configuration=CONFIGURATION):
        super().__init__(pathlib.Path(base, name))
        mirror = self.path / "mirror"
        for version in versions:
            self.release(version)
        settings = self.path / "settings.tfrc"
        settings.write_text(f'provider_installation {{\n  filesystem_mirror {{\n    path = "{mirror}"\n  }}\n}}\n')
        (self.path / "cloud").mkdir()
        (self.path / "main.tf").write_text(configuration)
        self.environment = {k: v for k, v in os.environ.items() if not k.startswith(("TF_", "FAKE_"))}
        self.environment |= {"CLOUD": str(self.path / "cloud"), "PRAVO_CACHE_DIR": str(self.path / "cache"),
                             "TF_CLI_CONFIG_FILE": str(settings)}
        answer = self.run("init")
        expect(f"{name}: init", answer.returncode == 0, answer)
        # What `init` has learned is forgotten, so that faults at the first question can be tried.
        shutil.rmtree(self.path / "cache", ignore_errors=True)

    def release(self, version):
        """Puts one more version into the mirror. Versions have different programs, which do the same."""
        package = self.path / "mirror/registry.terraform.io/hashicorp/fake" / version / SYSTEM
        package.mkdir(parents=True)
        program = package / f"terraform-provider-fake_v{version}"
        shutil.copy2(PLUGIN, program)
        with program.open("ab") as file:
            file.write(version.encode())

    def start(self, *arguments, fault="", **variables):
        return super().start(*arguments, **{"FAKE_FAULT": fault} | variables)

    def run(self, *arguments, fault="", **variables):
        return super().run(*arguments, **{"code": None, "FAKE_FAULT": fault} | variables)

    def plugins(self):
        """Processes of this place's provider."""
        return processes_below(self.path)

    def expect_no_plugin(self, what):
        for _ in range(50):
            if not self.plugins():
                return
            time.sleep(0.1)
        expect(f"{what}: no process is left behind", False, str(self.plugins()))

    def objects(self):
        return sorted(file.read_text() for file in (self.path / "cloud").iterdir() if not file.name.startswith("."))

    def recorded(self):
        state = self.path / "terraform.tfstate"
        if not state.exists():
            return []
        resources = json.loads(state.read_text())["resources"]
        return sorted(i["attributes"]["name"] for r in resources for i in r["instances"])
