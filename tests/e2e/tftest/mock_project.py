"""A directory in which a program runs test files with terraform-provider-fake and the peers' providers."""
import json
import os
import platform
import shutil
import subprocess

import peers
from mock_schemas import SCHEMAS

SYSTEM = "linux_" + {"x86_64": "amd64", "aarch64": "arm64"}.get(platform.machine(), platform.machine())


def environment(base):
    for host in ("registry.terraform.io", "registry.opentofu.org"):
        package = base / "mirror" / host / "hashicorp/fake/1.0.0" / SYSTEM
        package.mkdir(parents=True, exist_ok=True)
        shutil.copy2(os.environ["FAKE_PLUGIN"], package / "terraform-provider-fake_v1.0.0")
    mirrors = "".join(f'  filesystem_mirror {{\n    path = "{path}"\n  }}\n'
                      for path in (base / "mirror", peers.MIRROR))
    (base / "settings.tfrc").write_text(f"provider_installation {{\n{mirrors}}}\n")
    (base / "schemas.json").write_text(json.dumps(SCHEMAS))
    return peers.environment("random", "local", "time") | {
        "TF_CLI_CONFIG_FILE": str(base / "settings.tfrc"), "FAKE_SCHEMAS": str(base / "schemas.json"),
        "PRAVO_CACHE_DIR": str(base / "cache")}


class Project:
    def __init__(self, program, path, variables, files):
        self.program, self.path, self.variables = program, path, variables
        self.write(files)

    def write(self, files):
        for name, text in files.items():
            (self.path / name).parent.mkdir(parents=True, exist_ok=True)
            (self.path / name).write_text(text)

    def run(self, *arguments, **more):
        return subprocess.run([self.program, *arguments], cwd=self.path, env=self.variables | more, text=True,
                              stdin=subprocess.DEVNULL, capture_output=True, timeout=300, check=False)

    def init(self):
        done = self.run("init")
        assert done.returncode == 0, done.stderr
        return self
