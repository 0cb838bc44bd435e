#!/usr/bin/env python3
"""What a lease lets the next run do, and what it does not."""
import json
import signal
import threading
import time
import unittest

import fixture_gcs
from contract import RELEASE
from contract_journal import MANY, is_for_journal
from fixtures import BackendCase, mentions, wait_until
from lease_histories import BEATING, beats
from proxy import Fault, no_fault
from unconfirmed import stopped_creates

JOB = {"GITHUB_RUN_ID": "7", "GITHUB_REPOSITORY": "acme/shop", "GITHUB_SERVER_URL": "https://bot:hush@git.example.com"}


class Leases(BackendCase):
    make_fixture = fixture_gcs.Fixture

    def objects(self):
        return sorted(name.partition("/")[2] for name in self.fixture.storage.objects if name.startswith(self.state))

    def lock(self):
        return json.loads(self.fixture.storage.objects[f"{self.state}/default.tflock"].data)

    def test_a_live_run_is_named_and_leaves_nothing(self):
        holder = self.checkout(RELEASE)
        holder.environment |= JOB
        running = self.hold(holder, lease="9s")
        refused = self.checkout(RELEASE).run("plan", code=1)
        self.assertRegex(refused.output, r"last sign of life was at 20\S+Z")
        self.assertIn("https://git.example.com/acme/shop/actions/runs/7", refused.output)
        self.open_gate(holder)
        running.finish()
        self.assertEqual(self.objects(), ["default.tfstate"])

    def test_a_short_run_makes_no_request_for_its_lease(self):
        self.checkout(RELEASE).apply(PRAVO_LEASE_DURATION="100s")
        self.assertFalse([one for one in self.proxy.exchanges if b"lease-" in one.request.partition(b"\r\n")[0]])

    def test_a_takeover_leaves_nothing(self):
        running = self.hold(self.checkout(RELEASE), lease="5s")
        wait_until(lambda: any("lease-" in name for name in self.objects()), "the lease is renewed")
        running.kill()
        dead = self.lock()
        self.assertIn("its lease has ended", self.checkout(RELEASE).run("plan").output)
        self.assertEqual(self.lock(), dead, "Terraform stays out until the state has the journal")
        self.assertNotIn("waiting", self.checkout(RELEASE).apply().output)
        self.assertEqual(self.objects(), ["default.tfstate"])

    def test_a_lock_without_a_lease_stays(self):
        self.hold(self.checkout(RELEASE), lease="5s").kill()
        older = {name: value for name, value in self.lock().items() if name != "PravoLease"}
        self.fixture.storage.put(f"{self.state}/default.tflock", json.dumps(older).encode())
        self.assertNotIn("sign of life", self.checkout(RELEASE).apply(code=1).output)
        self.assertEqual(self.lock(), older)

    def test_a_role_that_may_only_lock_goes_on_and_keeps_its_lock(self):
        self.proxy.before = lambda exchange: Fault.FORBID if is_for_journal(exchange) else None
        holder = self.checkout(RELEASE)
        running = self.hold(holder, lease="1s")
        time.sleep(1.5)
        self.assertNotIn("sign of life", self.checkout(RELEASE, self.fixture.port).apply(code=1).output)
        self.open_gate(holder)
        running.finish()
        self.assertEqual(self.objects(), ["default.tfstate"])

    def stops_after(self, interruption):
        holder = self.checkout(RELEASE)
        running = self.hold(holder, lease="5s")
        interruption(running)
        self.open_gate(holder)
        result = running.finish(1)
        self.assertEqual(result.diagnostics("error"), ["state-lock-lost"], result)
        self.assertIn("did not renew its lease", result.output)
        self.assertEqual(self.real_objects(), {})
        self.assertIn(" failed ", holder.run("state", "log").output)
        self.assertNotIn("sign of life", holder.apply().output)

    def test_a_run_does_not_go_on_after_a_suspension(self):
        def suspend(running):
            running.process.send_signal(signal.SIGSTOP)
            time.sleep(3.5)
            running.process.send_signal(signal.SIGCONT)
        self.stops_after(suspend)

    def test_a_run_that_cannot_renew_stops_before_its_lease_ends(self):
        def cut_off(_running):
            self.proxy.before = lambda exchange: Fault.ERROR if mentions(exchange.request, "lease-") else None
            time.sleep(3.5)
            self.proxy.before = no_fault
        self.stops_after(cut_off)

    def test_an_outage_of_the_store_is_no_silence_of_the_holder(self):
        holder, queued = self.checkout(BEATING), self.checkout(BEATING, (own := self.new_proxy()).port)
        running = self.hold(holder, lease="4s")
        waiting = queued.start("apply", "-auto-approve", "-lock-timeout=60s")
        wait_until(waiting.awaited_id, "the second run waits")
        back = {self.proxy: threading.Event(), own: threading.Event()}
        for proxy, event in back.items():
            proxy.before = lambda exchange, event=event: event.wait() and None
        time.sleep(5)
        back[own].set()
        time.sleep(1)
        back[self.proxy].set()
        self.open_gate(holder)
        self.assertEqual(running.finish(1).diagnostics("error"), ["state-lock-lost"], running.result)
        self.assertIn("0 destroyed", waiting.finish().output)
        self.assertNotIn("lock-left-behind", waiting.result.output)

    def test_a_queued_run_outlasts_an_outage(self):
        holder, queued = self.checkout(BEATING), self.checkout(BEATING, (own := self.new_proxy()).port)
        running = self.hold(holder)
        waiting = queued.start("apply", "-auto-approve", "-lock-timeout=120s")
        wait_until(waiting.awaited_id, "the second run waits")
        refused = []
        own.before = lambda exchange: refused.append(exchange) or Fault.RESET
        # One request has eight attempts, and the attempt to unlock is the ninth.
        wait_until(lambda: len(refused) > 10, "the retries of one request are over")
        own.before = no_fault
        self.open_gate(holder)
        running.finish()
        self.assertIn("No changes", waiting.finish().output)

    def test_the_command_of_a_holder_that_is_cut_off_stops_first(self):
        holder, successor = self.checkout(BEATING), self.checkout(BEATING, self.fixture.port)
        holder.environment["RUN"] = "holder"
        running = self.hold(holder, lease="4s")
        wait_until(lambda: list(holder.path.glob(".terraform/journals/*/*.uploaded")), "the journal is uploaded")
        self.proxy.before = lambda exchange: Fault.RESET
        successor.apply("-lock-timeout=60s", RUN="successor")
        self.proxy.before = no_fault
        self.assertIn("has lost its lease", " ".join(running.finish(1).output.split()))
        self.assertEqual(beats(self.top), ["holder", "successor"])

    def test_a_holder_that_is_cut_off_cancels_its_operations(self):
        holder = self.checkout('resource "ledger_object" "a" { label = "a" }')
        running = holder.start("apply", "-auto-approve", LEDGER_STALL="2", PRAVO_LEASE_DURATION="3s")
        self.addCleanup(running.kill)
        wait_until(self.real_objects, "the create is under way")
        self.proxy.before = lambda exchange: Fault.RESET
        time.sleep(2.5)
        self.proxy.before = no_fault
        self.assertIn("context canceled", running.finish(1).output)
        self.assertEqual(stopped_creates(holder.apply(code=1).output), ["ledger_object.a"])

    def test_a_run_that_stops_for_unconfirmed_creates_keeps_terraform_out(self):
        text = 'resource "ledger_object" "a" { label = "a" }'
        running = self.checkout(text).start("apply", "-auto-approve", LEDGER_STALL="2", PRAVO_LEASE_DURATION="2s")
        wait_until(self.real_objects, "the create is under way")
        running.kill()
        dead = self.lock()
        successor = self.checkout(text)
        for command in ["apply", "-auto-approve"], ["plan"], ["apply", "-auto-approve"]:
            self.assertIn("create-unconfirmed", successor.run(*command, code=1).diagnostics("error"))
            self.assertEqual(self.lock(), dead)
        successor.run("recover", f"-adopt=ledger_object.a={next(iter(self.real_objects()))}")
        successor.apply()
        self.assertEqual(self.objects(), ["default.tfstate"])

    def test_a_run_that_resumes_beside_its_successor_leaves_no_lock(self):
        holder, successor = self.checkout(RELEASE), self.checkout(RELEASE)
        running = self.hold(holder, lease="3s")
        wait_until(lambda: list(holder.path.glob(".terraform/journals/*/*.uploaded")), "the journal is uploaded")
        running.process.send_signal(signal.SIGSTOP)
        later = self.hold(successor, "-lock-timeout=60s")
        running.process.send_signal(signal.SIGCONT)
        running.finish(1)
        self.open_gate(successor)
        later.finish()
        self.assertNotIn("default.tflock", self.objects())

    def test_no_provisioner_starts_once_the_journal_is_refused(self):
        holder = self.checkout(RELEASE.replace('resource "ledger_object" "second" {\n  label', """
            resource "terraform_data" "middle" {
              depends_on = [terraform_data.first]
              provisioner "local-exec" { command = "sleep 1" }
            }
            resource "terraform_data" "second" {
              depends_on = [terraform_data.middle]
              provisioner "local-exec" { command = "touch started" }
              input""").replace("ledger_object.second.label", "1"))
        running = self.hold(holder)
        wait_until(lambda: list(holder.path.glob(".terraform/journals/*/*.uploaded")), "the journal is uploaded")
        self.proxy.before = lambda exchange: Fault.FORBID if mentions(exchange.request, "journal-") else None
        self.open_gate(holder)
        self.assertEqual(running.finish(1).diagnostics("error"), ["journal-write-failed"], running.result)
        self.assertFalse((holder.path / "started").exists())

    def test_an_object_that_is_listed_and_in_the_journal_counts_once(self):
        checkout = self.checkout(MANY)
        self.kill_at(checkout, lambda exchange: mentions(exchange.request, '{"intent":'), "apply", "-auto-approve",
                     "-var=size=1")
        self.proxy.before = lambda exchange: Fault.FORBID if (
            exchange.request.startswith(b"DELETE") and is_for_journal(exchange)) else None
        self.after_kill(checkout, "apply", "-auto-approve", "-var=size=0")
        warnings = self.checkout(MANY).run("plan", "-var=size=0").diagnostics("warning")
        self.assertEqual(warnings.count("possibly-created"), 1)

    def test_each_delete_of_a_segment_is_repeated_by_itself(self):
        checkout = self.checkout(MANY)
        deletes = []

        def fail_some(exchange):
            if exchange.request.startswith(b"DELETE") and is_for_journal(exchange):
                deletes.append(exchange.request.split()[1])
                return Fault.ERROR if len(deletes) % 10 == 0 else None
        self.proxy.before = fail_some
        checkout.apply("-var=size=60", "-parallelism=1", PRAVO_OUTAGE_TIMEOUT="5s")
        self.assertEqual(self.objects(), ["default.tfstate"])
        self.assertLess(len(deletes), 1.25 * len(set(deletes)))

    def test_a_wrong_duration_is_refused(self):
        checkout = self.checkout(RELEASE)
        for text in "0s", "5m", "soon":
            self.assertIn("PRAVO_LEASE_DURATION", checkout.run("plan", code=1, PRAVO_LEASE_DURATION=text).output)


if __name__ == "__main__":
    unittest.main()
