"""Google Cloud's APIs on loopback, for reads and patches: objects at their paths, and errors in Google's format."""
import contextlib
import http.server
import json
import ssl
import subprocess
import threading
import urllib.parse

import peers

# The provider's setting for each endpoint. The first segment stands for the host before `.googleapis.com`.
ENDPOINTS = {
    "artifact_registry": "artifactregistry/v1",
    "big_query": "bigquery/bigquery/v2",
    "cloud_run": "{{location}}-run",
    "cloud_run_v2": "run/v2",
    "cloud_scheduler": "cloudscheduler/v1",
    "cloudfunctions2": "cloudfunctions/v2",
    "compute": "compute/compute/v1",
    "container": "container/v1",
    "dns": "dns/v1",  # the provider's client allows no segment before the path
    "iam": "iam/v1",
    "iam_beta": "iam/v1",
    "integration_connectors": "connectors/v1",
    "kms": "cloudkms/v1",
    "logging": "logging/v2",
    "pubsub": "pubsub/v1",
    "resource_manager": "cloudresourcemanager/v1",
    "secret_manager": "secretmanager/v1",
    "sql": "sqladmin/sql/v1beta4",
    "storage": "storage/storage/v1",
}
# Parameters that do not select an object.
FORMATS = {"accessPolicyVersion", "alt", "prettyPrint"}


class Quiet(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass

    def reply(self, answer):
        """Sends an object, or the error with this status."""
        status = answer if isinstance(answer, int) else 200
        # The APIs word their errors differently, so a rule may rely only on the status.
        body = json.dumps(answer if status == 200 else {"error": {"code": status, "message": "Sorry."}}).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


class Api(Quiet):
    def object_path(self):
        url = urllib.parse.urlsplit(self.path)
        query = "&".join(f"{k}={v}" for k, v in sorted(urllib.parse.parse_qsl(url.query)) if k not in FORMATS)
        return urllib.parse.unquote(url.path[1:]) + (f"?{query}" if query else "")

    def do_PATCH(self):
        document = self.server.cloud.objects[self.object_path()]
        document |= json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.reply(document)

    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.do_GET() if self.object_path().endswith(":getIamPolicy") else self.reply(400)

    def do_GET(self):
        path = self.object_path()
        self.server.cloud.asked.add(path)
        self.reply(self.server.cloud.objects.get(path, 404))


class DeadEnd(Quiet):
    """The proxy and the metadata server. It forwards nothing."""

    def do_GET(self):
        self.reply(404)

    do_CONNECT = do_GET


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 64


class Cloud:
    def __init__(self):
        self.objects = {}  # by path: the document, or the status of an error
        self.asked = set()
        self.environment = {}


@contextlib.contextmanager
def serving(server):
    with server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()


@contextlib.contextmanager
def cloud(directory):
    """A Cloud whose `environment` sends all requests of the provider to loopback."""
    inherited = {name: value for name, value in peers.environment("google").items()
                 if not name.startswith(("GOOGLE_", "GCLOUD_", "CLOUDSDK_")) and not name.lower().endswith("_proxy")}
    # Some of the provider's clients repeat the API's version in the path unless the endpoint has https.
    certificate, key = directory / "certificate.pem", directory / "key.pem"
    subprocess.run([peers.program("openssl"), "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=mock",
                    "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate],
                   check=True, capture_output=True)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate, key)
    server = Server(("127.0.0.1", 0), Api)
    server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    server.cloud = Cloud()
    with serving(server) as api, serving(Server(("127.0.0.1", 0), DeadEnd)) as dead_end:
        server.cloud.environment = inherited | {
            f"GOOGLE_{name.upper()}_CUSTOM_ENDPOINT": f"https://{api}/{path}/" for name, path in ENDPOINTS.items()
        } | {"GOOGLE_OAUTH_ACCESS_TOKEN": "dummy", "SSL_CERT_FILE": str(certificate), "GCE_METADATA_HOST": dead_end,
             "HTTP_PROXY": f"http://{dead_end}", "HTTPS_PROXY": f"http://{dead_end}", "NO_PROXY": "127.0.0.1"}
        yield server.cloud
