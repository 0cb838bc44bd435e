#!/usr/bin/env python3
# ctest-labels: services
# ctest-timeout: 600
"""Terragrunt plans, applies and destroys ten dependent units through a link to pravoc."""
import re
import unittest

from terragrunt_stack import StackCase


class Lifecycle(StackCase):
    def test_lifecycle(self):
        self.check_lifecycle("terraform", "terraform-1.15", destroying_link="tofu")

    def test_a_saved_plan_with_mock_outputs_warns(self):
        options = ("--out-dir", str(self.home / "plans"), "--filter", "keys", "--filter", "queue")
        self.run_all(self.link("terraform"), "plan", options=options)
        applied = self.run_all(self.link("terraform"), "apply", options=options)
        self.assertEqual(re.findall(r"`(TF_VAR_\w+)` differs", applied), ["TF_VAR_upstream"])
        self.assertEqual(self.state("queue")["outputs"]["id"]["value"], "(queue mock)")


if __name__ == "__main__":
    unittest.main()
