#!/usr/bin/env python3
# ctest-labels: services
"""The contract of remote backends, on `consul`."""
import unittest

import contract_journal
import fixture_consul


class Test(contract_journal.JournalContract):
    make_fixture = fixture_consul.Fixture


if __name__ == "__main__":
    unittest.main()
