#!/usr/bin/env python3
# ctest-labels: terraform
"""While a bastion is replaced, the real vault provider reads the server in VAULT_ADDR. That hides no edit."""
import unittest

import servers
from project_case import ProjectCase
from sshd import Server
from tunnels import tunnel_block

CONFIGURATION = """
variable "rules" { default = "# wide" }
resource "terraform_data" "bastion" { input = "127.0.0.1:%d" }
provider "vault" {
  address          = "http://${ephemeral.terraform_ssh_tunnels.main.tcp_to_remote["vault"].local}"
  skip_child_token = true
}
resource "vault_policy" "app" {
  name   = "app"
  policy = var.rules
}
"""
POLICY = "sys/policies/acl/app"


class ReplacedBastion(ProjectCase):
    providers = ("vault",)

    def test_staging_has_the_edit_already(self):
        production, staging = self.enterContext(servers.Vault()), servers.Vault()
        staging.token = production.token
        self.environment |= self.enterContext(staging).variables()
        sshd = Server(self.home)
        self.addCleanup(sshd.stop)
        self.write(CONFIGURATION % sshd.port + tunnel_block(sshd, 0, {"vault": production.address.split(":")[1]},
                                                            server="terraform_data.bastion.output"))
        self.pravoc("init")
        self.apply()
        replace = "-replace=terraform_data.bastion"
        staging.call("PUT", POLICY, {"policy": "# wide"})
        self.assertNotIn("warning", self.pravoc("plan", replace).stderr)
        staging.call("PUT", POLICY, {"policy": "# narrow"})
        self.assertIn("[refresh-in-doubt]", self.apply(replace, "-var=rules=# narrow").stderr)
        self.assertEqual(production.call("GET", POLICY)["data"]["policy"], "# narrow")
        self.assertRegex(self.out("destroy", "-auto-approve"),
                         "(?s)app: Destruction complete.*main: Closing complete.*bastion: Destroying")


if __name__ == "__main__":
    unittest.main()
