#!/usr/bin/env python3
"""The guide and the reference together stay short enough to read. Words are counted as by `wc -w`."""
from collections.abc import Iterable

import _sources

MAX_WORDS = 85_000


def find_problems(pages: Iterable[str]) -> list[str]:
    words = sum(len(page.split()) for page in pages)
    if words <= MAX_WORDS:
        return []
    return [f"docs/README.md:1: guide and reference have {words:,} words, and may have {MAX_WORDS:,}: remove what is "
            "said twice, or move a detail to the page of its diagnostic or to docs/internals"]


def self_test() -> None:
    full = "word\n" * MAX_WORDS
    assert not find_problems([full, " "])
    assert find_problems([full, "word"])


if __name__ == "__main__":
    self_test()
    manual = _sources.paths("docs/guide/*.md", "docs/reference/*.md", "docs/reference/*/*.md")
    _sources.finish("manual_length", find_problems(map(_sources.read, manual)))
