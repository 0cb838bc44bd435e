#!/usr/bin/env python3
# ctest-labels: core terraform
"""What the s3 backend sends, and what it makes of unusual answers. botocore's signer checks every request."""
import base64
import hashlib
import json
import random
import ssl
import subprocess
import unittest

import aws_mock
import fixture_s3
import s3_case
from aws_mock import error
from s3_case import PRAVOC, PROGRAMS

DIGEST = "states/state-md5"
LOCK = "states/state"
OTHER_LOCK = json.dumps({"ID": "other-id", "Who": "other@host"})


class RequestCase(s3_case.MockCase):
    def setUp(self):
        super().setUp()
        self.use(aws_mock.AwsMock())
        self.export_keys("user", 3600)

    def answer(self, method, key, reply):
        """`reply` is an answer, or a function of the request that may give one."""
        def intercept(request):
            if (request.service, request.method, request.key) == ("s3", method, key):
                return reply(request) if callable(reply) else reply
        self.mock.intercept = intercept

    def release(self):
        return json.loads(self.mock.objects["state"][0])["outputs"]["release"]["value"]


class Signatures(RequestCase):
    def test_lock_holds_on_a_store_that_ignores_conditions(self):
        self.init()
        self.mock.objects["state.tflock"] = (b'{"ID": "other"}', {})
        self.mock.intercept = lambda request: request.headers.pop("if-none-match", None) and None
        self.fails("[state-locked]", "plan")

    def test_an_overwritten_lock_is_noticed_before_the_first_change(self):
        self.init()
        self.answer("GET", "state", lambda _: self.mock.objects.update({"state.tflock": (OTHER_LOCK.encode(), {})}))
        output = self.fails("[state-lock-lost]", "apply", "-auto-approve")
        self.assertNotIn("Creation complete", output)
        self.assertNotIn("errored.tfstate", output)
        self.assertNotIn("state", self.mock.objects)

    def test_generated_keys(self):
        generator = random.Random(21)
        pieces = ["a", "Z", ":", "+", " ", "  ", "é", "日本", "😀", "..", "/../", "/./", "%", "%2F", "&", "=", "?", "#",
                  "~", "*", "'", '"', "<", "\\", "/", ";", ",", "@", "(", "["]
        for key in ["k" + "k".join(pieces) + "k"] + ["k" + "".join(generator.choices(pieces, k=6)) + "k"
                                                     for _ in range(8)]:
            with self.subTest(key):
                self.mock.objects.clear()
                self.init(key=key, dynamodb_table="locks")
                self.apply()
                self.assertEqual(list(self.mock.objects), [key])

    def test_wrong_secret(self):
        self.environment["AWS_SECRET_ACCESS_KEY"] = "wrong"
        self.refuses("SignatureDoesNotMatch")

    def test_wrong_clock(self):
        self.mock.clock_offset = 3000
        self.init()
        self.apply()
        self.assertEqual(self.release(), "r1")

    def test_bucket_in_the_host_name_through_a_proxy(self):
        for style, host in (({}, "states.s3.invalid"), ({"force_path_style": True}, "s3.invalid")):
            self.mock.requests.clear()
            self.init(endpoint="http://s3.invalid", http_proxy=self.mock.url, **style)
            self.ok("plan")
            self.assertEqual({one.host for one in self.mock.requests}, {host})

    def test_patterns_of_no_proxy(self):
        """Nothing listens at the proxy's address. For pravoc, names below `localhost` need no resolver.

        Terraform would ask DNS for them, so domains are not compared. It uses no proxy for 127.0.0.1, so addresses are
        compared on 0.0.0.0, which also leads to the mock."""
        port = self.mock.url.rpartition(":")[2]
        settings = {"endpoint": f"http://s3.corp.localhost:{port}", "http_proxy": "http://127.0.0.1:1",
                    "force_path_style": True, "max_retries": 0}
        for pattern in (".corp.localhost", "a, *.corp.localhost", f"s3.corp.localhost:{port}", "a,*"):
            self.init(no_proxy=pattern, **settings)
        for pattern in ("*.s3.corp.localhost", "s3.corp.localhost:1", "orp.localhost"):
            self.refuses("port 1", no_proxy=pattern, **settings)
        self.defaults.update(endpoints={"s3": f"http://0.0.0.0:{port}"}, use_path_style=True)
        self.environment["HTTP_PROXY"] = settings["http_proxy"]
        for program in PROGRAMS:
            with self.running(program):
                for self.environment["NO_PROXY"] in ("0.0.0.0", "a, 0.0.0.0/8 ,b", f"0.0.0.0:{port}", "a,*"):
                    self.init()
                for self.environment["NO_PROXY"] in ("0.0.0.1", "10.0.0.0/8", "0.0.0.0:1", ".0.0"):
                    self.refuses("port 1" if program == PRAVOC else "proxyconnect")

    def test_password_of_a_malformed_proxy_is_not_shown(self):
        self.project.secrets.append("proxy-password")
        self.refuses("proxy", http_proxy="http://me:proxy-password@127.0.0.1:port")

    def test_certificates(self):
        key, certificate = self.home / "key.pem", self.home / "certificate.pem"
        subprocess.run([fixture_s3.peers.program("openssl"), "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj",
                        "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate],
                       check=True, capture_output=True)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificate, key)
        self.use(aws_mock.AwsMock(tls))
        self.export_keys("user")
        self.refuses("certificate")
        for settings in ({"custom_ca_bundle": str(certificate)}, {"insecure": True}):
            self.init(**settings)
            self.ok("plan")


