#!/usr/bin/env python3
# ctest-labels: terraform
"""How many reads hashicorp/aws sends to each service at once, in each kind of plan."""
import collections
import http.server
import json
import re
import threading
import time
import unittest

from harness import ProjectCase, block

ARN = "arn:aws:ecs:eu-west-1:123456789012:cluster/"
TYPES = {"aws_ecr_repository": "name", "aws_ecs_cluster": "cluster_name"}


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        service = re.search(r"/(\w+)/aws4_request", self.headers["Authorization"])[1]
        self.server.count(service, 1)
        time.sleep(0.3)
        self.server.count(service, -1)
        name = [*request.get("repositoryNames", []), *request.get("clusters", []), ""][0].removeprefix(ARN)
        body = json.dumps({
            "repositories": [{"repositoryName": name, "repositoryArn": ARN + name, "imageTagMutability": "MUTABLE"}],
            "clusters": [{"clusterName": name, "clusterArn": ARN + name, "status": "ACTIVE"}]} if name else {})
        self.send_response_only(200)
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body.encode())


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 256

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.lock, self.active, self.peaks = threading.Lock(), collections.Counter(), collections.Counter()

    def count(self, service, change):
        with self.lock:
            self.active.update({service: change, "all": change})
            self.peaks |= self.active
            self.peaks["requests"] += change > 0


class Slots(ProjectCase):
    providers = ("aws",)

    def setUp(self):
        super().setUp()
        self.server = self.enterContext(Server())
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        self.addCleanup(self.server.shutdown)
        self.environment["AWS_ENDPOINT_URL"] = f"http://127.0.0.1:{self.server.server_port}"
        self.write("providers.tf", "".join(
            block('provider "aws"', alias, 'region = "eu-west-1"', 'access_key = "a"', 'secret_key = "b"',
                  "skip_credentials_validation = true", "skip_requesting_account_id = true")
            for alias in ("", 'alias = "other"')))
        self.pravoc("init")

    def declare(self, mode):
        self.write("".join(
            block(f'{mode} "{kind}" "{name}"', "count = 12", provider,
                  f'{argument if mode == "data" else "name"} = "{name}-${{count.index}}"',
                  "lifecycle { ignore_changes = all }" * (mode == "resource"))
            for kind, argument in TYPES.items() for name, provider in (("one", ""), ("two", "provider = aws.other"))))

    def assert_wide(self, *command, code=0):
        self.server.peaks.clear()
        self.pravoc(*command, code=code)
        self.assertEqual(max(self.server.peaks["ecr"], self.server.peaks["ecs"]), 10, command)
        self.assertGreater(self.server.peaks["all"], 10, command)

    def test_imports_refreshes_and_drift(self):
        self.declare("resource")
        self.write("imports.tf", "".join(
            block("import", "for_each = { for i in range(12) : i => i }", f"to = {kind}.{name}[each.value]",
                  f'id = "{name}-${{each.key}}"') for kind in TYPES for name in ("one", "two")))
        self.assert_wide("apply", "-auto-approve")
        self.assert_wide("drift", code=None)
        self.assert_wide("plan")
        requests = self.server.peaks["requests"]
        self.server.peaks.clear()
        self.pravoc("plan", "-parallelism=10")
        self.assertEqual((self.server.peaks["all"], self.server.peaks["requests"]), (10, requests))

    def test_data_sources(self):
        self.declare("data")
        self.assert_wide("plan")

    def test_preflight_checks(self):
        self.declare("resource")
        self.assert_wide("plan", code=1)


if __name__ == "__main__":
    unittest.main()
