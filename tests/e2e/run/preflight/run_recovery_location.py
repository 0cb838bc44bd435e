#!/usr/bin/env python3
# ctest-labels: terraform
"""An adopted object stays unconfirmed although its provider has computed a location that the journal lacks."""
import unittest

import servers
from harness import block
from interrupted import Interrupted


class ComputedLocation(Interrupted):
    plugins = {}
    providers = ("consul",)

    def test_no_plan_destroys_it_until_it_is_confirmed(self):
        self.remove("pravoc.hcl")
        self.environment["CONSUL_HTTP_ADDR"] = self.enterContext(servers.Consul()).address
        self.kill_apply(block('resource "consul_key_prefix" "a"', 'path_prefix = "shop/"', 'subkeys = { port = "80" }'),
                        address="consul_key_prefix.a")
        self.drop_records('{"result":"consul_')
        self.says("apply -auto-approve", "1 imported")
        self.refused("possibly-unfinished", "plan", "-destroy")
        self.pravoc("recover", "-adopt=consul_key_prefix.a")
        self.says("plan -destroy", "1 to destroy")


if __name__ == "__main__":
    unittest.main()
