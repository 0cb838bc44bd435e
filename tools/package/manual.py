#!/usr/bin/env python3
"""usage: manual.py VERSION DIR [EMULATOR...] PRAVOC. Writes the man page and the shell completions into DIR."""
import pathlib
import sys

import command_tree
import completions
import man_page

HERE = pathlib.Path(__file__).resolve().parent


def main(pravoc: list[str], version: str, directory: pathlib.Path) -> None:
    root = command_tree.read(pravoc)
    files = {
        "pravoc.1": man_page.render(root, (HERE / "pravoc.1.in").read_text(), version),
        "pravoc.bash": completions.bash(root, (HERE / "pravoc.bash.in").read_text()),
        "_pravoc": completions.zsh(root, (HERE / "pravoc.zsh.in").read_text()),
        "pravoc.fish": completions.fish(root, (HERE / "pravoc.fish.in").read_text()),
    }
    directory.mkdir(parents=True, exist_ok=True)
    for name, text in files.items():
        (directory / name).write_text(text, encoding="utf-8")


if __name__ == "__main__":
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    main(sys.argv[3:], sys.argv[1], pathlib.Path(sys.argv[2]))
