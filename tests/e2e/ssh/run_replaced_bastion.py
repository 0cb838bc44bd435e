#!/usr/bin/env python3
# ctest-labels: terraform
"""While a bastion is replaced, the real vault provider reads the server in VAULT_ADDR. That hides no edit."""
import unittest

import servers
from harness import ProjectCase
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
COPIES = """
resource "vault_auth_backend" "login" { type = "userpass" }
data "vault_auth_backend" "token" { path = "token" }
resource "vault_policy" "copies" {
  name   = "copies"
  policy = "# ${vault_auth_backend.login.accessor} ${data.vault_auth_backend.token.accessor}"
}
"""
ROLE = """
resource "vault_token_auth_backend_role" "app" {
  role_name        = "app"
  allowed_policies = ["admin"]
  token_period     = %d
  lifecycle { ignore_changes = [allowed_policies] }
}
"""
POLICY = "sys/policies/acl/app"
REPLACE = "-replace=terraform_data.bastion"


class ReplacedBastion(ProjectCase):
    providers = ("vault",)

    def setUp(self):
        super().setUp()
        self.production, self.staging = self.enterContext(servers.Vault()), servers.Vault()
        self.staging.token = self.production.token
        self.environment |= self.enterContext(self.staging).variables()
        sshd = Server(self.home)
        self.addCleanup(sshd.stop)
        self.write(CONFIGURATION % sshd.port + tunnel_block(sshd, 0, {"vault": self.production.address.split(":")[1]},
                                                            server="terraform_data.bastion.output"))
        self.pravoc("init")
        self.apply()
        self.staging.call("PUT", POLICY, {"policy": "# wide"})

    def test_staging_has_the_edit_already(self):
        self.assertNotIn("warning", self.pravoc("plan", REPLACE).stderr)
        self.staging.call("PUT", POLICY, {"policy": "# narrow"})
        self.assertIn("[refresh-in-doubt]", self.apply(REPLACE, "-var=rules=# narrow").stderr)
        self.assertEqual(self.production.call("GET", POLICY)["data"]["policy"], "# narrow")
        self.assertRegex(self.out("destroy", "-auto-approve"),
                         "(?s)app: Destruction complete.*main: Closing complete.*bastion: Destroying")

    def test_drift_does_not_call_a_doubted_object_clean(self):
        self.pravoc("taint", "terraform_data.bastion")
        self.says("drift", "1 clean")
        for request in ("PUT", POLICY, {"policy": "# narrow"}), ("DELETE", POLICY):
            self.staging.call(*request)
            self.says("drift", "`vault_policy.app` may have drifted", code=1)
            self.says("drift -exclude=vault_policy.app", "1 clean")

    def test_no_id_of_staging_gets_into_production(self):
        path = "sys/policies/acl/copies"
        self.write("copies.tf", COPIES)
        self.assertNotIn("in-doubt", self.apply().stderr)
        copies = self.production.call("GET", path)["data"]
        self.staging.call("POST", "sys/auth/userpass", {"type": "userpass"})
        self.staging.call("PUT", path, {"policy": "# of staging"})
        output = self.says(f"plan {REPLACE}", "[read-in-doubt]")
        self.assertNotIn(self.staging.call("GET", "sys/auth")["userpass/"]["accessor"], output)
        self.assertNotIn("[read-in-doubt]", self.apply(REPLACE, "-allow-deferral").stderr)
        self.assertEqual(self.production.call("GET", path)["data"], copies)

    def test_the_state_overwrites_no_ignored_attribute(self):
        path = "auth/token/roles/app"
        self.environment |= self.production.variables()
        self.write("role.tf", ROLE % 100)
        self.apply()
        self.write("role.tf", ROLE % 200)
        self.production.call("POST", path, {"token_period": 150})
        self.says(f"plan {REPLACE}", "[refresh-in-doubt]")
        self.production.call("POST", path, {"allowed_policies": ["readonly"]})
        self.says(f"plan {REPLACE}", "`allowed_policies`", "[change-in-doubt]", code=1)
        self.apply(REPLACE, "-allow-deferral")
        role = self.production.call("GET", path)["data"]
        self.assertEqual((role["allowed_policies"], role["token_period"]), (["readonly"], 200))

    def test_an_import_is_in_doubt(self):
        self.pravoc("state", "rm", "vault_policy.app")
        self.write("import.tf", 'import {\n  to = vault_policy.app\n  id = "app"\n}\n')
        self.says(f"plan {REPLACE}", "[read-in-doubt]")
        self.assertNotIn("in-doubt", self.says("plan"))


if __name__ == "__main__":
    unittest.main()
