#!/usr/bin/env python3
# ctest-labels: terraform
"""10 killed applies on `s3` lose no object."""
import unittest

import fixture_s3
import kills


class Test(kills.Kills):
    make_fixture = fixture_s3.Fixture


if __name__ == "__main__":
    unittest.main()
