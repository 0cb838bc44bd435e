"""The Azurite fixture with Entra, the Resource Manager and the token services of platforms, after their documentation.

It checks bearer tokens itself, and passes the request on to Azurite with a shared access signature."""
import base64
import hashlib
import json
import secrets
import shlex
import time

from cloud_gateway import json_reply, openssl, to_base64url, verified_jwt
import fixture_azurerm
from fixture_azurerm import ACCOUNT, BLOB_HOSTS, CLOUDS

TENANT, CLIENT, SUBSCRIPTION = (f"{digit * 8}-0000-0000-0000-000000000000" for digit in "123")
STORAGE = "https://storage.azure.com"
RESOURCE = f"/subscriptions/{SUBSCRIPTION}/resourceGroups/group/providers/Microsoft.Storage/storageAccounts/{ACCOUNT}"
APPLICATION = {"ARM_ACCESS_KEY": None, "ARM_TENANT_ID": TENANT, "ARM_CLIENT_ID": CLIENT,
               "ARM_SUBSCRIPTION_ID": SUBSCRIPTION}


class Fixture(fixture_azurerm.Fixture):
    lifetime = 3600

    def __enter__(self):
        super().__enter__()
        self.path = self.gateway().path
        self.secret, self.assertion, self.job_token, self.password = (secrets.token_hex(12) + "~+&" for _ in range(4))
        self.secrets += [self.secret, self.assertion, self.job_token, self.password]
        key, certificate = self.path / "client.key", self.path / "client.crt"
        openssl("req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=c", "-keyout", key, "-out", certificate)
        openssl("pkcs12", "-export", "-inkey", key, "-in", certificate, "-passout", f"pass:{self.password}",
                "-out", self.path / "client.pfx")
        self.thumbprint = to_base64url(hashlib.sha1(openssl("x509", "-in", certificate, "-outform", "DER")).digest())
        self.tokens = {}  # the resource and the expiry of each
        self.grants = []  # how each token or key was obtained
        self.hosts = set()
        return self

    def file(self, name, text):
        (self.path / name).write_text(text)
        return str(self.path / name)

    def ways(self):
        """For each kind of credentials: settings, variables, and the grants that lead to a token."""
        url, archive, assertion = self.gateway().url, self.path / "client.pfx", self.file("assertion", self.assertion)
        ways = {
            "secret": ({"client_secret": self.secret}, {}, ["secret"]),
            "secret file": ({"client_secret_file_path": self.file("secret", self.secret + "\n"),
                             "client_id_file_path": self.file("id", CLIENT + "\n")},
                            {"ARM_CLIENT_ID": None}, ["secret"]),
            "certificate file": ({"client_certificate_path": str(archive),
                                  "client_certificate_password": self.password},
                                 {"ARM_CLIENT_SECRET": self.secret}, ["certificate"]),
            "certificate": ({}, {"ARM_CLIENT_CERTIFICATE": base64.b64encode(archive.read_bytes()).decode(),
                                 "ARM_CLIENT_CERTIFICATE_PASSWORD": self.password}, ["certificate"]),
            "OIDC token": ({"use_oidc": True}, {"ARM_OIDC_TOKEN": self.assertion}, ["federated"]),
            "OIDC file": ({"oidc_token_file_path": assertion}, {"ARM_USE_OIDC": "true"}, ["federated"]),
            "GitHub": ({"use_oidc": True}, {"ACTIONS_ID_TOKEN_REQUEST_URL": url + "/github?api-version=2.0",
                                            "ACTIONS_ID_TOKEN_REQUEST_TOKEN": self.job_token}, ["github", "federated"]),
            "Azure DevOps": ({"use_oidc": True, "ado_pipeline_service_connection_id": "connection"},
                             {"SYSTEM_OIDCREQUESTURI": url + "/devops", "SYSTEM_ACCESSTOKEN": self.job_token},
                             ["devops", "federated"]),
            "AKS": ({"use_aks_workload_identity": True},
                    {"ARM_CLIENT_ID": None, "ARM_TENANT_ID": None, "AZURE_CLIENT_ID": CLIENT, "AZURE_TENANT_ID": TENANT,
                     "AZURE_FEDERATED_TOKEN_FILE": assertion}, ["federated"]),
            "managed identity": ({"use_msi": True}, {"ARM_USE_MSI": "true"}, ["managed"])}
        return {name: ({"use_azuread_auth": True, **settings}, {**APPLICATION, **variables}, grants)
                for name, (settings, variables, grants) in ways.items()}

    def install_cli(self, folder, resource):
        """An `az` that is signed in with a managed identity."""
        token = self.issue("cli", resource)["access_token"]
        account = json.dumps({"id": SUBSCRIPTION, "tenantId": TENANT, "user": {
            "name": "systemAssignedIdentity", "type": "servicePrincipal", "assignedIdentityInfo": "MSI"}})
        reply = shlex.quote(f'{{"accessToken": "{token}", "expires_on": {int(time.time()) + 3600}}}')
        (folder / "az").write_text(f"""#!/bin/sh
case "$*" in
  "version "*) echo '{{"azure-cli": "2.70.0"}}' ;;
  "account show "*) echo '{account}' ;;
  *--tenant*) exit 1 ;;  # as with a managed identity
  "account get-access-token --resource={resource} "*) echo {reply} ;;
  "account get-access-token --scope {resource}/.default "*) echo {reply} ;;
  *) echo {token} >&2; exit 1 ;;
esac
""")
        (folder / "az").chmod(0o755)

    def issue(self, grant, resource):
        token = "eyJ" + secrets.token_hex(16)
        self.secrets.append(token)
        self.grants.append(grant)
        self.tokens[token] = resource.rstrip("/"), time.time() + self.lifetime
        return {"access_token": token, "token_type": "Bearer", "expires_in": self.lifetime}

    def allows(self, request, *resources):
        resource, expires = self.tokens.get(request.bearer, (None, 0))
        return resource in resources and expires > time.time()

    def grant(self, request):
        form = request.form
        if (request.path, form["grant_type"], form["client_id"], form["scope"].endswith("/.default")) != (
                f"/{TENANT}/oauth2/v2.0/token", "client_credentials", CLIENT, True):
            return None
        if "client_secret" in form:
            return "secret" if form["client_secret"] == self.secret else None
        if form["client_assertion_type"] != "urn:ietf:params:oauth:client-assertion-type:jwt-bearer":
            return None
        if form["client_assertion"] == self.assertion:
            return "federated"
        header, claims = verified_jwt(form["client_assertion"], self.path / "client.key") or ({}, {})
        thumbprint = header.get("x5t", header.get("kid", "")).rstrip("=")
        valid = (thumbprint == self.thumbprint and claims["iss"] == claims["sub"] == CLIENT
                 and claims["aud"] == f"https://{request.host}{request.path}" and claims["exp"] > time.time())
        return "certificate" if valid else None

    def manage(self, request):
        if request.path == "/metadata/endpoints":
            suffix, login, manager = CLOUDS["china"]
            return json_reply({
                "name": "Custom", "suffixes": {"storage": suffix}, "resourceManager": f"https://{manager}/",
                "authentication": {"loginEndpoint": f"https://{login}", "audiences": [f"https://{manager}/"]}})
        if not self.allows(request, f"https://{request.host}"):
            return json_reply({"error": {"code": "InvalidAuthenticationToken"}}, 401)
        if (request.method, request.path) == ("POST", RESOURCE + "/listKeys"):
            self.grants.append("key")
            return json_reply({"keys": [{"keyName": "key1", "permissions": "FULL", "value": self.azurite.key}]})
        if (request.method, request.path) == ("GET", RESOURCE):
            return json_reply({"properties": {"primaryEndpoints": {"blob": f"https://{BLOB_HOSTS[-1]}/"}}})
        return json_reply({"error": {"code": "ResourceGroupNotFound"}}, 404)

    def platform(self, request):
        asked = request.method, request.path
        if asked == ("GET", "/identity") and request.query.get("client_id") == CLIENT and (
                request.headers["Metadata"] == "true" if request.query["api-version"] == "2018-02-01"
                else request.headers["X-IDENTITY-HEADER"] == self.job_token):
            return json_reply({**self.issue("managed", request.query["resource"]), "expires_in": str(self.lifetime)})
        if request.bearer == self.job_token:
            if asked == ("GET", "/github") and request.query["audience"] == "api://AzureADTokenExchange":
                self.grants.append("github")
                return json_reply({"value": self.assertion})
            if asked == ("POST", "/devops") and request.query["serviceConnectionId"] == "connection":
                self.grants.append("devops")
                return json_reply({"oidcToken": self.assertion})
        return 400, {}, b""

    def serve(self, request, port):
        self.hosts.add(request.host)
        if request.host.startswith("login."):
            if grant := self.grant(request):
                return json_reply(self.issue(grant, request.form["scope"].removesuffix("/.default")))
            return json_reply({"error": "invalid_client", "error_description": " ".join(request.form.values()),
                               "error_codes": [7000215]}, 401)
        if request.host.startswith("management."):
            return self.manage(request)
        if request.host not in BLOB_HOSTS:
            return self.platform(request)
        if request.bearer:
            if not self.allows(request, STORAGE, f"https://{request.host}"):
                return 401, {"x-ms-error-code": "InvalidAuthenticationInfo"}, b""
            del request.headers["Authorization"]
            request.target += ("&" if "?" in request.target else "?") + self.azurite.sas()
        return super().serve(request, port)
