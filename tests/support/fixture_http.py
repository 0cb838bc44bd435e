"""A state server for the `http` backend, in this process. Like GitLab, it checks the lock's id with each write."""
import base64
import collections
import hashlib
import http.server
import json
import secrets
import threading
import urllib.parse

Request = collections.namedtuple("Request", "method path query headers body")


def md5(data):
    return base64.b64encode(hashlib.md5(data).digest()).decode()


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def answer(self):
        length = int(self.headers["Content-Length"] or 0)
        url = urllib.parse.urlsplit(self.path)
        request = Request(self.command, url.path, dict(urllib.parse.parse_qsl(url.query)), self.headers,
                          self.rfile.read(length))
        if len(request.body) < length:
            return
        status, body, headers = self.server.fixture.handle(request)
        self.send_response(status)
        for name, value in {"Content-Length": len(body), **headers}.items():
            self.send_header(name, str(value))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST = do_PUT = do_DELETE = do_LOCK = do_UNLOCK = answer

    def log_message(self, *_):
        pass


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 64

    def handle_error(self, *_):
        """Tests kill clients and reset connections."""


class Fixture:
    name = "http"
    has_workspaces = False
    lock_outlives_holder = True
    peer_can_use = True

    def __init__(self, tls=None):
        """`tls` is a server's SSLContext."""
        self.tls = tls
        self.password = "password-" + secrets.token_hex(8)
        self.login = base64.b64encode(f"ci:{self.password}".encode()).decode()
        self.secrets = [self.password, self.login]
        self.states, self.locks, self.requests = {}, {}, []
        self.intercept = lambda request: None  # may return (status, body, headers) in the server's place
        self.mutex = threading.RLock()

    def __enter__(self):
        self.server = Server(("127.0.0.1", 0), Handler)
        if self.tls:
            self.server.socket = self.tls.wrap_socket(self.server.socket, server_side=True)
        self.server.fixture = self
        self.port = self.server.server_address[1]
        threading.Thread(target=self.server.serve_forever, args=(0.05,), daemon=True).start()
        return self

    def __exit__(self, *_):
        self.server.shutdown()
        self.server.server_close()

    def handle(self, request):
        with self.mutex:
            self.requests.append(request)
            return self.intercept(request) or self.serve(request)

    def serve(self, request):
        if request.headers["Authorization"] != "Basic " + self.login:
            return 401, b"", {}
        if request.body and request.headers["Content-MD5"] != md5(request.body):
            return 400, b"", {}
        _, state, *rest = request.path.split("/")
        holder = json.loads(self.locks[state])["ID"] if state in self.locks else None
        if rest:
            return self.serve_lock(request, state, holder)
        if request.method == "GET":
            data = self.states.get(state)
            return (404, b"", {}) if data is None else (200, data, {"Content-MD5": md5(data)})
        if request.query.get("ID") != holder:
            return 409, b"", {}
        if request.method == "DELETE":
            self.states.pop(state, None)
        else:
            self.states[state] = request.body
        return 200, b"", {}

    def serve_lock(self, request, state, holder):
        if request.method in ("LOCK", "POST"):
            if holder:
                return 423, self.locks[state], {}
            self.locks[state] = request.body
        elif holder and request.body and json.loads(request.body)["ID"] != holder:
            return 409, self.locks[state], {}
        else:
            self.locks.pop(state, None)
        return 200, b"", {}

    def settings(self, state, port=None):
        address = f"{'https' if self.tls else 'http'}://127.0.0.1:{port or self.port}/{state}"
        return {"address": address, "lock_address": address + "/lock", "unlock_address": address + "/lock",
                "username": "ci", "password": self.password}

    def environment(self, port=None):
        return {}

    def stored(self, state, workspace="default"):
        return self.states.get(state)

    def store(self, state, data, workspace="default"):
        self.states[state] = data

    def break_lock(self, state):
        with self.mutex:
            del self.locks[state]
