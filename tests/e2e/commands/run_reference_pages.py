#!/usr/bin/env python3
"""docs/reference/providers/README.md has the versions, added arguments and upper limits that
`pravoc-provider page NAME` prints. And the code in docs/writing_a_provider.md is that of
runtime/builtin/sdk/example_test.cpp, so that it compiles and works.
"""
import os
import pathlib
import re
import subprocess

PROVIDER = os.environ.get("PRAVOC_PROVIDER")
SOURCES = pathlib.Path(os.environ.get("PRAVO_SOURCE_DIR", "."))
PAGE = "docs/reference/providers/README.md"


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


def table_rows(name):
    """For each fact about the provider that the page must state, the texts that one row of a table must have."""
    page = printed("page", name)
    version = re.search(r"as documented for version ([\d.]+)\.", page)[1]
    yield f"`hashicorp/{name}`", f"| {version} |"
    for argument, description in re.findall(r"^- (`\w+`) \(.*?\): (.*)", page, re.M):
        if "Built-in provider only" in description:
            yield (argument,)
        if limit := re.search(r"\d to (\d+)[;.]", description):
            yield argument, f"| {int(limit[1]):,} |"


def main():
    invented = invented_code()
    for block in invented:
        print(f"docs/writing_a_provider.md has code that example_test.cpp lacks:\n{block}")
    if not PROVIDER:
        print("skipped: pravoc-provider is not built")
        return 77
    names = re.search(r"NAME is one of ([a-z, ]+)\.", printed("help"))[1].split(", ")
    wanted = {texts for name in names for texts in table_rows(name)}
    rows = [line for line in (SOURCES / PAGE).read_text().splitlines() if line.startswith("|")]
    missing = sorted(texts for texts in wanted if not any(all(text in row for text in texts) for row in rows))
    for texts in missing:
        print(f"{PAGE} has no row with {' and '.join(texts)}")
    print(f"{len(wanted)} facts about {len(names)} providers")
    return 1 if missing or invented else 0


raise SystemExit(main())
