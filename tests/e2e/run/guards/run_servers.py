#!/usr/bin/env python3
# ctest-labels: terraform
"""The safeguards that need a catalogue, with real providers."""
import contextlib
import unittest

import stores
from advice import offered
from blocks import PROTECTED, forgotten, imported, in_module, resource
from harness import ProjectCase
from refactorings import NEW_SECRET, bucket, database, mount, policy, secret


class Servers(ProjectCase):
    providers = tuple(stores.STORES)

    def deploy(self, kind, text):
        store = kind(self.enterContext(contextlib.ExitStack()))
        self.environment |= store.variables
        self.write({"provider.tf": store.provider, "main.tf": text})
        self.pravoc("init")
        self.apply()
        return store

    def move_into_module(self, text):
        self.write(in_module(text))
        self.pravoc("init")
        self.pravoc("plan", "-generate-moves-out=moves.tf")
        self.says("plan", "0 to add", "0 to destroy")

    def test_an_unattended_apply_keeps_a_database(self):
        role = resource("postgresql_role.LABEL", 'name = "report"')
        store = self.deploy(stores.PostgreSQL, database() + role.replace("LABEL", "a"))
        store.mark()
        role = role.replace("LABEL", "b")
        self.write(database() + role)
        self.says("apply -auto-approve", "[move-missing]", "1 destroyed")
        for finding, text in (("move-missing", database("b")),
                              ("data-destroyed", database("a", 'encoding = "LATIN1"', 'lc_collate = "C"'))):
            self.write(text + role)
            self.refused(finding, "apply", "-auto-approve")
        self.write(database("a", PROTECTED) + role)
        self.apply()
        self.write(role)
        self.refused("protected-destroy", "apply", "-auto-approve")
        self.assertTrue(store.is_intact())
        self.apply("-allow-destroy=postgresql_database.a")
        self.assertFalse(store.is_intact())

    def test_a_create_does_not_overwrite_a_secret(self):
        store = self.deploy(stores.Vault, mount())
        store.server.call("POST", "data/mark", {"theirs": 1})
        late = secret("kv").replace("vault_mount.a.path", "terraform_data.path.output") + resource(
            "terraform_data.path", 'input = "data"')
        for text in secret("kv"), late:
            self.write(mount() + text)
            self.says("apply -auto-approve", "[already-exists]", "-allow-destroy=vault_kv_secret.s", code=1)
            self.assertEqual(store.server.call("GET", "data/mark")["data"], {"theirs": 1})
        self.apply("-allow-destroy=vault_kv_secret.s")
        self.assertEqual(store.server.call("GET", "data/mark")["data"], {"a": 1})

    def test_a_secret_that_was_set_by_hand(self):
        text = secret("generic").replace("data_json =", "lifecycle { ignore_changes = all }\ndata_json =")
        store = self.deploy(stores.Vault, mount() + text)
        self.write(mount() + text.replace('"s"', '"t"'))
        self.says("plan", "[move-missing]")
        store.server.call("POST", "data/mark", {"a": "real"})
        self.refused("move-missing", "apply", "-auto-approve")

    def test_a_secret_whose_value_is_not_read_back(self):
        text = mount().replace('"kv"', '"kv-v2"') + resource(
            "vault_kv_secret_v2.s", "mount = vault_mount.a.path", 'name = "NAME"', 'data_json = "{}"',
            "lifecycle { ignore_changes = [data_json] }")
        self.deploy(stores.Vault, text)
        self.write(text.replace("NAME", "other"))
        self.refused("data-destroyed", "plan")

    def test_a_generated_secret_that_only_the_server_has(self):
        text = mount().replace('"kv"', '"kv-v2"') + 'ephemeral "random_password" "p" { length = 20 }\n' + resource(
            "vault_kv_secret_v2.s", "mount = vault_mount.a.path", 'name = "NAME"', "data_json_wo_version = 1",
            "data_json_wo = jsonencode({ a = ephemeral.random_password.p.result })")
        self.deploy(stores.Vault, text)
        self.write(text.replace("NAME", "other"))
        self.refused("data-destroyed", "plan")
        self.write(text.replace('"s"', '"t"'))
        self.refused("move-missing", "plan")
        self.write(text.replace('"s"', '"t"').replace("ephemeral.random_password.p.result", "1"))
        self.says("plan", "[move-missing]")

    def test_a_key_in_a_mount_that_gets_another_path(self):
        text = mount().replace('"kv"', '"transit"') + resource(
            "vault_transit_secret_backend_key.k", "backend = vault_mount.a.path", 'name = "k"',
            "deletion_allowed = true")
        self.deploy(stores.Vault, text)
        self.write(text.replace('"data"', '"other"'))
        offered(self.refused("data-destroyed", "plan"), "undo the change of `vault_mount.a`")

    def test_a_token_is_issued_again(self):
        token = resource("vault_token.a", 'policies = ["a"]', 'ttl = "%s"')
        self.deploy(stores.Vault, token % "1h")
        self.write(token % "2h")
        self.says("apply -auto-approve", "vault_token.a (because", "1 destroyed")

    def test_a_test_takes_over_no_secret(self):
        store = self.deploy(stores.Vault, mount())
        text = secret("kv").replace("${vault_mount.a.path}", "data")
        self.write({"main.tf": text, "a.tftest.hcl": 'run "a" {}\nrun "b" {\n  state_key = "b"\n}\n'})
        self.says("test", "2 passed")
        store.mark()
        self.says("test", "[already-exists]", "the clean-up would destroy it", code=1)
        self.assertTrue(store.is_intact())
        self.write(text.replace('"data/', '"${terraform_data.a.output}/') +
                   resource("terraform_data.a", 'input = "data"'))
        self.says("test", "[already-exists]", "the clean-up would destroy it", code=1)
        self.assertTrue(store.is_intact())
        self.write("a.tftest.hcl", 'override_resource {\n  target = vault_kv_secret.s\n}\nrun "a" {}\n')
        self.says("test", "1 passed")
        self.assertTrue(store.is_intact())

    def test_bucket_that_is_filled_after_the_plan(self):
        store = self.deploy(stores.Aws, bucket())
        self.write("")
        self.pravoc("plan", "-out=saved")
        store.mark()
        self.refused("destroy-would-fail", "apply", "saved")
        self.assertTrue(store.is_intact())
        self.refused("still-in-use", "plan", "-strict")
        store.s3.delete_object(Bucket="data", Key="mark")
        self.says("apply saved", "2 destroyed")

    def test_bucket_that_a_provisioner_empties(self):
        self.deploy(stores.Aws, bucket() + resource(
            "terraform_data.sweep", "input = aws_s3_bucket.a.id", 'provisioner "local-exec" {', "when = destroy",
            'command = "curl -sf --noproxy 127.0.0.1 --aws-sigv4 aws:amz:eu-west-1:s3 -u x:x -X DELETE '
            '$AWS_ENDPOINT_URL/data/mark"', "}")).mark()
        self.says("destroy -auto-approve -strict -allow-destroy=aws_s3_bucket.a", "3 destroyed")

    def test_import_under_a_new_type(self):
        store = self.deploy(stores.Vault, mount() + secret("generic"))
        self.write(NEW_SECRET)
        offered(self.pravoc("plan", "-strict", code=1), "forget that address with a `removed` block")
        self.write("removed.tf", forgotten("vault_generic_secret.s"))
        self.apply("-strict")
        self.assertTrue(store.is_intact())

    def test_protected_secret_in_a_renamed_mount(self):
        inner = secret("kv").replace("data_json", PROTECTED + "\ndata_json")
        self.deploy(stores.Vault, mount() + inner)
        self.write(mount("b") + inner.replace("mount.a", "mount.b"))
        for options in ((), ("-target=vault_mount.a",)):
            self.refused("protected-destroy", "plan", "-strict", *options)
        self.write(mount() + inner.replace("${vault_mount.a.path}", "data"))
        self.apply()
        self.refused("protected-destroy", "plan", "-strict", "-replace=vault_mount.a")

    def test_secret_in_a_replaced_mount(self):
        self.deploy(stores.Vault, mount() + secret("kv"))
        self.write(mount("a", "seal_wrap = true") + secret("kv"))
        self.refused("destroy-still-used", "plan", "-strict")

    def test_secret_of_another_tenant(self):
        text = 'variable "name" {}\n' + mount(path="${var.name}") + resource("random_password.p", "length = 20")
        text += resource("vault_kv_secret_v2.s", "mount = vault_mount.a.id", 'name = "database"',
                         "data_json = jsonencode({ a = random_password.p.result })")
        self.write("app/main.tf", text.replace('"kv"', '"kv"\noptions = { version = "2" }'))
        call = in_module("", more='for_each = toset(["%s"])\nname = each.key')["main.tf"]
        self.deploy(stores.Vault, call % "north")
        self.write(call % "south")
        self.assertNotIn("moved {", self.says("plan -strict"))

    def test_schema_in_a_database_that_is_no_longer_declared(self):
        schema = resource("postgresql_schema.s", 'name = "public"', "database = %s", "%s")
        self.deploy(stores.PostgreSQL, database())
        self.write(database() + schema % ("postgresql_database.a.name", ""))
        self.apply("-strict")
        for setting, finding in (("", "destroy-still-used"), (PROTECTED, "protected-destroy")):
            self.write(schema % ('"data"', setting))
            self.refused(finding, "plan", "-strict", "-preflight=warn")

    def test_inline_policy_becomes_a_resource(self):
        rule = ('policy = jsonencode({ Version = "2012-10-17", Statement = [{ Effect = "Deny", Principal = "*", '
                'Action = "s3:%s", Resource = "arn:aws:s3:::data/*" }] })')
        self.deploy(stores.Aws, bucket("a", rule % "PutObject"))
        for action, code in (("PutObject", 0), ("GetObject", 1)):
            self.write(bucket() + resource("aws_s3_bucket_policy.a", "bucket = aws_s3_bucket.a.id", rule % action))
            self.says("plan -strict", "[already-exists]", code=code)

    def test_import_by_another_spelling(self):
        self.deploy(stores.Vault, mount())
        self.write(mount("b", path="data/") + imported("vault_mount.b", "data/"))
        self.refused("import-id-invalid", "plan")

    def test_import_hint_beside_an_unrelated_destroy(self):
        self.deploy(stores.Vault, policy("p", "old")).server.call("POST", "sys/mounts/data", {"type": "kv"})
        self.write(mount())
        self.says("plan", "import {", "every environment", code=1)

    def test_vault_objects_move_into_a_module(self):
        text = mount() + secret("kv") + policy("p", "read") + resource("vault_auth_backend.a", 'type = "approle"')
        text += resource("vault_approle_auth_backend_role.r", 'for_each = toset(["a", "b"])', "role_name = each.key",
                         "backend = vault_auth_backend.a.path", "token_policies = [vault_policy.p.name]")
        text += resource("vault_identity_group.g", 'name = "g"', "external_policies = true") + resource(
            "vault_identity_group_policies.g", "group_id = vault_identity_group.g.id", 'policies = ["read"]')
        self.deploy(stores.Vault, text)
        self.move_into_module(text)

    def test_postgresql_objects_move_into_a_module(self):
        text = database() + resource("random_password.p", "count = 2", "length = 20") + resource(
            "postgresql_role.r", "count = 2", 'name = "r${count.index}"',
            "password = random_password.p[count.index].result") + resource(
            "postgresql_grant.g", "role = postgresql_role.r[0].name", "database = postgresql_database.a.name",
            'object_type = "database"', 'privileges = ["CONNECT"]')
        self.deploy(stores.PostgreSQL, text)
        self.move_into_module(text)


if __name__ == "__main__":
    unittest.main()
