#!/usr/bin/env python3
# ctest-labels: core terraform
"""The `cloud` block and the `remote` backend, on a mock that Terraform and OpenTofu accept."""
import json

from advice import follow
from cloud_project import APPLY, CloudTest, lose_reply, main
from guarded_project import GuardedProject
from harness import block, needs, peers
from mock_hosted import HOST, TOKEN, Fixture, refusal, reply, variable
from working_directory import encryption

MODULE = """
variable "replicas" { default = 1 }
variable "note" { default = "none" }
resource "terraform_data" "database" {
  count = var.replicas
  input = var.note
  provisioner "local-exec" { command = "echo ${count.index} >>created" }
}
output "login" {
  value     = { user = "app" }
  sensitive = true
}
"""
NAMED = {"name.tf": 'output "workspace" { value = terraform.workspace }\n'}
REMOTE, SHOP = 'backend "remote"', 'name = "shop"'


def backend(selection=SHOP, kind="cloud"):
    return {"backend.tf": block("terraform", block(kind, f'hostname = "{HOST}"', 'organization = "acme"',
                                                   block("workspaces", selection)))}


def ends_with(text):
    return lambda request: request.path.endswith(text)


def is_upload(request):
    return request.method == "PUT"


class Hosted(CloudTest):
    def setUp(self):
        super().setUp()
        self.fixture.workspaces.clear()
        self.shop = self.fixture.add("shop")

    def checkout(self, files=None, **variables):
        plain = self.new_project()
        files = {"main.tf": MODULE} | (backend() if files is None else files)
        project = GuardedProject(plain.path, files, environment={
            **plain.environment, **self.fixture.gateway.variables(), "TF_TOKEN_tfe_example_test": TOKEN + "ci",
            "TF_INPUT": "0", "PRAVO_OUTAGE_TIMEOUT": "2s"} | {name: text for name, text in variables.items() if text})
        project.secrets = self.fixture.secrets
        return project

    def deployed(self, files=None, **variables):
        project = self.checkout(files, **variables)
        project.run("init")
        project.apply("-var=replicas=3", TF_LOG="trace")
        project.remove("created")
        self.fixture.requests.clear()
        return project

    def assert_only_read(self, project):
        self.assertLessEqual({request.method for request in self.fixture.requests}, {"GET"})
        self.assertFalse((project.path / "created").exists())

    @needs("terraform-1.15", "tofu")
    def test_turns_and_the_value_of_terraform_workspace(self):
        for kind, selection, chosen, name in [
                ("cloud", SHOP, "", "shop"), ("cloud", 'tags = ["app"]', "shop", "shop"), ("cloud", "", "shop", "shop"),
                ("cloud", 'tags = { app = "x" }', "shop", "shop"), (REMOTE, SHOP, "", "default"),
                (REMOTE, 'prefix = "sh"', "op", "op")]:
            for peer in ["terraform-1.15"] + ["tofu"] * ("{" not in selection):
                with self.subTest(kind=kind, selection=selection, peer=peer):
                    self.shop.versions, self.shop.tags = [], {"app": "x"}
                    files, program = backend(selection, kind) | NAMED, peers.program(peer)
                    ours = self.deployed(files, TF_WORKSPACE=chosen, PRAVO_DIALECT="opentofu" * (peer == "tofu"))
                    self.assertEqual(self.shop.outputs["workspace"]["value"], name)
                    uploaded = self.shop.outputs
                    ours.run("plan", "-detailed-exitcode", "-var=replicas=3", program=program)
                    theirs = self.checkout(files, TF_WORKSPACE=chosen)
                    theirs.run("init", program=program)
                    theirs.apply(program=program)
                    theirs.run("plan", "-detailed-exitcode")
                    self.assertEqual(self.shop.outputs, uploaded)
                    self.assertIsNone(self.shop.holder)

    def test_only_local_execution_runs_locally(self):
        project = self.deployed(TF_FORCE_LOCAL_BACKEND="1")
        project.run("plan", "-out=saved", "-var=replicas=4")
        self.fixture.requests.clear()
        for self.shop.mode in ("remote", "agent", "future"):
            for command in ("apply -auto-approve", "apply saved", "destroy -auto-approve", "plan", "plan -lock=false",
                            "refresh", "state rm terraform_data.database", "import terraform_data.database[0] x"):
                project.says(command, "[remote-execution]", code=1)
            for command in ("init", "state pull", "show"):
                project.run(*command.split())
            project.says("state list", "database[2]")
            self.assertEqual(project.json("output", "-json", "login"), {"user": "app"})
        self.assert_only_read(project)

    @needs("terraform-1.15", "tofu")
    def test_compare_has_the_hosted_variables(self):
        note = 'a "${b}"\n%{c} $${d}'
        for files in (backend(), backend(kind=REMOTE)):
            self.shop.mode, self.shop.versions = "local", []
            project = self.deployed(files, TF_VAR_note=note)
            del project.environment["TF_VAR_note"]
            project.write("terraform.tfvars", "replicas = 9\n")
            self.shop.mode = "remote"
            for peer in ("terraform-1.15", "tofu"):
                self.shop.variables = [variable("replicas", "1 + 2", hcl=True), variable("unused", None),
                                       variable("AWS_REGION", "x", "env"), variable("note", note)]
                command = f"compare -with={peers.program(peer)}"
                project.says(command, "both plan no action", "destroy objects: AWS_REGION, note, replicas")
                self.shop.variables[-1] = variable("note", None)
                project.says(command, "`note` is a sensitive variable", "[hosted-variables]", code=1)
                project.says(command, "both plan no action", TF_VAR_note=note)
            self.assert_only_read(project)

    def test_hidden_state_is_no_empty_state(self):
        project = self.deployed()
        self.shop.hides_state = True
        project.says("apply -auto-approve", "may not read its state", code=1)
        self.fixture.workspaces.clear()
        project.says("apply -auto-approve", "does not exist, or the token may not see it", code=1)
        self.assertFalse((project.path / "created").exists())

    def test_a_read_creates_no_workspace(self):
        self.deployed(backend() | NAMED)
        self.shop.mode = "remote"
        reader = self.checkout({"main.tf": 'variable "name" {}\n' + block(
            'data "terraform_remote_state" "it"', 'backend = "remote"',
            f'config = {{ hostname = "{HOST}", organization = "acme", workspaces = {{ name = var.name }} }}')
            + 'output "read" { value = data.terraform_remote_state.it.outputs.workspace }\n'})
        reader.says("plan -var=name=shop", 'read = "shop"')
        reader.says("plan -var=name=shpo", "`acme/shpo` does not exist", code=1)
        self.checkout().run("init")
        self.assert_only_read(reader)
        self.checkout(backend('name = "new"')).says("init", "created the workspace `acme/new`", "[hosted-workspace]")
        self.assertEqual(self.fixture.workspaces["new"].mode, "local")

    def test_an_encrypted_state_uploads_no_outputs(self):
        self.deployed(TF_ENCRYPTION=encryption())
        self.assertIn(b"encrypted_data", self.shop.versions[-1]["text"])
        self.assertEqual(self.shop.outputs, {})

    def test_a_token_in_the_block_is_in_no_saved_plan(self):
        text = backend()["backend.tf"].replace("organization", f'token = "{TOKEN}ci"\norganization')
        project = self.deployed({"backend.tf": text})
        project.run("plan", "-out=saved")
        self.assertNotIn(TOKEN, project.read("saved") + project.run("show", "-json", "saved").stdout)

    def test_apply_needs_the_lock(self):
        project = self.deployed()
        project.says("apply -auto-approve -lock=false -var=replicas=4", "`-lock=false`", code=1)
        project.run("plan", "-lock=false")
        self.shop.holder = "ci"  # another job with the same token
        project.says("state rm -lock=false terraform_data.database", "`-lock=false`", code=1)
        self.assert_only_read(project)
        project.says("apply -auto-approve", "[state-locked]", "id acme/shop", code=1)
        project.run("force-unlock", "-force", "acme/other", code=1)
        self.assertEqual(self.shop.holder, "ci")

    def test_another_workspace_than_the_named_one(self):
        project = self.deployed()
        project.says("plan", "names the workspace `shop`", code=1, TF_WORKSPACE="other")
        project.remove(".terraform/environment")
        project.says("plan", "pravoc init", code=1)
        project.run("init")
        project.run("plan")

    def test_workspaces(self):
        self.fixture.add("subnet-a")
        for files, prefix in ((backend('prefix = "net-"', REMOTE), "net-"), (backend('tags = ["app"]'), "")):
            project = self.checkout(files)
            project.says("init", "there are none")
            project.says("plan", "pravoc workspace select", code=1)
            for name in "abc":
                project.run("workspace", "new", name)
            project.apply()
            self.assertEqual(project.run("workspace", "list").stdout.split(), ["a", "b", "*", "c"])
            project.run(*APPLY, code=1, TF_WORKSPACE="shop")
            project.run("workspace", "select", "a")
            project.run("workspace", "delete", "b")
            project.says("workspace delete c", "[workspace-not-empty]", code=1)
            project.run("workspace", "delete", "-force", "c")
            self.assertEqual([name for name in "abc" if prefix + name in self.fixture.workspaces], ["a"])
        self.assertEqual(self.shop.versions, [])

    def test_failed_upload_keeps_the_lock(self):
        project = self.deployed()
        with self.intercepted(lambda request, serve: refusal(403, "no") if is_upload(request) else serve()):
            output = project.says("apply -auto-approve -var=replicas=4", code=1)
        self.assertEqual(self.shop.holder, "ci")
        follow(project, output, "accepts states again, run `pravoc force-unlock {}`", "-force")
        project.run("state", "push", "errored.tfstate")
        project.apply("-var=replicas=4")
        self.assertEqual(project.read("created"), "3\n")

    def test_unsteady_server(self):
        project = self.deployed()
        for number, (matches, fault) in enumerate([
                (ends_with("/lock"), lose_reply), (ends_with("/unlock"), lose_reply), (is_upload, lose_reply),
                (ends_with("/state-versions"), lose_reply), (ends_with("/lock"), lambda *_: refusal(429, "slow")),
                (ends_with("/unlock"), lambda *_: refusal(400, "the latest state version is still pending"))]):
            with self.once(matches, fault):
                project.apply(f"-var=note={number}")
            self.assertEqual((len(self.shop.versions), self.shop.holder), (number + 2, None))

    def test_upload_that_is_still_processed_is_awaited(self):
        project = self.deployed({})
        project.write(backend())
        with self.once(lambda request: self.shop.versions and request.path.endswith("/current-state-version"),
                       lambda *_: reply(404, {})):
            project.run("init", "-force-copy")
        project.run("plan", "-detailed-exitcode", "-var=replicas=3")

    def test_a_second_writer_is_told_from_a_new_version_id(self):
        self.shop.fresh_ids = True
        project = self.deployed()
        project.apply("-var=replicas=2")
        self.assertEqual((len(self.shop.state["resources"][0]["instances"]), self.shop.holder), (2, None))
        other = self.shop.versions[-1] | {"text": json.dumps(self.shop.state | {"outputs": {}}).encode()}

        def write_first(_, serve):
            self.shop.versions.append(other)
            return serve()

        with self.once(lambda _: (project.path / "created").exists(), write_first):
            project.says("apply -auto-approve -var=replicas=3", "[state-replaced]", code=1)
        self.assertIs(self.shop.versions[-1], other)

    def test_restoring_a_state_on_an_older_server(self):
        self.shop.inline_only = True
        project = self.deployed()
        project.write("old", json.dumps(self.shop.state))
        project.apply()
        project.run("state", "push", "old", code=1)
        project.run("state", "push", "-force", "old")
        self.assertEqual(len(self.shop.state["resources"][0]["instances"]), 3)

    def test_migration_to_another_backend(self):
        self.shop.variables = [variable("replicas", "31415"), variable("TOKEN", None, "env")]
        for files, name in (({}, "default"), (NAMED, "shop")):
            self.shop.mode, self.shop.versions = "local", []
            project = self.deployed(backend() | files)
            self.shop.mode = "remote"
            project.remove("backend.tf")
            output = project.says("init -migrate-state", "stay behind: `replicas`, `TOKEN` (environment) (sensitive)")
            self.assertNotIn("31415", output)
            self.assertEqual(project.run("workspace", "show").stdout.strip(), name)
            project.run("plan", "-detailed-exitcode", "-var=replicas=3")
            self.assertEqual((len(self.shop.versions), self.shop.holder), (1, None))

    def test_older_checkout_follows_a_migration(self):
        first, second = self.deployed(), self.checkout()
        second.run("init")
        for project in (first, second):
            project.write("backend.tf", block("terraform", block('backend "local"', f'path = "{first.path}/shared"')))
        first.run("init", "-migrate-state")
        first.apply("-var=replicas=4")
        self.shop.holder = "admin"
        second.says("init -migrate-state", "-lock=false", code=1)
        second.says("init -migrate-state -lock=false", "-reconfigure", code=1)
        second.run("init", "-reconfigure")
        second.run("plan", "-detailed-exitcode", "-var=replicas=4")

    def test_reconfigure_warns_of_another_workspace_name(self):
        for selection, name in ((SHOP, "default"), ('prefix = "sh"', "op")):
            self.shop.versions = []
            project = self.deployed(backend(selection, REMOTE) | NAMED)
            project.write(backend())
            project.says("init -reconfigure", f"changes from `{name}` to `shop`")

    def test_default_in_place_of_a_hosted_variable(self):
        project = self.deployed()
        self.shop.variables = [variable("replicas", "3")]
        project.says("plan", "[hosted-variables]", "default of `replicas`")
        self.assertNotIn("hosted-variables", project.says("plan -var=replicas=1", "2 to destroy"))

    def test_migration_can_be_repeated_after_a_failed_upload(self):
        project = self.deployed({})
        project.write(backend())
        with self.intercepted(lambda request, serve: refusal(403, "no") if is_upload(request) else serve()):
            project.says("init -migrate-state", "remove the lock on the server", code=1)
        self.shop.holder = None
        project.run("init", "-migrate-state")
        project.run("plan", "-detailed-exitcode", "-var=replicas=3")

    def test_migration_of_the_default_workspace_needs_a_name(self):
        project = self.deployed(NAMED)
        project.write(backend('tags = ["app"]'))
        project.says("init -migrate-state", "TF_WORKSPACE", code=1)
        project.says("init -migrate-state", "changes from `default` to `prod`", TF_WORKSPACE="prod")
        project.says("state list", "database[2]", TF_WORKSPACE="prod")


if __name__ == "__main__":
    main(Fixture())
