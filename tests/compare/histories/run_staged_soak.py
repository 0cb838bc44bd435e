#!/usr/bin/env python3
# ctest-labels: soak serial
# ctest-timeout: 7200
"""Staged applies end where Terraform's `-target` runs do, and previews show every change, in many random histories."""
import staged_histories

if __name__ == "__main__":
    staged_histories.main(count=1000, with_terraform=1000)
