#!/usr/bin/env python3
# ctest-labels: core terraform
"""The contract of remote backends, on `http`."""
import json
import unittest

import contract
import fixture_http


class Fixture(fixture_http.Fixture):
    def break_lock(self, state):
        """The protocol shows a broken lock only once somebody else holds it."""
        with self.mutex:
            self.locks[state] = json.dumps(json.loads(self.locks[state]) | {"ID": "another"}).encode()


class Test(contract.Contract):
    make_fixture = Fixture


if __name__ == "__main__":
    unittest.main()
