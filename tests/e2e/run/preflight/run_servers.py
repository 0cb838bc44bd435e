#!/usr/bin/env python3
# ctest-labels: terraform
"""The catalogues for Vault, PostgreSQL and Consul, with the real providers and servers."""
import json
import subprocess
import unittest

import servers
import vault_objects
from server_catalogue import SECRET, ServerCatalogue

POLICY = {"vault_policy": {"it": {"name": "readers", "policy": 'path "a" { capabilities = ["read"] }'}}}


def certificate(directory):
    command = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=a -keyout key"
    return subprocess.run(command.split(), cwd=directory, check=True, capture_output=True, text=True).stdout


class Vault(ServerCatalogue):
    providers = ("vault",)
    parents = vault_objects.PARENTS
    not_created_twice = (
        "vault_approle_auth_backend_role",  # its row warns: it fails only because the provider sends `local_secret_ids`
        "vault_identity_entity")  # it crashes the provider, which would fail the other creates too
    # While Vault sets up an audit device, it carries out other requests but answers 500. The provider repeats them.
    created_last = "vault_audit"

    def setUp(self):
        super().setUp()
        self.vault = self.enterContext(servers.Vault())
        self.settings = {"address": f"http://{self.vault.address}", "token": self.vault.token, "max_retries": 0}

    def test_catalogue(self):
        call = self.vault.call
        self.objects = vault_objects.objects(
            certificate(self.home), call("GET", "sys/auth")["token/"]["accessor"],
            call("POST", "identity/entity", {"name": "parent"})["data"]["id"],
            call("POST", "identity/group", {"name": "parent", "type": "external"})["data"]["id"],
            call("POST", "identity/mfa/method/totp", {"issuer": "a"})["data"]["method_id"])
        self.check_catalogue()

    def test_paths_are_shared_between_kinds(self):
        self.vault.call("POST", "sys/mounts/team", {"type": "kv"})
        self.vault.call("POST", "sys/auth/userpass", {"type": "userpass"})
        self.configure({"vault_mount": {"it": {"path": "team", "type": "kv"}},
                        "vault_auth_backend": {"it": {"type": "userpass"}, "free": {"type": "userpass", "path": "a"}},
                        "vault_aws_secret_backend": {"it": {"path": "secret"}}})
        taken = ("vault_auth_backend.it", "vault_aws_secret_backend.it", "vault_mount.it")
        self.assertEqual(self.pravoc("plan", code=1).findings, [("error", "already-exists", each) for each in taken])

    def test_a_path_identifies_a_renamed_mount(self):
        self.configure({"vault_mount": {"old": {"path": "team", "type": "kv"}}})
        self.apply()
        self.project.write("main.tf.json", self.project.read("main.tf.json").replace('"old"', '"new"'))
        self.assertIn("moved {\n  from = vault_mount.old\n  to   = vault_mount.new",
                      self.project.run("plan", code=1).stdout)

    def test_mounts_do_not_shift_along_a_list(self):
        mounts = {"count": '${length("abc")}', "path": '${substr("abc", count.index, 1)}', "type": "kv"}
        self.configure({"vault_mount": {"it": mounts}})
        self.apply()
        text = self.project.read("main.tf.json")
        for paths, refused in (("bc", [0, 1]), ("xabc", [1, 2, 3])):
            self.project.write("main.tf.json", text.replace('"abc\\', f'"{paths}\\'))
            self.assertEqual(self.pravoc("plan", code=1).findings,
                             [("error", "already-exists", f"vault_mount.it[{n}]") for n in refused] +
                             [("error", "move-missing", "vault_mount.it[2]")] * (paths == "bc"))

    def test_a_path_beside_a_mount_is_free(self):
        self.vault.call("POST", "sys/mounts/team/a", {"type": "kv"})
        self.configure({"vault_mount": {"it": {"path": "team/b", "type": "kv"},
                                        "longer": {"path": "team/ab", "type": "kv"}}})
        self.assertEqual(self.apply().findings, [])

    def test_a_name_in_a_namespace_is_not_looked_up_outside_it(self):
        self.vault.call("PUT", "sys/policies/acl/readers", {"policy": "# taken"})
        self.configure({"vault_policy": {"it": POLICY["vault_policy"]["it"] | {"namespace": "team"}}})
        plan = self.pravoc("plan")
        self.assertEqual((plan.findings, plan.preflight["uncovered"]), ([], 1))

    def test_a_users_rule_does_not_take_an_empty_policy_for_one(self):
        self.configure(POLICY)
        self.project.write("pravoc.hcl", 'must_not_exist "vault_policy" {\n  targets = ["vault_policy.name"]\n}\n')
        self.assertEqual(self.pravoc("plan").findings, [("warning", "preflight-not-checked", "")])
        self.vault.call("PUT", "sys/policies/acl/readers", {"policy": "# taken"})
        self.assertEqual(self.pravoc("plan", code=1).findings, [("error", "already-exists", "vault_policy.it")])


class PostgreSQL(ServerCatalogue):
    providers = ("postgresql",)
    parents = {"postgresql_database": {"parent": {"name": "parent"}}}
    objects = {f"postgresql_{kind}": arguments for kind, arguments in {
        "role": {"name": "@", "password": SECRET},
        "database": {"name": "@"},
        "schema": {"name": "@", "database": "parent"},
        "extension": {"name": "hstore", "database": "parent"},
        "publication": {"name": "@", "database": "parent"},
        "subscription": {"name": "@", "database": "parent", "publications": ["a"], "create_slot": False},
        "replication_slot": {"name": "@", "database": "parent", "plugin": "test_decoding"},
        "physical_replication_slot": {"name": "@"},
    }.items()}

    def test_catalogue(self):
        server = self.enterContext(servers.PostgreSQL())
        self.settings = {"host": servers.HOST, "port": server.port, "username": server.user,
                         "password": server.password, "sslmode": "disable"}
        self.objects["postgresql_subscription"]["conninfo"] = (
            f"host={servers.HOST} port={server.port} dbname=postgres user={server.user} password={server.password}")
        self.check_catalogue()


class Consul(ServerCatalogue):
    providers = ("consul",)
    parents = {"consul_node": {"parent": {"name": "parent", "address": servers.HOST}},
               "consul_config_entry": {"parent": {"kind": "proxy-defaults", "name": "global",
                                                  "config_json": json.dumps({"Config": {"protocol": "http"}})}}}
    objects = {f"consul_{kind}": arguments for kind, arguments in {
        "acl_policy": {"name": "@", "rules": 'operator = "read"'},
        "acl_role": {"name": "@"},
        "acl_auth_method": {"name": "@", "type": "kubernetes"},
        "key_prefix": {"path_prefix": "@/", "subkeys": {"key": SECRET}},
        "node": {"name": "@", "address": servers.HOST},
        "service": {"name": "@", "node": "parent"},
        "config_entry": {"name": "@", "kind": "service-defaults", "config_json": json.dumps({"Protocol": "tcp"})},
        "config_entry_service_resolver": {"name": "@", "connect_timeout": "1s", "request_timeout": "0s"},
        "config_entry_service_router": {"name": "@"},
    }.items()}

    def test_catalogue(self):
        server = self.enterContext(servers.Consul(acl=True))
        self.settings = {"address": server.address, "token": server.token}
        self.objects["consul_acl_auth_method"]["config_json"] = json.dumps(
            {"Host": "https://127.0.0.1:1", "CACert": certificate(self.home),
             "ServiceAccountJWT": "eyJhbGciOiJSUzI1NiJ9.e30.YQ"})
        self.check_catalogue()


if __name__ == "__main__":
    unittest.main()
