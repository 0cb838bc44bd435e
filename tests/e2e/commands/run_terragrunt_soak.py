#!/usr/bin/env python3
# ctest-labels: soak
"""Terragrunt through the link `tofu`, and with its provider cache server."""
import json
import unittest
import zipfile

from harness import peers
from terragrunt_stack import WITH_PROVIDER, StackCase

REGISTRIES = ("registry.terraform.io", "registry.opentofu.org")


class OpenTofu(StackCase):
    def test_lifecycle(self):
        self.check_lifecycle("tofu", "tofu", destroying_link="tofu")


class ProviderCache(StackCase):
    def use_packed_mirror(self):
        """The server reads only packed mirrors. A `host` block keeps it from asking the registry for its services."""
        program, = peers.MIRROR.glob(f"{REGISTRIES[0]}/hashicorp/time/*/*/terraform-provider-*")
        version, platform = program.parts[-3:-1]
        archive = f"terraform-provider-time_{version}_{platform}.zip"
        settings = f'provider_installation {{\n  filesystem_mirror {{\n    path = "{self.home}/mirror"\n  }}\n}}\n'
        for registry in REGISTRIES:
            directory = self.home / "mirror" / registry / "hashicorp/time"
            directory.mkdir(parents=True)
            with zipfile.ZipFile(directory / archive, "w") as packed:
                packed.write(program, program.name)
            (directory / "index.json").write_text(json.dumps({"versions": {version: {}}}))
            (directory / f"{version}.json").write_text(json.dumps({"archives": {platform: {"url": archive}}}))
            settings += f'host "{registry}" {{\n  services = {{ "providers.v1" = "{self.store.url()}/unused/" }}\n}}\n'
        (self.home / "cli.tfrc").write_text(settings)
        self.environment["TF_CLI_CONFIG_FILE"] = str(self.home / "cli.tfrc")

    def check_cache(self, link):
        self.use_packed_mirror()
        cache = self.home / "providers"
        options = ("--provider-cache", "--provider-cache-dir", str(cache), "--provider-cache-hostname", "127.0.0.1")
        self.run_all(self.link(link), "apply", options=options)
        self.check_applied()
        for unit in WITH_PROVIDER:
            installed, = self.path.glob(f"live/{unit}/.terragrunt-cache/*/*/unit/.terraform/providers/*/*/time/*/*")
            self.assertTrue(installed.resolve().is_relative_to(cache.resolve()), installed)

    def test_as_terraform(self):
        self.check_cache("terraform")

    def test_as_tofu(self):
        self.check_cache("tofu")


if __name__ == "__main__":
    unittest.main()
