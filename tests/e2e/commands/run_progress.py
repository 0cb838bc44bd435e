#!/usr/bin/env python3
# ctest-timeout: 300
"""Progress on a terminal: lines that are drawn in place, below those that stay. Whatever happens meanwhile (a resize, an
interrupt, an error), nothing of them is left behind and nothing else is missing.
"""
import os
import pathlib
import re
import signal
import sys

from expectations import expect, main
from screen import Screen
from waiting import wait_until

PROGRAM = os.environ.get("PRAVOC_WITH_TEST_PROVIDER")
TEXT = """
resource "fake_object" "a" {
  count = 12
  name  = "an object with a name that is not short ${count.index}"
}
resource "fake_object" "stuck" {
  count = var.stuck
  name  = "stuck"
}
variable "stuck" {
  default = 0
}
"""
LIVE = r"^(Planning|Applying): |^  \S+: (creating|destroying)\.\.\. |^  and \d+ more"


def fresh(directory, name, text=TEXT):
    path = pathlib.Path(directory) / name
    (path / "cloud").mkdir(parents=True)
    (path / "main.tf").write_text(text)
    return path


def start(path, *arguments, delay=400, **more):
    environment = {"CLOUD": "cloud", "CLOUD_DELAY": str(delay), **more.pop("environment", {})}
    return Screen([PROGRAM, *arguments], path, environment=environment, **more)


def left_over(screen):
    return [line for line in screen.text().splitlines() if re.search(LIVE, line)]


def whole(screen, count):
    """Every object is said to be begun and made once, on a line of its own."""
    text = screen.text()
    return all(len(re.findall(rf"^fake_object\.a\[{i}\]: {words}", text, re.M)) == 1
               for i in range(count) for words in ("Creating", "Creation complete after"))


def an_apply(directory):
    path = fresh(directory, "apply")
    screen = start(path, "apply", "-auto-approve", columns=100, rows=40)
    drawn = screen.until(lambda s: re.search(r"^Applying: \d+ of 12 done, \d+ running, \d+s$", s.text(), re.M))
    shown = left_over(screen)
    expect("what runs is on the last lines", drawn and shown and shown == screen.text().splitlines()[-len(shown):]
           and any("creating... " in line for line in shown), screen.text())
    status = screen.end()
    expect("an apply", status == 0 and not left_over(screen) and whole(screen, 12)
           and "12 added, 0 changed, 0 destroyed" in screen.text(), screen.text())


def long_address(directory):
    """Which instance it is and what becomes of it stands at the end."""
    path = fresh(directory, "long", 'resource "fake_object" "%s" {\n  count = 1\n  name  = "stuck"\n}\n' % ("long_" * 20))
    screen = start(path, "apply", "-auto-approve", columns=80, rows=40)
    seen = screen.until(lambda s: re.search(r"^  fake_object\.long_\S+\.\.\.\S+\[0\]: creating\.\.\. \d+s$", s.text(), re.M))
    os.kill(screen.pid, signal.SIGKILL)
    screen.end()
    expect("a long address is cut in its middle", seen, screen.text())


def resized(directory):
    path = fresh(directory, "resized")
    screen = start(path, "apply", "-auto-approve", columns=120, rows=40)
    for columns, rows in ((60, 30), (33, 12), (90, 20), (25, 8)):
        screen.until(lambda s: left_over(s))
        screen.resize(columns, rows)
        screen.until(lambda _: False, 0.3)
    screen.resize(200, 50)
    status = screen.end()
    text = screen.text().replace("\n", "")
    expect("an apply in a window that changes", status == 0 and "Applying: " not in text and "running" not in text
           and all(f"fake_object.a[{i}]: Creation complete" in text for i in range(12)), screen.text())


def narrow(directory):
    for columns, rows in ((12, 24), (80, 3)):
        path = fresh(directory, f"narrow-{columns}")
        screen = start(path, "apply", "-auto-approve", columns=columns, rows=rows, delay=50)
        expect("no room for live lines", screen.end() == 0 and "\x1b[J" not in screen.raw, screen.text())


def interrupted(directory):
    path = fresh(directory, "interrupted")
    screen = start(path, "apply", "-auto-approve", "-parallelism=2", columns=100, rows=40, delay=1500)
    screen.keep_output()
    screen.until(lambda s: "a[3]: Creating" in s.text() and left_over(s))
    screen.type("\x03")
    status = screen.end()
    begun = len(re.findall(r": Creating\.\.\.", screen.text()))
    made = len(re.findall(r": Creation complete after", screen.text()))
    expect("Ctrl-C", status == 1 and not left_over(screen) and 0 < made == begun < 12
           and "Interrupted: starting no new operations" in screen.text(), screen.text())

    screen = start(path, "apply", "-auto-approve", "-var=stuck=1", columns=100, rows=40)
    screen.until(lambda s: "fake_object.stuck[0]: creating" in s.text())
    screen.disable_echo()
    screen.type("\x03")
    screen.until(lambda s: "Interrupted: starting no new operations" in s.text())
    # The run would soon end after the second one, so the third must come with it. Equal pending signals would merge.
    os.kill(screen.pid, signal.SIGSTOP)
    os.waitid(os.P_PID, screen.pid, os.WSTOPPED)
    screen.type("\x03")
    pending = re.compile(r"^ShdPnd:\s*(\w+)", re.M)
    described = pathlib.Path(f"/proc/{screen.pid}/status")
    wait_until(lambda: int(pending.search(described.read_text())[1], 16) >> (signal.SIGINT - 1) & 1, "SIGINT is pending")
    os.kill(screen.pid, signal.SIGTERM)
    os.kill(screen.pid, signal.SIGCONT)
    status = screen.end()
    expect("three of them leave the cursor on a line of its own", status < 0 and screen.column == 0,
           f"{status} {screen.column}\n{screen.text()}")


def without(directory):
    """No colour where it is not wanted, and no drawing on what cannot."""
    path = fresh(directory, "without")
    screen = start(path, "apply", "-auto-approve", delay=50, environment={"NO_COLOR": "1"})
    expect("NO_COLOR", screen.end() == 0 and not re.search(r"\x1b\[[0-9;]*m", screen.raw), screen.raw)
    screen = start(path, "destroy", "-auto-approve", delay=50, environment={"TERM": "dumb"})
    expect("a dumb terminal", screen.end() == 0 and "\x1b" not in screen.raw and "Destruction complete" in screen.raw,
           screen.raw)


def several_roots(directory):
    """The second root ends only once the line has been seen."""
    path = pathlib.Path(directory) / "roots"
    for name, command in ("quick", "true"), ("slow", "until test -e ../seen; do sleep 0.1; done"):
        fresh(path, name, 'resource "terraform_data" "a" {\n  provisioner "local-exec" { command = "%s" }\n}\n' % command)
    screen = start(path, "apply", "-auto-approve", "./...", columns=120, rows=60)
    drawn = screen.until(lambda s: re.search(r"^Applying: 1 of 2 roots done, \d+s\Z", s.text().rstrip(), re.M))
    (path / "seen").touch()
    expect("the roots that are done", drawn, screen.text())
    expect("several roots", screen.end() == 0 and "roots done" not in screen.text()
           and re.search(r"^slow: terraform_data.a: Creation complete", screen.text(), re.M), screen.text())


def body(directory):
    several_roots(directory)
    an_apply(directory)
    long_address(directory)
    resized(directory)
    narrow(directory)
    interrupted(directory)
    without(directory)


if __name__ == "__main__":
    sys.exit(main(body))
