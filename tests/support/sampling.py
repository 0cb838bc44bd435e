"""Which of its generated cases a script runs.

The core tier alone runs three, which shows that the script and its subject work. CI, which includes the tier
`terraform`, runs all, or a tenth of a slow script's. The commit chooses that tenth (PRAVO_ROTATION), so ten commits
cover what the tier `services` runs at once.
"""
import math
import os
import pathlib
import re
import sys

import peers

is_rotated = False


def is_representative():
    """Whether the cases suffice for an assertion about what they cover, such as that both outcomes occur."""
    return peers.enabled("terraform") and not is_rotated


def few_in_core(count, few=3):
    """For a script that CI runs in full. `few` is for seeds that are long, or that each take a row of a table."""
    return count if peers.enabled("terraform") else min(count, few)


def sample(count, few=3):
    """The seeds of a slow script, as a range below `count`."""
    global is_rotated
    script = pathlib.Path(sys.modules["__main__"].__file__)
    if not re.search(r"^# ctest-labels:.* services\b", script.read_text(), re.M):
        raise SystemExit(f"FAILED no tier would run all of {script.name}: add `services` to its labels")
    if peers.enabled("services"):
        return range(count)
    size = few_in_core(math.ceil(count / 10), few)
    first = int(os.environ.get("PRAVO_ROTATION", 0)) % (count // size) * size if peers.enabled("terraform") else 0
    is_rotated |= first > 0
    return range(first, first + size)


def sample_options(count):
    """The same, as the arguments `first` and `count` of a generator."""
    seeds = sample(count)
    return {"first": seeds.start, "count": len(seeds)}
