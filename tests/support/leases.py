"""A directory with a configuration that uses the provider `lease` and others of runtime/testing/providers, and the log of its
service."""
import os
import pathlib
import platform
import shutil
import subprocess
import time

from processes import processes_below

SYSTEM = "linux_" + {"x86_64": "amd64", "aarch64": "arm64"}.get(platform.machine(), platform.machine())
PLUGIN = os.environ.get("PRAVOC_PROVIDER")
HEADER = """
terraform {
  required_providers {
    lease = { source = "pravo/lease" }
  }
}
"""


class Place:
    """`mirrors` are directories with more providers."""

    def __init__(self, base, name, configuration, tool, providers=("lease",), mirrors=()):
        self.tool = tool
        self.path = pathlib.Path(base, name)
        mirror = self.path / "mirror"
        for provider in providers:
            package = mirror / f"registry.terraform.io/pravo/{provider}/1.0.0" / SYSTEM
            package.mkdir(parents=True)
            shutil.copy2(PLUGIN, package / f"terraform-provider-{provider}_v1.0.0")
        settings = self.path / "settings.tfrc"
        sources = "".join(f'  filesystem_mirror {{\n    path = "{path}"\n  }}\n' for path in (mirror, *mirrors))
        settings.write_text(f"provider_installation {{\n{sources}}}\n")
        self.service = self.path / "service"
        self.service.mkdir()
        self.work = self.path / "work"
        self.work.mkdir()
        self.write(configuration)
        self.environment = {k: v for k, v in os.environ.items() if not k.startswith("TF_")}
        self.environment |= {"LEASE_DIR": str(self.service), "PRAVO_CACHE_DIR": str(self.path / "cache"),
                             "TF_CLI_CONFIG_FILE": str(settings), "CHECKPOINT_DISABLE": "1"}
        answer = self.run("init")
        if answer.returncode:
            raise RuntimeError(f"{name}: init: {answer.stdout}{answer.stderr}")

    def write(self, configuration):
        (self.work / "main.tf").write_text(HEADER + configuration)

    def start(self, *arguments):
        return subprocess.Popen([self.tool, *arguments], cwd=self.work, text=True, stdin=subprocess.DEVNULL,
                                stdout=subprocess.PIPE, stderr=subprocess.PIPE, env=self.environment)

    def run(self, *arguments):
        return self.wait(self.start(*arguments))

    @staticmethod
    def wait(process):
        out, err = process.communicate(timeout=300)
        return subprocess.CompletedProcess(process.args, process.returncode, out, err)

    def refuse(self, *words):
        """Calls of these kinds fail from now on."""
        (self.service / "refuse").write_text("".join(word + "\n" for word in words))

    def log(self):
        """What the service was asked: (seconds, word, lease)."""
        file = self.service / "log"
        lines = [line.split() for line in file.read_text().splitlines()] if file.exists() else []
        return [(int(line[0]) / 1000, line[1], line[2] if len(line) > 2 else "") for line in lines]

    def words(self):
        return [word for _, word, _ in self.log()]

    def forget_log(self):
        (self.service / "log").write_text("")

    def wait_for(self, word, count=1):
        for _ in range(600):
            if self.words().count(word) >= count:
                return True
            time.sleep(0.02)
        return False

    def live_leases(self):
        """Those that were not revoked, expired or not."""
        leases = self.service / "leases"
        files = leases.iterdir() if leases.exists() else []
        return sorted(file.name for file in files if file.read_text().split()[1] != "0")

    def tokens(self):
        return [file.read_text().split()[0] for file in (self.service / "leases").iterdir()]

    def plugins(self):
        """Processes of this place's provider."""
        return processes_below(self.path)
