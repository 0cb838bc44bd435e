#!/usr/bin/env python3
# ctest-labels: soak serial
# ctest-timeout: 7200
"""pravoc and Terraform take turns on the state of many random histories, and plan the same actions."""
import histories
import shaped_histories

if __name__ == "__main__":
    raise SystemExit(histories.main(count=300, history_type=shaped_histories.History, terraform="terraform"))
