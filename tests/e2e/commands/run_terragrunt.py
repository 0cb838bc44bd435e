#!/usr/bin/env python3
# ctest-labels: services
# ctest-timeout: 600
"""Terragrunt plans, applies and destroys ten dependent units through a link to pravoc."""
import unittest

from terragrunt_stack import StackCase


class Lifecycle(StackCase):
    def test_lifecycle(self):
        self.check_lifecycle("terraform", "terraform-1.15", destroying_link="tofu")


if __name__ == "__main__":
    unittest.main()
