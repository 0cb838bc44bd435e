"""Tells whether a program and the servers of this process have nothing to do. Needs Linux."""
import os
import threading
import time

PAUSE = 0.003


def processor_time(pid: int) -> int:
    # What clock_getcpuclockid(3) returns, which Python lacks.
    return time.clock_gettime_ns(~pid << 3 | 2)


def sleeps(pid: int) -> bool:
    """A thread that waits for a processor or for the disk uses no time, but does not sleep."""
    for thread in os.listdir(f"/proc/{pid}/task"):
        if int(thread) != threading.get_native_id():
            with open(f"/proc/{pid}/task/{thread}/stat", "rb", buffering=0) as file:
                if not file.read(100).rpartition(b") ")[2].startswith(b"S"):
                    return False
    return True


def is_idle(pid: int) -> bool:
    """Watches for a moment."""
    try:
        used = processor_time(pid)
        time.sleep(PAUSE)
        return used == processor_time(pid) and sleeps(os.getpid()) and sleeps(pid) and used == processor_time(pid)
    except OSError:  # a thread has ended
        return False
