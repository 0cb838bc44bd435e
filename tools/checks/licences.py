#!/usr/bin/env python3
"""Every linked or loaded library has a row in docs/reference/licences.md, and no static one is copyleft."""
import re
from typing import NamedTuple

import _sources

PAGE = "docs/reference/licences.md"
ROW = re.compile(r"^\| (.+) \| `(\S+)` \| (static|shared|tests) \| (.+) \|$", re.M)
COPYLEFT = re.compile(r"GPL(?![\w.-]* WITH GCC-exception)|MPL|EPL|CDDL|SSPL|BUSL")
TOOLCHAIN = {"g++", "libc6"}
# The package of what the build looks for without pravo_dependency(); None where that is no library.
FOUND_DIRECTLY = {
    "Python3": None, "Threads": "libc6", "benchmark": "libbenchmark-dev",
    "PRAVO_MIMALLOC_LIB": "libmimalloc-dev", "PRAVO_BSD_ARCHIVE": "libbsd-dev",
}
# The packages whose code is in a file that the build embeds.
BUNDLED = {"PRAVO_DAGRE": {"node-dagre-layout", "node-graphlibrary", "node-lodash"}}


class Row(NamedTuple):
    library: str
    use: str
    licence: str


def find_problems(page: str, cmake: str, code: str) -> list[str]:
    rows = {package: Row(library, use, licence) for library, package, use, licence in ROW.findall(page)}
    cmake = re.sub(r"#.*", "", cmake)
    problems = []
    used = set(TOOLCHAIN)
    for arguments in re.findall(r"^\s*pravo_dependency\(([^)]*)\)", cmake, re.M):
        words = arguments.split()
        package = words[words.index("PACKAGE") + 1] if "PACKAGE" in words else words[0]
        used.add(package)
        if package in rows and "LIBS" in words and "SHARED" not in words and rows[package].use == "shared":
            problems.append(f"{package} is linked statically, but its row says shared")
    for name in re.findall(r"\b(?:find_package|find_library|pkg_check_modules)\(\s*(\w+)[\s)]", cmake):
        if found := FOUND_DIRECTLY.get(name, name):
            used.add(found)
    for name in re.findall(r"\bfind_file\(\s*(\w+)", cmake):
        used |= BUNDLED.get(name, {name})
    for name in sorted(set(re.findall(r'"(lib[\w+-]+\.so[.\d]*)"', code))):
        packages = {package for package, row in rows.items() if f"`{name}`" in row.library}
        if not packages:
            problems.append(f"{name} is loaded at run time, but no row names it")
        used |= packages
    problems += [f"{package} has no row" for package in sorted(used - rows.keys())]
    problems += [f"{package} has a row, but is not used" for package in sorted(rows.keys() - used)]
    problems += [f"{package} is linked statically under {row.licence}"
                 for package, row in rows.items() if row.use == "static" and COPYLEFT.search(row.licence)]
    return [f"{PAGE}:1: {problem}" for problem in problems]


def self_test() -> None:
    page = "| C++ | `g++` | static | GPL-3.0-or-later WITH GCC-exception-3.1 |\n| C | `libc6` | shared | LGPL-2.1 |\n"
    linked = "pravo_dependency(x HEADER x.h\n  PACKAGE libx-dev LIBS x)"
    assert find_problems(page + "| X (`libx.so.1`) | `libx1` | shared | MIT |", "", '"libx.so.1"') == []
    assert find_problems(page + "| X | `libx-dev` | static | MIT |", linked, "") == []
    for row, cmake, code in [
        ("", linked, ""),
        ("", "find_package(X REQUIRED)", ""),
        ("", "", 'dlopen("libx.so.1", 0)'),
        ("| X | `libx-dev` | static | MIT |", "", ""),
        ("| X | `libx-dev` | static | GPL-3.0-or-later |", linked, ""),
        ("| X | `libx-dev` | shared | LGPL-2.1 |", linked, ""),
    ]:
        assert len(find_problems(page + row, cmake, code)) == 1, (row, cmake, code)


def main() -> None:
    self_test()
    cmake = "\n".join(_sources.read(path) for path in _sources.paths("*CMakeLists.txt", "*.cmake"))
    code = "\n".join(_sources.read(path) for path in _sources.paths("*.cpp", "*.h") if not path.endswith("_test.cpp"))
    _sources.finish("licences", find_problems(_sources.read(PAGE), cmake, code))


if __name__ == "__main__":
    main()
