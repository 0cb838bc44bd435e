#!/usr/bin/env python3
"""The editing keys of `pravoc console`, and text outside ASCII in any locale."""
import os
import pty
import subprocess
import sys

from expectations import PRAVOC, expect, main
from run_console import Prompt

LEFT, UP, DELETE, HOME, END, BACKSPACE = "\x1b[D", "\x1b[A", "\x1b[3~", "\x1b[H", "\x1b[F", "\x7f"
# what is tried, the keys, the answer
CASES = [
    ("the left arrow inserts", f"13{LEFT}2", "123"),
    ("Delete", f"456{LEFT}{LEFT}{DELETE}", "46"),
    ("Home and End", f"2{HOME}1{END}+5", "17"),
    ("Ctrl-A and Ctrl-K", "nonsense\x01\x0b7*3", "21"),
    ("Ctrl-U keeps what is right of the cursor", f"nonsense8{LEFT}\x15", "8"),
    ("Ctrl-W", "1 + nonsense\x178", "9"),
    ("UTF-8", 'upper("žluť 世界")', '"ŽLUŤ 世界"'),
    ("UTF-8 in the history", UP, '"ŽLUŤ 世界"'),
    ("Backspace takes a whole character", f'length("až{BACKSPACE}")', "1"),
    ("Ctrl-R searches the history", "\x127*", "21"),
    ("Tab in the middle of a line", f'("A"){HOME}lowe\t{DELETE}', '"a"'),
    ("Tab in a string", 'length("x\ty${"z\t"}")', "5"),
    ("keys without a meaning", "30\x1b[2~\x1b[5~\x1b[15~\x1b[1;2C\x1b[3;5~+1", "31"),
    ("a line of many rows", 'length("' + "x" * 1500 + '")', "1500"),
]


def redirected_output(directory):
    ours, terminal = pty.openpty()
    os.write(ours, b"1 + 2\nexit\n")
    answer = subprocess.run([PRAVOC, "console"], cwd=directory, stdin=terminal, capture_output=True, text=True,
                            timeout=60)
    expect("typed at a terminal, answered into a pipe", (answer.returncode, answer.stdout) == (0, "> 3\n> "), answer)
    os.close(ours)
    os.close(terminal)


def body(directory):
    redirected_output(directory)
    for locale in ("C", "C.UTF-8"):
        prompt = Prompt(directory, env={"LC_ALL": locale, "TERM": "xterm", "EDITRC": "/dev/null"})
        prompt.until("> ")
        for what, keys, answer in CASES:
            prompt.type(keys + "\n")
            shown = prompt.until(f"\n{answer}\r\n> ")
            expect(f"{what}, in locale {locale}", shown.endswith(f"\n{answer}\n> "), repr(shown))
        prompt.type("base64\t\t")
        shown = prompt.until("\x1b[K> base64")
        expect("a second Tab lists the candidates", "base64decode" in shown and "base64gzip" in shown, repr(shown))
        prompt.type("\x15exit\n")
        expect("exit ends with 0", prompt.end()[0] == 0, "")


if __name__ == "__main__":
    sys.exit(main(body))
