#!/usr/bin/env python3
"""docs/reference/providers holds what `pravoc-provider page NAME` prints; PRAVOC_UPDATE=1 writes it anew. And the code in
docs/writing_a_provider.md is that of runtime/builtin/sdk/example_test.cpp, so that it compiles and works.
"""
import os
import pathlib
import re
import subprocess

PROVIDER = os.environ.get("PRAVOC_PROVIDER")
SOURCES = pathlib.Path(os.environ.get("PRAVO_SOURCE_DIR", "."))
PAGES = SOURCES / "docs/reference/providers"


def printed(*arguments):
    return subprocess.run([PROVIDER, *arguments], capture_output=True, text=True, check=True).stdout


def tokens_of(text):
    return re.sub(r"\s+", "", text)


def invented_code():
    """Code that only the documentation has."""
    code = tokens_of((SOURCES / "runtime/builtin/sdk/example_test.cpp").read_text())
    page = (SOURCES / "docs/writing_a_provider.md").read_text()
    page = page.partition("## A standalone plugin")[0]  # tests/e2e/package/run_sdk.py builds that section
    blocks = [part for block in re.findall(r"```cpp\n(.*?)```", page, re.S) for part in block.split("\n\n")]
    return [block for block in blocks if tokens_of(block) not in code]


def main():
    invented = invented_code()
    for block in invented:
        print(f"docs/writing_a_provider.md has code that example_test.cpp lacks:\n{block}")
    if not PROVIDER:
        print("skipped: pravoc-provider is not built")
        return 77
    names = re.search(r"NAME is one of ([a-z, ]+)\.", printed("help"))[1].split(", ")
    wanted = {f"{name}.md": printed("page", name) for name in names}
    if os.environ.get("PRAVOC_UPDATE") == "1":
        PAGES.mkdir(exist_ok=True)
        for name, text in wanted.items():
            (PAGES / name).write_text(text)
    found = {path.name: path.read_text() for path in PAGES.glob("*.md")}
    wrong = sorted(name for name in wanted.keys() | found.keys() if wanted.get(name) != found.get(name))
    for name in wrong:
        print(f"docs/reference/providers/{name} is not what pravoc-provider prints; PRAVOC_UPDATE=1 writes it")
    return 1 if wrong or invented else 0


raise SystemExit(main())
