#!/usr/bin/env python3
# ctest-labels: soak seeded
"""Staged applies end where Terraform's `-target` runs do, and previews show every change, in many random histories."""
import staged_histories
import soak

if __name__ == "__main__":
    staged_histories.main(**soak.cases(3), with_terraform=3)
