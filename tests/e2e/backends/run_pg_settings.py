#!/usr/bin/env python3
# ctest-labels: services
"""What is particular to the `pg` backend."""
import contextlib
import shutil
import socket
import threading
import unittest

import fixture_pg
import fixtures
from settings_case import RELEASE, TOFU, SettingsCase

# Unlike terraform_data, it makes an apply upload its journal.
OBJECT = {"object.tf": 'resource "ledger_object" "one" {\n  label = "one"\n}\n'}


class Relay:
    """Passes connections on to a port, and can end the clients' halves of them without the server noticing."""

    def __init__(self, upstream, stack):
        self.upstream, self.stack, self.clients = upstream, stack, []
        self.listener = stack.enter_context(socket.create_server(("127.0.0.1", 0)))
        self.port = self.listener.getsockname()[1]
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        with contextlib.suppress(OSError):
            while True:
                client = self.stack.enter_context(self.listener.accept()[0])
                server = self.stack.enter_context(socket.create_connection(("127.0.0.1", self.upstream)))
                self.clients.append(client)
                for ends in ((client, server), (server, client)):
                    threading.Thread(target=self.copy, args=ends, daemon=True).start()

    @staticmethod
    def copy(source, target):
        with contextlib.suppress(OSError):
            while data := source.recv(1 << 16):
                target.sendall(data)

    def cut(self):
        self.clients[-1].shutdown(socket.SHUT_RDWR)


