"""Ports on loopback, for servers that must be told their port before they start."""
import atexit
import socket

HOST = "127.0.0.1"


def reserved_port():
    """A port that refuses connections until a server of this test listens on it.

    It stays bound until the test ends, so Linux gives it to no other process, neither for a server nor for a
    connection. A server that names the port and sets SO_REUSEADDR, as servers do, can still bind it, because the
    reservation does not listen.
    """
    reservation = socket.socket()
    atexit.register(reservation.close)
    reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    reservation.bind((HOST, 0))
    return reservation.getsockname()[1]
