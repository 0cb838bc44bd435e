#!/usr/bin/env python3
# ctest-labels: terraform
"""pravoc and Terraform take turns on the state of random histories, and plan the same actions."""
import histories
import shaped_histories

if __name__ == "__main__":
    raise SystemExit(histories.main(count=8, history_type=shaped_histories.History, terraform="terraform",
                                    regressions=[96]))
