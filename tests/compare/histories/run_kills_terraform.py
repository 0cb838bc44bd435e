#!/usr/bin/env python3
# ctest-labels: terraform
"""Random histories in which Terraform runs between a killed apply and its recovery."""
import histories
import killed_histories

if __name__ == "__main__":
    raise SystemExit(histories.main(count=12, history_type=killed_histories.History, terraform="terraform"))
