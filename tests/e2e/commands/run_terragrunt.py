#!/usr/bin/env python3
# ctest-labels: services
# ctest-timeout: 600
"""Terragrunt plans, applies and destroys ten dependent units through a link to pravoc."""
import unittest

from terragrunt_stack import StackCase


class Lifecycle(StackCase):
    def test_lifecycle(self):
        self.check_lifecycle("terraform", "terraform-1.15", destroying_link="tofu")

    def test_a_saved_plan_with_mock_outputs_is_refused(self):
        options = ("--out-dir", str(self.home / "plans"), "--filter", "keys", "--filter", "queue")
        link = self.link("terraform")
        self.run_all(link, "plan", options=options)
        self.assertRegex(self.run_all(link, "apply", options=options, code=1), r"variable `upstream` differs")
        for command in "plan", "apply":
            self.run_all(link, command, options=options)
        self.assertNotIn("mock", self.state("queue")["outputs"]["id"]["value"])


if __name__ == "__main__":
    unittest.main()
