"""Proxies on loopback that count, delay and spoil the requests to one server, which speaks HTTP or PostgreSQL."""
import collections
import contextlib
import dataclasses
import enum
import http.client
import random
import select
import socket
import socketserver
import struct
import threading
import time

HOST = "127.0.0.1"


class Fault(enum.Enum):
    ERROR = "error"  # a 5xx answer; in PostgreSQL, that of a server which shuts down
    FORBID = "forbid"  # a 403; in PostgreSQL, insufficient_privilege
    RESET = "reset"  # after the request was carried out, this is a lost reply
    TRUNCATE = "truncate"  # half of the answer's body; only after the request


@dataclasses.dataclass
class Exchange:
    request: bytes  # as it is on the wire, except that chunks are joined
    reply: bytes | None = None  # the server's, whether or not the client got it


def no_fault(_exchange):
    return None


def random_faults(seed, rate, faults, spared=lambda exchange: False):
    """A rule that gives this share of the exchanges one of the faults."""
    chance = random.Random(seed)
    return lambda exchange: chance.choice(faults) if chance.random() < rate and not spared(exchange) else None


class Stream:
    """A socket that is read in exact amounts. Its end is a ConnectionError."""

    def __init__(self, connection):
        self.socket = connection
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.buffer = bytearray()

    def fill(self):
        data = self.socket.recv(1 << 18)
        if not data:
            raise ConnectionError
        self.buffer += data

    def read(self, count):
        while len(self.buffer) < count:
            self.fill()
        data = bytes(self.buffer[:count])
        del self.buffer[:count]
        return data

    def read_through(self, end):
        while end not in self.buffer:
            self.fill()
        return self.read(self.buffer.index(end) + len(end))


class Connection(socketserver.BaseRequestHandler):
    """A subclass has read_request(), forward(), refusal() and truncated()."""

    is_pipelined = False  # the next request was sent before the last reply, so it shares that round trip

    def handle(self):
        self.client = Stream(self.request)
        with contextlib.suppress(OSError, http.client.HTTPException), contextlib.ExitStack() as self.cleanup:
            while self.serve_one():
                pass

    def connect(self):
        return socket.create_connection((HOST, self.server.upstream))

    def serve_one(self):
        """False if the connection ends."""
        proxy = self.server
        exchange = Exchange(self.read_request())
        proxy.exchanges.append(exchange)
        time.sleep(0 if self.is_pipelined else proxy.latency)
        moment, fault = "before", proxy.before(exchange)
        if fault is None:
            with proxy.turn:
                exchange.reply = self.forward(exchange.request)
            moment, fault = "after", proxy.after(exchange)
        if fault is None:
            self.is_pipelined = bool(self.client.buffer or select.select([self.request], [], [], 0)[0])
            self.request.sendall(exchange.reply)
            return True
        proxy.faults[f"{fault.value} {moment}"] += 1
        if fault is Fault.RESET:
            self.request.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            self.request.close()
        else:
            self.request.sendall(self.truncated(exchange.reply) if fault is Fault.TRUNCATE else self.refusal(fault))
        return fault is Fault.FORBID


