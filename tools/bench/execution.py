"""Running one command and seeing what it costs."""
import os
import re
import resource
import shutil
import signal
import subprocess
import tempfile
import time

MEASURE_SMALL = shutil.which("time")


class Failed(Exception):
    """A command that did not end well; the text says how."""


class Run:
    """One execution: seconds, seconds, megabytes. `over`: it was ended at the time limit, and would cost more."""

    def __init__(self, wall, cpu, rss, over=False):
        self.wall, self.cpu, self.rss, self.over = wall, cpu, rss, over


def execute(command, cwd, env, timeout, codes=(0,)):
    """Runs a command to its end or to the time limit. Raises Failed if its exit code is not among `codes`."""
    with tempfile.TemporaryFile() as errors:
        start = time.perf_counter()
        process = subprocess.Popen(
            command, cwd=cwd, env=env, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=errors,
            start_new_session=True,
        )  # fmt: skip
        expired = False

        def expire(*_):
            nonlocal expired
            expired = True
            os.killpg(process.pid, signal.SIGKILL)

        previous = signal.signal(signal.SIGALRM, expire)
        signal.setitimer(signal.ITIMER_REAL, timeout)
        try:
            # wait4, since only it gives the resources of this one child and what it waited for.
            _, status, usage = os.wait4(process.pid, 0)
            wall = time.perf_counter() - start
        except BaseException:
            os.killpg(process.pid, signal.SIGKILL)
            os.wait4(process.pid, 0)
            raise
        finally:
            signal.setitimer(signal.ITIMER_REAL, 0)
            signal.signal(signal.SIGALRM, previous)
            process.returncode = 0  # reaped above; Popen must not look for it
        code = os.waitstatus_to_exitcode(status)
        if code not in codes and not expired:
            errors.seek(0)
            lines = errors.read().decode(errors="replace").strip().splitlines()
            text = " ".join(filter(None, (re.sub(r"\x1b\[[0-9;]*m", "", line).strip(" │╷╵") for line in lines)))
            raise Failed(f"exit code {code}: {text[:160]}")
    return Run(wall, usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024, expired)


def complete(command, cwd, env, timeout):
    """execute() for what others need to have happened: too slow is a failure."""
    if execute(command, cwd, env, timeout).over:
        raise Failed(f"`{command[1]}` took over {timeout:g} s")


def measure(command, cwd, env, timeout, again, codes=(0,)):
    """execute(), with a peak memory that is the command's own.

    The kernel counts what a process had before exec, here this interpreter, into its peak. Where that could matter
    the memory comes from a second run below time(1), which is small; `again` restores what the first one changed.
    """
    run = execute(command, cwd, env, timeout, codes)
    own = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
    if run.rss <= own * 1.3 and MEASURE_SMALL and not run.over:
        again()
        with tempfile.NamedTemporaryFile("r") as report:
            execute([MEASURE_SMALL, "-f", "%M", "-o", report.name, *command], cwd, env, timeout + 1, codes)
            run.rss = int(report.read().split()[-1]) / 1024
    return run
