#!/usr/bin/env python3
# ctest-labels: terraform
"""The state marks a write-only argument where the dialect's own program does, so that it plans nothing after pravoc."""
import json
import unittest

import servers
from harness import ProjectCase, block

GENERATED = "ephemeral.random_password.p.result"
VALUES = {"plain": '"x"', "sensitive": "var.sensitive", "ephemeral": "var.ephemeral", "both": "var.both",
          "generated": GENERATED, "declared": f"sensitive({GENERATED})", "mixed": f"[{GENERATED}, var.sensitive]"}
SOURCES = "".join([
    block('provider "vault"', "skip_child_token = true"), block('ephemeral "random_password" "p"', "length = 24"),
    block('variable "sensitive"', 'default = "first-secret"', "sensitive = true"),
    block('variable "ephemeral"', 'default = "second-secret"', "ephemeral = true"),
    block('variable "both"', 'default = "third-secret"', "sensitive = true", "ephemeral = true")]) + "".join(
    block(f'resource "vault_kv_secret_v2" "{name}"', 'mount = "secret"', f'name = "{name}"',
          f"data_json_wo = jsonencode({{ password = {value} }})", "data_json_wo_version = 1")
    for name, value in VALUES.items())
MARK = [{"type": "get_attr", "value": "data_json_wo"}]


class WriteOnlyMarks(ProjectCase):
    providers = ("vault", "random")

    def check(self, peer):
        self.environment |= self.enterContext(servers.Vault()).variables()
        self.write(SOURCES)
        peer("init")
        self.apply()
        peer("plan", "-detailed-exitcode")
        # An earlier release, or an edit of the configuration, has left the opposite marks.
        state = self.state()
        for resource in state["resources"]:
            marks = resource["instances"][0]["sensitive_attributes"]
            marks.remove(MARK) if MARK in marks else marks.append(MARK)
        self.write("terraform.tfstate", json.dumps(state))
        self.assertIn(f"{len(VALUES)} to change", peer("plan", "-no-color").stdout)
        self.says("apply -auto-approve", "No changes")
        peer("plan", "-detailed-exitcode")

    def test_terraform(self):
        self.check(self.terraform)

    def test_opentofu(self):
        self.check(self.tofu)


if __name__ == "__main__":
    unittest.main()
