#!/usr/bin/env python3
# ctest-labels: terraform
"""The contract of remote backends, on `pg`."""
import unittest

import contract_journal
import fixture_pg


class Test(contract_journal.JournalContract):
    make_fixture = fixture_pg.Fixture


if __name__ == "__main__":
    unittest.main()
