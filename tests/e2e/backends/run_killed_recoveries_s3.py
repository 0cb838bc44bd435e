#!/usr/bin/env python3
# ctest-labels: soak
"""Killed recoveries on `s3` lose no object."""
import unittest

import fixture_s3
import kills


class Test(kills.KilledRecoveries):
    make_fixture = fixture_s3.Fixture


if __name__ == "__main__":
    unittest.main()
