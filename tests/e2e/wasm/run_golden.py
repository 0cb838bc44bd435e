#!/usr/bin/env python3
# ctest-labels: wasm
"""On the files of the golden cases, the examples and the corpora, WebAssembly prints what the native program prints."""
import os
import pathlib
import re
import shutil
import sys

from harness import SOURCE, expect, main
from twins import expect_same

SECTION = re.compile(r"^=== (.*)\n", re.M)


def unpack(test, directory):
    """A later section for the same file is a later step of the case, and is left out."""
    parts = SECTION.split(test.read_text(errors="surrogateescape"))
    files = {header.split()[1]: text for header, text in reversed(list(zip(parts[1::2], parts[2::2])))
             if header.startswith("file ")}
    for name, text in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text, errors="surrogateescape")
    return bool(files)


def compare_tree(directory):
    for options in ([], ["-prove"], ["-json"], ["-format=sarif"], ["-format=junit"], ["-fix", "-diff"]):
        expect_same(directory, "check", "-all", *options, "./...")
    expect_same(directory, "fmt", "-recursive", "-check", "-diff")


def test(scratch):
    cases = pathlib.Path(scratch, "golden")
    roots = [cases / f"{path.parent.name}-{path.stem}" for path in sorted(SOURCE.glob("tests/golden/*/*.test"))
             if unpack(path, cases / f"{path.parent.name}-{path.stem}")]
    expect("there are golden cases", len(roots) > 50, str(roots))
    compare_tree(cases)
    for root in roots:
        expect_same(root, "ir")
    compare_tree(shutil.copytree(SOURCE / "docs/examples", pathlib.Path(scratch, "examples"), symlinks=True))
    if shared := os.environ.get("PRAVO_SHARED"):
        compare_tree(shutil.copytree(f"{shared}/conformance/configs", pathlib.Path(scratch, "configs"), symlinks=True))


if __name__ == "__main__":
    sys.exit(main(test))
