"""The GCS fixture with Google's token services and a metadata server, after their documentation."""
import base64
import json
import os
import re
import secrets
import time
import urllib.parse

from aws_mock import botocore
from cloud_gateway import json_reply, openssl, verified_jwt
import fixture_gcs

ACCOUNT = "robot@project.iam.gserviceaccount.com"
TARGET = "state@project.iam.gserviceaccount.com"
IMPERSONATION = f"https://iamcredentials.googleapis.com/v1/projects/-/serviceAccounts/{TARGET}:generateAccessToken"
AUDIENCE = "//iam.googleapis.com/projects/1/locations/global/workloadIdentityPools/ci/providers/ci"
TOKEN_URL = "https://oauth2.googleapis.com/token"
EVERY_API = "https://www.googleapis.com/auth/cloud-platform"
WORKFORCE_CLIENT = "Basic " + base64.b64encode(b"gcloud:public").decode()
CALLER_IDENTITY = "https://sts.{region}.amazonaws.com?Action=GetCallerIdentity&Version=2011-06-15"
NO_TOKEN = {"GOOGLE_OAUTH_ACCESS_TOKEN": None}


class Fixture(fixture_gcs.Fixture):
    lifetime = 3600

    def __enter__(self):
        super().__enter__()
        self.key_file = self.gateway.path / "account.pem"
        openssl("genrsa", "-out", self.key_file, 2048)
        self.refresh_token, self.subject, self.job_token = (secrets.token_hex(12) + "+/&" for _ in range(3))
        self.secrets += [self.refresh_token, self.subject, self.job_token, self.key_file.read_text().split("\n")[3]]
        self.scopes = {self.token: EVERY_API}
        self.grants = []  # how each token was obtained
        return self

    def file(self, name, text):
        (self.gateway.path / name).write_text(text)
        return str(self.gateway.path / name)

    def service_account(self):
        return {"type": "service_account", "client_email": ACCOUNT, "private_key_id": "k1",
                "private_key": self.key_file.read_text(), "token_uri": TOKEN_URL}

    def user(self):
        return {"type": "authorized_user", "client_id": "gcloud", "client_secret": "public",
                "refresh_token": self.refresh_token}

    def external(self, source, **more):
        return {"type": "external_account", "audience": AUDIENCE, "token_url": "https://sts.googleapis.com/v1/token",
                "subject_token_type": "urn:ietf:params:oauth:token-type:jwt", "credential_source": source, **more}

    def ways(self):
        """For each kind of credentials: settings, variables, and the grants that lead to a token for the bucket."""
        key, user = json.dumps(self.service_account()), json.dumps(self.user())
        from_file = self.external({"file": self.file("subject", self.subject + "\n")})
        from_url = self.external({"url": self.gateway.url + "/job?a=b",
                                  "headers": {"Authorization": f"Bearer {self.job_token}"},
                                  "format": {"type": "json", "subject_token_field_name": "value"}},
                                 service_account_impersonation_url=IMPERSONATION)
        impersonated = {"type": "impersonated_service_account", "source_credentials": self.user(),
                        "service_account_impersonation_url": IMPERSONATION}
        workforce = self.user() | {"type": "external_account_authorized_user", "audience": AUDIENCE,
                                   "token_url": "https://sts.googleapis.com/v1/oauthtoken"}
        (self.gateway.path / ".config/gcloud").mkdir(parents=True, exist_ok=True)
        self.file(".config/gcloud/application_default_credentials.json", user)
        program = self.file("subject.sh", "#!/bin/sh\necho '%s'\n" % json.dumps({
            "version": 1, "success": True, "token_type": from_file["subject_token_type"], "id_token": self.subject}))
        os.chmod(program, 0o700)
        from_program = self.external({"executable": {"command": program + " argument"}})
        from_aws = self.external({"environment_id": "aws1", "regional_cred_verification_url": CALLER_IDENTITY})
        ways = {
            "external program": ({}, {"GOOGLE_CREDENTIALS": json.dumps(from_program),
                                      "GOOGLE_EXTERNAL_ACCOUNT_ALLOW_EXECUTABLES": "1"}, ["exchange"]),
            "external AWS": ({}, {"GOOGLE_CREDENTIALS": json.dumps(from_aws), "AWS_REGION": "eu-west-1",
                                  "AWS_ACCESS_KEY_ID": "AKIA1", "AWS_SECRET_ACCESS_KEY": self.job_token}, ["AWS"]),
            "key file": ({"credentials": self.file("key.json", key)}, {}, ["key"]),
            "key text": ({}, {"GOOGLE_BACKEND_CREDENTIALS": key, "GOOGLE_CREDENTIALS": user}, ["key"]),
            "gcloud": ({}, {"HOME": str(self.gateway.path)}, ["user"]),
            "workforce": ({}, {"GOOGLE_CREDENTIALS": json.dumps(workforce)}, ["user"]),
            "external file": ({}, {"GOOGLE_APPLICATION_CREDENTIALS": self.file("ci.json", json.dumps(from_file))},
                              ["exchange"]),
            "external URL": ({}, {"GOOGLE_CREDENTIALS": json.dumps(from_url)}, ["exchange", "impersonate"]),
            "impersonated": ({}, {"GOOGLE_CREDENTIALS": json.dumps(impersonated)}, ["user", "impersonate"]),
            "delegates": ({"impersonate_service_account": TARGET,
                           "impersonate_service_account_delegates": ["a@b", "c@d"]}, {"GOOGLE_CREDENTIALS": key},
                          ["key", "impersonate projects/-/serviceAccounts/a@b projects/-/serviceAccounts/c@d"]),
            "metadata": ({}, {}, ["metadata"])}
        return {name: (settings, {**NO_TOKEN, **variables}, grants)
                for name, (settings, variables, grants) in ways.items()}

    def issue(self, grant, scope):
        token = "ya29." + secrets.token_hex(16)
        self.secrets.append(token)
        self.grants.append(grant)
        self.tokens[token], self.scopes[token] = time.time() + self.lifetime, scope
        return {"access_token": token, "token_type": "Bearer", "expires_in": self.lifetime}

    def grant(self, form):
        if form["grant_type"] == "refresh_token" and form["refresh_token"] == self.refresh_token:
            return self.issue("user", EVERY_API)
        if form["grant_type"].endswith(":jwt-bearer") and (jwt := verified_jwt(form["assertion"], self.key_file)):
            header, claims = jwt
            if ((header["alg"], claims["iss"], claims["aud"]) == ("RS256", ACCOUNT, TOKEN_URL)
                    and claims["iat"] <= time.time() < claims["exp"] <= claims["iat"] + 3600):
                return self.issue("key", claims["scope"])
        if form["grant_type"].endswith(":token-exchange") and (
                form["subject_token"].strip(), form["audience"]) == (self.subject, AUDIENCE):
            return self.issue("exchange", form["scope"])
        if form.get("subject_token", "").startswith("%7B") and self.is_signed(form["subject_token"]):
            return self.issue("AWS", form["scope"])
        return None

    def is_signed(self, subject):
        sent = json.loads(urllib.parse.unquote_plus(subject))
        headers = {one["key"].lower(): one["value"] for one in sent["headers"]}
        signature = headers.pop("authorization").rpartition("=")[2]
        request = botocore.awsrequest.AWSRequest(sent["method"], sent["url"], headers)
        request.context["timestamp"] = headers["x-amz-date"]
        signer = botocore.auth.SigV4Auth(botocore.credentials.Credentials("AKIA1", self.job_token), "sts", "eu-west-1")
        expected = signer.signature(signer.string_to_sign(request, signer.canonical_request(request)), request)
        return (signature, headers["x-goog-cloud-target-resource"]) == (expected, AUDIENCE)

    def serve(self, request):
        if request.host in ("oauth2.googleapis.com", "sts.googleapis.com"):
            has_client = request.path != "/v1/oauthtoken" or request.headers["Authorization"] == WORKFORCE_CLIENT
            token = has_client and self.grant(request.form)
            return json_reply(token) if token else json_reply(
                {"error": "invalid_grant", "error_description": "revoked: " + " ".join(request.form.values())}, 400)
        if request.host == "iamcredentials.googleapis.com":
            if f"https://{request.host}{request.path}" != IMPERSONATION or EVERY_API not in self.scopes[request.bearer]:
                return json_reply({"error": {"code": 403, "status": "PERMISSION_DENIED"}}, 403)
            asked = json.loads(request.body)
            token = self.issue(" ".join(["impersonate", *asked.get("delegates", [])]), " ".join(asked["scope"]))
            expires = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + self.lifetime))
            return json_reply({"accessToken": token["access_token"], "expireTime": expires})
        if request.path == "/job":
            return json_reply({"value": self.subject}) if request.bearer == self.job_token else (401, {}, b"")
        if request.path.startswith("/computeMetadata/"):
            if request.headers["Metadata-Flavor"] != "Google" or not request.path.endswith("/default/token"):
                return 404, {}, b""
            return json_reply(self.issue("metadata", EVERY_API))
        scope = self.scopes.get(request.bearer, EVERY_API)
        if not re.search("cloud-platform|devstorage.(read_write|full_control)", scope):
            return 403, {}, b""
        return super().serve(request)