class Test(SettingsCase):
    make_fixture = fixture_pg.Fixture

    def tables(self):
        return self.fixture.query(f"SELECT tablename FROM pg_tables WHERE schemaname = '{self.state}' ORDER BY 1")

    def role(self, *grants):
        """The connection string of a new role."""
        self.fixture.query(f"CREATE ROLE {self.state} LOGIN PASSWORD 'word';"
                           + "".join(f"GRANT {grant} TO {self.state};" for grant in grants))
        return self.fixture.url(login=f"{self.state}:word")

    def test_first_applies_exclude_the_peers_in_both_directions(self):
        for peer in (fixtures.PEER, TOFU):
            for ours_first in (True, False):
                with self.subTest(peer=peer, ours_first=ours_first):
                    self.state += "x"
                    both = [self.ready(), self.ready(peer)]
                    self.assert_excludes(*(both if ours_first else reversed(both)), "r1")

    def test_odd_names_with_opentofu(self):
        names = {"schema_name": 'Shop "é"; --.{}$1', "table_name": "it's", "index_name": "By name"}
        ours, tofu = self.ready(**names), self.ready(TOFU, **names)
        self.assert_excludes(ours, tofu, "r1")
        self.assert_excludes(tofu, ours, "r2")
        self.assert_excludes(ours, tofu, "r3")
        self.assert_turn(ours, tofu, "é\\'")

    def test_first_apply_leaves_other_states_free(self):
        first = self.ready()
        self.hold(first)
        self.ready(schema_name=self.state + "x").apply()
        self.assertIn("state-locked", self.ready().run("plan", code=1).diagnostics("error"))

    def test_force_unlock_names_the_session(self):
        ours = self.ready()
        self.assertIn("not locked", ours.run("force-unlock", "-force", "x", code=1).output)
        self.hold(self.ready(fixtures.PEER))
        holder, = self.fixture.query("SELECT DISTINCT pid FROM pg_locks WHERE locktype = 'advisory'")
        self.assertIn(f"admin@127.0.0.1 ({self.state}, process {holder} ",
                      ours.run("force-unlock", "-force", "x", code=1).output)

    def test_concurrent_first_runs(self):
        self.fixture.query(f"CREATE DATABASE {self.state}")
        url = self.fixture.url().replace("/postgres?", f"/{self.state}?")
        checkouts = [self.ready(conn_str=url) for _ in range(6)]
        for run in [checkout.start("apply", "-auto-approve", "-lock-timeout=60s") for checkout in checkouts]:
            run.finish()
        checkouts[0].run("plan", "-detailed-exitcode")

    def test_reading_creates_nothing(self):
        ours = self.ready()
        ours.run("workspace", "list")
        ours.run("plan", "-lock=false")
        self.assertEqual(self.fixture.query(f"SELECT 1 FROM pg_namespace WHERE nspname = '{self.state}'"), [])
        ours.write(OBJECT)
        ours.run("init")
        ours.apply("-lock=false")
        self.assertEqual(self.tables(), ["pravoc_journal", "states"])

    def test_missing_table_is_no_empty_state_for_who_may_not_create_it(self):
        self.assert_init_fails("`skip_table_creation` is set", skip_table_creation=True)
        self.assert_init_fails("`skip_schema_creation` is set", {"PG_SKIP_SCHEMA_CREATION": "true"})
        self.assert_init_fails("the role may not create it", conn_str=self.role())

    def test_role_that_may_only_read_and_then_only_write_rows(self):
        admin = self.ready(fixtures.PEER)
        admin.apply()
        ours = self.ready(conn_str=self.role(f"USAGE ON SCHEMA {self.state}", f"SELECT ON {self.state}.states"))
        ours.run("plan", "-detailed-exitcode")
        self.assertIn("permission denied", ours.run("state", "rm", "terraform_data.rollout", code=1).output)
        self.fixture.query(f"GRANT UPDATE ON {self.state}.states TO {self.state}")
        ours.write(OBJECT)
        ours.run("init")
        self.assertEqual(ours.apply("-var=release=r1").diagnostics("warning"), ["journal-only-local"])
        self.assertEqual(admin.run("output", "-raw", "release").output, "r1")
        self.assertEqual(self.tables(), ["states"])

    def test_forms_of_the_connection_string(self):
        self.ready().apply()
        password, port = self.fixture.server.password, self.fixture.port
        keywords = f"host=127.0.0.1 port = {port} user=admin dbname='postgres' sslmode=disable password='{password}'"
        variables = {"PGHOST": "127.0.0.1", "PGPORT": str(port), "PGUSER": "admin", "PGPASSWORD": password,
                     "PGDATABASE": "postgres", "PGSSLMODE": "disable"}
        self.ready(conn_str=keywords).run("plan", "-detailed-exitcode")
        self.ready(None, variables, conn_str=None).run("plan", "-detailed-exitcode")
        with_settings = self.fixture.url() + "&search_path=a,+b&binary_parameters=yes&default_transaction_read_only=on"
        self.assertIn("read-only", self.ready(conn_str=with_settings).apply("-var=release=r1", code=1).output)
        self.assert_init_fails("sslmode=disable", conn_str=self.fixture.url().split("?")[0])
        self.assert_init_fails("authentication failed", conn_str=keywords.replace("=admin", "=nobody"))
        self.assert_init_fails("`conn_str` is neither", conn_str=keywords[:-1])

    def test_large_state_over_tls(self):
        certificate, key = self.certificate("server")
        with fixture_pg.Fixture() as other:
            data = other.server.path / "data"
            for source, name in ((certificate, "server.crt"), (key, "server.key")):
                shutil.copy(source, data / name)
                shutil.chown(data / name, data.stat().st_uid)
            other.query("ALTER SYSTEM SET ssl = on; SELECT pg_reload_conf()")
            fixtures.wait_until(lambda: other.query("SHOW ssl") == ["on"], "the server has TLS")
            url = other.url().split("?")[0]
            self.assert_init_fails("certificate", conn_str=f"{url}?sslmode=verify-full")
            for program in (None, fixtures.PEER):
                self.ready(program, {"SSL_CERT_FILE": str(certificate)}, conn_str=f"{url}?sslmode=verify-full")
            ours = self.ready(conn_str=f"{url}?sslmode=verify-full&sslrootcert={certificate}")
            ours.write({"ballast": "x" * 8_000_000,
                        "ballast.tf": 'output "ballast" {\n  value = file("ballast")\n  sensitive = true\n}\n'})
            ours.apply()
            self.assert_turn(ours, self.ready(fixtures.PEER, conn_str=url), "r1")
            self.assertGreater(len(other.stored(self.state)), 8_000_000)

    def test_session_that_the_server_still_believes_in_is_ended(self):
        relay = Relay(self.fixture.port, self.enterContext(contextlib.ExitStack()))
        ours = self.ready(conn_str=self.fixture.url(relay.port))
        run = self.hold(ours, "-var=release=r1")
        relay.cut()
        self.open_gate(ours)
        run.finish(None)
        self.assertIn(b"terraform_data", self.stored())
        self.assertEqual(self.fixture.query("SELECT pid FROM pg_locks WHERE locktype = 'advisory'"), [])

    def test_plan_needs_few_statements(self):
        ours = self.checkout(RELEASE)
        ours.apply()
        self.proxy.clear()
        ours.run("plan", "-detailed-exitcode")
        sent = b"".join(exchange.request for exchange in self.proxy.exchanges)
        self.assertEqual(sent.count(b"client_encoding"), 1)
        self.assertEqual(sent.count(b"S\0\0\0\4"), 4, "lock, state, journal, unlock")


if __name__ == "__main__":
    unittest.main()
