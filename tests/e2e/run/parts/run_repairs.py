#!/usr/bin/env python3
# ctest-labels: terraform
"""What a replacement takes along is restored in the same apply, and nothing else is."""
import unittest

import parts
import repair_histories
from harness import block
from parts import resource
from proxy import HttpConnection, Proxy

REPLACE = "-replace=aws_lambda_function.a"


class Functions(parts.OnServers):
    providers = ("aws",)

    def may_invoke(self):
        functions = self.client("lambda")
        try:
            return "gateway" in functions.get_policy(FunctionName="orders")["Policy"]
        except functions.exceptions.ResourceNotFoundException:
            return False

    def test_a_saved_plan_covers_the_permission_also_after_a_kill(self):
        self.use_moto(relayed=True)
        self.start(parts.FUNCTION + parts.permission())
        self.says(f"plan {REPLACE} -out=plan", "restored if needed: aws_lambda_permission.a)")
        changes = {one["address"]: one for one in self.json("show", "-json", "plan")["resource_changes"]}
        self.assertEqual(changes["aws_lambda_permission.a"]["restored_after"], ["aws_lambda_function.a"])
        self.says("apply plan", "[part-restored]", "2 added, 0 changed, 1 destroyed")
        self.assertTrue(self.may_invoke())
        self.environment["TF_CLI_ARGS_apply"] = REPLACE
        self.assertTrue(self.network.interrupt(
            self.project, lambda text: "request" if text.startswith("POST") and "/policy" in text else None))
        del self.environment["TF_CLI_ARGS_apply"]
        self.assertFalse(self.may_invoke())
        self.apply()
        self.assertTrue(self.may_invoke())

    def test_updated_and_indirect_parts_of_a_bucket(self):
        self.use_moto()
        self.start(parts.BUCKET_PARTS.replace('"assets"', '"assets"\n  force_destroy = true'))
        self.says("apply -auto-approve -replace=aws_s3_bucket.a -allow-destroy=aws_s3_bucket.a", "5 added")
        self.is_settled()


