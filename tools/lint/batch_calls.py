#!/usr/bin/env python3
"""usage: batch_calls.py BUILD JOBS. Finds code that uses a name from the anonymous namespace of another source.

In a batch such a name is visible, and overload resolution may silently prefer it to the function that the source means
(docs/decisions/batched-builds.md).
"""
import concurrent.futures
import json
import pathlib
import re
import subprocess
import sys

import tidy

ROOT = pathlib.Path(__file__).resolve().parents[2]
QUERY = """match declRefExpr(isExpansionInFileMatching("[.]cpp$"), to(namedDecl(isInAnonymousNamespace(),
    anyOf(functionDecl(unless(cxxMethodDecl())), varDecl(hasGlobalStorage()))).bind("declaration")))"""


def foreign_uses(batch: str, flags: list[str]) -> set[str]:
    command = ["clang-query-22", "-c", QUERY.replace("\n", " "), batch, "--", *flags, "-w", "-fno-caret-diagnostics",
               "-include", "tools/cmake/precompiled.h"]
    found = set()
    for match in subprocess.check_output(command, cwd=ROOT, text=True).split("Match #")[1:]:
        place = {role: (file, line) for file, line, role in re.findall(r'(\S+\.cpp):(\d+):\d+: note: "(\w+)"', match)}
        if len(place) == 2 and place["root"][0] != place["declaration"][0]:
            found.add(f"{':'.join(place['root'])}: this uses the private name at {':'.join(place['declaration'])}")
    return found


def main() -> int:
    build = pathlib.Path(sys.argv[1]).resolve()
    flags = tidy.compiler_flags(build)
    batches = [entry["file"] for entry in json.loads((build / "compile_commands.json").read_text())
               if "/batches/" in entry["file"] and "_tests_" not in entry["file"]]
    with concurrent.futures.ThreadPoolExecutor(int(sys.argv[2])) as pool:
        problems = sorted(set().union(*pool.map(lambda batch: foreign_uses(batch, flags), batches)))
    print(*problems, f"batch_calls: {len(problems)} failures", sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
