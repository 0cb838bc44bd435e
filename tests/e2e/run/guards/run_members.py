#!/usr/bin/env python3
# ctest-labels: terraform
"""Resources that each manage some members of one group have that group's id. No member outlives its declaration."""
import unittest

import servers
from harness import ProjectCase, block, needs


@needs("vault")
class Members(ProjectCase):
    providers = ("vault",)

    def setUp(self):
        super().setUp()
        self.vault = self.enterContext(servers.Vault())
        self.environment |= self.vault.variables()
        self.group = self.vault.call("POST", "identity/group", {"name": "team"})["data"]["id"]

    def grant(self, label, policies, *more):
        return block(f'resource "vault_identity_group_policies" "{label}"', f'group_id = "{self.group}"',
                     "exclusive = false", f"policies = [{policies}]", *more)

    def start(self, text):
        self.write(text)
        self.pravoc("init")
        return self.says("apply -auto-approve -parallelism=1")

    def policies(self):
        return sorted(self.vault.call("GET", "identity/group/name/team")["data"]["policies"] or [])

    def test_a_replacement_revokes_a_member(self):
        first = "lifecycle { create_before_destroy = true }"
        self.start(self.grant("a", '"read", "admin"', first))
        self.write(self.grant("a", '"read"', first))
        self.says("apply -auto-approve -replace=vault_identity_group_policies.a", "plan again")
        self.apply()
        self.assertEqual(self.policies(), ["read"])

    def test_a_removed_block_with_a_member_of_its_own(self):
        self.start(self.grant("a", '"base"') + self.grant("b", '"base", "admin"'))
        self.write(self.grant("a", '"base"'))
        self.apply()
        self.assertNotIn("admin", self.policies())

    def test_a_removed_block_whose_members_are_still_declared(self):
        self.start(self.grant("a", '"base"') + self.grant("b", '"base", "admin"'))
        self.write(self.grant("b", '"base", "admin"'))
        self.refused("destroy-still-used", "apply", "-auto-approve")
        self.assertEqual(self.policies(), ["admin", "base"])

    def test_separate_members_are_not_one_object(self):
        self.assertNotIn("managed-twice", self.start(self.grant("a", '"base"') + self.grant("b", '"admin"')))


if __name__ == "__main__":
    unittest.main()
