#!/usr/bin/env python3
# ctest-labels: services
"""The s3 backend on SeaweedFS, which, unlike moto, checks signatures."""
import base64
import json
import os
import socket
import threading
import unittest

import fixture_s3
import s3_case
from fixture_s3 import peers, servers
from ports import reserved_port


class SeaweedFs(servers.Server):
    def __init__(self, access_key, secret_key):
        self.program = peers.program("weed")
        names = [f"{part}.port{kind}" for part in ("master", "volume", "filer", "s3") for kind in ("", ".grpc")]
        self.ports = {name: reserved_port() for name in names}
        self.port = self.ports["s3.port"]
        self.identity = {"name": "test", "actions": ["Admin", "Read", "Write", "List", "Tagging"],
                         "credentials": [{"accessKey": access_key, "secretKey": secret_key}]}

    def command(self):
        (self.path / "s3.json").write_text(json.dumps({"identities": [self.identity]}))
        self.environment["TMPDIR"] = str(self.path)
        return [self.program, "server", "-dir=.", f"-ip={servers.HOST}", f"-ip.bind={servers.HOST}",
                "-master.telemetry=false", "-master.peers=none", "-master.volumeSizeLimitMB=16", "-volume.max=32",
                "-volume.preStopSeconds=0", "-volume.minFreeSpace=0", "-s3", "-s3.config=s3.json",
                "-s3.port.iceberg=0", "-s3.localSocket=s3.sock", "-filer.localSocket=filer.sock",
                *(f"-{name}={port}" for name, port in self.ports.items())]

    def ready(self):
        socket.create_connection((servers.HOST, self.port)).close()
        return True

    def stop(self):
        self.process.kill()
        self.process.wait()


class Fixture(fixture_s3.Fixture):
    def make_server(self):
        return SeaweedFs(self.access_key, self.secret_key)


class Seaweed(s3_case.S3Case):
    @classmethod
    def setUpClass(cls):
        cls.store = cls.enterClassContext(Fixture())

    def setUp(self):
        super().setUp()
        self.state = self.id().rpartition(".")[2]
        self.defaults = self.store.settings(self.state)
        self.environment.update(self.store.environment())
        self.project.secrets = self.store.secrets

    def test_unusual_keys(self):
        for key in ("a:b+c d/é 日本/x..y", "100%/a&b=c?d#e/(~*'@,;)"):
            with self.subTest(key):
                self.init(key=key)
                self.apply("r1")
                self.apply_until(lambda: any(".pravoc/" in found for found in self.store.keys()),
                                 "a journal is stored", "r2")
                self.ok("workspace", "new", "blue")
                self.assertEqual(self.workspaces(), ["default", "blue"])
                self.assertEqual([found for found in self.store.keys() if key in found],
                                 sorted([key, f"env:/blue/{key}"]))
                self.ok("workspace", "select", "default")
                self.assertEqual(self.ok("output", "-raw", "release"), "r2")

    def test_wrong_secret(self):
        self.environment["AWS_SECRET_ACCESS_KEY"] = "wrong"
        self.refuses("SignatureDoesNotMatch")

    def test_lock_of_another(self):
        self.init()
        self.store.s3.put_object(Bucket=fixture_s3.BUCKET, Key=self.store.key(self.state) + ".tflock",
                                 Body=json.dumps({"ID": "other-id", "Who": "other@host"}))
        self.fails("other@host", "plan")
        self.ok("force-unlock", "-force", "other-id")
        self.ok("plan")

    def test_write_over_a_foreign_change_is_refused(self):
        self.init()
        self.apply("r1")
        foreign = self.store.stored(self.state).replace(b'"r1"', b'"foreign"')
        gate = self.home / "gate"
        os.mkfifo(gate)

        def change():
            with open(gate, "w"):
                self.store.store(self.state, foreign)
        threading.Thread(target=change, daemon=True).start()
        self.fails("s3://states/", "apply", "-auto-approve", "-var=release=r2", f"-var=command=cat {gate}")
        self.assertEqual(self.store.stored(self.state), foreign)

    def test_customer_key(self):
        self.init(encrypt=True, sse_customer_key=base64.b64encode(b"k" * 32).decode())
        self.apply("r1")
        self.apply("r2")
        self.assertEqual(self.ok("output", "-raw", "release"), "r2")
        self.refuses("cannot read", encrypt=True, sse_customer_key=base64.b64encode(b"x" * 32).decode())


if __name__ == "__main__":
    unittest.main()
