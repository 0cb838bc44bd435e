#!/usr/bin/env python3
"""The benchmark of the language server works."""
from benchmark import figures_of
from harness import expect_equal, main, peers


def body(directory):
    shapes = figures_of("lsp.py", directory, "--files", "12", "--edits", "40")
    expect_equal("each shape has its figures", [name for name, one in shapes.items() if min(one.values()) > 0],
                 ["module", "modules", "layered"])
    typed = figures_of("lsp.py", directory, "--edits", "40", str(peers.SOURCE / "tools/demo"))
    expect_equal("a repository has its figures", [name for name, one in typed.items() if min(one.values()) > 0],
                 ["demo", "demo with queries"])


if __name__ == "__main__":
    raise SystemExit(main(body))
