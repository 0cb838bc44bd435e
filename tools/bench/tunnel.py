#!/usr/bin/env python3
"""Measure a tunnel beside `ssh -L`, through one sshd on loopback, each with its default cipher.

The two take turns, and medians are compared. The CPU time is that of the pravoc or ssh process alone.
"""
import argparse
import contextlib
import pathlib
import socket
import statistics
import struct
import subprocess
import sys
import tempfile
import time
from typing import NamedTuple

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parents[1] / "tests/support"))
sys.dont_write_bytecode = True
from ports import reserved_port  # noqa: E402
from report import print_table  # noqa: E402
from sshd import Server  # noqa: E402
from tcp_relay import HOST, Service  # noqa: E402
from tunnels import HOLDER, Apply, tunnel_block  # noqa: E402
from waiting import wait_until  # noqa: E402

HEADER = struct.Struct("!II")  # the sizes of a request and of its answer


class Workload(NamedTuple):
    name: str
    connections: int
    requests: int  # on each
    request_size: int
    answer_size: int


WORKLOADS = [Workload("100-byte answer", 1, 3000, 100, 100), Workload("1 MB answer", 1, 50, 100, 10**6),
             Workload("1 MB request", 1, 50, 10**6, 100), Workload("100 MB answer", 1, 1, 100, 10**8),
             Workload("New connection", 100, 1, 100, 100)]


def skip(connection: socket.socket, size: int) -> None:
    while size > 0:
        if not (data := connection.recv(min(size, 1 << 16))):
            raise ConnectionError("the stream has ended early")
        size -= len(data)


def answer(connection: socket.socket) -> None:
    while header := connection.recv(HEADER.size, socket.MSG_WAITALL):
        request_size, answer_size = HEADER.unpack(header)
        skip(connection, request_size)
        connection.sendall(bytes(answer_size))


def cpu_seconds(pid: int) -> float:
    threads = pathlib.Path(f"/proc/{pid}/task").glob("*/schedstat")
    return sum(int(file.read_text().split()[0]) for file in threads) / 1e9


def measure(work: Workload, pid: int, port: int) -> tuple[float, float]:
    """Milliseconds for one round trip: elapsed, and CPU time."""
    request = HEADER.pack(work.request_size, work.answer_size) + bytes(work.request_size)
    cpu, start = cpu_seconds(pid), time.perf_counter()
    for _ in range(work.connections):
        with socket.create_connection((HOST, port), 60) as connection:
            connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            for _ in range(work.requests):
                connection.sendall(request)
                skip(connection, work.answer_size)
    scale = 1000 / (work.connections * work.requests)
    return (time.perf_counter() - start) * scale, (cpu_seconds(pid) - cpu) * scale


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex((HOST, port)) == 0


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--pravoc", required=True, type=pathlib.Path)
    parser.add_argument("--repeats", type=int, default=7, help="runs of each workload (default 7)")
    parser.add_argument("--cipher", help="the only one that the server offers, such as aes256-gcm@openssh.com")
    options = parser.parse_args()
    with contextlib.ExitStack() as stack:
        sshd = Server(stack.enter_context(tempfile.TemporaryDirectory()),
                      settings=f"Ciphers {options.cipher}" if options.cipher else "")
        stack.callback(sshd.stop)
        target, port = stack.enter_context(Service(answer)).port, reserved_port()
        apply = stack.enter_context(Apply(tunnel_block(sshd, sshd.port, {"service": target}) + HOLDER,
                                          program=options.pravoc.resolve()))
        (sshd.path / "known").write_text(sshd.known_hosts())
        ssh = stack.enter_context(subprocess.Popen(
            ["ssh", "-qN", "-F", "none", "-i", "user", "-oUserKnownHostsFile=known", "-oBatchMode=yes",
             "-p", str(sshd.port), "-L", f"{HOST}:{port}:{HOST}:{target}", HOST], cwd=sshd.path))
        stack.callback(ssh.terminate)
        wait_until(lambda: is_listening(port), "ssh listens")
        tunnels = [(apply.process.pid, apply.address("service")[1]), (ssh.pid, port)]
        rows = []
        for work in WORKLOADS:
            turns = [[measure(work, *tunnel) for tunnel in tunnels] for _ in range(options.repeats)]
            rows.append([work.name])
            for figure in range(2):
                ours, theirs = (statistics.median(turn[who][figure] for turn in turns) for who in range(2))
                rows[-1] += [f"{ours:.3f}", f"{theirs:.3f}", f"{ours / theirs:.2f}"]
        apply.finish()
    print_table(["round trip", "pravoc, ms", "ssh", "ratio", "pravoc, CPU ms", "ssh", "ratio"], rows)


if __name__ == "__main__":
    main()
