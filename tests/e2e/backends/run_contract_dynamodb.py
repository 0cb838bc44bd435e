#!/usr/bin/env python3
# ctest-labels: services
"""The contract of remote backends, on `s3` with locks in DynamoDB."""
import unittest

import contract_journal
import fixture_s3


class Test(contract_journal.JournalContract):
    make_fixture = fixture_s3.DynamoFixture


if __name__ == "__main__":
    unittest.main()
