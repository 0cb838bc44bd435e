"""Waiting for events. The limits only end a test that would hang."""
import os
import pathlib
import select
import signal
import time

PATIENCE = 180  # seconds


def wait_until(condition, what, pause=0.02):
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline, f"gave up waiting until {what}"
        time.sleep(pause)


def read_until(pipe, text):
    """Returns what was read. It bypasses the pipe's buffer, so that `communicate` gets all the rest."""
    seen = bytearray()
    while not seen.endswith(text.encode()):
        more = select.select([pipe], [], [], PATIENCE)[0] and os.read(pipe.fileno(), 1)
        assert more, f"{text!r} did not follow {bytes(seen)!r}"
        seen += more
    return seen.decode()


def stat_fields(folder):
    """The fields after the name in the `stat` of a process or a thread; see proc(5)."""
    return pathlib.Path(folder, "stat").read_text().rpartition(")")[2].split()


def cpu_seconds(pid):
    user, system = stat_fields(f"/proc/{pid}")[11:13]
    return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")


def wait_until_computing(pid):
    start = cpu_seconds(pid)
    wait_until(lambda: cpu_seconds(pid) >= start + 0.1, "the process computes")


def threads(pid):
    """The folders of the threads of a process, oldest first."""
    return list(pathlib.Path(f"/proc/{pid}/task").iterdir())


def wait_until_blocked(pid):
    """Until all threads sleep. Threads are read one by one and may wake each other, so this must hold repeatedly."""
    samples = []

    def is_blocked():
        try:
            samples.append(all(stat_fields(thread)[0] == "S" for thread in threads(pid)))
        except (FileNotFoundError, ProcessLookupError):  # a thread has ended
            samples.append(False)
        return samples[-5:] == [True] * 5

    wait_until(is_blocked, "the process blocks")


def exit_code(pid):
    """Reaps a child that is about to end. One that does not end is killed, and fails the test."""
    try:
        wait_until(lambda: os.waitid(os.P_PID, pid, os.WEXITED | os.WNOHANG | os.WNOWAIT), "the process ends")
    finally:
        os.kill(pid, signal.SIGKILL)
    return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
