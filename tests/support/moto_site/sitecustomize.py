"""Makes a moto_server that has this folder in its PYTHONPATH send the headers and the body of a reply in one write.

On a loaded machine, the AWS provider sometimes drops a reply whose body comes after its headers, and repeats the
request. moto has carried it out already, so a second create or revoke fails.
"""
import gc
from http.server import BaseHTTPRequestHandler


def continue_at_once(handler):
    handler.connection.sendall(b"HTTP/1.1 100 Continue\r\n\r\n")
    return True


BaseHTTPRequestHandler.wbufsize = 1 << 20
BaseHTTPRequestHandler.handle_expect_100 = continue_at_once
# By default, a quarter of moto's time goes into walking the tables that it loads at its start.
gc.set_threshold(200_000, 50, 100)
