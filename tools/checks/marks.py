#!/usr/bin/env python3
"""Code that writes or prints values hands them to an encoder with their marks, and the encoder decides."""
import re

import _sources

WRITERS = ("runtime/backend/", "runtime/diff/", "runtime/plan/plan_file", "runtime/plan/value_text", "runtime/show/",
           "runtime/state/", "tools/driver/review/", "tools/driver/run/", "tools/pravoc/")
# These drop or ignore the ephemeral mark, which only a comparison may do. The sensitive one is dropped on purpose.
BLIND = re.compile(r"\bwithout_(deep_)?marks\((?!MarkSet::Sensitive\))|\bunmark_with_paths\(\)(?!\.second)"
                   r"|\bencode_(json_str|msgpack)\(")


def find_problems(files: dict[str, str]) -> list[str]:
    return [f"{path}:{number}: a writer must not drop the ephemeral mark; pass the marked value to the encoder"
            for path, text in sorted(files.items())
            if path.startswith(WRITERS) and not path.endswith(("_test.cpp", "_fuzz.cpp"))
            for number, line in enumerate(_sources.code_only(text).splitlines(), 1)
            if BLIND.search(line) and ".equals_raw(" not in line]


def main() -> None:
    for code, count in (("v.without_deep_marks()", 1), ("auto [a, b] = v.unmark_with_paths();", 1),
                        ("encode_json_str(v)", 1), ("v.without_deep_marks(MarkSet::Sensitive)", 0)):
        assert len(find_problems({"runtime/state/a.cpp": code, "runtime/exec/a.cpp": code})) == count, code
    _sources.finish("marks", find_problems({path: _sources.read(path) for path in _sources.paths("*.cpp", "*.h")}))


if __name__ == "__main__":
    main()
