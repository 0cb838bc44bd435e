"""A server on loopback with TLS, whose authority is made for the test: a registry of providers and modules, a network
mirror, archives. Terraform and pravoc find it through SSL_CERT_FILE."""
import base64
import functools
import hashlib
import http.server
import io
import json
import os
import pathlib
import shutil
import ssl
import subprocess
import tarfile
import threading
import zipfile

PLATFORM = "linux_amd64"


def zip_of(files):
    """{"name": "text"} as a zip; what looks like a provider's program can be executed. The same bytes every time."""
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, text in files.items():
            info = zipfile.ZipInfo(name, (2024, 1, 2, 3, 4, 6))
            info.create_system = 3
            info.external_attr = (0o100755 if "terraform-provider" in name else 0o100644) << 16
            archive.writestr(info, text)
    return out.getvalue()


def tar_gz_of(files, links=()):
    out = io.BytesIO()
    with tarfile.open(fileobj=out, mode="w:gz") as archive:
        for name, text in files.items():
            info = tarfile.TarInfo(name)
            info.size = len(text.encode())
            archive.addfile(info, io.BytesIO(text.encode()))
        for name, target in links:
            info = tarfile.TarInfo(name)
            info.type, info.linkname = tarfile.SYMTYPE, target
            archive.addfile(info)
    return out.getvalue()


def provider_files(kind, version):
    return {f"terraform-provider-{kind}_v{version}_x5": f"#!/bin/sh\necho {kind} {version}\n", "README.md": version}


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def __init__(self, site, *arguments):
        self.site = site
        super().__init__(*arguments)

    def do_GET(self):  # noqa: N802 (the name is that of the library)
        self.site.requests.append((self.path, dict(self.headers)))
        answer = self.site.pages.get(self.path.split("?")[0])
        if callable(answer):
            answer = answer(self)
        if answer is None:
            answer = (404, {}, b"nothing here\n")
        status, headers, body = answer
        self.send_response(status)
        length = headers.pop("Truncate", None)
        for name, value in headers.items():
            self.send_header(name, value)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if length is not None:  # says more than it sends
            self.wfile.write(body[:int(length)])
            self.close_connection = True
            return
        self.wfile.write(body)

    def log_message(self, *arguments):
        pass


