#!/usr/bin/env python3
# ctest-labels: soak
# ctest-timeout: 3600
"""Many random histories; see random_history.py."""
from random_history import main

if __name__ == "__main__":
    main(count=100, steps=6)
