#!/usr/bin/env python3
# ctest-labels: soak seeded
# ctest-timeout: 900
"""A new history of faults and contenders on each backend that stores a journal."""
import unittest

import fixture_azurerm
import fixture_consul
import fixture_gcs
import fixture_pg
import fixture_s3
import lease_histories
import soak

FIXTURES = [fixture_s3.Fixture, fixture_s3.DynamoFixture, fixture_s3.UnlockedFixture, fixture_gcs.Fixture,
            fixture_azurerm.Fixture, fixture_consul.Fixture, fixture_pg.Fixture]


def load_tests(loader, tests, _pattern):
    for index, fixture in enumerate(FIXTURES):
        tests.addTests(loader.loadTestsFromTestCase(type(
            f"{fixture.__module__}_{fixture.__name__}", (lease_histories.Histories,),
            {"make_fixture": fixture, "seed": soak.seed() * len(FIXTURES) + index,
             "has_lock": fixture is not fixture_s3.UnlockedFixture})))
    return tests


if __name__ == "__main__":
    unittest.main()
