"""A directory with a configuration that uses the provider `lease` and others of runtime/testing/providers, and the log of its
service."""
import os
import pathlib
import subprocess
import time

from harness import Project, mirror_environment
from processes import processes_below

PLUGIN = os.environ.get("PRAVOC_PROVIDER")
HEADER = """
terraform {
  required_providers {
    lease = { source = "pravo/lease" }
  }
}
"""


class Place(Project):
    """`mirrors` are directories with more providers."""

    def __init__(self, base, name, configuration, tool, providers=("lease",), mirrors=()):
        self.home = pathlib.Path(base, name)
        self.service = self.home / "service"
        self.service.mkdir(parents=True)
        environment = mirror_environment(self.home, {f"pravo/{one}": PLUGIN for one in providers}, mirrors=mirrors)
        super().__init__(self.home / "work", None, tool, environment | {"LEASE_DIR": str(self.service)})
        self.configure(configuration)
        self.run("init", code=0)

    def configure(self, configuration):
        self.write(HEADER + configuration)

    def run(self, *arguments, code=None, **options):
        return super().run(*arguments, code=code, **options)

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
        return processes_below(self.home)
