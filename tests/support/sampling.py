"""How many of its generated cases a script runs.

The core tier alone runs three, which shows that the script and its subject work. CI, which includes the tier
`terraform`, runs all, or the first tenth of a slow script's. The tier `services` runs all of those too.
"""
import math
import pathlib
import re
import sys

import peers


def is_representative():
    """Whether enough cases run for an assertion about what they cover, such as that both outcomes occur."""
    return peers.enabled("terraform")


def few_in_core(count, few=3):
    """For a script that CI runs in full. `few` is for seeds that are long, or that each take a row of a table."""
    return count if is_representative() else min(count, few)


def sample_size(count, few=3):
    """For a slow script."""
    script = pathlib.Path(sys.modules["__main__"].__file__)
    if not re.search(r"^# ctest-labels:.* services\b", script.read_text(), re.M):
        raise SystemExit(f"FAILED no tier would run all of {script.name}: add `services` to its labels")
    return count if peers.enabled("services") else few_in_core(math.ceil(count / 10), few)
