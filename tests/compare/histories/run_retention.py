#!/usr/bin/env python3
# ctest-labels: core services
"""40 random histories with `destroy = false` and imports in modules."""
import histories
import retained_histories
from sampling import sample_options

if __name__ == "__main__":
    raise SystemExit(histories.main(**sample_options(40), history_type=retained_histories.History))
