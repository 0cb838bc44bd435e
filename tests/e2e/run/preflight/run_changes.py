#!/usr/bin/env python3
# ctest-labels: services
# ctest-timeout: 900
"""The catalogues report doomed changes and pass valid ones, on Vault, Consul, PostgreSQL and moto."""
import unittest

import aws_changes
import aws_server
import consul_changes
import postgresql_changes
import servers
import vault_changes
from changes import Changes


class Vault(Changes):
    providers = ("vault",)

    def setUp(self):
        super().setUp()
        self.vault = self.enterContext(servers.Vault())
        self.settings = {"address": f"http://{self.vault.address}", "token": self.vault.token, "max_retries": 0}

    def test_changes(self):
        self.check_changes(vault_changes.CHANGES)

    def test_an_enclosing_mount_is_named_and_not_offered_for_import(self):
        self.vault.call("POST", "sys/mounts/shared", {"type": "kv"})
        self.configure({"vault_mount": {"it": {"path": "shared/team", "type": "kv"}}})
        plan = self.pravoc("plan", code=1)
        self.assertEqual(plan.findings, [("error", "value-conflict", "vault_mount.it")])
        self.assertIn("`shared/`", plan.text)
        self.assertNotIn("import {", plan.text)

    def test_a_destroyed_secret_is_free(self):
        self.configure({"vault_kv_secret_v2": {"it": {"mount": "secret", "name": "a", "data_json": '{"a":"b"}'}},
                        "vault_generic_secret": {"it": {"path": "secret/b", "data_json": '{"a":"b"}'}}})
        self.apply()
        self.apply("-destroy")
        self.assertEqual(self.apply().findings, [])
        for name in "ab":
            self.vault.call("PUT", f"secret/destroy/{name}", {"versions": [2]})
        self.project.run("state", "rm", "vault_kv_secret_v2.it", "vault_generic_secret.it")
        self.assertEqual(self.pravoc("plan").findings, [])

    def test_a_type_that_only_the_state_has_is_checked(self):
        self.vault.call("POST", "sys/mounts/transit", {"type": "transit"})
        self.configure({})
        self.project.write("key.tf", 'resource "vault_transit_secret_backend_key" "it" {\n'
                                     '  backend = "transit"\n  name = "a"\n}\n')
        self.apply()
        self.project.write("key.tf", "")
        self.assertEqual(self.pravoc("plan", code=1).findings,
                         [("error", "destroy-blocked", "vault_transit_secret_backend_key.it")])


class Consul(Changes):
    providers = ("consul",)

    def test_changes(self):
        server = self.enterContext(servers.Consul(acl=True))
        self.settings = {"address": server.address, "token": server.token}
        self.check_changes(consul_changes.CHANGES)


class PostgreSQL(Changes):
    providers = ("postgresql",)
    parallelism = 1  # concurrent changes of the system catalogs may fail

    def test_changes(self):
        server = self.enterContext(servers.PostgreSQL())
        self.settings = {"host": servers.HOST, "port": server.port, "username": server.user,
                         "password": server.password, "sslmode": "disable"}
        server.query(postgresql_changes.TABLES)
        self.check_changes(postgresql_changes.CHANGES)


class Aws(Changes):
    providers = ("aws",)

    def test_changes(self):
        url = self.enterContext(aws_server.Server()).url
        # S3 Control puts the account's id before the host name. As a proxy, moto gets these requests too.
        self.variables = {"AWS_ENDPOINT_URL": url, "HTTP_PROXY": url, "HTTPS_PROXY": url}
        self.settings = {"region": aws_changes.REGION, "access_key": "test", "secret_key": "test",
                         "s3_use_path_style": True, "max_retries": 1}
        self.check_changes(aws_changes.CHANGES)


if __name__ == "__main__":
    unittest.main()
