#!/usr/bin/env python3
# ctest-labels: terraform
"""One random history; see random_history.py."""
from random_history import main

if __name__ == "__main__":
    main(count=1, steps=5)
