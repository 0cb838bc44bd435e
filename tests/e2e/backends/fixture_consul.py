"""A Consul agent with ACLs for the `consul` backend."""
import base64
import gzip
import hashlib
import json
import urllib.parse

import servers

CHUNK_SIZE = 512 * 1024


class Fixture:
    name = "consul"
    has_workspaces = True
    lock_outlives_holder = True  # until its session expires, after 15 to 30 seconds
    peer_can_use = True

    def __enter__(self):
        self.server = servers.Consul(acl=True).__enter__()
        self.port = int(self.server.address.split(":")[1])
        self.secrets = [self.server.token]
        return self

    def __exit__(self, *_):
        self.server.__exit__()

    def settings(self, state, port=None):
        return {"address": f"{servers.HOST}:{port or self.port}", "path": self.key(state),
                "access_token": self.server.token}

    def environment(self, port=None):
        return {}

    @staticmethod
    def key(state, workspace="default"):
        return f"states/{state}" + ("" if workspace == "default" else f"-env:{workspace}")

    def kv(self, method, key, body=None, query=""):
        return self.server.call(method, f"kv/{urllib.parse.quote(key)}{query}", body)

    def value(self, key):
        found = self.kv("GET", key)
        return base64.b64decode(found[0]["Value"] or "") if found else None

    def stored(self, state, workspace="default"):
        data = self.value(self.key(state, workspace))
        if data and data.startswith(b'{"chunks":'):
            data = b"".join(self.value(key) for key in json.loads(data)["chunks"])
        return gzip.decompress(data) if data and data.startswith(b"\x1f") else data

    def store(self, state, data, workspace="default"):
        key = self.key(state, workspace)
        if len(data) > CHUNK_SIZE:
            digest = hashlib.md5(data).hexdigest()
            chunks = {f"{key}/tfstate.{digest}/{start // CHUNK_SIZE}": data[start:start + CHUNK_SIZE]
                      for start in range(0, len(data), CHUNK_SIZE)}
            for name, chunk in chunks.items():
                self.kv("PUT", name, chunk)
            data = json.dumps({"chunks": list(chunks), "current-hash": digest}).encode()
        self.kv("PUT", key, data)

    def break_lock(self, state):
        """Deleting the key first avoids the lock delay."""
        key = self.key(state) + "/.lock"
        session = self.kv("GET", key)[0]["Session"]
        self.kv("DELETE", key)
        self.server.call("PUT", f"session/destroy/{session}")
