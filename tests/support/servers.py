"""Vault, Consul, PostgreSQL and Kubernetes on loopback, each for the length of a `with` block. sshd.py has sshd."""
import contextlib
import glob
import json
import os
import pathlib
import pwd
import secrets
import shutil
import signal
import socket
import ssl
import subprocess
import tempfile
import time
import urllib.error
import urllib.request
import uuid

import peers
from ports import HOST, reserved_port

START_SECONDS = 120


class Server:
    """A process with a folder of its own. A subclass has command() and ready()."""

    account = {}  # arguments of Popen that name another user

    def __enter__(self):
        with contextlib.ExitStack() as stack:
            self.path = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory()))
            self.environment = {"PATH": os.environ["PATH"], "HOME": str(self.path), "CHECKPOINT_DISABLE": "1"}
            command = self.command()
            with open(self.path / "log", "w") as log:
                self.process = subprocess.Popen(command, cwd=self.path, env=self.environment, stdin=subprocess.DEVNULL,
                                                stdout=log, stderr=log, **self.account)
            stack.callback(self.stop)
            self.wait_until_ready()
            self.cleanup = stack.pop_all()
        return self

    def __exit__(self, *_):
        self.cleanup.close()

    def wait_until_ready(self):
        deadline = time.monotonic() + START_SECONDS
        while self.process.poll() is None and time.monotonic() < deadline:
            with contextlib.suppress(OSError, RuntimeError):
                if self.ready():
                    return
            time.sleep(0.1)
        raise RuntimeError(f"{type(self).__name__} did not start:\n{(self.path / 'log').read_text()[-3000:]}")

    def stop(self):
        self.process.send_signal(signal.SIGINT)
        try:
            self.process.wait(20)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.wait()


class HttpServer(Server):
    """A subclass has `address`, `token` and `token_header`."""

    def call(self, method, path, body=None):
        """The decoded answer to an administrator's request for /v1/PATH; None if it is empty or 404."""
        data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        request = urllib.request.Request(f"http://{self.address}/v1/{path}", data, {self.token_header: self.token},
                                         method=method)
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=60) as response:
                return json.loads(response.read() or "null")
        except urllib.error.HTTPError as error:
            if error.code == 404 and method == "GET":
                return None
            raise RuntimeError(f"{method} {path}: {error.code} {error.read().decode()}") from None


class Vault(HttpServer):
    """A dev server: unsealed, in memory, with a key-value store at secret/."""

    token_header = "X-Vault-Token"

    def __init__(self):
        self.program = peers.program("vault")
        self.address = f"{HOST}:{reserved_port()}"
        self.token = "root-" + secrets.token_hex(12)

    def command(self):
        return [self.program, "server", "-dev", "-dev-no-store-token", f"-dev-root-token-id={self.token}",
                f"-dev-listen-address={self.address}"]

    def ready(self):
        return self.call("POST", "secret/data/ready", {"data": {"ready": True}})

    def variables(self):
        """The environment that makes the provider an administrator of this server."""
        return {"VAULT_ADDR": f"http://{self.address}", "VAULT_TOKEN": self.token}


class Consul(HttpServer):
    """A dev agent. With `acl` it denies everything to a client without a token."""

    token_header = "X-Consul-Token"

    def __init__(self, port=None, acl=False):
        self.program = peers.program("consul")
        http, server, serf = port or reserved_port(), reserved_port(), reserved_port()
        self.address = f"{HOST}:{http}"
        self.token = str(uuid.uuid4()) if acl else ""
        self.settings = {
            "node_name": "test", "bind_addr": HOST, "client_addr": HOST, "disable_update_check": True,
            "ports": {"http": http, "server": server, "serf_lan": serf, "serf_wan": -1, "dns": -1, "grpc": -1}}
        if acl:
            self.settings["acl"] = {"enabled": True, "default_policy": "deny", "tokens": {"master": self.token}}

    def command(self):
        (self.path / "settings.json").write_text(json.dumps(self.settings))
        return [self.program, "agent", "-dev", "-config-file=settings.json"]

    def ready(self):
        return self.call("PUT", "kv/ready", b"yes") and (not self.token or self.call("GET", "acl/tokens"))


