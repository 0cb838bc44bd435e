#!/usr/bin/env python3
# ctest-labels: soak
"""What is particular to the `consul` backend."""
import json
import random
import re
import time
import unittest

import fixture_consul
import fixture_http
import fixtures
from settings_case import RELEASE, TOFU, SettingsCase

BALLAST = RELEASE + 'output "ballast" {\n  value = file("ballast")\n  sensitive = true\n}\n'


class Test(SettingsCase):
    make_fixture = fixture_consul.Fixture

    def keys(self):
        return self.fixture.kv("GET", self.fixture.key(self.state), query="?keys") or []

    @staticmethod
    def load(checkout, size):
        """Makes the state larger than `size`, even when it is compressed."""
        checkout.write({"main.tf": BALLAST, "ballast": random.Random(size).randbytes(size).hex()})

    def test_large_states_in_turns(self):
        for peer, gzip in ((fixtures.PEER, False), (TOFU, True)):
            with self.subTest(peer=peer):
                self.state += "x"
                ours, other = self.ready(gzip=gzip), self.ready(peer, gzip=gzip)
                for turn, (writer, reader) in enumerate([(ours, other), (other, ours), (ours, other)]):
                    self.load(writer, 500_000 + turn)
                    self.assert_turn(writer, reader, f"r{turn}")
                    key, *chunks = self.keys()
                    self.assertEqual(json.loads(self.fixture.value(key))["chunks"], chunks)
                self.load(ours, 10)
                self.assert_turn(ours, other, "small")
                self.assertEqual(len(self.keys()), 1)

    def test_largest_state_without_chunks(self):
        ours = self.ready()
        self.load(ours, 179 * 1024)
        ours.apply()
        self.assertEqual(len(self.keys()), 1)

    def test_damaged_chunks(self):
        ours = self.ready()
        self.load(ours, 300_000)
        ours.apply()
        chunk = self.keys()[-1]
        self.fixture.kv("PUT", chunk, b"0" + self.fixture.value(chunk))
        self.assertIn("do not match their hash", ours.run("plan", code=1).output)
        self.fixture.kv("DELETE", chunk)
        self.assertIn("a chunk is missing", ours.run("plan", code=1).output)
        self.fixture.store(self.state, b"\x1f\x8b\x08")
        self.assertIn("cannot be decompressed", ours.run("plan", code=1).output)

    def test_refused_write_and_deleted_workspace_leave_no_chunks(self):
        ours = self.ready()
        ours.run("workspace", "new", "blue")
        self.load(ours, 300_000)
        ours.apply()
        self.assertEqual(ours.run("workspace", "list").output.split(), ["default", "*", "blue"])
        ours.run("workspace", "select", "default")
        ours.run("workspace", "delete", "-force", "blue")
        self.assertEqual(self.keys(), [])
        run = self.hold(ours)
        self.fixture.store(self.state, b"{}")
        self.open_gate(ours)
        run.finish(1)
        # The journal stays, since it has the results that the state lacks. Its lease says that the run has ended.
        state = self.fixture.key(self.state)
        self.assertEqual([re.sub("lease-.*", "lease", key) for key in self.keys() if "/.pravoc/journal-" not in key],
                         [state, f"{state}/.pravoc/lease"])

    def test_odd_path_with_opentofu(self):
        path = f"{self.state}/a b?#%é/"
        ours, tofu = self.ready(path=path), self.ready(TOFU, path=path)
        self.assertIn("OperationTypeApply", self.assert_excludes(ours, tofu, "r1"))
        self.assert_excludes(tofu, ours, "r2")
        self.assert_turn(ours, tofu, "r3")

    def test_session_is_renewed_and_ended(self):
        ours = self.checkout(RELEASE)
        run = self.hold(ours)
        session = self.fixture.kv("GET", self.fixture.key(self.state) + "/.lock")[0]["Session"]
        renewal = f"PUT /v1/session/renew/{session}".encode()
        started = time.monotonic()
        fixtures.wait_until(lambda: any(one.request.startswith(renewal) for one in self.proxy.exchanges), "a renewal")
        self.assertLess(time.monotonic() - started, 15)
        self.open_gate(ours)
        run.finish()
        self.assertFalse(self.fixture.server.call("GET", f"session/info/{session}"))

    def test_lock_delay_after_a_lost_session_is_waited_out(self):
        ours = self.ready()
        run = self.hold(ours)
        session = self.fixture.kv("GET", self.fixture.key(self.state) + "/.lock")[0]["Session"]
        self.fixture.server.call("PUT", f"session/destroy/{session}")
        self.open_gate(ours)
        run.finish(None)
        self.assertIn(b"terraform_data", self.stored())
        self.assertEqual(len(self.keys()), 1)

    def test_tokens(self):
        self.assert_init_fails("denied", access_token=None)
        (self.top / "token").write_text(self.fixture.server.token + "\n")
        self.ready(None, {"CONSUL_HTTP_TOKEN_FILE": str(self.top / "token")}, access_token=None).apply()
        rules = f'key_prefix "{self.fixture.key(self.state)}" {{ policy = "read" }}'
        self.fixture.server.call("PUT", "acl/policy", {"Name": self.state, "Rules": rules})
        token = self.fixture.server.call("PUT", "acl/token", {"Policies": [{"Name": self.state}]})["SecretID"]
        reader = self.ready(None, {"CONSUL_HTTP_TOKEN": token}, access_token=None, lock=False)
        reader.run("plan", "-detailed-exitcode")
        self.assertIn("Permission denied", reader.apply("-var=release=r1", code=1).output)

    def test_bad_settings(self):
        self.assert_init_fails("`path` is required", path=None)
        self.assert_init_fails("`path` cannot start", path="/shop")
        self.assert_init_fails("not a socket", address=f"unix://{self.top}/socket")
        self.assert_init_fails("`ca_file` names a file", scheme="https", ca_file="missing")
        self.assert_init_fails("`CONSUL_TLS_SERVER_NAME`", {"CONSUL_TLS_SERVER_NAME": "other"}, scheme="https")
        self.assert_init_fails("No path to datacenter", datacenter="elsewhere")

    def test_tls_gateway_whose_404_is_not_consuls(self):
        context, authority, certificate, key = self.mutual_tls()
        with fixture_http.Fixture(context) as gateway:
            variables = {"CONSUL_HTTP_SSL": "true", "CONSUL_CACERT": str(authority)}
            settings = {"address": f"127.0.0.1:{gateway.port}", "cert_file": str(certificate), "key_file": str(key),
                        "http_auth": f"ci:{gateway.password}"}
            self.assert_init_fails("certificate", scheme="https", **settings)
            gateway.intercept = lambda request: (404, b"", {})
            self.assert_init_fails("status 404", variables, **settings)
            gateway.intercept = lambda request: (404, b"", {"X-Consul-Index": "1"})
            self.ready(None, variables, **settings)
            self.assertEqual(gateway.requests[-1].headers["Authorization"], "Basic " + gateway.login)


if __name__ == "__main__":
    unittest.main()
