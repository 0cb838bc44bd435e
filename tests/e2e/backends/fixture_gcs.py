"""The `gcs` backend on a mock of Google Cloud Storage."""
import secrets
import time

from cloud_gateway import HOST, Gateway
import mock_gcs

HOSTS = ["storage.googleapis.com", "oauth2.googleapis.com", "sts.googleapis.com", "iamcredentials.googleapis.com",
         "cloudkms.googleapis.com"]


class Fixture:
    name = "gcs"
    has_workspaces = True
    lock_outlives_holder = True
    peer_can_use = True

    def __init__(self):
        self.storage = mock_gcs.Storage("states")
        self.token = "ya29." + secrets.token_hex(16)
        self.secrets = [self.token]
        self.tokens = {self.token: float("inf")}  # those that the bucket accepts, and until when

    def __enter__(self):
        self.gateway = Gateway(lambda request: self.serve(request), HOSTS).__enter__()
        self.port = self.gateway.port
        return self

    def __exit__(self, *_):
        self.gateway.__exit__()

    def serve(self, request):
        if self.tokens.get(request.bearer, 0) < time.time():
            return mock_gcs.error(401, "authError", f"Invalid Credentials: {request.bearer}")
        return self.storage.serve(request)

    def settings(self, state, port=None):
        return {"bucket": self.storage.bucket, "prefix": state,
                "storage_custom_endpoint": f"http://{HOST}:{port or self.port}/storage/v1/"}

    def environment(self, port=None):
        return {**self.gateway.variables(), "GOOGLE_OAUTH_ACCESS_TOKEN": self.token,
                "GCE_METADATA_HOST": f"{HOST}:{self.port}"}

    def stored(self, state, workspace="default"):
        found = self.storage.objects.get(f"{state}/{workspace}.tfstate")
        return found.data if found else None

    def store(self, state, data, workspace="default"):
        self.storage.put(f"{state}/{workspace}.tfstate", data)

    def break_lock(self, state):
        with self.storage.mutex:
            del self.storage.objects[f"{state}/default.tflock"]
