#!/usr/bin/env python3
# ctest-labels: aws terraform
"""A replacement under a name that the destroy does not free fails the plan. The real providers plan from a state."""
import json
import unittest

import aws_server
import mock_google
from server_catalogue import ServerCase

RING = "projects/shop/locations/europe/keyRings/main"


class KeptNames(ServerCase):
    def check(self, kind, arguments, recorded, refused, accepted):
        """`refused` and `accepted` are edits of `arguments`, each planned as a replacement."""
        self.configure({kind: {"it": arguments}})
        self.project.write("terraform.tfstate", json.dumps({"version": 4, "serial": 1, "lineage": "a", "resources": [{
            "mode": "managed", "type": kind, "name": "it",
            "provider": f'provider["registry.terraform.io/hashicorp/{self.provider}"]',
            "instances": [{"schema_version": recorded.pop("version", 0), "attributes": arguments | recorded}]}]}))
        for edit in refused + accepted:
            with self.subTest(kind=kind, edit=edit):
                self.project.write("main.tf.json", self.document({kind: {"it": arguments | edit}}))
                plan = self.pravoc("plan", "-refresh=false", f"-replace={kind}.it", code=int(edit in refused))
                self.assertEqual(("error", "preflight-rule-failed", f"{kind}.it") in plan.findings, edit in refused)


class Google(KeptNames):
    providers = ("google",)
    settings = {"project": "shop"}

    def test_replacements(self):
        self.variables = self.enterContext(mock_google.cloud(self.home)).environment
        self.check("google_kms_crypto_key", {"name": "k", "key_ring": RING},
                   {"version": 1, "id": f"{RING}/cryptoKeys/k", "purpose": "ENCRYPT_DECRYPT"},
                   [{"purpose": "MAC"}, {"key_ring": "shop/europe/main"}], [{"name": "l"}, {"key_ring": RING + "2"}])
        self.check("google_kms_key_ring", {"name": "main", "location": "europe"}, {"id": RING, "project": "shop"},
                   [{}], [{"location": "us"}, {"project": "other"}])
        self.check("google_iam_workload_identity_pool", {"workload_identity_pool_id": "pool"},
                   {"id": "pool", "project": "shop"}, [{}], [{"project": "other"}])
        self.check("google_project", {"name": "Shop", "project_id": "the-shop", "deletion_policy": "DELETE"},
                   {"version": 1, "id": "projects/the-shop"}, [{}], [{"project_id": "new-shop"}])


class Aws(KeptNames):
    providers = ("aws",)

    def test_replacements(self):
        self.variables = {"AWS_ENDPOINT_URL": self.enterContext(aws_server.Server()).url}
        self.settings = {"region": "eu-west-1", "access_key": "test", "secret_key": "test"}
        for window, refused, accepted in ((30, [{}], [{"name": "b"}, {"region": "us-east-1"}]), (0, [], [{}])):
            self.check("aws_secretsmanager_secret", {"name": "a", "recovery_window_in_days": window},
                       {"id": "a", "region": "eu-west-1"}, refused, accepted)


if __name__ == "__main__":
    unittest.main()