class Objects(RequestCase):
    def check_puts(self, expected):
        self.mock.objects.clear()
        self.mock.requests.clear()
        self.apply_until(lambda: any(".pravoc/" in one.key for one in self.requests("s3", "PUT")), "a journal is sent")
        puts = self.requests("s3", "PUT")
        self.assertEqual({one.key.partition("/")[0] for one in puts}, {"state", "state.tflock", "state.pravoc"})
        for one in puts:
            self.assertEqual({name: one.headers.get(name) for name in expected}, expected)

    def test_encryption_and_acl_cover_every_object(self):
        sse = "x-amz-server-side-encryption"
        self.init(encrypt=True, acl="bucket-owner-full-control")
        self.check_puts({sse: "AES256", "x-amz-acl": "bucket-owner-full-control"})
        self.init(encrypt=True, kms_key_id="alias/state", skip_s3_checksum=True)
        self.check_puts({sse: "aws:kms", sse + "-aws-kms-key-id": "alias/state", "x-amz-checksum-sha256": None})
        key = base64.b64encode(bytes(range(32))).decode()
        self.project.secrets.append(key)
        self.init(encrypt=True, sse_customer_key=key)
        self.check_puts({sse: None, sse + "-customer-key": key,
                         sse + "-customer-key-md5": base64.b64encode(hashlib.md5(bytes(range(32))).digest()).decode()})
        self.assertEqual({one.headers.get(sse + "-customer-key") for one in self.requests("s3", "GET") if one.key},
                         {key})

    def test_wrong_settings(self):
        for expected, settings in (("`bucket` is required", {"bucket": None}), ("`key` must not", {"key": "/a"}),
                                   ("cannot be an ARN", {"bucket": "arn:aws:s3:::states"}),
                                   ("`region` is required", {"region": None}),
                                   ("`skip_region_validation`", {"region": "auto"}),
                                   ("not the name of a region", {"region": "a/b", "skip_region_validation": True}),
                                   ("32 bytes", {"sse_customer_key": "c2hvcnQ="}),
                                   ("must be set together", {"access_key": "alone"})):
            self.refuses(expected, **settings)
        self.assertEqual(self.mock.requests, [])

    def test_tags(self):
        self.init(state_tags={"kind": "a state"}, lock_tags={"kind": "lock"})
        self.apply()
        tags = {one.key: one.headers["x-amz-tagging"] for one in self.requests("s3", "PUT")}
        self.assertEqual((tags["state"], tags["state.tflock"]), ("kind=a%20state", "kind=lock"))

    def test_only_no_such_key_means_no_state(self):
        self.init()
        self.apply()
        state, headers = self.mock.objects["state"]
        for expected, reply in (
                ("the bucket does not exist", error(404, "NoSuchBucket")),
                ("AccessDenied (no s3:GetObject)", error(403, "AccessDenied", "no s3:GetObject")),
                ("status 404", (404, "<html>Not Found</html>", {})),
                ("status 204", (204, "", {})),
                ("incomplete", (200, "", {})),
                ("incomplete", (200, "", {"ETag": '"a"', "Content-Length": None})),
                ("failed", (200, state[:20], {"ETag": '"a"', "Content-Length": len(state)})),
                ("checksum", (200, state + b" ", {"x-amz-checksum-sha256": headers["x-amz-checksum-sha256"]})),
                ("the bucket is in the region `us-west-2`, but `region` is `eu-west-1`",
                 error(301, "PermanentRedirect", **{"x-amz-bucket-region": "us-west-2"}))):
            with self.subTest(expected):
                self.answer("GET", "state", reply)
                self.fails(expected, "apply", "-auto-approve", "-var=release=r2")
                self.assertEqual(self.mock.objects, {"state": (state, headers)})

    def test_max_retries(self):
        self.init(max_retries=2)
        self.mock.requests.clear()
        self.answer("GET", "state", error(503, "SlowDown"))
        self.fails("SlowDown", "plan")
        self.assertEqual([one.key for one in self.mock.requests].count("state"), 3)

    def test_store_without_conditions(self):
        def refuse(request):
            return error(501, "NotImplemented") if {"if-match", "if-none-match"} & request.headers.keys() else None
        self.init()
        self.mock.intercept = refuse
        self.fails("`use_lockfile` needs a store with conditional writes", "plan")
        self.init(use_lockfile=None)
        self.apply("r1")
        self.apply("r2")
        self.assertEqual(self.release(), "r2")
        foreign = self.mock.objects["state"][0].replace(b'"r2"', b'"foreign"')

        def replace_and_refuse(request):
            self.mock.objects["state"] = (foreign, {})
            return refuse(request)
        self.answer("PUT", "state", replace_and_refuse)
        self.fails("s3://states/state", "apply", "-auto-approve", "-var=release=r3")
        self.assertEqual(self.release(), "foreign")

    def test_store_that_wants_an_etag_without_quotes(self):
        def quote(request):
            if "if-match" in request.headers:
                request.headers["if-match"] = f'"{request.headers["if-match"]}"'
        self.mock.intercept = quote
        self.init()
        self.apply("r1")
        self.apply("r2")
        self.assertEqual((list(self.mock.objects), self.release()), (["state"], "r2"))

    def test_store_that_refuses_every_etag(self):
        self.mock.intercept = lambda sent: error(412, "PreconditionFailed") if "if-match" in sent.headers else None
        self.init()
        self.apply("r1")
        self.apply("r2")
        self.assertEqual((list(self.mock.objects), self.release()), (["state"], "r2"))

    def test_second_writer_on_a_store_that_refuses_every_etag(self):
        for is_quoted in (True, False):
            self.setUp()
            self.init()
            self.apply("r1")
            foreign = self.mock.objects["state"][0].replace(b'"r1"', b'"foreign"')

            def refuse(request):
                if etag := request.headers.get("if-match"):
                    if request.key == "state" and etag.startswith('"') == is_quoted:
                        self.mock.objects["state"] = (foreign, {})
                    return error(412, "PreconditionFailed")
            self.mock.intercept = refuse
            self.fails("s3://states/state", "apply", "-auto-approve", "-var=release=r2")
            self.assertEqual(self.release(), "foreign")

    def test_workspaces_on_several_pages(self):
        self.init(key="a b/c+d")
        for key in ("a/a b/c+d", "a/a b/c+d.tflock", "b/a b/c+d", "c/other", "d/a b/c+d.pravoc/x", "e/a b/c+d", "f"):
            self.mock.objects["env:/" + key] = (b"", {})
        self.assertEqual(self.workspaces(), ["default", "a", "b", "e"])

    def leave_journal(self):
        self.init()
        self.ok("workspace", "new", "blue")
        self.ok("workspace", "select", "default")
        keys = [f"env:/blue/state.pravoc/journal-20260101T000000Z-0000000a-{number:09}" for number in (1, 2, 3)]
        self.mock.objects.update((key, (b"", {})) for key in keys)
        return keys

    def allow(self, is_allowed):
        """S3 denies the other requests."""
        self.mock.intercept = lambda request: (
            error(403, "AccessDenied") if request.service == "s3" and not is_allowed(request) else None)

    def test_a_role_for_one_key_has_only_the_default_workspace(self):
        for program in PROGRAMS:
            with self.running(program):
                self.mock.objects = {"env:/blue/state": (b"", {})}
                self.allow(lambda request: request.key in ("state", "state.tflock"))
                self.init()
                self.assertEqual("[journal-only-local]" in self.apply(), program == PRAVOC)
                self.assertEqual((self.release(), self.workspaces()), ("r1", ["default"]))
                self.allow(lambda request: False)
                if program == PRAVOC:
                    self.fails("AccessDenied", "workspace", "list")
                else:  # Terraform does not notice that the role has no access at all
                    self.assertEqual(self.workspaces(), ["default"])

    def test_a_journal_that_may_not_be_read_is_a_warning(self):
        """The role may list the bucket, and use the objects that Terraform needs."""
        names = ["state.pravoc/journal-20260101T000000Z-0000000a-000000001", "state.pravoc/unconfirmed"]
        for program in PROGRAMS:
            with self.running(program):
                self.mock.objects.clear()
                self.allow(lambda request: request.key in ("state", "state.tflock") or "prefix" in request.query)
                self.init()
                self.mock.objects |= {name: (b"theirs", {}) for name in names}
                self.assertEqual(self.apply().count("[journal-unreadable]"), 2 if program == PRAVOC else 0)
                self.assertEqual((self.release(), [self.mock.objects[name][0] for name in names]),
                                 ("r1", [b"theirs"] * 2))

    def test_journal_is_removed_in_a_batch_or_else_one_by_one(self):
        for reply, singles in ((None, 1), (error(501, "NotImplemented"), 3)):
            keys = self.leave_journal()
            self.mock.requests.clear()
            self.answer("POST", "", reply)
            self.ok("workspace", "delete", "-force", "blue")
            self.assertEqual(self.mock.objects, {})
            self.assertEqual([one.key for one in self.requests("s3", "DELETE") if one.key in keys], keys[-singles:])

    def test_last_segment_outlasts_a_failed_batch(self):
        keys = self.leave_journal()
        self.answer("POST", "", (200, f"<DeleteResult><Error><Key>{keys[0]}</Key><Code>AccessDenied</Code></Error>"
                                      "</DeleteResult>", {}))
        self.project.run("workspace", "delete", "-force", "blue", code=None)
        self.assertTrue(self.requests("s3", "POST"))
        self.assertIn(keys[-1], self.mock.objects)


