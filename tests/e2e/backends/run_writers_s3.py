#!/usr/bin/env python3
# ctest-labels: services
"""Four concurrent writers on `s3` lose no update."""
import unittest

import fixture_s3
import writers


class Test(writers.Writers):
    make_fixture = fixture_s3.Fixture


if __name__ == "__main__":
    unittest.main()