class Secrets(parts.OnServers):
    providers = ("vault",)
    mount = resource("vault_mount.a", 'path = "apps"', 'type = "kv"')
    replace = "-replace=vault_mount.a -allow-destroy=vault_mount.a"

    def setUp(self):
        super().setUp()
        self.use_vault()

    def secret(self, *lines, data='jsonencode({ a = "1" })'):
        return resource("vault_kv_secret.a", 'path = "${vault_mount.a.path}/a"', f"data_json = {data}", *lines)

    def stored(self):
        return (self.vault.call("GET", "apps/a") or {}).get("data")

    def test_each_object_in_turn(self):
        self.start(parts.VAULT)
        self.replace_each()

    def lag(self, reads):
        """The next reads of the secret get the answer that the last plan got."""
        proxy = self.enterContext(Proxy(HttpConnection, int(self.vault.address.split(":")[1])))
        self.environment["VAULT_ADDR"] = f"http://127.0.0.1:{proxy.port}"
        answers = []

        def repeat(exchange):
            if exchange.request.startswith(b"GET /v1/apps/a "):
                if exchange.reply.startswith(b"HTTP/1.1 200"):
                    answers[:] = [exchange.reply] * reads
                elif answers:
                    exchange.reply = answers.pop()
        proxy.after = repeat

    def test_a_stale_read_is_repeated(self):
        self.lag(reads=1)
        self.start(self.mount + self.secret())
        said = self.says(f"apply -auto-approve {self.replace}", "[part-restored]", PRAVO_SETTLE_TIME="2s")
        self.assertNotIn("[part-unconfirmed]", said)
        self.assertEqual(self.stored(), {"a": "1"})

    def test_a_longer_lag_leaves_the_part_named(self):
        self.lag(reads=2)
        self.start(self.mount + self.secret())
        self.says(f"apply -auto-approve {self.replace}", "`vault_kv_secret.a` may still be lost", "[part-unconfirmed]",
                  PRAVO_SETTLE_TIME="2s")
        self.says("plan", "1 to add")
        self.says("plan", "[invalid-environment]", code=1, PRAVO_SETTLE_TIME="soon")

    def test_an_update_that_changes_its_object_does_not_wait(self):
        self.start(self.mount + resource("vault_policy.a", 'name = "a"', 'policy = "# ${vault_mount.a.accessor}"'))
        said = self.says(f"apply -auto-approve {self.replace}", "1 changed", PRAVO_SETTLE_TIME="1h")
        self.assertNotIn("[part-unconfirmed]", said)

    def test_a_killed_repair_heals(self):
        repair_histories.kill_during_repairs(self, seeds=range(4))

    def test_strict_accepts_what_is_restored_and_nothing_else(self):
        self.start(parts.VAULT)
        self.says("apply -auto-approve -strict -replace=vault_auth_backend.a", "[part-restored]")
        self.write(parts.VAULT.replace("backend = vault_auth_backend.a.path", 'backend = "ci"'))
        self.says("plan -strict -replace=vault_auth_backend.a", "[still-in-use]", code=1)

    def test_an_ignored_argument_gets_the_value_that_it_had(self):
        self.start(self.mount + self.secret("lifecycle { ignore_changes = [data_json] }"))
        self.write(self.mount + self.secret("lifecycle { ignore_changes = [data_json] }", data='"{}"'))
        self.apply(*self.replace.split())
        self.assertEqual(self.stored(), {"a": "1"})

    def test_a_change_since_the_plan_is_not_undone(self):
        policy = resource("vault_policy.a", 'name = "a"', 'policy = "# none"')
        self.start(self.mount + policy + self.secret("depends_on = [vault_policy.a]"))
        self.pravoc("plan", "-replace=vault_policy.a", "-out=plan")
        self.vault.call("POST", "apps/a", {"a": "rotated"})
        self.says("apply plan", "1 added, 0 changed")
        self.assertEqual(self.stored(), {"a": "rotated"})

    def test_a_file_that_has_changed_since_the_plan_is_not_sent(self):
        self.write("a.json", '{"a":"1"}')
        self.start(self.mount + self.secret(data='file("a.json")'))
        self.pravoc("plan", *self.replace.split(), "-out=plan")
        self.write("a.json", '{"a":"unapproved"}')
        self.assertNotIn("unapproved", self.says("apply plan", "[not-restored]", "differ from the planned", code=1))
        self.assertIsNone(self.stored())

    def test_no_provisioner_runs_unplanned_and_the_dependents_go_on(self):
        after = resource("terraform_data.after", "triggers_replace = vault_mount.a.accessor",
                         "depends_on = [vault_kv_secret.a]")
        self.start(self.mount + self.secret(block('provisioner "local-exec"', 'command = "echo >>runs"')) + after)
        self.says(f"apply -auto-approve {self.replace}", "[not-restored]", "terraform_data.after: Creation", code=1)
        self.assertEqual(self.read("runs"), "\n")
        self.says("apply -auto-approve", "1 added, 0 changed, 0 destroyed")

    def test_an_empty_key_does_not_hide_a_lost_one(self):
        self.start(self.mount.replace('"kv"', '"transit"') + resource(
            "vault_transit_secret_backend_key.a", "backend = vault_mount.a.path", 'name = "orders"'))
        self.refused("destroy-still-used", "apply", "-auto-approve", "-replace=vault_mount.a")
        self.assertNotIn("[managed-twice]", self.says(f"apply -auto-approve {self.replace}", "[part-restored]"))

    def test_the_plan_names_what_it_cannot_restore(self):
        self.start(parts.VAULT + resource("vault_approle_auth_backend_role_secret_id.a",
                                          "backend = vault_auth_backend.a.path",
                                          "role_name = vault_approle_auth_backend_role.a.role_name"))
        self.says("apply -auto-approve -replace=vault_auth_backend.a", "[not-restored]",
                  "cannot be restored: vault_approle_auth_backend_role_secret_id.a", code=1)

    def test_the_users_of_a_former_id_are_named(self):
        role = "vault_approle_auth_backend_role.a"
        self.start(parts.VAULT + resource("terraform_data.id", f"input = {role}.role_id") + resource(
            "terraform_data.name", f"input = {role}.role_name") + resource(
            "vault_mount.b", 'path = "b"', 'type = "kv-v2"') + resource(
            "vault_kv_secret_v2.id", "mount = vault_mount.b.path", 'name = "id"', "data_json_wo_version = 1",
            f"data_json_wo = jsonencode({{ id = {role}.role_id }})"))
        said = self.says("apply -auto-approve -replace=vault_auth_backend.a", "`terraform_data.id` was not restored",
                         "its `data_json_wo` comes from the former `role_id`", "raise its version", code=1)
        self.assertNotIn("`terraform_data.name`", said)

    def test_a_renamed_block_and_depends_on(self):
        secret = resource("vault_kv_secret.a", 'path = "apps/a"', 'data_json = "{\\"a\\":\\"1\\"}"',
                          "depends_on = [terraform_data.ready]")
        secret += resource("terraform_data.ready", "depends_on = [vault_mount.a]")
        self.start(self.mount + secret)
        self.write((self.mount + secret).replace('mount" "a"', 'mount" "b"').replace("mount.a", "mount.b"))
        self.apply("-allow-destroy=vault_mount.a")
        self.assertEqual(self.stored(), {"a": "1"})

    def test_only_the_instances_that_refer_to_it_are_listed(self):
        self.start(resource("vault_mount.a", "count = 2", 'path = "m${count.index}"', 'type = "kv"') + resource(
            "vault_kv_secret.a", "count = 2", 'path = "${vault_mount.a[count.index].path}/a"',
            "data_json = jsonencode({ a = 1 })"))
        self.says("plan -replace=vault_mount.a[1] -allow-destroy=vault_mount.a", "needed: vault_kv_secret.a[1])")

    def test_a_change_set_goes_on_with_the_repair(self):
        text = self.mount + self.secret(data='file("a.json")')
        self.write({"app/main.tf": text, "app/a.json": '{"a":"1"}'})
        self.pravoc("init", "./...")
        self.apply("./...")
        self.write("app/main.tf", text.replace('"kv"', '"kv"\n  seal_wrap = true'))
        self.says("plan ./... -allow-destroy=vault_mount.a -out=changes", "vault_kv_secret.a")
        self.pravoc("apply", "changes")
        self.assertEqual(self.stored(), {"a": "1"})


class Databases(parts.OnServers):
    providers = ("postgresql",)

    def test_each_object_in_turn(self):
        self.use_postgresql()
        self.start(parts.POSTGRESQL)
        self.replace_each()


if __name__ == "__main__":
    unittest.main()
