"""A test with a real sshd, a relay before it, and an echo service behind it."""
import contextlib
import tempfile
import unittest

import peers
from sshd import Server
from tcp_relay import Relay, Service, echo
from tunnels import HOLDER, Apply, tunnel_block


def echoes(connection):
    with contextlib.suppress(ConnectionError):
        connection.sendall(b"x")
        return connection.recv(1) == b"x"
    return False


class SshCase(unittest.TestCase):
    settings = ""  # of sshd

    def setUp(self):
        peers.program("sshd")
        self.sshd = self.new_server(self.settings)
        self.relay = self.enterContext(Relay(self.sshd.port))
        self.echo = self.enterContext(Service(echo))

    def new_server(self, settings=""):
        server = Server(self.enterContext(tempfile.TemporaryDirectory()), settings=settings)
        self.addCleanup(server.stop)
        return server

    def apply(self, *arguments, **options):
        return self.enterContext(Apply(*arguments, **options))

    def block(self, targets=None, **arguments):
        return tunnel_block(self.sshd, self.relay.port, {"echo": self.echo.port, **(targets or {})}, **arguments)

    def tunnel(self, targets=None, **arguments):
        return self.apply(self.block(targets, **arguments) + HOLDER)

    def reaches(self, apply, name="echo"):
        with contextlib.suppress(ConnectionResetError), apply.connect(name) as connection:
            return echoes(connection)
        return False
