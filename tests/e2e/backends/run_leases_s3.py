#!/usr/bin/env python3
# ctest-labels: terraform
# ctest-cost: 25
"""Leases on `s3`, whose locks differ between teams and whose stores may ignore conditions."""
import os
import re
import threading
import unittest

import fixture_s3
from contract import RELEASE
from fixtures import BackendCase, mentions, wait_until
from proxy import no_fault

TABLE = f'dynamodb_table = "{fixture_s3.TABLE}"'


class Leases(BackendCase):
    make_fixture = fixture_s3.DynamoFixture

    def locked_by(self, setting):
        checkout = self.checkout(RELEASE)
        checkout.write({"backend.tf": (checkout.path / "backend.tf").read_text().replace(TABLE, setting)})
        checkout.run("init", "-reconfigure")
        return checkout

    def test_a_run_with_another_kind_of_lock_is_not_taken_for_dead(self):
        old, new = self.checkout(RELEASE), self.locked_by("use_lockfile = true")
        running = self.hold(old)
        wait_until(lambda: list(old.path.glob(".terraform/journals/*/*.uploaded")), "the journal is uploaded")
        for command in ["plan"], ["apply", "-auto-approve"]:
            refused = new.run(*command, code=1)
            self.assertEqual(refused.diagnostics("error"), ["state-locked"], refused)
        self.assertNotIn("state-recovered", new.run("plan", "-lock=false").output)
        waiting = new.start("plan", "-lock-timeout=60s", "-detailed-exitcode")
        wait_until(waiting.awaited_id, "the plan waits")
        self.open_gate(old)
        running.finish()
        waiting.finish()

    def test_a_run_that_began_during_the_plan_is_noticed(self):
        for setting in "", "use_lockfile = true":
            late, early = self.locked_by(setting), self.checkout(RELEASE)
            late.write({"wait.tf": 'data "terraform_remote_state" "wait" {\n  backend = "local"\n'
                                   '  config = { path = "pipe" }\n}\n'})
            os.mkfifo(late.path / "pipe")
            planning = late.start("apply", "-auto-approve", f"-var=release=late{len(setting)}")
            with open(late.path / "pipe", "w") as pipe:
                running = self.hold(early, f"-var=release=early{len(setting)}")
                wait_until(lambda: list(early.path.glob(".terraform/journals/*/*.uploaded")), "the journal is uploaded")
                pipe.write('{"version": 4, "serial": 1, "lineage": "a", "outputs": {}, "resources": []}')
            self.assertEqual(planning.finish(1).diagnostics("error"), ["state-locked"], planning.result)
            self.open_gate(early)
            running.finish()
            self.assertEqual(list(self.real_objects().values()), [f"early{len(setting)}"])

    def test_applies_without_a_lock_that_start_together_double_nothing(self):
        barrier = threading.Barrier(2, timeout=30)

        def meet(exchange):
            if mentions(exchange.request, '{"intent":'):
                barrier.wait()
        checkouts = [self.locked_by("") for _ in range(2)]
        for checkout in checkouts:
            checkout.write({"main.tf": 'resource "ledger_object" "a" { label = "a" }'})
        self.proxy.before = meet
        results = [run.finish(None) for run in [one.start("apply", "-auto-approve") for one in checkouts]]
        self.assertLessEqual(len(self.real_objects()), 1, list(map(str, results)))
        self.proxy.before = no_fault
        self.assertNotRegex(checkouts[0].apply().output, "possibly-created|sign of life")

    def test_a_digest_that_the_other_kind_has_outdated_is_not_awaited_like_an_outage(self):
        old = self.checkout(RELEASE)
        old.apply()
        running = self.hold(old, "-var=release=r2")
        self.fixture.s3.put_object(Bucket=fixture_s3.BUCKET, Key=self.fixture.key(self.state),
                                   Body=self.stored().replace(b'"r1"', b'"theirs"'))
        self.open_gate(old)
        self.assertIn("does not match the digest", " ".join(running.finish(1).output.split()))

    def test_both_locks_are_taken_over(self):
        both = TABLE + "\n  use_lockfile = true"
        self.hold(self.locked_by(both), lease="5s").kill()
        self.assertIn("[lock-left-behind]", self.locked_by(both).apply().output)

    def test_no_takeover_on_a_store_that_ignores_conditions(self):
        def drop_condition(exchange):
            exchange.request = re.sub(rb"(?i)\r\nif-match: [^\r]*", b"", exchange.request)
        self.hold(self.locked_by("use_lockfile = true"), lease="5s").kill()
        other = self.locked_by("use_lockfile = true")
        self.proxy.before = drop_condition
        other.run("force-unlock", "-force", other.apply(code=1).lock_id)
        other.apply()


if __name__ == "__main__":
    unittest.main()
