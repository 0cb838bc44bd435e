#!/usr/bin/env python3
# ctest-labels: services
"""The contract of remote backends, on `azurerm`."""
import unittest

import contract_journal
import fixture_azurerm


class Test(contract_journal.JournalContract):
    make_fixture = fixture_azurerm.Fixture


if __name__ == "__main__":
    unittest.main()
