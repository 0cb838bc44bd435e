"""CI runs the first tenth of a slow script's generated cases. The tier `services` runs all of them."""
import math
import pathlib
import re
import sys

import peers


def stride():
    script = pathlib.Path(sys.modules["__main__"].__file__)
    if not re.search(r"^# ctest-labels:.* services\b", script.read_text(), re.M):
        raise SystemExit(f"FAILED no tier would run all of {script.name}: add `services` to its labels")
    return 1 if peers.enabled("services") else 10


def sample_size(count):
    return math.ceil(count / stride())
