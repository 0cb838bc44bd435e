"""S3, DynamoDB and the sources of AWS credentials in one loopback server. botocore's signer checks each signature."""
import base64
import dataclasses
import datetime
import hashlib
import http.server
import json
import re
import secrets
import threading
import time
import urllib.parse
from xml.etree import ElementTree
from xml.sax.saxutils import escape

import fixture_s3

try:
    import botocore.auth
    import botocore.awsrequest
    import botocore.credentials
except ImportError:
    fixture_s3.peers.skip("botocore is not installed")

ACCOUNT = "111122223333"
PAGE_SIZE = 2


@dataclasses.dataclass
class Request:
    method: str
    host: str
    path: str  # as it was sent
    query: dict
    headers: dict
    body: bytes
    service: str = ""  # these three come from the signature
    region: str = ""
    identity: str = ""

    @property
    def key(self):
        return urllib.parse.unquote(self.path).removeprefix(f"/{fixture_s3.BUCKET}").removeprefix("/")

    @property
    def form(self):
        return dict(urllib.parse.parse_qsl(self.body.decode()))

    @property
    def operation(self):
        """Of DynamoDB."""
        return self.headers.get("x-amz-target", "").partition(".")[2]


def error(status, code, message="", **headers):
    return status, f"<Error><Code>{code}</Code><Message>{escape(message)}</Message></Error>", headers


def utc(seconds_from_now):
    moment = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=seconds_from_now)
    return moment.strftime("%Y-%m-%dT%H:%M:%SZ")


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    # One packet for a reply: on a busy machine, Terraform's SDK may close the connection once it has the headers.
    wbufsize = -1

    def handle_expect_100(self):
        super().handle_expect_100()
        self.wfile.flush()
        return True

    def answer(self):
        url = urllib.parse.urlsplit(self.path)
        request = Request(self.command, self.headers["Host"], url.path,
                          dict(urllib.parse.parse_qsl(url.query, keep_blank_values=True)),
                          {name.lower(): value for name, value in self.headers.items()},
                          self.rfile.read(int(self.headers.get("Content-Length", 0))))
        with self.server.mock.mutex:
            status, body, headers = self.server.mock.answer(request)
        body = body if isinstance(body, bytes) else (body if isinstance(body, str) else json.dumps(body)).encode()
        self.send_response(status)
        for name, value in {"Content-Length": len(body), **headers}.items():
            if value is not None:
                self.send_header(name, value)
        self.close_connection = "Content-Length" in headers
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    do_GET = do_HEAD = do_PUT = do_POST = do_DELETE = answer

    def date_time_string(self, timestamp=None):
        return super().date_time_string(time.time() + self.server.mock.clock_offset)

    def log_message(self, *_):
        pass


