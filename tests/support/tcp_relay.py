"""Small TCP servers on loopback, and a relay that plays a bad network before one."""
import contextlib
import socket
import struct
import threading
import time

HOST = "127.0.0.1"


def background(work, *arguments):
    thread = threading.Thread(target=work, args=arguments, daemon=True)
    thread.start()
    return thread


def reset_on_close(connection):
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))


class Service:
    """Calls `answer(connection)` on a thread for each client. Until `listen`, its port refuses connections."""

    def __init__(self, answer, listens=True):
        self.answer = answer
        self.socket = socket.socket()
        self.socket.bind((HOST, 0))
        self.port = self.socket.getsockname()[1]
        if listens:
            self.listen()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        with self.socket, contextlib.suppress(OSError):
            self.socket.shutdown(socket.SHUT_RDWR)

    def listen(self):
        self.socket.listen(512)
        background(self.accept)

    def accept(self):
        with contextlib.suppress(OSError):
            while True:
                background(self.serve, self.socket.accept()[0])

    def serve(self, connection):
        with connection, contextlib.suppress(OSError):
            connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            self.answer(connection)


def echo(connection):
    while data := connection.recv(65536):
        connection.sendall(data)


class Link:
    """One connection through a relay."""

    def __init__(self, near, far):
        self.near, self.far = near, far
        self.is_dropped = False  # its bytes vanish, as when a gateway has forgotten it
        self.last_traffic = time.monotonic()

    def end(self):
        for side in (self.near, self.far):
            with contextlib.suppress(OSError):
                side.shutdown(socket.SHUT_RD)


class Relay(Service):
    def __init__(self, target, listens=True):
        self.target = target
        self.refusals = 0  # so many of the next connections are reset at once
        self.delay = 0  # seconds for each piece
        self.flows = threading.Event()
        self.flows.set()
        self.links = []  # those that are open
        self.accepted = 0
        self.longest_silence = 0
        super().__init__(self.carry, listens)

    def carry(self, near):
        self.accepted += 1
        if self.refusals > 0:
            self.refusals -= 1
            return reset_on_close(near)
        with socket.create_connection((HOST, self.target)) as far:
            far.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            link = Link(near, far)
            self.links.append(link)
            back = background(self.copy, link, far, near)
            self.copy(link, near, far)
            back.join()
            self.links.remove(link)

    def copy(self, link, source, sink):
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                self.longest_silence = max(self.longest_silence, time.monotonic() - link.last_traffic)
                link.last_traffic = time.monotonic()
                time.sleep(self.delay)
                self.flows.wait()
                if not link.is_dropped:
                    sink.sendall(data)
        link.end()

    def drop(self):
        for link in list(self.links):
            link.is_dropped = True

    def cut(self, resets=False):
        for link in list(self.links):
            link.is_dropped = True
            with contextlib.suppress(OSError):
                if resets:
                    reset_on_close(link.near)
            link.end()
