#!/usr/bin/env python3
"""A reserved port is free for its server, and taken for everyone else."""
import errno
import socket
import unittest

from ports import HOST, reserved_port


class Reservation(unittest.TestCase):
    def assert_reserved(self, port):
        with self.assertRaises(ConnectionRefusedError):
            socket.create_connection((HOST, port))
        with socket.socket() as other, self.assertRaises(OSError) as refusal:
            other.bind((HOST, port))
        self.assertEqual(refusal.exception.errno, errno.EADDRINUSE)

    def test_it_lasts_before_and_after_a_server(self):
        port = reserved_port()
        self.assert_reserved(port)
        with socket.create_server((HOST, port)):
            socket.create_connection((HOST, port)).close()
        self.assert_reserved(port)

    def test_no_port_is_given_twice(self):
        """Among 500 ports that were released at once, some would almost certainly be equal."""
        self.assertEqual(len({reserved_port() for _ in range(500)}), 500)


if __name__ == "__main__":
    unittest.main()
