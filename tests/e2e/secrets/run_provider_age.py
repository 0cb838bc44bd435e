#!/usr/bin/env python3
# ctest-labels: terraform
"""With `-ephemeral-max-age`, a provider that no ephemeral resource configures logs in again."""
import unittest

import servers
from harness import ProjectCase, block, needs


def policy(name, *more):
    return block(f'resource "vault_policy" "{name}"', f'name = "{name}"', 'policy = "# empty"', *more)


@needs("vault")
class ProviderAge(ProjectCase):
    providers = ("vault",)

    def setUp(self):
        super().setUp()
        self.vault = self.enterContext(servers.Vault())
        self.environment |= self.vault.variables()

    def policies(self):
        return set(self.vault.call("GET", "sys/policies/acl?list=true")["data"]["keys"])

    def test_a_login_that_expires_between_two_operations(self):
        self.write(block('provider "vault"', "max_lease_ttl_seconds = 4") + policy("before")
                   + block('resource "terraform_data" "slow"', "depends_on = [vault_policy.before]",
                           'provisioner "local-exec" { command = "sleep 5" }')
                   + policy("after", "depends_on = [terraform_data.slow]"))
        self.pravoc("init")
        self.says("apply -auto-approve", "403", code=1)
        self.pravoc("destroy", "-auto-approve")
        self.apply("-ephemeral-max-age=1s")
        self.assertLessEqual({"before", "after"}, self.policies())

    def test_an_age_below_the_time_of_a_start(self):
        self.write("".join(policy(f"p{i}") for i in range(4)))
        self.pravoc("init")
        self.apply("-ephemeral-max-age=1ms")
        self.assertIn("p3", self.policies())
        self.pravoc("destroy", "-auto-approve", "-ephemeral-max-age=1ms")
        self.assertNotIn("p3", self.policies())


if __name__ == "__main__":
    unittest.main()
