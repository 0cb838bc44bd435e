"""The `azurerm` backend on Azurite. A gateway gives it the names and the TLS of Azure."""
import base64
import contextlib
import hmac
import http.client
import json
import secrets
import urllib.parse

from cloud_gateway import HOST, Gateway
import peers
import servers
from ports import reserved_port

ACCOUNT = "pravotest"
CONTAINER = "states"
VERSION = "2023-11-03"
# The suffix of storage, the host of Entra, and that of the Resource Manager.
CLOUDS = {"public": ("core.windows.net", "login.microsoftonline.com", "management.azure.com"),
          "china": ("core.chinacloudapi.cn", "login.chinacloudapi.cn", "management.chinacloudapi.cn"),
          "usgovernment": ("core.usgovcloudapi.net", "login.microsoftonline.us", "management.usgovcloudapi.net")}
BLOB_HOSTS = [f"{ACCOUNT}.blob.{suffix}" for suffix, *_ in CLOUDS.values()] + [f"{ACCOUNT}.z1.blob.storage.azure.net"]
HOSTS = BLOB_HOSTS + [host for _, *hosts in CLOUDS.values() for host in hosts]


def forward(port, method, target, headers, body=b""):
    """The status, headers and body, which may be cut short; None if there is no reply."""
    with contextlib.closing(http.client.HTTPConnection(HOST, port, timeout=120)) as connection:
        try:
            connection.request(method, target, body or None, headers)
            response = connection.getresponse()
            kept = {name.lower(): value for name, value in response.getheaders()
                    if name.lower() not in ("connection", "keep-alive", "transfer-encoding")}
            return response.status, kept, response.read()
        except http.client.IncompleteRead as cut:
            return (response.status, kept, cut.partial) if "content-length" in kept else None
        except (OSError, http.client.HTTPException):
            return None


class Azurite(servers.Server):
    def __init__(self):
        self.program = peers.program("azurite-blob")
        self.port = reserved_port()
        self.key = base64.b64encode(secrets.token_bytes(64)).decode()

    def command(self):
        self.environment["AZURITE_ACCOUNTS"] = f"{ACCOUNT}:{self.key}"
        return [self.program, "--blobHost", HOST, "--blobPort", str(self.port), "--inMemoryPersistence", "--silent",
                "--disableTelemetry", "--skipApiVersionCheck"]

    def ready(self):
        reply = self.call("PUT", "", "restype=container")
        return reply and reply[0] in (201, 409)

    def sas(self, permissions="rwdlac"):
        """A shared access signature of the account."""
        expiry = "2099-01-01T00:00:00Z"
        signed = "\n".join([ACCOUNT, permissions, "b", "sco", "", expiry, "", "", VERSION, "", ""])
        signature = base64.b64encode(hmac.digest(base64.b64decode(self.key), signed.encode(), "sha256"))
        return urllib.parse.urlencode({"sv": VERSION, "ss": "b", "srt": "sco", "sp": permissions, "se": expiry,
                                       "sig": signature})

    def call(self, method, blob, query="", headers=None, body=b""):
        path = urllib.parse.quote(f"/{CONTAINER}/{blob}" if blob else f"/{CONTAINER}")
        return forward(self.port, method, f"{path}?{query}{'&' if query else ''}{self.sas()}",
                       {"Host": BLOB_HOSTS[0], "x-ms-version": VERSION, **(headers or {})}, body)


class Fixture:
    name = "azurerm"
    has_workspaces = True
    lock_outlives_holder = True
    peer_can_use = True

    def __enter__(self):
        self.cleanup = contextlib.ExitStack()
        self.azurite = self.cleanup.enter_context(Azurite())
        self.port = self.azurite.port
        self.secrets = [self.azurite.key]
        self.gateways = {}
        return self

    def __exit__(self, *_):
        self.cleanup.close()

    def gateway(self, port=None):
        """It passes requests for blobs on to that port of loopback, in plain HTTP."""
        port = port or self.port
        if port not in self.gateways:
            self.gateways[port] = self.cleanup.enter_context(Gateway(lambda request: self.serve(request, port), HOSTS))
        return self.gateways[port]

    def serve(self, request, port):
        if request.host not in BLOB_HOSTS:
            return 404, {}, b""
        return forward(port, request.method, request.target, dict(request.headers), request.body)

    def settings(self, state, port=None):
        return {"storage_account_name": ACCOUNT, "container_name": CONTAINER, "key": f"{state}.tfstate"}

    def environment(self, port=None):
        return {**self.gateway(port).variables(), "ARM_ACCESS_KEY": self.azurite.key, "ARM_USE_CLI": "false",
                "ARM_USE_MSI": "false", "ARM_MSI_ENDPOINT": self.gateway(port).url + "/identity"}

    @staticmethod
    def blob(state, workspace="default"):
        return f"{state}.tfstate" + ("" if workspace == "default" else f"env:{workspace}")

    def stored(self, state, workspace="default"):
        status, _, body = self.azurite.call("GET", self.blob(state, workspace))
        assert status in (200, 404), body
        return body if status == 200 and body else None

    def store(self, state, data, workspace="default"):
        """A blob with a lease takes no other writes, so this one borrows the holder's."""
        blob = self.blob(state, workspace)
        found = self.azurite.call("HEAD", blob)[1]
        headers = {name: value for name, value in found.items() if name.startswith("x-ms-meta-")}
        if found.get("x-ms-lease-status") == "locked":
            headers["x-ms-lease-id"] = json.loads(base64.b64decode(found["x-ms-meta-terraformlockid"]))["ID"]
        status, _, body = self.azurite.call("PUT", blob, "", {**headers, "x-ms-blob-type": "BlockBlob"}, data)
        assert status == 201, body

    def break_lock(self, state):
        status, _, body = self.azurite.call("PUT", self.blob(state), "comp=lease",
                                            {"x-ms-lease-action": "break", "x-ms-lease-break-period": "0"})
        assert status == 202, body