class PostgreSQL(Server):
    """A new cluster that takes logins by password, over TCP only."""

    user = "admin"

    def __init__(self):
        peers.require_tier("terraform", "PostgreSQL")
        # Debian keeps the server's programs off PATH.
        search = os.pathsep.join([os.environ["PATH"], *sorted(glob.glob("/usr/lib/postgresql/*/bin"), reverse=True)])
        initdb = shutil.which("initdb", path=search) or peers.skip("PostgreSQL is not installed (Debian: postgresql)")
        self.programs = pathlib.Path(initdb).resolve().parent
        self.port = reserved_port()
        self.password = secrets.token_hex(12)
        if os.geteuid() == 0:  # PostgreSQL refuses to run as root
            nobody = pwd.getpwnam("nobody")
            self.account = {"user": nobody.pw_uid, "group": nobody.pw_gid, "extra_groups": []}

    def command(self):
        (self.path / "password").write_text(self.password)
        if self.account:
            for path in (self.path, self.path / "password"):
                os.chown(path, self.account["user"], self.account["group"])
        subprocess.run([self.programs / "initdb", "--no-sync", "--auth=scram-sha-256", f"--username={self.user}",
                        "--pwfile=password", "data"], cwd=self.path, env=self.environment, check=True,
                       stdout=subprocess.DEVNULL, **self.account)
        return [self.programs / "postgres", "-D", "data", "-F", "-h", HOST, "-p", str(self.port), "-k", "",
                "-c", "wal_level=logical"]

    def ready(self):
        return self.query("SELECT 1")

    def query(self, statement):
        """The rows that the administrator gets, each a line of text."""
        result = subprocess.run([self.programs / "psql", "-XAtq", "-h", HOST, "-p", str(self.port), "-U", self.user,
                                 "-c", statement, "postgres"], env={**self.environment, "PGPASSWORD": self.password},
                                capture_output=True, text=True, timeout=60)
        if result.returncode:
            raise RuntimeError(result.stderr)
        return result.stdout.splitlines()


class Etcd(Server):
    def __init__(self):
        self.program = peers.program("etcd")
        self.port, self.peer_port = reserved_port(), reserved_port()
        self.url = f"http://{HOST}:{self.port}"

    def command(self):
        peer = f"http://{HOST}:{self.peer_port}"
        return [self.program, "--data-dir=data", f"--listen-client-urls={self.url}",
                f"--advertise-client-urls={self.url}", f"--listen-peer-urls={peer}",
                f"--initial-advertise-peer-urls={peer}", f"--initial-cluster=default={peer}"]

    def ready(self):
        socket.create_connection((HOST, self.port), 5).close()
        return True


class Kubernetes(Server):
    """An API server without controllers or nodes: it stores objects, and nothing acts on them."""

    def __init__(self, etcd):
        self.program = peers.program("kube-apiserver")
        self.etcd = etcd
        self.port = reserved_port()
        self.url = f"https://{HOST}:{self.port}"
        self.token = secrets.token_hex(12)

    def command(self):
        (self.path / "tokens.csv").write_text(f"{self.token},admin,admin,system:masters\n")
        subprocess.run(["openssl", "genrsa", "-out", "accounts.key", "2048"], cwd=self.path, check=True,
                       capture_output=True)
        return [self.program, f"--etcd-servers={self.etcd.url}", f"--bind-address={HOST}",
                f"--advertise-address={HOST}", "--endpoint-reconciler-type=none", f"--secure-port={self.port}",
                "--cert-dir=.", "--token-auth-file=tokens.csv", "--service-cluster-ip-range=10.0.0.0/24",
                f"--service-account-issuer={self.url}", "--service-account-key-file=accounts.key",
                "--service-account-signing-key-file=accounts.key", "--disable-admission-plugins=ServiceAccount"]

    def call(self, method, path, body=None):
        request = urllib.request.Request(self.url + path, body and json.dumps(body).encode(), method=method, headers={
            "Authorization": f"Bearer {self.token}", "Content-Type": "application/json"})
        trust = urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=self.path / "apiserver.crt"))
        with urllib.request.build_opener(urllib.request.ProxyHandler({}), trust).open(request, timeout=60) as response:
            return json.load(response)

    def ready(self):
        return self.call("GET", "/api/v1/namespaces/default")

    def stop(self):
        self.process.kill()
        self.process.wait()
