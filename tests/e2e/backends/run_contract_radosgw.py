#!/usr/bin/env python3
# ctest-labels: soak
"""The contract of remote backends, on Ceph's S3 gateway with and without versioning."""
import contextlib
import socket
import subprocess
import unittest
import uuid

import contract_journal
import fixture_s3
from fixture_s3 import peers, servers
from ports import reserved_port

SETTINGS = """[global]
fsid = {id}
mon host = v2:127.0.0.1:{monitor}
public addr = 127.0.0.1
cluster addr = 127.0.0.1
auth cluster required = none
auth service required = none
auth client required = none
ms mon client mode = crc
run dir = {path}
crash dir = {path}
admin socket =
log file = {path}/$name.log
mon cluster log to file = false
mon data = {path}/mon
mon data avail crit = 0
osd data = {path}/osd
osd objectstore = memstore
osd crush chooseleaf type = 0
osd pool default size = 1
osd pool default pg num = 1
osd pool default pg autoscale mode = off
rgw data = {path}
rgw frontends = beast endpoint=127.0.0.1:{port}
rgw thread pool size = 16
"""


class Ceph(servers.Server):
    """One monitor, one storage daemon in memory, and the gateway."""

    def __init__(self, access_key, secret_key):
        self.port, self.monitor = reserved_port(), reserved_port()
        self.keys = [f"--access-key={access_key}", f"--secret={secret_key}"]
        self.daemons = contextlib.ExitStack()

    def run(self, program, *arguments):
        subprocess.run([peers.program(program), *arguments], cwd=self.path, env=self.environment, check=True,
                       stdout=subprocess.DEVNULL, timeout=120)

    def start(self, program, *arguments):
        self.run(program, "--mkfs", *arguments)
        daemon = subprocess.Popen([peers.program(program), "-f", *arguments], cwd=self.path, env=self.environment)
        self.daemons.callback(self.daemons.enter_context(daemon).kill)

    def command(self):
        cluster, storage = str(uuid.uuid4()), str(uuid.uuid4())
        (self.path / "osd").mkdir()
        (self.path / "ceph.conf").write_text(
            SETTINGS.format(id=cluster, path=self.path, port=self.port, monitor=self.monitor))
        self.environment["CEPH_CONF"] = str(self.path / "ceph.conf")
        with self.daemons as started:
            self.run("monmaptool", "--create", "--fsid", cluster, "--addv", "a",
                     f"[v2:127.0.0.1:{self.monitor}]", "map")
            self.start("ceph-mon", "-i", "a", "--monmap", "map")
            self.run("ceph", "osd", "new", storage)
            self.start("ceph-osd", "-i", "0", "--osd-uuid", storage)
            self.run("radosgw-admin", "user", "create", "--uid=test", "--display-name=test", *self.keys)
            self.daemons = started.pop_all()
        return [peers.program("radosgw"), "-f"]

    def ready(self):
        socket.create_connection((servers.HOST, self.port)).close()
        return True

    def stop(self):
        self.process.kill()
        self.process.wait()
        self.daemons.close()


class Fixture(fixture_s3.Fixture):
    def make_server(self):
        return Ceph(self.access_key, self.secret_key)

    def settings(self, state, port=None):
        return super().settings(state, port) | {"skip_credentials_validation": True, "skip_requesting_account_id": True,
                                                "skip_s3_checksum": True}


class VersionedFixture(Fixture):
    def prepare(self):
        super().prepare()
        self.s3.put_bucket_versioning(Bucket=fixture_s3.BUCKET, VersioningConfiguration={"Status": "Enabled"})


class Unversioned(contract_journal.JournalContract):
    make_fixture = Fixture


class Versioned(contract_journal.JournalContract):
    make_fixture = VersionedFixture
    test_terraform_and_pravoc_exclude_each_other = None  # Terraform overwrites the lock on this store


if __name__ == "__main__":
    unittest.main()
