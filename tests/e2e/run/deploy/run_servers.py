#!/usr/bin/env python3
# ctest-labels: terraform
"""With real providers: the plans of several roots are judged together, and no stored fact is lost between runs."""
import re
import shutil
import unittest

import servers
from advice import offered
from harness import block
from roots import Roots, data, output, reads, runs

MOUNT = block('resource "vault_mount" "a"', 'path = "ledger"', 'type = "kv"')
IMPORT = block("import", "to = vault_mount.a", 'id = "ledger"')
POLICY = block('resource "vault_policy" "a"', 'name = "reader"', 'policy = "# narrow"')
WAITS = "this environment has no imports"


class WithVault(Roots):
    providers = ("vault",)

    def start(self, *roots):
        server = self.enterContext(servers.Vault())
        self.write({f"{root}/provider.tf": block('provider "vault"', f'address = "http://{server.address}"',
                                                 f'token = "{server.token}"') for root in roots})
        self.pravoc("init", "./...")
        return server

    def test_a_block_moves_to_another_root(self):
        server = self.start("old", "new")
        self.write({"old/main.tf": MOUNT, "new/main.tf": MOUNT})
        self.says("plan -strict ./...", "[duplicate-identity]", code=1)
        self.write("new/main.tf", "")
        self.apply("./...")
        server.call("POST", "ledger/mark", {"a": 1})
        self.write({"old/main.tf": "", "new/main.tf": MOUNT})
        self.says("apply -auto-approve ./...", "the root `new` creates it again", "`removed` block", code=1)
        self.write("new/main.tf", MOUNT + IMPORT)
        self.says("apply -auto-approve ./...", "which the root `new` imports", code=1)
        self.write("new/main.tf", MOUNT)
        found = offered(self.pravoc("plan", "./...", code=1), "removed { from = {} lifecycle { destroy = false } }")
        self.write({"old/main.tf": found[0], "new/main.tf": MOUNT + IMPORT})
        self.says("apply -strict -auto-approve ./...", "1 imported", "1 forgotten")
        self.assertIsNotNone(server.call("GET", "ledger/mark"))

    def test_the_old_root_reads_what_has_moved(self):
        self.start("old", "new")
        self.write({"old/main.tf": MOUNT + data("user", "input = vault_mount.a.path"), "new/main.tf": ""})
        self.apply("./...")
        self.write({"old/main.tf": reads("new") + data("user", "input = local.up"),
                    "new/main.tf": MOUNT + output("vault_mount.a.path")})
        self.says("plan -generate-moves-out=moves.tf ./...", "[already-exists]", "`old/moves.tf` has", code=1)
        self.says("apply -strict -auto-approve ./...", "1 imported", "0 changed, 0 destroyed, 1 forgotten")

    def test_a_create_must_not_take_over_what_another_root_destroys(self):
        self.start("old", "new")
        self.write({"old/main.tf": POLICY, "new/main.tf": ""})
        self.apply("./...")
        self.write({"old/main.tf": "", "new/main.tf": POLICY})
        self.says("apply -auto-approve ./...", "[move-missing]", code=1)
        self.apply("old/...")
        self.says("apply -auto-approve ./...", "new: Applied: 1 added")

    def start_move(self, setting):
        base = 'variable "stage" {}\nvariable "shared" { default = "" }\n' + block("terraform", 'backend "local" {}')
        policy = POLICY.replace("reader", "${var.stage}")
        self.write({"old/main.tf": base + policy, "new/main.tf": base, "dev.tfvars": 'stage = "x-dev"\n',
                    "prod.tfvars": 'stage = "x-prod"\n',
                    "pravoc.hcl": block('roots "*"', 'environments = ["dev", "prod"]', setting,
                                        'backend = { path = "${environment}.tfstate" }',
                                        'var_files = ["../${environment}.tfvars"]')})
        self.start("old", "new")
        self.apply("./...")
        self.write({"old/main.tf": base, "new/main.tf": base + policy})

    def assert_waits(self, option=""):
        for root in "old", "new":
            self.says(f"-chdir={root} apply -auto-approve {option}", WAITS, code=1)

    def assert_moves_each_environment(self):
        for name in "dev", "prod":
            self.says(f"plan -environment={name} -generate-moves-out=moves.tf ./...", "the proposed moves", code=1)
            self.pravoc("fmt", "-check", "new/moves.tf", "old/moves.tf")
            self.says(f"apply -strict -auto-approve -environment={name} ./...", "1 imported", "1 forgotten")
            if name == "dev":
                self.assert_waits("-environment=prod")
                self.remove("old/moves.tf")
                self.remove("new/moves.tf")
        self.says("plan ./...", "4 unchanged")

    def test_an_environment_adds_its_own_ids(self):
        self.start_move("workspace = environment")
        self.pravoc("plan", "-environment=dev", "-generate-moves-out=moves.tf", "./...", code=1)
        self.assertIn(WAITS, self.peer_plan("prod", code=1).stderr.replace("\n", " "))
        self.assertIn("1 to import, 0 to add", self.peer_plan("dev").stdout)
        self.write({path: self.read(path).replace('["prod"]', "[]") for path in ("old/moves.tf", "new/moves.tf")})
        said = self.says("apply -auto-approve -environment=prod ./...", "[import-missing]", code=1)
        line = re.search(r'terraform.workspace == "prod" .*', said)[0]
        self.write("new/moves.tf", self.read("new/moves.tf").replace("    []\n", f"    {line}\n    []\n"))
        self.says("apply -strict -auto-approve ./...", "Imports: 2. To forget: 2.", "Deployment complete")

    def test_the_environments_of_a_pattern_wait_if_they_have_the_objects(self):
        self.start_move("workspace = environment")
        old, new = self.read("new/main.tf"), self.read("old/main.tf")
        self.write({"old/main.tf": old, "new/main.tf": new, "pravoc.hcl": block(
            'roots "*"', 'environments = ["dev", "pr-*"]', "workspace = environment",
            'backend = { path = "dev.tfstate" }', 'variables = { stage = "x-${environment}" }')})
        self.apply("-environment=pr-7", "./...")
        self.write({"old/main.tf": new, "new/main.tf": old})
        self.pravoc("plan", "-generate-moves-out=moves.tf", "./...", code=1)
        self.assert_waits("-environment=pr-7")
        self.says("apply -auto-approve -environment=pr-8 ./...", "1 added")

    def test_the_environments_of_a_pattern_cannot_be_listed(self):
        self.start_move('variables = { stage = "x-${environment}" }')
        self.write("pravoc.hcl", block('roots "*"', 'environments = ["dev", "prod", "pr-*"]',
                                       'variables = { stage = "x-${environment}" }',
                                       'backend = { path = "${environment}.tfstate" }'))
        self.pravoc("plan", "-generate-moves-out=moves.tf", "./...", code=1)
        self.assert_waits("-environment=pr-7")
        self.says("apply -strict -auto-approve ./...", "Imports: 2. To forget: 2.")

    def test_a_destroy_waits_for_the_move(self):
        self.start_move("workspace = environment")
        self.pravoc("plan", "-environment=dev", "-generate-moves-out=moves.tf", "./...", code=1)
        for name in "dev", "prod":
            self.says(f"destroy -auto-approve -environment={name} ./...", "has not imported it yet", code=1)
        self.says("-chdir=old destroy -auto-approve -environment=prod", "does not allow that", code=1)
        self.apply("-environment=dev", "./...")
        self.says("destroy -auto-approve -environment=dev ./...", "1 destroyed")
        self.says("destroy -auto-approve -environment=prod -allow-destroy=vault_policy.a ./...", "1 forgotten")

    def test_init_selects_the_environment(self):
        base = block("terraform", 'backend "local" {}')
        self.write({"old/main.tf": base + POLICY, "new/main.tf": base})
        self.start("old", "new")
        for root in "old", "new":
            self.pravoc("init", "-reconfigure", "-backend-config=path=dev.tfstate", cwd=root)
            self.apply(cwd=root)
        self.write({"old/main.tf": base, "new/main.tf": base + POLICY})
        command = "plan -generate-moves-out=moves.tf ./..."
        self.says(command, "to every environment", "no file was written", code=1)
        self.write("pravoc.hcl", block('roots "*"', 'backend = { path = "dev.tfstate" }'))
        self.says(command, "has the proposed moves", code=1)

    def test_one_instance_moves_and_the_old_root_is_applied_alone(self):
        mounts = block('resource "vault_mount" "a"', "for_each = toset([%s])", "path = each.key", 'type = "kv"')
        self.write({"old/main.tf": mounts % '"one", "two"', "new/main.tf": ""})
        server = self.start("old", "new")
        self.apply("./...")
        server.call("POST", "two/mark", {"a": 1})
        self.write({"old/main.tf": mounts % '"one"', "new/main.tf": mounts % '"two"'})
        offered(self.says("plan -generate-moves-out=moves.tf ./...", code=1), "moved { from = {} to = {} }")
        copy = shutil.copytree(self.path / "old", self.home / "peer", ignore=shutil.ignore_patterns(".terraform"))
        self.terraform("init", cwd=copy)
        said = self.terraform("plan", "-no-color", cwd=copy).stdout
        self.assertIn("will no longer be managed", said)
        self.assertIn(" 0 to destroy", said)
        self.says("-chdir=new apply -auto-approve", "1 imported")
        self.says("-chdir=old apply -auto-approve", "0 destroyed", "1 removed from the state")
        self.assertEqual(server.call("GET", "two/mark")["data"], {"a": 1})

    def test_an_instance_that_does_not_move_is_destroyed(self):
        policies = block('resource "vault_policy" "a"', "for_each = toset([%s])", "name = each.key", 'policy = "#"')
        self.write({"old/main.tf": policies % '"one", "two"', "new/main.tf": ""})
        server = self.start("old", "new")
        self.apply("./...")
        self.write({"old/main.tf": "", "new/main.tf": policies % '"two"'})
        self.pravoc("plan", "-generate-moves-out=moves.tf", "./...", code=1)
        self.says("apply -auto-approve ./...", "1 imported", "1 destroyed, 1 forgotten")
        self.assertEqual({"one", "two"} & {*server.call("GET", "sys/policy")["policies"]}, {"two"})

    def test_the_new_root_is_in_another_workspace(self):
        mount = MOUNT.replace("ledger", "x-${terraform.workspace}")
        self.write({"old/main.tf": mount, "new/main.tf": ""})
        self.start("old", "new")
        self.pravoc("workspace", "new", "prod", cwd="old")
        self.apply(cwd="old")
        self.write({"old/main.tf": "", "new/main.tf": mount})
        self.says("apply -auto-approve ./...", "[move-missing]", "Select the same one in both", code=1)
        self.pravoc("workspace", "new", "prod", cwd="new")
        self.says("plan -generate-moves-out=moves.tf ./...", "has the proposed moves", code=1)

    def test_a_secret_that_was_set_by_hand_does_not_move(self):
        secret = block('resource "vault_generic_secret" "a"', 'path = "secret/a"', "disable_read = true",
                       "data_json = jsonencode({ key = 0 })")
        self.write({"old/main.tf": secret, "new/main.tf": ""})
        self.start("old", "new")
        self.apply("./...")
        self.write({"old/main.tf": "", "new/main.tf": secret})
        self.says("plan -generate-moves-out=moves.tf ./...", "leave it in this root", "no file was written", code=1)

    def test_nothing_is_proposed_from_half_a_plan(self):
        self.write({"old/main.tf": POLICY, "new/main.tf": ""})
        self.start("old", "new")
        self.apply("./...")
        self.write({"old/main.tf": "",
                    "new/main.tf": POLICY + block('data "vault_generic_secret" "a"', 'path = "secret/none"')})
        self.says("plan -generate-moves-out=moves.tf ./...", "has ended early", "no file was written", code=1)

    def test_workspaces_that_are_not_declared(self):
        policy = POLICY.replace("reader", "x-${terraform.workspace}")
        self.write({"old/main.tf": policy, "new/main.tf": ""})
        self.start("old", "new")
        for root in "old", "new":
            self.apply(cwd=root)
            self.pravoc("workspace", "new", "prod", cwd=root)
            self.apply(cwd=root)
        self.environment["TF_WORKSPACE"] = "default"
        self.write({"old/main.tf": "", "new/main.tf": policy})
        self.says("plan -generate-moves-out=moves.tf ./...", "has the proposed moves", code=1)
        self.assertIn('terraform.workspace == "default" ? ["x-default"]', self.read("new/moves.tf"))
        self.says("apply -auto-approve ./...", "1 imported", "1 forgotten")
        self.environment["TF_WORKSPACE"] = "prod"
        self.assert_waits()

    def peer_plan(self, name, **options):
        copy = shutil.copytree(self.path / "new", self.home / name, ignore=shutil.ignore_patterns(".terraform"))
        self.terraform("init", cwd=copy)
        self.terraform("workspace", "select", name, cwd=copy)
        return self.terraform("plan", "-no-color", f"-var=stage=x-{name}", cwd=copy, **options)

    def test_a_variable_keeps_an_import_from_other_environments(self):
        self.start_move('variables = { shared = "dev", stage = "x-${environment}" }')
        self.assert_moves_each_environment()

    def test_a_workspace_does_too(self):
        self.start_move("workspace = environment")
        self.assert_moves_each_environment()

    def test_one_file_moves_all_environments(self):
        self.start_move("workspace = environment")
        offered(self.says("plan -generate-moves-out=moves.tf ./...", "are for dev, prod.", code=1),
                "import { for_each = (")
        self.pravoc("fmt", "-check", "new/moves.tf", "old/moves.tf")
        self.assertIn("1 to import, 0 to add", self.peer_plan("prod").stdout)
        self.says("apply -auto-approve -environment=prod new", "1 imported, 0 added")
        self.apply("-strict", "./...")
        self.says("plan ./...", "4 unchanged")

    def test_nothing_is_proposed_while_a_generated_value_moves_along(self):
        self.environment["PRAVO_OWN_PROVIDERS"] = "random"
        text = block('resource "random_id" "suffix"', "byte_length = 4") + POLICY.replace(
            "narrow", "${random_id.suffix.hex}")
        self.write({"old/main.tf": text, "new/main.tf": ""})
        self.start("old", "new")
        self.apply("./...")
        self.write({"old/main.tf": "", "new/main.tf": text.replace("suffix", "renamed")})
        command = "plan -generate-moves-out=moves.tf ./..."
        self.says(command, "brings back the value of `random_id.suffix`", "no file was written", code=1)
        self.says(command + " -allow-destroy=random_id.suffix", "has the proposed moves", code=1)

    def test_an_import_would_overwrite_a_write_only_value(self):
        secret = block('resource "vault_kv_secret_v2" "a"', 'mount = "secret"', 'name = "a"',
                       "data_json_wo = jsonencode({ key = 1 })", "data_json_wo_version = 1")
        self.write({"old/main.tf": secret, "new/main.tf": ""})
        self.start("old", "new")
        self.apply("./...")
        self.write({"old/main.tf": "", "new/main.tf": secret})
        self.says("plan -generate-moves-out=moves.tf ./...", "overwrite the write-only value", "no file was", code=1)
        self.write({"old/main.tf": block("removed", "from = vault_kv_secret_v2.a", "lifecycle { destroy = false }"),
                    "new/main.tf": secret + block("import", "to = vault_kv_secret_v2.a", 'id = "secret/data/a"')})
        self.says("plan ./...", "and overwrites its `data_json_wo` [import-missing]", code=1)
        self.pravoc("plan", "-allow-destroy=vault_kv_secret_v2.a", "./...")

    def test_no_import_is_written_for_all_environments(self):
        self.start_move('variables = { shared = "dev" }')
        self.says("plan -environment=dev -generate-moves-out=moves.tf ./...", "to every environment",
                  "no file was written", code=1)

    def test_a_mount_contains_the_secret_of_another_root(self):
        self.start("store", "app")
        secret = block('resource "vault_kv_secret" "a"', 'path = "${local.up}/settings"',
                       "data_json = jsonencode({ a = 1 })", "%s")
        self.write({"store/main.tf": MOUNT + output("vault_mount.a.path"), "app/main.tf": reads("store") + secret % ""})
        self.apply("./...")
        self.pravoc("plan", "-strict", "./...")
        self.write("store/main.tf", MOUNT.replace("type", "seal_wrap = true\ntype") + output("vault_mount.a.path"))
        for line, code in ("", "destroy-still-used"), ("lifecycle { prevent_destroy = true }", "protected-destroy"):
            self.write("app/main.tf", reads("store") + secret % line)
            self.says("plan -strict ./...", "`vault_kv_secret.a` of the root `app`", f"[{code}]", code=1)

    def test_a_replacement_with_another_document_overwrites_its_object(self):
        server = self.start(".")
        for rule in "# one", "# two":
            self.write(data("release", f'input = "{rule}"') + block(
                'resource "vault_generic_endpoint" "a"', 'path = "sys/policies/acl/kept"', "disable_read = true",
                f'data_json = jsonencode({{ policy = "{rule}" }})',
                block("lifecycle", "create_before_destroy = true", "replace_triggered_by = [terraform_data.release]")))
            said = self.says("apply -auto-approve")
        self.assertIn("[replaced-in-place]", said)
        self.assertEqual(server.call("GET", "sys/policies/acl/kept")["data"]["policy"], "# two")

    def test_two_resources_manage_their_own_policies_of_a_group(self):
        def policies(name, *names):
            return block(f'resource "vault_identity_group_policies" "{name}"', "group_id = vault_identity_group.g.id",
                         "exclusive = false", f"policies = {list(names)}".replace("'", '"'))

        self.start(".")
        kept = block('resource "vault_identity_group" "g"', 'name = "g"', "external_policies = true") + policies(
            "a", "one")
        self.write(kept + policies("b", "two") + policies("c"))
        self.apply()
        self.write(kept)
        # An empty list proves nothing, since an import may leave it empty.
        refusal = self.says("apply -strict -auto-approve", "destroys `vault_identity_group_policies.c`, which", code=1)
        self.assertNotIn("destroys `vault_identity_group_policies.b`", refusal)
        self.write(kept + block("removed", "from = vault_identity_group_policies.c", "lifecycle { destroy = false }"))
        self.says("apply -strict -auto-approve", "1 destroyed")

    def test_two_roots_overwrite_one_policy(self):
        self.start("a", "b")
        self.write({"a/main.tf": POLICY, "b/main.tf": POLICY.replace("narrow", "wide")})
        for root in "ab":
            self.apply(cwd=root)
        self.says("plan -strict ./...", "`vault_policy.a` of the root `b` are one object", "[managed-twice]")
        self.says("drift ./...", "of the root `b` are one object", code=2)
        self.write("b/main.tf", POLICY.replace("reader", "writer"))
        self.assertNotIn("managed-twice", self.says("plan ./..."))

    def test_another_object_of_the_same_name_is_not_destroyed(self):
        server = self.start(".")
        self.write(MOUNT)
        self.apply()
        self.write("")
        self.approve()
        server.call("DELETE", "sys/mounts/ledger")
        server.call("POST", "sys/mounts/ledger", {"type": "kv"})
        self.says("apply changes", "differs from the approved one in `accessor`", code=1)

    def test_a_saved_plan_is_for_one_server(self):
        planned, other = self.start("."), self.enterContext(servers.Vault())
        self.write(MOUNT)
        self.apply()
        other.call("POST", "sys/mounts/ledger", {"type": "kv"})
        self.pravoc("plan", "-replace=vault_mount.a", "-out=saved")
        self.pravoc("apply", "saved", **other.variables())  # the provider block has the address
        self.write({"provider.tf": "", "main.tf": ""})
        for options in ((), ("-destroy",)):
            self.pravoc("plan", "-out=saved", *options, **planned.variables())
            self.refused("plan-of-other-server", "apply", "saved", **other.variables())
        self.assertIn("ledger/", other.call("GET", "sys/mounts"))
        token = planned.call("POST", "auth/token/create", {})["auth"]["client_token"]
        self.pravoc("apply", "saved", **planned.variables() | {"VAULT_TOKEN": token})

    def test_an_address_from_a_file(self):
        planned, other = self.start("."), self.enterContext(servers.Vault())
        self.write({"main.tf": MOUNT, "address": f"http://{planned.address}",
                    "provider.tf": block('provider "vault"', 'address = file("address")',
                                         f'token = "{planned.token}"')})
        self.pravoc("plan", "-out=saved")
        self.approve()
        self.write("address", f"http://{other.address}")
        for plan in ("saved", "changes"):
            self.says(f"apply {plan}", ".address`", code=1)
        self.assertNotIn("ledger/", other.call("GET", "sys/mounts"))
        self.write("address", f"http://{planned.address}")
        self.deploy()

    def test_a_name_or_a_server_changes_after_the_approval(self):
        server = self.start("app")
        self.write("app/main.tf", POLICY)
        self.approve()
        self.says("apply changes", "`$VAULT_NAMESPACE` differs", code=1, VAULT_NAMESPACE="other")
        server.call("PUT", "sys/policies/acl/reader", {"policy": "# theirs"})
        self.says("apply changes", "a pre-flight finding that nobody has reviewed", code=1)
        server.call("DELETE", "sys/policies/acl/reader")
        self.deploy(VAULT_TOKEN="of another job")

    def test_an_equal_name_on_another_server(self):
        self.start("dev")
        self.start("prod")
        self.write({"dev/main.tf": POLICY, "prod/main.tf": POLICY})
        self.apply("-strict", "./...")
        self.write("dev/main.tf", "")
        self.says("apply -auto-approve -strict ./...", "1 destroyed")

    def test_a_name_that_an_earlier_root_frees(self):
        self.start("old", "new")
        self.write({"old/main.tf": MOUNT + output(1), "new/main.tf": reads("old")})
        self.apply("./...")
        self.write({"old/main.tf": output(1), "new/more.tf": MOUNT})
        self.says("plan -out=changes ./...", "[move-missing]", "`allow_destroy`", code=1)
        for form in ("-json", "-summary"):
            self.says(f"show {form} changes", "[move-missing]")
        self.write("old/pravoc.hcl", block("plan", 'allow_destroy = ["vault_mount.a"]'))
        self.says("apply -auto-approve -strict ./...", "new: Applied: 1 added")

    def test_a_mount_that_an_earlier_root_creates(self):
        def secret(path):
            return reads("relay") + block('resource "vault_kv_secret" "a"', f'path = "{path}/a"',
                                          'data_json = "{\\"a\\":1}"')

        self.start("store", "app")
        self.write({"store/main.tf": MOUNT + output("vault_mount.a.path"), "app/main.tf": secret("legder"),
                    "relay/main.tf": reads("store") + output("local.up")})
        self.says("plan -strict ./...", "[does-not-exist]", code=1)
        self.write("app/main.tf", secret("${local.up}"))
        self.says("apply -auto-approve -strict ./...", "app: Applied: 1 added")

    def test_drift_does_not_open_what_only_a_write_only_argument_needs(self):
        server = self.start(".")
        server.call("POST", "secret/data/source", {"data": {"password": "hunter2-hunter2"}})
        self.write(block('ephemeral "vault_kv_secret_v2" "a"', 'mount = "secret"', 'name = "source"') + block(
            'resource "vault_kv_secret_v2" "a"', 'mount = "secret"', 'name = "copy"', "data_json_wo_version = 1",
            "data_json_wo = ephemeral.vault_kv_secret_v2.a.data_json"))
        self.apply()
        server.call("DELETE", "secret/metadata/source")
        self.pravoc("plan", code=1)
        self.says("drift", "drift in 0 of 1")

    def test_drift_that_a_failed_apply_has_stored(self):
        server = self.start(".")
        self.write(POLICY.replace("}", "depends_on = [terraform_data.a]\n}") +
                   data("a", "triggers_replace = uuid()", runs("test ! -e broken")))
        for ending in ("-refresh-only", "-refresh"):
            self.apply()
            server.call("PUT", "sys/policies/acl/reader", {"policy": "# wide"})
            self.write("broken", "")
            for _ in range(2):
                self.apply(code=1)
                self.says("drift", "changed vault_policy.a: policy", code=2)
            self.remove("broken")
            self.apply(ending)
            self.pravoc("drift")


