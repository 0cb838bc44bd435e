#!/usr/bin/env python3
# ctest-labels: services
"""The extra requests of pre-flight checks and of -parallelism=auto, with real providers and a limited server."""
import http.server
import json
import threading
import time
import unittest

from harness import ProjectCase, block

ZONE = ("<R><HostedZone><Id>/hostedzone/Z1</Id><Name>example.com.</Name><Config/></HostedZone><ResourceTagSet/>"
        "<DelegationSet><NameServers><NameServer>ns</NameServer></NameServers></DelegationSet>"
        "<ResourceRecordSets/><IsTruncated>false</IsTruncated></R>")


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.paths.append(self.path)
        status, body = self.server.answer(self.path)
        self.send_response_only(status)
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body.encode())


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 256


class RateLimits(ProjectCase):
    providers = ("aws", "vault")

    def serve(self, answer, configuration):
        server = self.enterContext(Server(("127.0.0.1", 0), Handler))
        server.answer, server.paths = answer, []
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        url = f"http://127.0.0.1:{server.server_port}"
        self.environment |= {"AWS_ENDPOINT_URL": url, "VAULT_ADDR": url, "VAULT_TOKEN": "test"}
        self.write(configuration)
        self.pravoc("init")
        return server.paths

    def serve_vault(self, answer, configuration):
        def with_login(path):
            status = answer() if "item" in path else 200
            return status, json.dumps({"data": {"a": "b"}} if status == 200 else {"errors": ["permission denied"]})

        return self.serve(with_login, configuration + "".join(
            block('provider "vault"', alias, "skip_child_token = true", "skip_get_vault_version = true",
                  "max_retries = 0") for alias in ("", 'alias = "other"')))

    def test_budget_of_dns_records(self):
        paths = self.serve(lambda _: (200, ZONE), block(
            'provider "aws"', 'region = "eu-west-1"', 'access_key = "a"', 'secret_key = "b"',
            "skip_credentials_validation = true", "skip_requesting_account_id = true") + block(
            'resource "aws_route53_record" "host"', "count = 30", 'zone_id = "Z1"', 'type = "A"', "ttl = 60",
            'name = "host${count.index}.example.com"', 'records = ["192.0.2.1"]'))
        self.says("plan", "`request_budget` is used up")
        self.assertEqual(sum("/rrset" in path for path in paths), 10)
        self.write("pravoc.hcl", 'request_budget "aws_route53_" { interval = "1ms" }\n')
        self.assertNotIn("request_budget", self.says("plan"))
        self.assertEqual(sum("/rrset" in path for path in paths), 40)

    def test_denial_ends_the_checks_unless_one_was_permitted(self):
        statuses = []
        paths = self.serve_vault(lambda: statuses.pop() if statuses else 403, block(
            'resource "vault_policy" "it"', "count = 20", 'name = "item${count.index}-"', 'policy = ""'))
        for statuses[:], asked in (([], 1), ([404] * 3, 20)):
            paths.clear()
            self.says("plan", "permission was denied")
            self.assertEqual(len({path.partition("-")[0] for path in paths if "item" in path}), asked)

    def read_with_slots(self, blocks_client, limit=10):
        slots, self.refusals = threading.Semaphore(limit), 0

        def answer():
            if (blocks_client and self.refusals) or not slots.acquire(blocking=False):
                self.refusals += 1
                return 400
            time.sleep(0.2)
            slots.release()
            return 200

        self.serve_vault(answer, "".join(
            block(f'data "vault_kv_secret" "{name}"', "count = 40", 'path = "kv/item${count.index}"', provider)
            for name, provider in (("a", ""), ("b", "provider = vault.other"))))

    def test_auto_passes_at_a_connection_limit(self):
        self.read_with_slots(blocks_client=False)
        self.says("plan -parallelism=auto", "[wide-reads]", "may have refused other clients")
        self.assertGreater(self.refusals, 0)

    def test_auto_repeats_alone_what_ten_slots_made_fail(self):
        self.read_with_slots(blocks_client=False, limit=7)
        self.says("plan -parallelism=auto")
        self.assertGreater(self.refusals, 0)

    def test_auto_repeats_one_read_if_the_cause_is_another(self):
        paths = self.serve_vault(lambda: 400, block('data "vault_kv_secret" "a"', "count = 8",
                                                    'path = "kv/item${count.index}"'))
        asked = []
        for parallelism in ("10", "auto"):
            paths.clear()
            self.says(f"plan -parallelism={parallelism}", "[provider-error]", code=1)
            asked.append(sum("item" in path for path in paths))
        self.assertEqual(asked, [8, 9])

    def test_auto_names_itself_when_the_server_blocks(self):
        self.read_with_slots(blocks_client=True)
        self.write("pravoc.hcl", 'plan { parallelism = "auto" }\n')
        self.says("plan", "[wide-reads]", code=1)
        self.assertNotIn("wide-reads", self.says("plan -parallelism=10", code=1))
        self.write("pravoc.hcl", 'plan { parallelism = 10 }\n')
        self.says("plan", "[invalid-plan-setting]", code=1)


if __name__ == "__main__":
    unittest.main()
