#!/usr/bin/env python3
"""The sources avoid the names of LLVM 14 (Debian 12) that LLVM 19 (Debian 13) has removed."""
import re

import _sources

REMOVED = re.compile(r"(?:\.|->)(?:starts|ends)with(?:_insensitive)?\(|\bmake(?:Mutable)?ArrayRef\b"
                     r"|\bllvm::(?:Optional|None|countPopulation|count(?:Lead|Trail)ingZeros)\b")


def find_problems(files: dict[str, str]) -> list[str]:
    return [f"{path}:{number}: LLVM 19 lacks `{found.group().strip('.->(')}`; use the standard library"
            for path, text in sorted(files.items())
            for number, line in enumerate(_sources.code_only(text).splitlines(), 1)
            for found in REMOVED.finditer(line)]


def main() -> None:
    for code, count in (("a.startswith(b) || a->endswith(b)", 2), ("llvm::makeArrayRef(a)", 1),
                        ("a.starts_with(b)", 0), ('call("a.startswith(b)")', 0)):
        assert len(find_problems({"a.cpp": code})) == count, code
    sources = {path: _sources.read(path) for path in _sources.paths("*.cpp", "*.h")}
    _sources.finish("llvm_versions", find_problems(sources))


if __name__ == "__main__":
    main()
