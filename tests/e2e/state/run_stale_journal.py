#!/usr/bin/env python3
# ctest-labels: terraform
"""A journal that is older than the state brings in no object that the plan then destroys."""
import json
import unittest

from harness import PRAVOC, ProjectCase

MAIN = """
resource "local_file" "%s" {
  filename = "settings.conf"
  content  = "%s"
}
"""
# Its provisioner kills pravoc, so that only the journal has the file.
KILLER = """
resource "terraform_data" "killer" {
  input = local_file.settings.id
  provisioner "local-exec" { command = "kill -9 $(cat pid)" }
}
"""


def kill_apply(project):
    """Undoes the checkpoint before the provisioner, as if the kill had come just before it."""
    state, journal = project.path / "terraform.tfstate", project.path / "terraform.tfstate.journal"
    before = state.read_text()
    project.run("-c", 'echo $$ >pid; exec "$0" apply -auto-approve', PRAVOC, program="sh", code=-9)
    state.write_text(before)
    journal.write_text("".join(line for line in journal.read_text().splitlines(True) if '{"state":' not in line))


class StaleJournal(ProjectCase):
    providers = ("local",)

    def setUp(self):
        super().setUp()
        self.write({"main.tf": MAIN % ("settings", "live"), "first.tf": 'resource "terraform_data" "first" {}'})
        self.terraform("init")
        self.apply("-target=terraform_data.first")
        self.write({"killer.tf": KILLER})
        kill_apply(self.project)
        self.assertEqual(self.instances("settings"), [])
        self.remove("killer.tf")
        self.terraform("apply", "-auto-approve")

    def test_renamed(self):
        self.terraform("state", "mv", "local_file.settings", "local_file.renamed")
        self.write(MAIN % ("renamed", "live"))
        result = self.apply()
        self.assertIn("0 added, 0 changed, 0 destroyed", result.stdout)
        self.assertNotIn("possibly-created", result.stderr)
        self.assertEqual(self.read("settings.conf"), "live")

    def test_given_a_key(self):
        self.write((MAIN % ("settings", "live")).replace("{", "{\n  count = 1"))
        self.terraform("apply", "-auto-approve")
        self.assertIn("0 added, 0 changed, 0 destroyed", self.apply().stdout)
        self.assertEqual(self.read("settings.conf"), "live")

    def test_given_a_key_and_another_id(self):
        self.write((MAIN % ("settings", "edited")).replace("{", "{\n  count = 1"))
        self.terraform("apply", "-auto-approve")
        result = self.apply()
        self.assertIn("0 added, 0 changed, 0 destroyed", result.stdout)
        # The provider reads the recorded object as gone.
        self.assertNotIn("possibly-created", result.stderr)
        self.assertEqual(self.read("settings.conf"), "edited")

    def test_renamed_and_given_another_id(self):
        self.terraform("state", "mv", "local_file.settings", "local_file.renamed")
        self.write(MAIN % ("renamed", "edited"))
        self.terraform("apply", "-auto-approve")
        result = self.apply()
        self.assertIn("0 added, 0 changed, 0 destroyed", result.stdout)
        self.assertIn("possibly-created", result.stderr)
        self.assertEqual(self.read("settings.conf"), "edited")


class GeneratedSecret(ProjectCase):
    providers = ("random",)

    def test_outlasts_an_apply_without_its_block(self):
        secret = 'resource "random_password" "p" { length = 12 }'
        self.write({"main.tf": 'resource "terraform_data" "first" {}', "secret.tf": secret})
        self.pravoc("init")
        self.apply("-target=terraform_data.first")
        self.write({"killer.tf": KILLER.replace("local_file.settings.id", "random_password.p.id")})
        kill_apply(self.project)
        journal = self.read("terraform.tfstate.journal")
        self.remove("killer.tf")
        self.remove("secret.tf")
        self.write({"terraform.tfstate": json.dumps(self.state() | {"serial": 100})})
        self.assertIn("`random_password.p` may exist", self.apply().stderr)
        self.write({"secret.tf": secret})
        self.assertIn("1 imported, 0 added", self.apply().stdout)
        self.assertIn(self.instances("p")[0]["attributes"]["bcrypt_hash"], journal)
        self.assertNotIn("random_password.p", self.pravoc("plan").stderr)


class ExistingInstances(ProjectCase):
    providers = ("local",)

    def test_do_not_keep_a_new_one_from_being_recovered(self):
        files = 'resource "local_file" "f" {\n for_each = toset(%s)\n filename = each.key\n content = each.key\n}'
        self.write(files % '["a", "b"]')
        self.pravoc("init")
        self.apply()
        self.write({"main.tf": files % '["a", "b", "c"]', "killer.tf": KILLER.replace("settings", 'f["c"]')})
        kill_apply(self.project)
        self.remove("killer.tf")
        self.write({"terraform.tfstate": json.dumps(self.state() | {"serial": 100})})
        result = self.apply()
        self.assertIn("[create-recovered]", result.stderr)
        self.assertIn("1 imported, 0 added, 0 changed, 0 destroyed", result.stdout)


if __name__ == "__main__":
    unittest.main()