class WithFiles(Roots):
    providers = ("archive", "local")

    def test_a_saved_plan_verifies_its_archive(self):
        self.write({"code/handler": "one", "main.tf": 'variable "memory" { default = 1 }\n' + block(
            'data "archive_file" "a"', 'type = "zip"', 'source_dir = "code"', 'output_path = "a.zip"') + data(
            "a", "triggers_replace = [data.archive_file.a.output_path, data.archive_file.a.output_md5]",
            "input = var.memory")})
        self.pravoc("init")
        self.pravoc("plan", "-out=saved")
        archive = (self.path / "a.zip").rename(self.path / "kept")
        self.assertIn("it is missing", self.refused("file-changed-after-plan", "apply", "saved").stderr)
        self.write("a.zip", "an older one")
        self.refused("file-changed-after-plan", "apply", "saved")
        archive.rename(self.path / "a.zip")
        self.says("apply saved", "1 added")
        self.pravoc("plan", "-out=saved", "-var=memory=2")
        self.remove("a.zip")
        self.says("apply saved", "1 changed")

    def test_a_change_set_with_generated_files(self):
        self.write({"code/handler": "one", "main.tf": block(
            'data "archive_file" "a"', 'type = "zip"', 'source_dir = "code"', 'output_path = "a.zip"') + block(
            'resource "local_file" "a"', 'filename = "f"', "source = data.archive_file.a.output_path") + data(
            "a", "depends_on = [local_file.a]", runs("test -e ready"))})
        self.pravoc("init")
        self.approve()
        self.write("code/handler", "two")
        self.says("apply changes", "`data.archive_file.a` has other contents", code=1)
        self.write("code/handler", "one")
        self.assertEqual(self.deploy(code=1), {".": "failed"})
        (self.path / "f").rename(self.path / "ready")
        self.assertEqual(self.deploy(), {".": "applied"})

    def test_a_data_source_behind_an_unknown_value(self):
        self.write("main.tf", data("first"))
        self.pravoc("init")
        self.apply()
        self.write({"used": "1", "unused": "1", "main.tf": data("first") + "".join(
            block(f'data "local_file" "{name}"', f'filename = "{name}"') for name in ("used", "unused")) + data("a") +
            data("b", 'input = "${terraform_data.a.id} ${data.local_file.used.content} ${local.name}"') +
            block("locals", "name = data.local_file.unused.filename")})
        self.pravoc("init")
        self.approve()
        self.write({"used": "2", "unused": "2"})
        self.assertEqual(self.deploy(), {".": "applied"})
        self.assertRegex(self.instances("b")[0]["attributes"]["input"]["value"], " 1 unused$")

    def test_a_deletion_that_a_failed_apply_has_stored(self):
        self.write(data("a", "triggers_replace = uuid()", runs("test ! -e broken")) +
                   block('resource "local_file" "a"', 'filename = "f"', "content = terraform_data.a.id"))
        self.pravoc("init")
        self.apply()
        (self.path / "f").rename(self.path / "broken")
        self.apply(code=1)
        self.says("drift", "deleted local_file.a", code=2)

    def test_a_generated_file_on_a_new_runner(self):
        self.write("one/main.tf", block("terraform", block('backend "local"', 'path = "../shared.tfstate"')) +
                   block('resource "local_file" "a"', 'filename = "inventory"', 'content = "a"'))
        self.pravoc("init", cwd="one")
        shutil.copytree(self.path / "one", self.path / "two", symlinks=True)
        self.apply(cwd="one")
        self.says("drift", "which are no drift: 1", cwd="two")
        self.says("drift -all", "a local file that a new checkout lacks", cwd="two")
        self.write("one/inventory", "edited")
        self.says("drift", "local_file.a", cwd="one", code=2)


if __name__ == "__main__":
    unittest.main()
