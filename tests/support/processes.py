"""Processes that a test has to find, or to see gone."""
import os
import pathlib


def processes_below(path):
    """Those whose program lies in a directory: the providers that a run in it has started."""
    found = []
    for entry in pathlib.Path("/proc").iterdir():
        try:
            if entry.name.isdigit() and os.readlink(entry / "exe").startswith(str(path)):
                found.append(int(entry.name))
        except OSError:
            pass
    return found
