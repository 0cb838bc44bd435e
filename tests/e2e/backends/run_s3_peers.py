#!/usr/bin/env python3
"""Terraform and OpenTofu share a bucket and a table on moto with pravoc."""
# ctest-labels: soak
import hashlib
import json
import shutil
import unittest

import fixture_s3
import s3_case
from backend_records import without_unset

PEERS = [fixture_s3.peers.program(name) for name in ("terraform-1.15", "tofu")]


class Peers(s3_case.S3Case):
    @classmethod
    def setUpClass(cls):
        cls.store = cls.enterClassContext(fixture_s3.DynamoFixture())

    def setUp(self):
        super().setUp()
        self.state = self.id().rpartition(".")[2]
        self.defaults = {**self.store.settings(self.state), "use_lockfile": True}
        self.environment.update(self.store.environment())

    def record(self):
        return json.loads((self.work / ".terraform/terraform.tfstate").read_text())["backend"]

    def init_peer(self, peer):
        shutil.rmtree(self.work / ".terraform", ignore_errors=True)
        self.ok("init", program=peer)

    def test_record_is_that_of_terraform(self):
        role = {"role_arn": "arn:aws:iam::123456789012:role/state", "tags": {"a": "b"},
                "transitive_tag_keys": ["a"]}
        self.init(assume_role=role, allowed_account_ids=["123456789012", "1"], max_retries=3, encrypt=True)
        ours = self.record()
        self.init_peer(PEERS[0])
        self.assertEqual(without_unset(ours), without_unset(self.record()))

    def test_no_journal_is_a_workspace(self):
        for number, prefix in enumerate(("env:", "", "a b+c/d", "state3.pravoc")):
            key = f"state{number}"
            self.init(key=key, workspace_key_prefix=prefix)
            self.ok("workspace", "new", "blue")
            for state in (key, f"{prefix}/blue/{key}".lstrip("/")):
                for name in ("unconfirmed", "journal-20260101T000000Z-0000000a-000000001"):
                    self.store.s3.put_object(Bucket=fixture_s3.BUCKET, Key=f"{state}.pravoc/{name}", Body=b"")
            self.assertEqual(self.workspaces(), ["default", "blue"])
            for peer in PEERS:
                with self.subTest(prefix=prefix, peer=peer):
                    self.init_peer(peer)
                    self.assertEqual(self.workspaces(peer), ["default", "blue"])

    def test_peers_accept_a_repaired_digest(self):
        self.init()
        self.apply("r1")
        before = hashlib.md5(self.store.stored(self.state)).hexdigest()
        self.apply("r2")
        self.store.set_item(self.store.key(self.state) + "-md5", "Digest", before)
        self.ok("plan", "-var=release=r2")
        for peer in PEERS:
            self.init_peer(peer)
            self.ok("plan", "-var=release=r2", "-detailed-exitcode", program=peer)

    def test_missing_bucket_and_table(self):
        self.refuses("the bucket does not exist", bucket="absent")
        self.refuses("the DynamoDB table `absent` does not exist", dynamodb_table="absent")
        self.assertEqual(self.store.keys(self.state), [])


if __name__ == "__main__":
    unittest.main()
