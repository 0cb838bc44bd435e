"""A proxy on loopback that speaks HTTP, HTTP over TLS and SOCKS 5. Each tunnel ends at one gateway."""
import base64
import http.client
import select
import socket
import socketserver
import threading

from cloud_gateway import HOST


class Tunnel(socketserver.BaseRequestHandler):
    def handle(self):
        client = self.request
        first = client.recv(1, socket.MSG_PEEK)
        if first == b"\x16":
            client = self.server.gateway.tls.wrap_socket(client, server_side=True)
        with client, socket.create_connection((HOST, self.server.gateway.port)) as gateway:
            if not (self.socks if first == b"\5" else self.connect)(client):
                return
            gateway.sendall(f"CONNECT {self.server.gateway.hosts[0]}:443 HTTP/1.1\r\n\r\n".encode())
            gateway.recv(999)
            while data := (side := select.select([client, gateway], [], [])[0][0]).recv(65536):
                (gateway if side is client else client).sendall(data)

    @staticmethod
    def socks(client):
        client.recv(99)
        client.sendall(b"\5\0")
        is_name = client.recv(999)[3:4] == b"\3"
        client.sendall(b"\5\0\0\1" + bytes(6))
        return is_name

    def connect(self, client):
        with client.makefile("rb") as lines:
            lines.readline()
            given = http.client.parse_headers(lines).get("Proxy-Authorization", "").removeprefix("Basic ")
        is_admitted = base64.b64decode(given).decode() == self.server.login
        client.sendall(b"HTTP/1.1 200 OK\r\n\r\n" if is_admitted else b"HTTP/1.1 407 No\r\nContent-Length: 0\r\n\r\n")
        return is_admitted


class CompanyProxy(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, gateway, login=""):
        super().__init__((HOST, 0), Tunnel)
        self.gateway, self.login, self.address = gateway, login, f"localhost:{self.server_address[1]}"
        self.handle_error = gateway.handle_error
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()
