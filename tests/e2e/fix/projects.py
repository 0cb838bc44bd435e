"""Small configurations on disk, for the tests of `fmt` and `check -fix`."""
import pathlib
import subprocess
import tempfile

import peers
from expectations import PRAVOC, expect, main

__all__ = ["PRAVOC", "check", "contents", "expect", "main", "peers", "project"]


def project(root, files):
    directory = pathlib.Path(tempfile.mkdtemp(dir=root))
    for name, text in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_bytes(text.encode())
    return directory


def contents(directory):
    return {str(path.relative_to(directory)): path.read_bytes().decode()
            for path in directory.rglob("*") if path.is_file()}


def check(directory, *arguments, **variables):
    return subprocess.run([PRAVOC, "check", *arguments], cwd=directory, stdin=subprocess.DEVNULL, capture_output=True,
                          text=True, env={**peers.environment(), **variables})