class Table(RequestCase):
    def setUp(self):
        super().setUp()
        self.init(dynamodb_table="locks")
        self.apply("r1")

    def digest_is_current(self):
        return self.mock.items[DIGEST]["Digest"]["S"] == hashlib.md5(self.mock.objects["state"][0]).hexdigest()

    def refuse_digest(self, status, code):
        self.mock.intercept = lambda request: (
            (status, {"__type": code}, {}) if request.operation == "PutItem" and b"Digest" in request.body else None)

    def interrupt_write(self):
        self.refuse_digest(500, "InternalServerError")
        self.fails("dynamodb:PutItem", "apply", "-auto-approve", "-var=release=r2")
        self.mock.intercept = lambda request: None
        self.assertEqual((self.release(), self.digest_is_current()), ("r2", False))

    def test_interrupted_write_is_repaired_under_the_lock(self):
        self.interrupt_write()
        self.init(dynamodb_table="locks")
        self.assertIn('"r2"', self.ok("state", "pull"))
        self.assertFalse(self.digest_is_current())
        self.refuse_digest(400, "AccessDeniedException")
        self.ok("plan", "-var=release=r2")
        self.mock.intercept = lambda request: None
        self.ok("plan", "-var=release=r2")
        self.assertTrue(self.digest_is_current())

    def test_a_reader_needs_no_access_to_the_table(self):
        self.mock.intercept = lambda request: (
            (400, {"__type": "AccessDeniedException"}, {}) if DIGEST.encode() in request.body else None)
        for program in PROGRAMS:
            with self.running(program):
                self.init(dynamodb_table="locks")
                self.assertIn('"r1"', self.ok("state", "pull"))
                self.ok("plan", "-lock=false", "-detailed-exitcode")
                if program == PRAVOC:
                    self.fails("AccessDeniedException", "plan")
                else:  # Terraform does without the digest even when it holds the lock
                    self.ok("plan")

    def test_real_mismatch_is_refused(self):
        older = self.mock.objects["state"]
        self.apply("r2")
        self.mock.objects["state"] = older
        self.fails(f"set the item's `Digest` to {hashlib.md5(older[0]).hexdigest()}", "plan")
        del self.mock.objects["state"]
        self.fails("has its digest", "plan")

    def test_changed_object_with_our_metadata_is_refused(self):
        self.interrupt_write()
        data, headers = self.mock.objects["state"]
        self.mock.objects["state"] = (data + b" ", {k: v for k, v in headers.items() if k.startswith("x-amz-meta")})
        self.fails("does not match the digest", "plan")

    def test_object_is_released_if_the_item_is_taken(self):
        self.mock.items[LOCK] = {"LockID": {"S": LOCK}, "Info": {"S": OTHER_LOCK}}
        self.fails("other@host", "plan")
        self.assertEqual(list(self.mock.objects), ["state"])
        self.mock.objects["state.tflock"] = (OTHER_LOCK.encode(), {})
        self.fails("other-id", "force-unlock", "-force", "wrong-id")
        self.ok("force-unlock", "-force", "other-id")
        self.assertEqual((list(self.mock.objects), list(self.mock.items)), (["state"], [DIGEST]))

    def test_unlock_leaves_the_lock_of_another(self):
        def take_over(request):
            if request.method == "DELETE" and request.key == "state.tflock":
                self.mock.objects["state.tflock"] = (OTHER_LOCK.encode(), {})
            if request.operation == "DeleteItem":
                self.mock.items[LOCK]["Info"]["S"] = OTHER_LOCK
        self.mock.intercept = take_over
        self.ok("plan")
        self.assertIn("state.tflock", self.mock.objects)
        self.assertIn(LOCK, self.mock.items)


if __name__ == "__main__":
    unittest.main()
