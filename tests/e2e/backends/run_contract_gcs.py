#!/usr/bin/env python3
"""The contract of remote backends, on `gcs`."""
import unittest

import contract_journal
import fixture_gcs


class Test(contract_journal.JournalContract):
    make_fixture = fixture_gcs.Fixture


if __name__ == "__main__":
    unittest.main()
