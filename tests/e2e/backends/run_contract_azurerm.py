#!/usr/bin/env python3
# ctest-labels: services
# ctest-cost: 35
"""The contract of remote backends, on `azurerm`."""
import unittest

import contract
import fixture_azurerm


class Test(contract.Contract):
    make_fixture = fixture_azurerm.Fixture


if __name__ == "__main__":
    unittest.main()
