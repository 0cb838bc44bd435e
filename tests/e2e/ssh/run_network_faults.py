#!/usr/bin/env python3
# ctest-labels: terraform services golden
"""Seeded clients use one tunnel, while a relay before sshd refuses, resets, delays and drops its connections.

No byte is wrong, a truncated stream never looks complete, a client's fault ends only its own connection, and nothing
hangs or leaks a socket. `SEEDS=FIRST,COUNT` selects the seeds.
"""
import concurrent.futures
import contextlib
import os
import random
import socket
import time
import unittest

from sampling import sample
from ssh_case import SshCase, echoes
from tcp_relay import Service, background, reset_on_close
from waiting import wait_until

HARMLESS = ["none", "delay", "pause"]
FATAL = ["close", "reset", "refuse", "drop"]
GREETING = random.Random(0).randbytes(3_000_000)


def send_all(connection, data):
    with contextlib.suppress(OSError):
        connection.sendall(data)
        connection.shutdown(socket.SHUT_WR)


def receive(connection, expected, pause=0):
    """Raises ConnectionError if the tunnel resets it."""
    time.sleep(pause)
    size = 0
    while data := connection.recv(65536):
        assert data == expected[size:size + len(data)], f"wrong bytes after {size}"
        size += len(data)
    return size == len(expected)


def exchanges(apply, rng):
    data = rng.randbytes(rng.choice([0, 1, 4096, 32768, 70_000, 1_300_000, 9_000_000]))
    with apply.connect("echo") as connection:
        sender = background(send_all, connection, data)
        try:
            # A reset may go to the sender alone, and then this reads an end.
            return receive(connection, data, rng.choice([0, 0, 0.5]))
        finally:
            sender.join()


def downloads(apply, rng):
    with apply.connect("greeter") as connection:
        assert receive(connection, GREETING, rng.choice([0, 0.5])), "a truncated stream looks complete"
    return True


def misbehaves(apply, rng):
    with contextlib.suppress(ConnectionError), apply.connect(rng.choice(["echo", "greeter", "closed", "rude"])) as one:
        one.sendall(rng.randbytes(rng.choice([0, 1, 50_000])))
        time.sleep(rng.choice([0, 0.001, 0.1]))
        if rng.random() < 0.5:
            reset_on_close(one)
    return True


def is_complete(client, apply, rng):
    time.sleep(rng.random() / 10)
    with contextlib.suppress(ConnectionError):
        return client(apply, rng)
    return False


class NetworkFaults(SshCase):
    settings = "RekeyLimit 4M"

    def disturb(self, fault, rng):
        time.sleep(rng.random() / 8)
        if fault == "delay":
            self.relay.delay = 0.002
        elif fault == "pause":
            self.relay.flows.clear()
            time.sleep(rng.random())
            self.relay.flows.set()
        elif fault == "drop":
            self.relay.drop()
        elif fault in FATAL:
            self.relay.refusals = rng.randint(1, 3) if fault == "refuse" else 0
            self.relay.cut(resets=fault != "close")

    def one_round(self, apply, fault, rng):
        with apply.connect("echo") as witness, concurrent.futures.ThreadPoolExecutor(24) as pool:
            self.assertTrue(echoes(witness))
            clients = [pool.submit(is_complete, kind, apply, random.Random(rng.random()))
                       for kind in rng.choices([exchanges, downloads, misbehaves], [2, 1, 3], k=24)]
            self.disturb(fault, rng)
            complete = [client.result() for client in clients]
            self.assertEqual(echoes(witness), fault in HARMLESS)
            self.assertTrue(all(complete) or fault in FATAL)
        self.relay.delay = 0
        self.assertTrue(self.reaches(apply))

    def test_seeds(self):
        services = {"greeter": Service(lambda client: client.sendall(GREETING)), "rude": Service(reset_on_close),
                    "closed": Service(None, listens=False)}
        targets = {name: self.enterContext(service).port for name, service in services.items()}
        first, count = map(int, os.environ.get("SEEDS", f"{sample(10).start},{len(sample(10))}").split(","))
        for seed in range(first, first + count):
            rng = random.Random(seed)
            apply = self.tunnel(targets, keepalive_timeout='"5s"')
            apply.address("echo")
            idle = apply.sockets()
            for fault in rng.sample(HARMLESS + FATAL, len(HARMLESS + FATAL)):
                print(f"seed {seed}: {fault}", flush=True)
                self.one_round(apply, fault, rng)
                wait_until(lambda: apply.sockets() == idle and len(self.relay.links) == 1, "all sockets are closed")
            self.assertEqual(apply.finish().count("Reconnected."), len(FATAL))
        self.assertNotRegex(self.sshd.said(), "nonexistent channel|protocol error|Bad packet")


if __name__ == "__main__":
    unittest.main()
