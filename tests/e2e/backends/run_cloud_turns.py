#!/usr/bin/env python3
# ctest-labels: soak
"""Terraform and OpenTofu take turns with pravoc on `gcs` and `azurerm`. This also validates the mocks."""
import base64
import json
import re
import unittest

from backend_records import without_unset
from cloud_project import APPLY, PRAVOC, CloudTest
import mock_entra
import mock_google_identity
import peers

TERRAFORM, TOFU = peers.program("terraform-1.15"), peers.program("tofu")


class Turns:
    @classmethod
    def setUpClass(cls):
        cls.addClassCleanup(cls.fixture.__enter__().__exit__)

    def test_either_continues_after_the_other(self):
        for first, second in [(TERRAFORM, PRAVOC), (PRAVOC, TERRAFORM), (TOFU, PRAVOC), (PRAVOC, TOFU)]:
            project = self.root(**self.extra).apply("one", first)
            if second == TOFU:  # it cannot read a record with Terraform's further arguments
                project.run("init", "-reconfigure", program=TOFU)
            project.run("plan", "-detailed-exitcode", "-var=value=one", program=second)
            project.run(*APPLY, "-var=value=two", program=second)
            self.assertEqual(self.value(), "two")

    def test_same_record(self):
        records = []
        for program in (TERRAFORM, PRAVOC):
            project = self.root(**self.extra)
            project.run("init", program=program)
            records.append(json.loads((project.path / ".terraform/terraform.tfstate").read_text())["backend"])
        self.assertEqual(*map(without_unset, records))

    def test_workspaces(self):
        project = self.root().apply()
        project.run("workspace", "new", "theirs", program=TERRAFORM)
        project.run("workspace", "new", "ours")
        project.run("workspace", "select", "default")
        for program in (TERRAFORM, PRAVOC):
            listed = project.run("workspace", "list", program=program)
            self.assertEqual(listed.output.split(), ["*", "default", "ours", "theirs"])
        project.run("workspace", "delete", "theirs")
        self.assertIsNone(self.fixture.stored(self.state, "theirs"))

    def test_locks(self):
        for holder, other in [(TERRAFORM, PRAVOC), (PRAVOC, TERRAFORM)]:
            holding, project = self.root().apply(), self.root().apply()
            with holding.paused_apply(holder) as process:
                lock = re.search(r"\b([0-9a-f]{8}-[0-9a-f-]{27}|\d{16})\b", project.fail("plan", program=other)).group()
                process.kill()
            process.communicate()
            project.run("force-unlock", "-force", lock, program=other)
            project.run("plan", program=other)

    def test_terraform_obtains_the_same_grants(self):
        for name, (settings, variables, grants) in self.fixture.ways().items():
            with self.subTest(name):
                self.fixture.grants.clear()
                self.root(variables, **settings).run("init", program=TERRAFORM)
                self.assertEqual(set(self.fixture.grants), set(grants))


class Gcs(Turns, CloudTest):
    fixture = mock_google_identity.Fixture()
    extra = {"impersonate_service_account_delegates": ["unused"]}

    def test_supplied_key(self):
        project = self.root(encryption_key=base64.b64encode(b"k" * 32).decode()).apply()
        project.run(*APPLY, "-var=value=second", program=TERRAFORM)
        self.assertIn("second", project.run("output", "value").output)


class Azurerm(Turns, CloudTest):
    fixture = mock_entra.Fixture()
    extra = {"snapshot": True, "use_oidc": False}

    def test_terraform_fetches_the_key_in_each_cloud(self):
        for name in mock_entra.CLOUDS:
            self.fixture.grants.clear()
            self.root(mock_entra.APPLICATION, client_secret=self.fixture.secret, environment=name,
                      resource_group_name="group").run("init", program=TERRAFORM)
            self.assertEqual(set(self.fixture.grants), {"secret", "key"})


if __name__ == "__main__":
    unittest.main()
