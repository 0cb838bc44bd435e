#!/usr/bin/env python3
# ctest-labels: terraform services
"""The contract of remote backends, on `s3`."""
import unittest

import contract_journal
import fixture_s3


class Test(contract_journal.JournalContract):
    make_fixture = fixture_s3.Fixture


if __name__ == "__main__":
    unittest.main()
