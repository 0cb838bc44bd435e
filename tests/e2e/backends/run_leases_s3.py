#!/usr/bin/env python3
# ctest-labels: terraform
"""Leases on `s3`, whose locks differ between teams and whose stores may ignore conditions."""
import itertools
import os
import re
import threading
import time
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

    def plan_slowly(self, checkout, release):
        """An apply that has read the state, and a function that lets it go on."""
        checkout.write({"wait.tf": 'data "terraform_remote_state" "wait" {\n  backend = "local"\n'
                                   '  config = { path = "pipe" }\n}\n'})
        os.mkfifo(checkout.path / "pipe")
        planning = checkout.start("apply", "-auto-approve", f"-var=release={release}")
        pipe = os.open(checkout.path / "pipe", os.O_WRONLY)

        def refusal():
            os.write(pipe, b'{"version": 4, "serial": 1, "lineage": "a", "outputs": {}, "resources": []}')
            os.close(pipe)
            return planning.finish(1).diagnostics("error")
        return refusal

    def test_a_run_that_began_during_the_plan_is_noticed(self):
        for setting in "", "use_lockfile = true":
            early = self.checkout(RELEASE)
            refusal = self.plan_slowly(self.locked_by(setting), "late")
            running = self.hold(early, f"-var=release=early{len(setting)}")
            self.assertEqual(refusal(), ["state-locked"])
            self.open_gate(early)
            running.finish()
            self.assertEqual(list(self.real_objects().values()), [f"early{len(setting)}"])

    def test_a_run_that_ended_during_the_plan_is_noticed(self):
        for setting in "", "use_lockfile = true":
            early = self.checkout(RELEASE)
            refusal = self.plan_slowly(self.locked_by(setting), "late")
            early.apply(f"-var=release=early{len(setting)}")
            self.assertEqual(refusal(), ["state-replaced"])
            self.assertEqual(list(self.real_objects().values()), [f"early{len(setting)}"])

    def test_applies_without_a_shared_lock_that_start_together_change_nothing(self):
        def meet(exchange):
            if exchange.request.startswith(b"PUT") and mentions(exchange.request, "journal-"):
                barrier.wait()
        provisioned = 'resource "terraform_data" "a" {\n  provisioner "local-exec" { command = "touch ran" }\n}\n'
        for settings, main in itertools.product([("", ""), (TABLE, "use_lockfile = true")],
                                                ['resource "ledger_object" "a" { label = "a" }', provisioned]):
            barrier = threading.Barrier(2, timeout=30)
            checkouts = [self.locked_by(setting) for setting in settings]
            for checkout in checkouts:
                checkout.write({"main.tf": main})
            # Both journals are stored before either run lists them, and both runs list before either removes its own.
            self.proxy.after = meet
            self.proxy.before = lambda exchange: time.sleep(0.3) if exchange.request.startswith(b"DELETE") else None
            for run in [one.start("apply", "-auto-approve") for one in checkouts]:
                self.assertEqual(run.finish(1).diagnostics("error"), ["state-locked"], run.result)
            self.assertFalse(self.real_objects() or any((one.path / "ran").exists() for one in checkouts))
        self.proxy.before = self.proxy.after = no_fault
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
