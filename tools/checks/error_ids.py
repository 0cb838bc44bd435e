#!/usr/bin/env python3
"""No command prints `error:` itself, since such an error would have no id.

    error_ids.py
"""
import re

import _sources

PRINTERS = {"tools/pravoc/" + name for name in (
    "report/report.cpp", "report/terraform_layout.cpp", "ui/json_ui.cpp", "terminal/terminal.cpp",
    "terminal/out_of_memory.cpp")}


def find_problems(path: str, text: str) -> list[str]:
    lines = _sources.code_only(text, keep_strings=True).splitlines()
    return [f"{path}:{number}: this error has no id; emit a diagnostic, or use tools/pravoc/report/report.h"
            for number, line in enumerate(lines, 1) if re.search(r'("|\\n)[eE]rror:', line)]


def main() -> None:
    assert len(find_problems("a.cpp", 'write("error: a");\nwrite("\\nError: b");\n// "error: c"\n')) == 2
    paths = set(_sources.paths("tools/pravoc/*.cpp", "tools/pravoc/*.h"))
    assert PRINTERS <= paths, PRINTERS - paths
    _sources.finish("error_ids", [problem for path in sorted(paths - PRINTERS) if not path.endswith("_test.cpp")
                                  for problem in find_problems(path, _sources.read(path))])


if __name__ == "__main__":
    main()
