#!/usr/bin/env python3
# ctest-labels: core terraform
"""What is particular to the `http` backend."""
import email.utils
import json
import ssl
import time
import unittest

import fixture_http
import fixtures
import peers
from harness import needs
from settings_case import TOFU, SettingsCase

NO_LOCK = {"lock_address": None, "unlock_address": None}
PROGRAMS = (None, fixtures.PEER) if peers.enabled("terraform") else (None,)


class Test(SettingsCase):
    make_fixture = fixture_http.Fixture

    def setUp(self):
        super().setUp()
        self.fixture.requests.clear()
        self.fixture.intercept = lambda request: None
        self.address = self.fixture.settings(self.state)["address"]

    def requests(self, method):
        return [request for request in self.fixture.requests if request.method == method]

    @needs(TOFU)
    def test_opentofu_with_gitlabs_methods_and_headers(self):
        changes = {"lock_method": "POST", "unlock_method": "DELETE", "username": None, "password": None,
                   "headers": {"Authorization": "Basic " + self.fixture.login}}
        ours, tofu = self.ready(**changes), self.ready(TOFU, **changes)
        self.assert_turn(ours, tofu, "r1")
        self.assert_turn(tofu, ours, "r2")
        self.assertIn("OperationTypeApply", self.assert_excludes(ours, tofu, "r3"))
        self.assertEqual(self.requests("LOCK"), [])

    def test_bad_settings(self):
        self.assert_init_fails("`address` is required", address=None)
        self.assert_init_fails("`lock_address` must be an HTTP", lock_address="file:///state")
        self.assert_init_fails("percent-encode", address=f"http://ci:{self.fixture.password}/x@127.0.0.1/state")
        self.assert_init_fails("`update_method` is not", update_method="POST /other")
        self.assert_init_fails("`retry_max` must be", {"TF_HTTP_RETRY_MAX": "many"})
        self.assert_init_fails("`headers` has a name or a value", headers={"A": "b\r\nC: d"})
        self.assert_init_fails("together with `username`", headers={"authorization": "Bearer x"})
        self.assert_init_fails("needs `client_private_key_pem`", client_certificate_pem="x")
        self.assertEqual(self.fixture.requests, [])

    def test_login_and_query_of_the_address_are_sent_but_not_shown(self):
        address = self.address.replace("//", f"//ci:{self.fixture.password}@") + f"?token={self.fixture.password}"
        ours = self.ready(address=address, username=None, password=None, **NO_LOCK)
        ours.apply()
        self.assertEqual(self.requests("POST")[-1].query, {"token": self.fixture.password})
        self.fixture.intercept = lambda request: (400, request.query["token"].encode(), {})
        self.assertIn(self.address, ours.run("plan", code=1).output)

    def test_retry_settings(self):
        self.fixture.intercept = lambda request: (503, b"", {})
        self.assert_init_fails("503", retry_max=3, retry_wait_min=0)
        self.assertEqual(len(self.fixture.requests), 4)

    def test_a_plan_waits_for_a_busy_server(self):
        checkout, end = self.ready(), time.monotonic() + 9
        self.fixture.intercept = lambda request: (503, b"", {}) if time.monotonic() < end else None
        self.assertIn("trying again for up to 60 s", " ".join(checkout.run("plan").output.split()))

    def outage_after_the_gate(self, checkout, seconds, status, headers):
        """Returns the running apply, and the list of the refused requests but those that watch the lock."""
        run, refused = self.hold(checkout, "-var=release=r1"), []
        end = time.monotonic() + seconds

        def refuse(request):
            if time.monotonic() < end:
                refused.extend([request] * (request.method != "LOCK"))
                return status, b"", headers
            return None

        self.fixture.intercept = refuse
        self.open_gate(checkout)
        return run, refused

    def test_retry_after_is_honoured(self):
        for header in (lambda: "2", lambda: email.utils.formatdate(time.time() + 4, usegmt=True)):
            for program in PROGRAMS:
                self.setUp()
                run, refused = self.outage_after_the_gate(self.ready(program), 1.5, 429, {"Retry-After": header()})
                run.finish()
                self.assertLessEqual(len(refused), 1, program)
                self.assertIn(b'"r1"', self.stored())

    def test_an_apply_outlasts_an_outage_but_not_an_interrupt_or_the_timeout(self):
        run, _ = self.outage_after_the_gate(self.ready(), 12, 503, {})
        self.assertIn("trying again for up to 300 s", " ".join(run.finish().output.split()))
        self.assertEqual((b'"r1"' in self.stored(), self.state in self.fixture.locks), (True, False))
        if peers.enabled("terraform"):
            # Terraform tries three times to store the state and three times to unlock, which takes six seconds.
            self.setUp()
            checkout = self.ready(fixtures.PEER)
            run, refused = self.outage_after_the_gate(checkout, 600, 503, {})
            run.finish(1)
            self.assertEqual((len(refused), self.stored(), self.state in self.fixture.locks), (6, None, True))
            self.assertIn('"r1"', (checkout.path / "errored.tfstate").read_text())
        for environment in ({"PRAVO_OUTAGE_TIMEOUT": "1s"}, {}):
            self.setUp()
            checkout = self.ready(environment=environment)
            run, refused = self.outage_after_the_gate(checkout, 600, 503, {"Retry-After": "100"})
            if not environment:
                fixtures.wait_until(lambda: refused, "the write is refused")
                run.process.terminate()
            run.finish(1)
            self.assertIn('"r1"', (checkout.path / "errored.tfstate").read_text())
        self.assert_init_fails("PRAVO_OUTAGE_TIMEOUT", {"PRAVO_OUTAGE_TIMEOUT": "soon"})

    def test_certificates_of_a_directory_need_no_hashed_names(self):
        certificate, key = self.certificate("server")
        context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
        context.load_cert_chain(certificate, key)
        (self.top / "damaged.pem").write_text("-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n")
        with fixture_http.Fixture(context) as server:
            self.assert_init_fails("certificate", **server.settings(self.state))
            for program in PROGRAMS:
                self.ready(program, {"SSL_CERT_DIR": f"{self.top}/none:{self.top}"}, **server.settings(self.state))

    def test_wrong_content_md5(self):
        self.fixture.intercept = lambda request: (200, b"", {"Content-MD5": fixture_http.md5(b"{}")})
        self.assert_init_fails("Content-MD5", retry_max=0)

    def test_redirect_to_another_origin_carries_no_credentials(self):
        ours = self.ready(headers={"X-Token": "secret"})
        ours.apply()
        with fixture_http.Fixture() as other:
            other.intercept = lambda request: (200, self.stored(), {})
            self.fixture.intercept = lambda request: (302, b"", {"Location": other.settings("x")["address"]})
            self.assertEqual(ours.run("output", "-raw", "release").output, "r0")
            self.assertEqual([(one.headers["Authorization"], one.headers["X-Token"]) for one in other.requests],
                             [(None, None)])

    def test_only_redirects_that_keep_the_method_are_followed_by_a_write(self):
        ours = self.ready(address=self.address + "-old", **NO_LOCK)
        for status, code in ((308, 0), (302, 1)):
            moved = status, b"", {"Location": f"/{self.state}"}
            self.fixture.intercept = lambda request: moved if request.path.endswith("-old") else None
            ours.apply(f"-var=release=r{status}", code=code)
            self.assertIn(b"r308", self.stored())

    def test_if_match_goes_with_put_unless_the_server_refuses_its_own_tag(self):
        def intercept(request):
            if request.method == "GET" and self.stored():
                return 200, self.stored(), {"ETag": '"tag"'}
            return (412, b"", {}) if request.headers["If-Match"] else None
        self.fixture.intercept = intercept
        self.ready().apply()
        self.ready().apply("-var=release=r1")
        self.assertEqual({request.headers["If-Match"] for request in self.requests("POST")}, {None})
        self.ready(update_method="PUT").apply("-var=release=r2")
        self.assertEqual([request.headers["If-Match"] for request in self.requests("PUT")][:2], ['"tag"', None])
        self.assertIn(b"r2", self.stored())

    def test_state_that_the_server_reformats_has_not_changed(self):
        ours = self.ready()
        ours.apply()
        run = self.hold(ours, "-var=release=r1")
        self.fixture.store(self.state, json.dumps(json.loads(self.stored()), sort_keys=True).encode())
        self.open_gate(ours)
        run.finish()
        self.assertIn(b"r1", self.stored())

    def test_force_unlock_compares_the_id_even_if_the_server_does_not(self):
        ours = self.ready()
        self.assertIn("not locked", ours.run("force-unlock", "-force", "theirs", code=1).output)
        self.assertNotIn(self.state, self.fixture.locks)
        self.fixture.locks[self.state] = b'{"ID": "theirs"}'
        self.fixture.requests.clear()
        ours.run("force-unlock", "-force", "wrong", code=1)
        self.assertEqual(self.requests("UNLOCK"), [])
        ours.run("force-unlock", "-force", "theirs")
        self.assertNotIn(self.state, self.fixture.locks)

    def test_unusual_answers_to_a_repeated_lock_are_no_lost_lock(self):
        ours = self.ready()
        for release, answer in enumerate([(200, b""), (409, b"busy"), (423, b'{"ID": "its own"}'), (400, b"")]):
            def intercept(request):
                return (*answer, {}) if request.method == "LOCK" and self.state in self.fixture.locks else None
            self.fixture.intercept = intercept
            ours.apply(f"-var=release=r{release}")
            self.assertNotIn(self.state, self.fixture.locks)

    def test_lock_that_another_run_has_taken_is_left_alone(self):
        ours = self.ready()
        run = self.hold(ours)
        # On a loaded machine the run has already looked at its lock, and then rests before it looks again.
        with self.fixture.mutex:
            self.fixture.locks[self.state] = b'{"ID": "theirs"}'
            self.fixture.requests.clear()
        fixtures.wait_until(lambda: self.requests("LOCK"), "the run looks at its lock")
        self.open_gate(ours)
        self.assertIn("state-lock-lost", run.finish(1).diagnostics("error"))
        self.assertEqual((self.requests("POST"), self.requests("UNLOCK")), ([], []))

    def test_client_certificate(self):
        context, authority, certificate, key = self.mutual_tls()
        with fixture_http.Fixture(context) as server:
            settings = server.settings(self.state) | {"client_certificate_pem": certificate.read_text(),
                                                      "client_private_key_pem": key.read_text()}
            self.assert_init_fails("certificate", **settings)
            self.ready(skip_cert_verification=True, **settings)
            settings["client_ca_certificate_pem"] = authority.read_text()
            ours = self.ready(**settings)
            reader = self.ready(fixtures.PEER if peers.enabled("terraform") else None, **settings)
            self.assert_turn(ours, reader, "r1")
            server.intercept = lambda request: (307, b"", {"Location": self.address})
            self.assertIn("without TLS", ours.run("plan", code=1).output)


if __name__ == "__main__":
    unittest.main()
