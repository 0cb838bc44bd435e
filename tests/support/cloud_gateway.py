"""A server on loopback that stands in for a cloud's hosts, whose names are fixed.

A program reaches them through it by HTTPS_PROXY and trusts it by SSL_CERT_FILE, so no name is resolved. It connects to
no host that a client names: what it does not serve itself, it refuses."""
import base64
import dataclasses
import http.server
import json
import os
import pathlib
import ssl
import subprocess
import tempfile
import threading
import urllib.parse

HOST = "127.0.0.1"


@dataclasses.dataclass
class Request:
    method: str
    target: str
    headers: object
    body: bytes

    def __post_init__(self):
        self.host = self.headers.get("Host", "").removesuffix(":443")
        path, _, query = self.target.partition("?")
        self.path = urllib.parse.unquote(path)
        self.query = dict(urllib.parse.parse_qsl(query, keep_blank_values=True))

    @property
    def form(self):
        return dict(urllib.parse.parse_qsl(self.body.decode()))

    @property
    def bearer(self):
        scheme, _, token = self.headers.get("Authorization", "").partition(" ")
        return token if scheme.lower() == "bearer" else None


def json_reply(value, status=200):
    return status, {"Content-Type": "application/json"}, json.dumps(value).encode()


def openssl(*arguments, data=None):
    return subprocess.run(["openssl", *map(str, arguments)], input=data, capture_output=True, check=True).stdout


def from_base64url(text):
    return base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))


def to_base64url(data):
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def verified_jwt(token, key_file):
    """The header and the claims of a token that this RSA key has signed; otherwise None."""
    signed, _, signature = token.rpartition(".")
    # RS256 is deterministic.
    if to_base64url(openssl("dgst", "-sha256", "-sign", key_file, data=signed.encode())) != signature:
        return None
    return [json.loads(from_base64url(part)) for part in signed.split(".")]


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def log_message(self, *_):
        pass

    def do_CONNECT(self):
        if self.path.removesuffix(":443") not in self.server.hosts:
            self.send_error(403)
            return
        self.send_response(200)
        self.end_headers()
        with self.server.tls.wrap_socket(self.connection, server_side=True) as secured:
            Handler(secured, self.client_address, self.server)
        self.close_connection = True

    def read_body(self):
        if self.headers.get("Transfer-Encoding") != "chunked":
            length = int(self.headers.get("Content-Length", 0))
            body = self.rfile.read(length)
            if len(body) < length:
                raise ConnectionError
            return body
        body = b""
        while size := int(self.rfile.readline(), 16):
            body += self.rfile.read(size + 2)[:-2]
        self.rfile.readline()
        return body

    def answer(self):
        reply = self.server.serve(Request(self.command, self.path, self.headers, self.read_body()))
        if reply is None:
            self.close_connection = True
            return
        status, headers, body = reply
        headers = {"content-length": len(body), **{name.lower(): value for name, value in headers.items()}}
        self.send_response_only(status)
        for name, value in headers.items():
            self.send_header(name, str(value))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)
            self.close_connection |= len(body) != int(headers["content-length"])

    do_GET = do_HEAD = do_PUT = do_POST = do_PATCH = do_DELETE = answer


class Gateway(http.server.ThreadingHTTPServer):
    """`serve(request)` returns the status, headers and body, or None to drop the connection. It gets the plain requests
    to `port`, and those for `hosts` that come through the proxy."""

    request_queue_size = 128

    def __init__(self, serve, hosts):
        super().__init__((HOST, 0), Handler)
        self.serve, self.hosts, self.port = serve, hosts, self.server_address[1]
        self.url = f"http://{HOST}:{self.port}"

    def __enter__(self):
        self.folder = tempfile.TemporaryDirectory()
        self.path = pathlib.Path(self.folder.name)
        openssl("req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "2",
                "-subj", "/CN=test", "-addext", "subjectAltName=" + ",".join(f"DNS:{host}" for host in self.hosts),
                "-keyout", self.path / "key.pem", "-out", self.path / "certificate.pem")
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.tls.load_cert_chain(self.path / "certificate.pem", self.path / "key.pem")
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()
        return self

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()
        self.folder.cleanup()

    def handle_error(self, request, client_address):
        try:
            raise
        except OSError:  # a client that was killed, or does not trust the certificate
            pass
        except Exception:
            super().handle_error(request, client_address)

    def variables(self):
        return {"HTTPS_PROXY": self.url, "https_proxy": self.url, "NO_PROXY": "", "no_proxy": "",
                "SSL_CERT_FILE": str(self.path / "certificate.pem"), "SSL_CERT_DIR": os.devnull}
