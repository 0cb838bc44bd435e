#!/usr/bin/env python3
# ctest-labels: terraform
"""No two runs overlap under a lock, and none destroys the object of a live one."""
import unittest

import fixture_pg
import fixture_s3
import lease_histories


class Lockfile(lease_histories.Histories):
    make_fixture = fixture_s3.Fixture
    faults = ["suspend", "outage"]


class Table(lease_histories.Histories):
    make_fixture = fixture_s3.DynamoFixture
    faults = ["partition"]


class NoLock(lease_histories.Histories):
    make_fixture = fixture_s3.UnlockedFixture
    faults = ["none", "kill"]
    has_lock = False


class PostgreSQL(lease_histories.Histories):
    make_fixture = fixture_pg.Fixture
    faults = ["partition"]


if __name__ == "__main__":
    unittest.main()
