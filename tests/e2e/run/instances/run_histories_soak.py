#!/usr/bin/env python3
# ctest-labels: soak seeded
"""Many random histories; see random_history.py."""
import soak
from random_history import main

if __name__ == "__main__":
    main(**soak.cases(1), steps=6)
