#!/usr/bin/env python3
# ctest-labels: services
"""The contract of remote backends, on `consul`."""
import unittest

import contract
import fixture_consul


class Test(contract.Contract):
    make_fixture = fixture_consul.Fixture


if __name__ == "__main__":
    unittest.main()
