"""Which of its generated cases a script runs.

The core tier alone runs three, which shows that the script and its subject work. CI, which includes the tier
`terraform`, runs all, or a part of a slow script's. The commit chooses that part (PRAVO_ROTATION), so successive
commits cover what the tier `services` runs at once.
"""
import math
import os
import pathlib
import re
import sys

import peers

is_partial = False


def is_representative():
    """Whether the cases suffice for an assertion about what they cover, such as that both outcomes occur."""
    return peers.enabled("terraform") and not is_partial


def few_in_core(count, few=3):
    """For a script that CI runs in full. `few` is for seeds that are long, or that each take a row of a table."""
    global is_partial
    if not peers.enabled("terraform"):
        return min(count, few)
    # The WebAssembly server repeats a suite that the native one has run in full, and is several times as slow.
    if os.environ.get("PRAVOC_LSP") and not peers.enabled("services"):
        is_partial = True
        return math.ceil(count / 4)
    return count


def sample(count, few=3, parts=10):
    """The seeds of a slow script: one of `parts` ranges below `count`, and at least `few`."""
    global is_partial
    script = pathlib.Path(sys.modules["__main__"].__file__)
    if not re.search(r"^# ctest-labels:.* services\b", script.read_text(), re.M):
        raise SystemExit(f"FAILED no tier would run all of {script.name}: add `services` to its labels")
    if peers.enabled("services"):
        return range(count)
    is_partial = True
    least = min(few, count)
    if not peers.enabled("terraform"):
        return range(least)
    size = max(math.ceil(count / parts), least)
    first = int(os.environ.get("PRAVO_ROTATION", 0)) % math.ceil(count / size) * size
    return range(first, min(first + size, count))


def sample_options(count):
    """The same, as the arguments `first` and `count` of a generator."""
    seeds = sample(count)
    return {"first": seeds.start, "count": len(seeds)}
