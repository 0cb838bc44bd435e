#!/usr/bin/env python3
# ctest-labels: soak seeded
"""pravoc and Terraform take turns on the state of many random histories, and plan the same actions."""
import histories
import shaped_histories
import soak

if __name__ == "__main__":
    raise SystemExit(histories.main(**soak.cases(2), history_type=shaped_histories.History, terraform="terraform"))
