#!/usr/bin/env python3
"""Every link in a Markdown file, and every page that a source file names, leads to an existing file and heading."""
import posixpath
import re
from collections.abc import Iterator

import _sources

FENCE = re.compile(r"^ *(`{3,}).*?^ *\1$", re.M | re.S)
LINK = re.compile(r'`[^`\n]*`|(?:\]\(|<img src=")(?!\w+:)([^)"\s]+)')
MENTION = re.compile(r"(?<![\w/.])(docs/(?:guide|reference|internals|decisions)/[\w/-]+\.md(?:#[\w-]+)?)")


def prose(text: str) -> str:
    """The text without its code blocks. Line numbers stay."""
    return FENCE.sub(lambda block: "\n" * block[0].count("\n"), text)


def anchors(text: str) -> set[str]:
    """The anchors that GitHub gives to the headings of a page."""
    headings = re.findall(r"^#+ (.*)", prose(text), re.M)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def links(path: str, text: str) -> Iterator[tuple[int, str, str]]:
    """The line, the target's path in the repository and the anchor of each link."""
    is_page = path.endswith(".md")
    text = prose(text) if is_page else text
    for found in (LINK if is_page else MENTION).finditer(text):
        if found[1]:
            target, _, anchor = found[1].partition("#")
            if is_page:
                target = posixpath.normpath(posixpath.join(posixpath.dirname(path), target)) if target else path
            yield text.count("\n", 0, found.start()) + 1, target, anchor


def find_problems(files: dict[str, str]) -> Iterator[str]:
    for path, text in files.items():
        for line, target, anchor in links(path, text):
            if target not in files and not any(other.startswith(target + "/") for other in files):
                yield f"{path}:{line}: {target} does not exist"
            elif anchor and anchor not in anchors(files.get(target, "")):
                yield f"{path}:{line}: {target} has no heading #{anchor}"


def self_test() -> None:
    page = "docs/guide" + "/a.md"
    for path, text, count in [
        ("docs/b.md", "[a](guide/a.md#the--x-flag) [b](guide) `f[0](x)` [c](https://example.com)", 0),
        ("docs/b.md", "[a](guide/a.md#comment) [`b`](a.md) [c](#c)", 3),
        ("a.h", f"// {page}, {page}#gone", 1),
    ]:
        assert len(list(find_problems({page: "# The `-x` flag\n```sh\n# comment\n```\n", path: text}))) == count, text


if __name__ == "__main__":
    self_test()
    _sources.finish("links", list(find_problems({path: _sources.read(path) for path in _sources.paths()})))
