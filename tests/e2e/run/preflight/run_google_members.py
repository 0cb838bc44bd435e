#!/usr/bin/env python3
# ctest-labels: terraform
"""The create of a binding or a policy keeps a project's other members, with the real provider on a mock."""
import unittest

import mock_google
from harness import ProjectCase, block

OWNER = "user:founder@example.com"
POLICY = "cloudresourcemanager/v1/projects/shop:getIamPolicy"


def binding(role, *members):
    return block('resource "google_project_iam_binding" "a"', 'project = "shop"', f'role = "roles/{role}"',
                 "members = [" + ", ".join(f'"{member}"' for member in members) + "]")


class Members(ProjectCase):
    providers = ("google",)

    def test_a_project(self):
        cloud = self.enterContext(mock_google.cloud(self.home))
        self.environment |= cloud.environment
        cloud.objects[POLICY] = {"etag": "AA==", "bindings": [
            {"role": "roles/owner", "members": [OWNER, "deleted:user:former@example.com?uid=1"]}]}
        self.write(binding("owner", "user:new@example.com"))
        self.pravoc("init")
        self.assertIn(OWNER, self.refused("unlisted-member-removed", "plan").stderr)
        self.pravoc("plan", "-allow-destroy=google_project_iam_binding.a")
        for harmless in binding("owner", "user:new@example.com", OWNER), binding("viewer", "user:new@example.com"):
            self.write(harmless)
            self.assertNotIn("warning", self.says("plan -strict"))
        self.write(block('resource "google_project_iam_policy" "a"', 'project = "shop"', 'policy_data = "{}"'))
        self.assertIn(OWNER, self.refused("unlisted-member-removed", "plan").stderr)


if __name__ == "__main__":
    unittest.main()
