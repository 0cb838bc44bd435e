#!/usr/bin/env python3
# ctest-labels: soak
# ctest-timeout: 1200
"""Each object of an AWS root and of a Kubernetes root is replaced in turn."""
import unittest

import parts
import repair_histories


class Replacements(parts.OnServers):
    providers = ("aws", "kubernetes", "vault")

    def test_kills_during_repairs(self):
        self.use_vault()
        repair_histories.kill_during_repairs(self, seeds=range(4, 24))

    def test_aws(self):
        self.use_moto()
        self.start(parts.AWS)
        self.replace_each()

    def test_kubernetes(self):
        self.use_kubernetes()
        self.start(parts.KUBERNETES)
        self.replace_each()


if __name__ == "__main__":
    unittest.main()
