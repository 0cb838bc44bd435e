#!/usr/bin/env python3
# ctest-labels: core terraform
"""One table of proxy, certificate and credential set-ups, in which pravoc and Terraform each run `init`."""
import dataclasses
import hashlib
import json
import os
import unittest

import aws_mock
import mock_google_identity
from cloud_gateway import Gateway
from cloud_project import PROGRAMS, present
from company_proxy import CompanyProxy
from guarded_project import GuardedProject
from harness import PRAVOC, SOURCE, Case
from ports import reserved_port

STATE, PASSWORD = "state.example.test", "Wq7nter@26"
ROLE = f"arn:aws:iam::{aws_mock.ACCOUNT}:role/ci"
DAMAGED = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n-----BEGIN CERTIFICATE-----\nMIIB\n"


@dataclasses.dataclass
class SetUp:
    backend: dict
    variables: dict
    files: dict = dataclasses.field(default_factory=dict)
    error: str = ""  # pravoc's; Terraform fails too, unless the support page has `documented`
    documented: str = ""
    logged: str = ""
    fails_once: tuple = None  # a part of a request to AWS, and the first reply to it
    mounts_authorities: bool = False


class SetUps(Case):
    def setUp(self):
        super().setUp()
        self.gateway = self.enterContext(Gateway(lambda _: (404, {}, b""), [STATE, "localhost"]))
        self.google = self.enterContext(mock_google_identity.Fixture())
        self.aws = aws_mock.AwsMock()
        self.addCleanup(self.aws.close)

    def web(self, variables, *files, address=f"https://{STATE}/a", **expected):
        return SetUp({"http": {"address": address, "retry_max": 0, "username": "ci", "password": PASSWORD}},
                     self.gateway.variables() | {"https_proxy": None} | variables, *files, **expected)

    def proxies(self):
        web, down = self.web, f"127.0.0.1:{reserved_port()}"
        free = self.enterContext(CompanyProxy(self.gateway)).address
        guarded = self.enterContext(CompanyProxy(self.gateway, "corp\\build:" + PASSWORD)).address
        # It reaches this machine, but does not count as loopback.
        near = f"http://0.0.0.0:{self.gateway.port}/a"
        return {
            "proxy": web({}, logged=f"{STATE}: GET, through the proxy `127.0.0.1:{self.gateway.port}` of HTTPS_PROXY"),
            "lower case": web({"HTTPS_PROXY": "", "https_proxy": free}),
            "upper case first": web({"https_proxy": down}),
            "no scheme": web({"HTTPS_PROXY": free}),
            "proxy with a path": web({"HTTPS_PROXY": f"HTTP://{free}/x/"}),
            "proxy with TLS": web({"HTTPS_PROXY": "https://" + free}),
            "socks5": web({"HTTPS_PROXY": "socks5://" + free}),
            "socks5h": web({"HTTPS_PROXY": "socks5h://" + free}),
            "@ in a password": web({"HTTPS_PROXY": f"http://corp%5Cbuild:{PASSWORD}@{guarded}"}),
            "escaped password": web({"HTTPS_PROXY": f"http://corp%5Cbuild:{PASSWORD.replace('@', '%40')}@{guarded}"}),
            "wrong login": web({"HTTPS_PROXY": f"http://me:{PASSWORD}@{guarded}"}, error="requires a valid login"),
            "forbidden host": web({}, address="https://other.example.test/a", error="does not allow this host"),
            "proxy is down": web({"HTTPS_PROXY": down}, error=f"cannot reach the proxy `{down}` of HTTPS_PROXY"),
            "loopback": web({"HTTP_PROXY": down}, address=self.gateway.url, logged="no proxy: status 404"),
            "ALL_PROXY": web({"ALL_PROXY": down}, address=near),
            "NO_PROXY with a range": web({"HTTP_PROXY": down, "no_proxy": "a, 0.0.0.0/8"}, address=near),
            "NO_PROXY for subdomains": web({"NO_PROXY": f".{STATE},ample.test,{STATE}:80"}),
            "malformed proxy": web({"HTTP_PROXY": "a b:c"}, address=near, error="HTTP_PROXY is malformed",
                                   documented="A malformed proxy variable")}

    def certificates(self):
        web, pem = self.web, (self.gateway.path / "certificate.pem").read_text()
        return {
            "unknown authority": web({"SSL_CERT_FILE": None}, error="name that certificate in SSL_CERT_FILE"),
            "missing bundle": web({"SSL_CERT_FILE": "absent"}, error="SSL_CERT_FILE cannot be read"),
            "damaged neighbours": web({"SSL_CERT_FILE": "ca"}, {"ca": DAMAGED + pem + DAMAGED}),
            "CRLF and comments": web({"SSL_CERT_FILE": "ca"}, {"ca": ("# ours\n" + pem).replace("\n", "\r\n")}),
            "directories": web({"SSL_CERT_FILE": None, "SSL_CERT_DIR": "absent:certs"}, {"certs/a": pem}),
            "directory, missing bundle": web({"SSL_CERT_FILE": "absent", "SSL_CERT_DIR": "certs"}, {"certs/a": pem}),
            "mounted authority": web({"SSL_CERT_FILE": None, "SSL_CERT_DIR": None}, {"certs/company.pem": pem},
                                     mounts_authorities=True)}

    def s3(self, variables, *files, **expected):
        url = self.aws.url
        return SetUp({"s3": {"bucket": "states", "key": "a", "region": "eu-west-1", "use_path_style": True}},
                     {"AWS_ENDPOINT_URL": url, "AWS_ENDPOINT_URL_STS": url, "HTTPS_PROXY": url,
                      "AWS_EC2_METADATA_SERVICE_ENDPOINT": url} | variables, *files, **expected)

    def aws_credentials(self):
        s3, keys = self.s3, self.aws.temporary("user", "SessionToken")
        web_identity = {"AWS_ROLE_ARN": ROLE, "AWS_WEB_IDENTITY_TOKEN_FILE": "jwt"}, {"jwt": "jwt"}
        container = {"AWS_CONTAINER_CREDENTIALS_FULL_URI": self.aws.url + "/container"}
        invalid = "<ErrorResponse><Error><Code>InvalidIdentityToken</Code></Error></ErrorResponse>"
        login = {"tokenType": "aws_sigv4", "refreshToken": "r", "idToken": "i", "clientId": "c", "dpopKey": "k",
                 "accessToken": {name[0].lower() + name[1:]: text for name, text in keys.items()}
                 | {"accountId": aws_mock.ACCOUNT, "expiresAt": keys["Expiration"]}}

        def profile(text):
            return {".aws/config": f"[default]\n{text}\n", "keys": json.dumps({"Version": 1, **keys})}

        return {
            "web identity": s3(*web_identity, logged="AWS credentials come from a web identity"),
            "STS fails once": s3(*web_identity, fails_once=("WebIdentity", (400, invalid, {}))),
            "container": s3(container),
            "container fails once": s3(container, fails_once=("/container", (503, "", {}))),
            "instance": s3({}, logged="the role of the instance"),
            "instance fails once": s3({}, fails_once=("/web", (503, "", {}))),
            "process": s3({}, profile("credential_process = cat keys")),
            "process in quotes": s3({}, profile('credential_process = "cat keys"')),
            "process, then a role": s3({}, profile(f"role_arn = {ROLE}\nsource_profile = base\n[profile base]\n"
                                                   "credential_process = cat keys"), logged=f"then the role {ROLE}"),
            "aws login": s3({}, profile("login_session = me") | {
                f".aws/login/cache/{hashlib.sha256(b'me').hexdigest()}.json": json.dumps(login)}),
            "logged out": s3({}, profile("login_session = me"), error="run `aws login --profile default`")}

    def google_credentials(self):
        return {"Google: " + name: SetUp({"gcs": self.google.settings("a") | settings},
                                         self.google.environment() | variables, logged="Google credentials come from")
                for name, (settings, variables, _) in self.google.ways().items()}

    def initialize(self, row, program):
        path = self.new_project().path
        main_file = {"main.tf.json": json.dumps({"terraform": {"backend": row.backend}})}
        project = GuardedProject(path, main_file | row.files,
                                 environment=present({"PATH": os.environ["PATH"], "HOME": str(path),
                                                      "CHECKPOINT_DISABLE": "1", **row.variables}))
        faults = [row.fails_once] if row.fails_once else []
        self.aws.intercept = lambda request: faults and faults[0][0] in str(request) and faults.pop()[1]
        command = [program, "init", "-no-color"]
        if row.mounts_authorities:
            command[:0] = "unshare", "-rm", "sh", "-c", 'mount --bind certs /etc/ssl/certs && exec "$@"', "sh"
        done = project.run(*command[1:], program=command[0], code=None, TF_LOG="trace" * (program == PRAVOC))
        self.assertEqual(faults, [])
        if program == PRAVOC:
            project.secrets = [PASSWORD[:7], *self.aws.secrets, *self.google.secrets]
        return done.returncode == 0, " ".join(project.guard(done.output).split())

    def test_table(self):
        table = self.proxies() | self.certificates() | self.aws_credentials() | self.google_credentials()
        for name, row in table.items():
            self.assertIn(row.documented, (SOURCE / "docs/reference/support.md").read_text())
            for program in PROGRAMS:
                with self.subTest(name, program=program):
                    works, output = self.initialize(row, program)
                    self.assertEqual(works, not row.error or (program != PRAVOC and bool(row.documented)), output)
                    if program == PRAVOC:
                        self.assertIn(row.error or row.logged, output)
        print(f"{len(table)} set-ups")


if __name__ == "__main__":
    unittest.main()