class HttpConnection(Connection):
    def read_request(self):
        first, *lines = self.client.read_through(b"\r\n\r\n").split(b"\r\n")[:-2]
        self.method = first.split()[0].decode()
        headers = {name.lower(): value.strip() for name, _, value in (line.partition(b":") for line in lines)}
        if b"expect" in headers:
            self.request.sendall(b"HTTP/1.1 100 Continue\r\n\r\n")
        lines = [line for line in lines if not line.lower().startswith((b"expect:", b"transfer-encoding:"))]
        if b"transfer-encoding" in headers:
            body = self.read_chunks()
            lines.append(b"Content-Length: %d" % len(body))
        else:
            body = self.client.read(int(headers.get(b"content-length", 0)))
        return b"\r\n".join([first, *lines, b"", body])

    def read_chunks(self):
        body = b""
        while size := int(self.client.read_through(b"\r\n").split(b";")[0], 16):
            body += self.client.read(size + 2)[:-2]
        while self.client.read_through(b"\r\n") != b"\r\n":
            pass
        return body

    def forward(self, request):
        with self.connect() as server, http.client.HTTPResponse(server, method=self.method) as response:
            server.sendall(request)
            response.begin()
            body = response.read()
        headers = [(name, value) for name, value in response.getheaders()
                   if name.lower() not in ("connection", "keep-alive", "transfer-encoding")]
        if response.getheader("Content-Length") is None and response.status != 204:
            headers.append(("Content-Length", len(body)))
        return self.response(response.status, headers, body)

    @staticmethod
    def response(status, headers, body):
        lines = [f"HTTP/1.1 {status} {http.client.responses[status]}", *(f"{name}: {text}" for name, text in headers)]
        return "\r\n".join([*lines, "", ""]).encode("latin-1") + body

    def refusal(self, fault):
        status, code = (403, "AccessDenied") if fault is Fault.FORBID else self.server.next_error()
        body = f"<Error><Code>{code}</Code><Message>injected</Message></Error>".encode()
        headers = [("Content-Length", len(body)), ("Connection", "keep-alive" if status == 403 else "close")]
        return self.response(status, headers, b"" if self.method == "HEAD" else body)

    @staticmethod
    def truncated(reply):
        body = reply.partition(b"\r\n\r\n")[2]
        return reply[:len(reply) - (len(body) + 1) // 2]


class PgConnection(Connection):
    """A request is one statement, or one step of the login. The server must not use TLS."""

    ASKS_FOR_ENCRYPTION = (struct.pack("!ii", 8, 80877103), struct.pack("!ii", 8, 80877104))
    upstream = None
    started = False

    @staticmethod
    def message(kind, body):
        return kind + struct.pack("!i", len(body) + 4) + body

    @staticmethod
    def read_message(stream, kind_length=1):
        head = stream.read(kind_length + 4)
        return head + stream.read(int.from_bytes(head[kind_length:], "big") - 4)

    def wait_for_client(self):
        """Locks belong to the connection, so either side has to see at once that the other has closed it."""
        while not self.client.buffer:
            if self.request in select.select([self.request, self.upstream.socket], [], [])[0]:
                return
            self.request.sendall(self.read_message(self.upstream))

    def read_request(self):
        self.upstream = self.upstream or Stream(self.cleanup.enter_context(self.connect()))
        self.wait_for_client()
        if not self.started:
            request = self.read_message(self.client, 0)
            self.started = request not in self.ASKS_FOR_ENCRYPTION
            return request
        request = b""
        while True:
            message = self.read_message(self.client)
            request += message
            if message[:1] == b"X":
                self.upstream.socket.sendall(request)
                raise ConnectionError
            if message[:1] in b"QSp":  # a query, the end of an extended one, a password
                return request

    def forward(self, request):
        self.upstream.socket.sendall(request)
        if not self.started:
            return self.upstream.read(1)
        reply = b""
        while True:
            message = self.read_message(self.upstream)
            reply += message
            asks_for_password = message[:1] == b"R" and int.from_bytes(message[5:9], "big") not in (0, 12)
            if message[:1] == b"Z" or asks_for_password or (message[:1] == b"E" and b"VFATAL\0" in message):
                return reply

    def refusal(self, fault):
        if fault is Fault.FORBID:
            # The server raises it, so that an open transaction is aborted as after a real refusal.
            return self.forward(self.message(b"Q", b"DO 'BEGIN RAISE insufficient_privilege; END'\0"))
        return self.message(b"E", b"SFATAL\0VFATAL\0C57P01\0Mterminating connection due to administrator command\0\0")

    @staticmethod
    def truncated(reply):
        return reply[:len(reply) // 2]


class Proxy(socketserver.ThreadingTCPServer):
    """Runs while its `with` does. `before` and `after` are rules: they get each Exchange, before and after the server
    does, and return a Fault or None. `latency` is in seconds for each round trip."""

    daemon_threads = True
    request_queue_size = 128
    ERRORS = [(503, "SlowDown"), (500, "InternalError"), (502, "BadGateway"), (504, "GatewayTimeout")]

    def __init__(self, connection, upstream, latency=0.0):
        super().__init__((HOST, 0), connection)
        self.upstream, self.latency, self.port = upstream, latency, self.server_address[1]
        self.turn = contextlib.nullcontext()  # a lock here lets the server see one request at a time
        self.clear()

    def __enter__(self):
        threading.Thread(target=self.serve_forever, args=(0.02,), daemon=True).start()
        return self

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def clear(self):
        """Forgets the rules and the counts."""
        self.before = self.after = no_fault
        self.exchanges = []
        self.faults = collections.Counter()

    def make_faulty(self, seed, rate, spared=lambda exchange: False):
        """About this share of the requests gets a fault that a client has to survive."""
        self.before = random_faults(f"{seed} before", rate / 2, [Fault.ERROR, Fault.RESET], spared)
        self.after = random_faults(f"{seed} after", rate / 2, [Fault.RESET, Fault.RESET, Fault.ERROR, Fault.TRUNCATE],
                                   spared)

    def next_error(self):
        return self.ERRORS[self.faults.total() % len(self.ERRORS)]

    @property
    def uploaded(self):
        return sum(len(exchange.request) for exchange in self.exchanges)