class Site:
    """`host` is "localhost:PORT". `pages` maps paths to (status, headers, bytes) or to functions that give that."""

    def __init__(self, directory):
        self.directory = pathlib.Path(directory)
        self.directory.mkdir(parents=True, exist_ok=True)
        self.pages, self.requests = {}, []
        self.authority = self.directory / "authority.pem"
        self._make_certificates()
        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(Handler, self))
        self.server.daemon_threads = True
        self.server.handle_error = lambda *connection: None  # who is killed hangs up
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.directory / "server.pem", self.directory / "server.key")
        self.server.socket = context.wrap_socket(self.server.socket, server_side=True, do_handshake_on_connect=False)
        self.host = f"localhost:{self.server.server_address[1]}"
        self.url = f"https://{self.host}"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        self.json("/.well-known/terraform.json", {"providers.v1": "/providers/", "modules.v1": "/modules/"})
        self.key = self._make_signing_key()

    def close(self):
        self.server.shutdown()
        self.server.server_close()
        if self.key:
            subprocess.run(["gpgconf", "--homedir", self._gpg_home(), "--kill", "all"], capture_output=True)

    def _make_certificates(self):
        def openssl(*arguments):
            subprocess.run(["openssl", *arguments], cwd=self.directory, check=True, capture_output=True)

        curve = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes"]
        openssl("req", "-x509", *curve, "-keyout", "authority.key", "-out", "authority.pem", "-days", "2",
                "-subj", "/CN=Test authority", "-addext", "basicConstraints=critical,CA:TRUE")
        openssl("req", *curve, "-keyout", "server.key", "-out", "server.csr", "-subj", "/CN=localhost")
        (self.directory / "names").write_text("subjectAltName=DNS:localhost,IP:127.0.0.1\n")
        openssl("x509", "-req", "-in", "server.csr", "-CA", "authority.pem", "-CAkey", "authority.key",
                "-CAcreateserial", "-out", "server.pem", "-days", "2", "-extfile", "names")

    # --- signatures, without which no provider is installed from the registry

    def _gpg_home(self):
        return str(self.directory / "gpg")

    def _gpg(self, *arguments, stdin=b""):
        return subprocess.run(["gpg", "--homedir", self._gpg_home(), "--batch", "--pinentry-mode", "loopback",
                               "--passphrase", "", *arguments], input=stdin, capture_output=True, check=True).stdout

    def _make_signing_key(self):
        if not shutil.which("gpg"):
            return None
        os.mkdir(self._gpg_home(), 0o700)
        self._gpg("--quick-gen-key", "test@example.com", "rsa2048", "sign", "never")
        return self._gpg("--armor", "--export").decode()

    def sign(self, document):
        return self._gpg("--detach-sign", stdin=document) if self.key else b"no signature"

    # --- pages

    def page(self, path, body, status=200, **headers):
        self.pages[path] = (status, {"Content-Type": "application/octet-stream", **headers}, body)

    def signed_page(self, path, body):
        self.page(path, body)
        self.page(f"{path}.sig", self.sign(body))

    def json(self, path, document, status=200):
        self.pages[path] = (status, {"Content-Type": "application/json"}, json.dumps(document).encode())

    def provider(self, space, kind, versions, platforms=(PLATFORM, "darwin_arm64"), archive=None):
        """Publishes versions of a provider in the registry, each as `archive` if that is given."""
        base = f"/providers/{space}/{kind}"
        self.json(f"{base}/versions", {"versions": [
            {"version": version, "protocols": ["5.0"],
             "platforms": [dict(zip(("os", "arch"), platform.split("_"))) for platform in platforms]}
            for version in versions]})
        for version in versions:
            archives = {f"terraform-provider-{kind}_{version}_{platform}.zip": archive or
                        zip_of({**provider_files(kind, version), "PLATFORM": platform}) for platform in platforms}
            sums = "".join(f"{hashlib.sha256(body).hexdigest()}  {name}\n" for name, body in archives.items()).encode()
            files = f"/files/{space}/{kind}/{version}"
            self.signed_page(f"{files}/SHA256SUMS", sums)
            for platform, (name, body) in zip(platforms, archives.items()):
                system, processor = platform.split("_")
                self.page(f"{files}/{name}", body)
                self.json(f"{base}/{version}/download/{system}/{processor}", {
                    "protocols": ["5.0"], "os": system, "arch": processor, "filename": name,
                    "download_url": f"{files}/{name}", "shasum": hashlib.sha256(body).hexdigest(),
                    "shasums_url": f"{files}/SHA256SUMS", "shasums_signature_url": f"{files}/SHA256SUMS.sig",
                    "signing_keys": {"gpg_public_keys": [{"key_id": "1", "ascii_armor": self.key or "",
                                                          "trust_signature": "", "source": "", "source_url": None}]}})

    def mirror(self, host, space, kind, versions, hashes=True):
        """The same as a network mirror below /mirror/."""
        base = f"/mirror/{host}/{space}/{kind}"
        self.json(f"{base}/index.json", {"versions": {version: {} for version in versions}})
        for version in versions:
            name = f"terraform-provider-{kind}_{version}_{PLATFORM}.zip"
            files = provider_files(kind, version)
            self.page(f"{base}/{name}", zip_of(files))
            archive = {"url": name}
            if hashes:
                archive["hashes"] = [package_hash(files)]
            self.json(f"{base}/{version}.json", {"archives": {PLATFORM: archive}})

    def module(self, path, versions):
        """Publishes versions of a module of the registry: {"1.0.0": location, as X-Terraform-Get has it}."""
        self.json(f"/modules/{path}/versions", {"modules": [{"versions": [{"version": v} for v in versions]}]})
        for version, location in versions.items():
            self.pages[f"/modules/{path}/{version}/download"] = (204, {"X-Terraform-Get": location}, b"")

    def environment(self, home, **more):
        """What makes a program trust the site, and nothing of this machine."""
        return {"PATH": os.environ["PATH"], "HOME": str(home), "SSL_CERT_FILE": str(self.authority),
                "SSL_CERT_DIR": os.devnull, "CHECKPOINT_DISABLE": "1", "GIT_CONFIG_NOSYSTEM": "1", **more}


def package_hash(files):
    """`h1:` of the files."""
    lines = "".join(f"{hashlib.sha256(text.encode()).hexdigest()}  {name}\n" for name, text in sorted(files.items()))
    return "h1:" + base64.b64encode(hashlib.sha256(lines.encode()).digest()).decode()