class AwsMock:
    def __init__(self, tls=None):
        self.mutex = threading.Lock()
        self.requests = []
        self.objects = {}  # key: (data, headers of the PUT)
        self.items = {}
        self.keys = {}  # access key: (identity, secret key, token, end)
        self.secrets = []
        self.lifetime = 3600  # of the temporary credentials that it gives
        self.clock_offset = 0
        self.intercept = lambda request: None  # may answer in the place of the mock
        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.server.mock = self
        if tls:
            self.server.socket = tls.wrap_socket(self.server.socket, server_side=True)
        self.url = f"{'https' if tls else 'http'}://127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, args=(0.02,), daemon=True).start()

    def close(self):
        self.server.shutdown()
        self.server.server_close()

    def issue(self, identity, lifetime=None):
        """Returns an access key, a secret key and a token, which is empty unless there is a lifetime."""
        keys = ["AKIA" + secrets.token_hex(8).upper(), secrets.token_hex(19) + "+/",
                secrets.token_hex(30) + "+/=" if lifetime else ""]
        self.keys[keys[0]] = (identity, keys[1], keys[2], time.time() + (lifetime or 86400))
        self.secrets += filter(None, keys)
        return keys

    def temporary(self, identity, token_name="Token"):
        access_key, secret_key, token = self.issue(identity, self.lifetime)
        return {"AccessKeyId": access_key, "SecretAccessKey": secret_key, token_name: token,
                "Expiration": utc(self.lifetime)}

    def answer(self, request):
        self.requests.append(request)
        is_signed = request.headers.get("authorization", "").startswith("AWS4")
        refusal = self.authenticate(request) if is_signed else None
        return refusal or self.intercept(request) or self.serve(request)

    def serve(self, request):
        serve = {"s3": self.s3, "dynamodb": self.dynamodb, "sts": self.sts, "": self.unsigned}[request.service]
        return serve(request)

    def authenticate(self, request):
        access_key, request.region, request.service, names, signature = re.fullmatch(
            r"AWS4-HMAC-SHA256 Credential=(\w+)/\d{8}/(.+)/(.+)/aws4_request, SignedHeaders=(.+), Signature=(.+)",
            request.headers["authorization"]).groups()
        if access_key not in self.keys:
            return error(403, "InvalidAccessKeyId", f"{access_key} is unknown")
        request.identity, secret_key, token, end = self.keys[access_key]
        signer = (botocore.auth.S3SigV4Auth if request.service == "s3" else botocore.auth.SigV4Auth)(
            botocore.credentials.Credentials(access_key, secret_key), request.service, request.region)
        # The path is escaped anew, as S3 does it.
        path = urllib.parse.quote(urllib.parse.unquote(request.path), safe="/~")
        copy = botocore.awsrequest.AWSRequest(request.method, f"http://{request.host}{path}", data=request.body,
                                              headers={name: request.headers[name] for name in names.split(";")},
                                              params=request.query)
        copy.context["timestamp"] = request.headers["x-amz-date"]
        expected = signer.signature(signer.string_to_sign(copy, signer.canonical_request(copy)), copy)
        must_be_signed = {name for name in request.headers if name.startswith("x-amz-")} | {"host"}
        body_hash = hashlib.sha256(request.body).hexdigest()
        if (signature != expected or request.headers.get("x-amz-security-token", "") != token
                or not must_be_signed <= set(names.split(";"))
                or request.service == "s3" and request.headers["x-amz-content-sha256"] != body_hash):
            return error(403, "SignatureDoesNotMatch")
        signed_at = datetime.datetime.strptime(request.headers["x-amz-date"], "%Y%m%dT%H%M%S%z").timestamp()
        if abs(signed_at - time.time() - self.clock_offset) > 900:
            return error(403, "RequestTimeTooSkewed")
        return error(400, "ExpiredToken", f"{token} has expired") if time.time() > end else None

    def s3(self, request):
        if not request.key:
            return self.delete_objects(request) if "delete" in request.query else self.list_objects(request.query)
        data, stored_with = self.objects.get(request.key, (None, {}))
        etag = None if data is None else f'"{hashlib.md5(data).hexdigest()}"'
        if data is None and (request.method in ("GET", "HEAD") or "if-match" in request.headers):
            return error(404, "NoSuchKey")
        if request.headers.get("if-match", etag) != etag or etag and "if-none-match" in request.headers:
            return error(412, "PreconditionFailed")
        if request.method in ("GET", "HEAD"):
            kept = {k: v for k, v in stored_with.items() if k.startswith(("x-amz-meta-", "x-amz-checksum-"))}
            return 200, data, {"ETag": etag, **kept}
        if request.method == "DELETE":
            self.objects.pop(request.key, None)
            return 204, "", {}
        for header, algorithm in (("x-amz-checksum-sha256", "sha256"), ("content-md5", "md5")):
            checksum = base64.b64encode(hashlib.new(algorithm, request.body).digest()).decode()
            if request.headers.get(header, checksum) != checksum:
                return error(400, "InvalidDigest")
        self.objects[request.key] = (request.body, request.headers)
        return 200, "", {"ETag": f'"{hashlib.md5(request.body).hexdigest()}"'}

    def list_objects(self, query):
        keys = sorted(key for key in self.objects
                      if key.startswith(query["prefix"]) and key > query.get("continuation-token", ""))
        body = "".join(f"<Contents><Key>{urllib.parse.quote_plus(key, '/')}</Key></Contents>"
                       for key in keys[:PAGE_SIZE])
        if len(keys) > PAGE_SIZE:
            body += "<IsTruncated>true</IsTruncated>"
            body += f"<NextContinuationToken>{escape(keys[PAGE_SIZE - 1])}</NextContinuationToken>"
        return 200, f"<ListBucketResult><EncodingType>url</EncodingType>{body}</ListBucketResult>", {}

    def delete_objects(self, request):
        for key in ElementTree.fromstring(request.body).iterfind(".//{*}Key"):
            self.objects.pop(key.text, None)
        return 200, "<DeleteResult/>", {}

    def dynamodb(self, request):
        body = json.loads(request.body)
        key = body.get("Key", body.get("Item"))["LockID"]["S"]
        item = self.items.get(key)
        if request.operation == "GetItem":
            return 200, {"Item": item} if item else {}, {}
        accepted = body.get("ExpressionAttributeValues", {}).values()
        if item and "ConditionExpression" in body and item.get("Info", item.get("Digest")) not in accepted:
            return 400, {"__type": "com.amazonaws.dynamodb.v20120810#ConditionalCheckFailedException"}, {}
        self.items.pop(key, None)
        if request.operation == "PutItem":
            self.items[key] = body["Item"]
        return 200, {}, {}

    def sts(self, request):
        """The identity of a role's session is `SOURCE>ROLE`."""
        form = request.form
        result = f"<Account>{ACCOUNT}</Account><Arn>arn:aws:iam::{ACCOUNT}:user/user</Arn>"
        if form["Action"] != "GetCallerIdentity":
            source = request.identity or form["WebIdentityToken"]
            keys = self.temporary(f"{source}>{form['RoleArn'].rpartition('/')[2]}", "SessionToken")
            result = "<Credentials>" + "".join(f"<{k}>{v}</{k}>" for k, v in keys.items()) + "</Credentials>"
        return 200, "<{0}Response><{0}Result>{1}</{0}Result></{0}Response>".format(form["Action"], result), {}

    def unsigned(self, request):
        if request.path == "/" and request.form.get("Action") == "AssumeRoleWithWebIdentity":
            return self.sts(request)
        if request.path == "/container":
            return 200, self.temporary("container:" + request.headers.get("authorization", "")), {}
        if request.path == "/latest/api/token" and request.method == "PUT":
            return 200, "imds-token", {}
        if request.path.startswith("/latest/meta-data/iam/security-credentials/"):
            version = 2 if request.headers.get("x-aws-ec2-metadata-token") == "imds-token" else 1
            if not request.path.endswith("/web"):
                return 200, "web\n", {}
            return 200, {"Code": "Success", **self.temporary(f"instance:v{version}")}, {}
        if request.path == "/token" and json.loads(request.body) == {
                "clientId": "client", "clientSecret": "client-secret", "grantType": "refresh_token",
                "refreshToken": "first-refresh"}:
            return 200, {"accessToken": "refreshed", "expiresIn": 3600, "refreshToken": "second-refresh"}, {}
        if request.path == "/federation/credentials":
            identity = "sso:{}:{account_id}:{role_name}".format(request.headers["x-amz-sso_bearer_token"],
                                                                **request.query)
            keys = dict(zip(("accessKeyId", "secretAccessKey", "sessionToken"), self.issue(identity, self.lifetime)))
            return 200, {"roleCredentials": {**keys, "expiration": int(time.time() + self.lifetime) * 1000}}, {}
        return error(403, "AccessDenied")
