#!/usr/bin/env python3
"""Lints every file that exempt.txt does not list: clang-tidy, flake8, shellcheck, ESLint; mypy and tsc outside tests.

Run it as `tools/dev lint`, which installs the linters and prepares the build tree. Only clang-tidy is slow, so only it
is limited to what has changed (changes.py).
"""
import argparse
import concurrent.futures
import itertools
import os
import pathlib
import re
import subprocess
import sys
from collections.abc import Iterator

import changes
import javascript
import tidy

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "checks"))
import _sources  # noqa: E402

ROOT = HERE.parents[1]
EXEMPT = HERE / "exempt.txt"
# A change to these can give a finding in any C++ file.
TIDY_SETTINGS = (".clang-tidy",)
Command = list[str]


def language(path: str) -> str | None:
    suffix = pathlib.PurePath(path).suffix
    if suffix:
        return {".cpp": "c++", ".h": "c++", ".py": "python", ".sh": "shell",
                ".js": "javascript", ".cjs": "javascript", ".mjs": "javascript"}.get(suffix)
    with open(ROOT / path, "rb") as file:
        interpreter = re.match(rb"#!.*\b(python|(?:ba)?sh\b)", file.readline(200))
    if interpreter is None:
        return None
    return "python" if interpreter[1] == b"python" else "shell"


def commands(files: list[str], node_packages: pathlib.Path) -> Iterator[Command]:
    def written_in(name: str) -> list[str]:
        return [path for path in files if language(path) == name]

    if python := written_in("python"):
        yield ["flake8", *python]
    # One run for each folder: scripts are not packages, so names repeat. Imported exempt files are not checked.
    typed = [path for path in python if not path.startswith("tests/")]
    for folder in sorted({os.path.dirname(path) for path in typed}):
        yield ["mypy", "--strict", "--follow-imports=skip", "--ignore-missing-imports", "--scripts-are-modules",
               f"--cache-dir={os.devnull}", *(path for path in typed if os.path.dirname(path) == folder)]
    if shell := written_in("shell"):
        yield ["shellcheck", "--external-sources", *shell]
    yield from javascript.commands(written_in("javascript"), node_packages)


def run(command: Command) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


def failure(result: subprocess.CompletedProcess[str]) -> str:
    """What a linter says if it fails; empty if it passes."""
    return f"{result.stdout}{result.args[0]} exited with {result.returncode}" if result.returncode else ""


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=pathlib.Path, required=True, help="a build tree with the generated headers")
    parser.add_argument("--node", type=pathlib.Path, required=True, help="where package.json is installed")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("--all", action="store_true", help="also the C++ files that have not changed")
    parser.add_argument("files", nargs="*", help="only these, relative to the repository")
    options = parser.parse_args()

    exempt = {line for line in EXEMPT.read_text().splitlines() if not line.startswith("#")}
    gone = sorted(path for path in exempt if not (ROOT / path).is_file())
    for path in gone:
        print(f"{EXEMPT.relative_to(ROOT)}: {path} does not exist: write its new path, or delete the line")
    candidates = [os.path.relpath(ROOT / path, ROOT) for path in options.files or _sources.paths()]
    files = [path for path in candidates if path not in exempt and language(path)]
    cpp = [path for path in files if language(path) == "c++"]
    if not (options.all or options.files) and (changed := changes.changed_files(ROOT, TIDY_SETTINGS)) is not None:
        cpp = changes.with_includers(ROOT, cpp, changed)
    linted = [path for path in _sources.paths("*.cpp", "*.h") if path not in exempt]
    clang_tidy = tidy.Tidy(ROOT, tidy.compiler_flags(options.build.resolve()), linted)
    batches = sorted(clang_tidy.batches(cpp), key=len, reverse=True)
    print(f"clang-tidy: {len(cpp)} files, of which {sum(map(len, batches))} must be read again", flush=True)
    failed = len(gone)
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        others = pool.map(lambda command: failure(run(command)), commands(files, options.node.resolve()))
        tidied = pool.map(clang_tidy.check, batches)
        for text in filter(None, itertools.chain(others, tidied)):
            print(text, flush=True)
            failed += 1
    print(f"lint: {failed} failures")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
