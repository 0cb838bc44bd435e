#!/usr/bin/env python3
# ctest-labels: terraform
"""pravoc and OpenTofu take turns on a state whose key is in a real Vault, or in a mock of Azure Key Vault."""
import json
import secrets
import unittest

import servers
from cloud_gateway import Gateway, json_reply
from encrypted import STATE, Encrypted
from harness import block, needs, peers

TENANT = "11111111-0000-0000-0000-000000000000"


def settings(kind, *arguments):
    return (f'key_provider "{kind}" "k" {{\n' + "\n".join(arguments) + "\n}\n"
            + f'method "aes_gcm" "m" {{ keys = key_provider.{kind}.k }}\n' + STATE)


class Agent(servers.Vault):
    """A Vault Agent that signs the requests of its clients with the token of `server`."""

    def __init__(self, server):
        super().__init__()
        self.server, self.token = server, ""

    def command(self):
        (self.path / "token").write_text(self.server.token)
        (self.path / "agent.hcl").write_text(
            block("vault", f'address = "http://{self.server.address}"') +
            block("auto_auth", block('method "token_file"', 'config = { token_file_path = "token" }')) +
            block("api_proxy", "use_auto_auth_token = true") +
            block('listener "tcp"', f'address = "{self.address}"', "tls_disable = true"))
        return [self.program, "agent", "-config=agent.hcl"]


@needs("vault")
class Transit(Encrypted):
    def setUp(self):
        super().setUp()
        self.vault = self.enterContext(servers.Vault())
        self.environment |= self.vault.variables()
        for engine in ("transit", "team/keys"):
            self.vault.call("POST", f"sys/mounts/{engine}", {"type": "transit"})
            self.vault.call("POST", f"{engine}/keys/state", {})

    def test_defaults_and_a_rotated_key(self):
        self.configure(settings("openbao", 'key_name = "state"'))
        self.take_turns()
        self.vault.call("POST", "transit/keys/state/rotate", {})
        self.take_turns()

    def test_options(self):
        self.configure(settings("openbao", 'key_name = "state"', 'transit_engine_path = "/team/keys"',
                                "key_length = 16",
                                f'address = "http://{self.vault.address}"'))
        self.take_turns(BAO_TOKEN=self.vault.token, VAULT_TOKEN="other", VAULT_ADDR="")

    def test_an_agent_adds_the_token(self):
        self.configure(settings("openbao", 'key_name = "state"'))
        self.says("apply -auto-approve", "403", "there is no token", code=1, VAULT_TOKEN="")
        with Agent(self.vault) as agent:
            self.take_turns(VAULT_ADDR=f"http://{agent.address}", VAULT_TOKEN="")

    def test_a_refused_token_changes_nothing(self):
        self.configure(settings("openbao", 'key_name = "state"'))
        self.apply()
        before = self.read("terraform.tfstate")
        said = self.pravoc("apply", "-auto-approve", "-var=n=1", code=1, VAULT_TOKEN="PASSPHRASE").stderr
        self.assertIn("403", said)
        self.assertEqual(self.read("terraform.tfstate"), before)


class KeyVault(Encrypted):
    """After the documentation of the API. Its "encryption" is a table."""

    def setUp(self):
        super().setUp()
        self.version, self.wrapped, self.algorithms = "v1", {}, set()
        gateway = self.enterContext(Gateway(self.serve, ["login.microsoftonline.com", "team.vault.azure.net"]))
        self.environment |= {**gateway.variables(), "ARM_CLIENT_ID": TENANT, "ARM_CLIENT_SECRET": "PASSPHRASE",
                             "ARM_TENANT_ID": TENANT, "ARM_SUBSCRIPTION_ID": TENANT}

    def sign_in(self, request):
        base = f"https://{request.host}/{TENANT}"
        if request.method == "GET":
            return json_reply({"token_endpoint": f"{base}/oauth2/v2.0/token", "issuer": f"{base}/v2.0",
                               "authorization_endpoint": f"{base}/oauth2/v2.0/authorize",
                               "tenant_discovery_endpoint": f"{base}/v2.0/.well-known/openid-configuration"})
        if request.form["client_secret"] != "PASSPHRASE":
            return json_reply({"error": "invalid_client"}, 401)
        return json_reply({"access_token": request.form["scope"].split()[0], "token_type": "Bearer",
                           "expires_in": 3600})

    def serve(self, request):
        if request.host.startswith("login."):
            return self.sign_in(request)
        if request.bearer != "https://vault.azure.net/.default":
            return 401, {"WWW-Authenticate": f'Bearer authorization="https://login.microsoftonline.com/{TENANT}", '
                                             'resource="https://vault.azure.net"'}, b""
        body = json.loads(request.body)
        self.algorithms.add(body["alg"])
        if request.path.replace("//", "/") == "/keys/state/encrypt":
            names = ("value", "iv", "tag") if body["alg"].endswith("GCM") else ("value",)
            parts = {name: "-_" + secrets.token_hex(11) for name in names}
            self.wrapped[f"/keys/state/{self.version}/decrypt", *parts.values()] = body["value"]
            return json_reply({"kid": f"https://{request.host}/keys/state/{self.version}", **parts})
        key = self.wrapped.get((request.path, *(body[name] for name in ("value", "iv", "tag") if body.get(name))))
        return json_reply({"value": key}) if key else json_reply({"error": {"code": "KeyNotFound"}}, 404)

    def use(self, *more, name="state"):
        self.configure(settings("azure_vault", 'vault_uri = "https://team.vault.azure.net/"', "key_length = 32",
                                f'vault_key_name = "{name}"', *more))

    def test_an_rsa_key_that_is_rotated(self):
        self.use()
        self.take_turns()
        self.version = "v2"
        self.take_turns()
        self.assertEqual(self.algorithms, {"RSA-OAEP-256"})

    def test_a_symmetric_key(self):
        self.use("symmetric = true", "symmetric_key_size = 192")
        self.take_turns()
        self.assertEqual(self.algorithms, {"A192GCM"})

    def test_a_missing_key_stops_the_apply_before_any_change(self):
        self.use(name="other")
        self.assertNotIn("Creating", self.says("apply -auto-approve", "KeyNotFound", code=1))


if __name__ == "__main__":
    peers.program("tofu")
    unittest.main()
