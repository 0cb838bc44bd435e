"""Applies are killed at random moments. After each, a run from a fresh directory has to account for every object."""
import collections
import itertools
import json
import random
import re
import shutil
import signal
import time

import soak
from fixtures import BackendCase, mentions, wait_until
from unconfirmed import stopped_creates

# An object's label is its address.
CONFIGURATION = """
variable "objects" {
  type = map(map(object({ generation = number, setting = number })))
}
resource "ledger_object" "base" {
  for_each   = var.objects.base
  label      = "ledger_object.base[\\"${each.key}\\"]"
  generation = each.value.generation
  setting    = each.value.setting
}
resource "ledger_object" "middle" {
  for_each   = var.objects.middle
  label      = "ledger_object.middle[\\"${each.key}\\"]"
  generation = each.value.generation
  setting    = each.value.setting
  links      = join(",", [for object in ledger_object.base : object.id])
}
resource "ledger_object" "early" {
  for_each   = var.objects.early
  label      = "ledger_object.early[\\"${each.key}\\"]"
  generation = each.value.generation
  setting    = each.value.setting
  lifecycle {
    create_before_destroy = true
  }
}
"""
FAULT_RATE = 0.06
ATTEMPTS = 10


class KillCase(BackendCase):
    seed = 1

    def setUp(self):
        super().setUp()
        self.chance = random.Random(self.seed)
        self.wanted = {name: {} for name in ("base", "middle", "early")}
        self.counts = collections.Counter()
        self.is_faulty = False

    def edit(self):
        """Each key may get a create, an update, a replacement or a destroy."""
        for objects in self.wanted.values():
            for key in "abcde":
                edit = self.chance.choice(["generation", "setting", "remove", None])
                if key not in objects:
                    objects[key] = {"generation": 0, "setting": 0}
                elif edit == "remove":
                    del objects[key]
                elif edit:
                    objects[key][edit] += 1

    def fresh(self):
        return self.checkout({"main.tf": CONFIGURATION, "terraform.tfvars.json": json.dumps({"objects": self.wanted})})

    def is_excused(self, result):
        """A fault that ends the connection of pg ends its lock, and with it the run."""
        return self.is_faulty and self.fixture.name == "pg" and "state-lock-lost" in result.diagnostics("error")

    def insist(self, *arguments):
        """Runs a command in a fresh directory until it succeeds."""
        for _ in range(ATTEMPTS):
            checkout = self.fresh()
            result = self.after_kill(checkout, *arguments, code=None)
            shutil.rmtree(checkout.path)
            if result.code == 0 or stopped_creates(result.output):
                return result
            self.assertTrue(self.is_excused(result), result)
            self.counts["runs that lost their lock"] += 1
        self.fail(str(result))

    def kill_apply(self, duration):
        checkout = self.fresh()
        log = checkout.path / "ledger.log"

        def begun():
            return log.read_text().count("begin") if log.exists() else 0

        run = checkout.start("apply", "-auto-approve", "-lock-timeout=60s",
                             f"-parallelism={self.chance.choice([1, 3, 10])}")
        # Much of a run is spent before its first operation, so most moments are counted from a random operation.
        anywhere, share, operation = self.chance.random() < 0.4, self.chance.random(), self.chance.randint(1, 11)
        if not anywhere:
            wait_until(lambda: begun() >= operation or run.has_ended(), "the apply is under way", pause=0.001)
        time.sleep(share * duration if anywhere else share ** 2 * 0.02)
        result = run.kill()
        if result.code == -signal.SIGKILL:
            self.counts["kills"] += 1
            self.counts["kills after the first operation began"] += begun() > 0
        else:
            self.assertTrue(result.code == 0 or self.is_excused(result), result)
            self.counts["runs that ended before their kill"] += 1
        shutil.rmtree(checkout.path)
        return result

    def recover(self, killed):
        refresh_only = self.chance.random() < 0.4
        result = self.insist("apply", "-auto-approve", *["-refresh-only"] * refresh_only)
        self.counts["recoveries from a journal"] += "[state-recovered]" in result.output
        warned = collections.Counter(re.findall(r"^warning: `(.*?)` .*\[possibly-created\]$", result.output, re.M))
        real, recorded = self.real_objects(), self.recorded_objects()
        strays = {identifier: label for identifier, label in real.items() if identifier not in recorded}
        story = f"seed {self.seed}, {dict(self.counts)}\n{killed}\n{result}"
        self.assertFalse(collections.Counter(strays.values()) - warned, f"objects are lost: {strays}\n{story}")
        if result.code != 0:
            self.assertCountEqual(stopped_creates(result.output), warned, story)
        elif not refresh_only:
            wanted = [f'ledger_object.{name}["{key}"]' for name, objects in self.wanted.items() for key in objects]
            self.assertCountEqual(recorded.values(), wanted, story)
            self.assertEqual({identifier: real.get(identifier) for identifier in recorded}, recorded, story)
        self.counts["objects that were only reported"] += len(strays)
        self.counts["reports without an object"] += warned.total() - len(strays)
        for identifier, address in strays.items():
            # An adoption is not safe to repeat.
            if not self.is_faulty and address not in self.recorded_objects().values():
                self.fresh().run("recover", f"-adopt={address}={identifier}")
                self.assertEqual(self.recorded_objects().get(identifier), address)
                self.counts["adoptions"] += 1
                del warned[address]
            else:
                (self.top / "objects" / identifier).unlink()
        checkout = self.fresh() if warned else None
        for address in warned:
            checkout.run("state", "dismiss", "-lock-timeout=60s", address)


class Kills(KillCase):
    kills = 10

    def survive(self):
        self.edit()
        start = time.monotonic()
        self.insist("apply", "-auto-approve")
        duration = time.monotonic() - start
        while self.counts["kills"] < self.kills:
            self.edit()
            if (killed := self.kill_apply(duration)).code != 0:
                self.recover(killed)
        result = self.insist("destroy", "-auto-approve")
        self.assertEqual((self.real_objects(), self.recorded_objects()), ({}, {}))
        self.assertNotIn("[possibly-created]", result.output)
        print(f"\n{self.fixture.name}: {dict(self.counts)}, faults: {dict(self.proxy.faults)}")
        if not soak.is_round():
            self.assertGreaterEqual(self.counts["kills after the first operation began"], self.kills // 4)
            self.assertGreater(self.counts["recoveries from a journal"], 0)

    def test_kills_lose_no_object(self):
        self.survive()

    def test_kills_and_faults_lose_no_object(self):
        self.is_faulty = True
        self.proxy.make_faulty(self.seed, FAULT_RATE)
        self.survive()
        self.assertTrue(self.proxy.faults or soak.is_round())


class KilledRecoveries(KillCase):
    def test_a_kill_at_each_request_of_a_recovery_loses_no_object(self):
        for request in itertools.count(1):
            self.edit()
            segments = itertools.count(1)
            self.kill_at(self.fresh(), lambda exchange: mentions(exchange.request, '{"journal":')
                         and next(segments) == 3, "apply", "-auto-approve", "-lock-timeout=60s", "-parallelism=2")
            checkout = self.fresh()
            plan = self.after_kill(checkout, "plan", code=None)
            self.assertTrue(plan.code == 0 or stopped_creates(plan.output), plan)
            requests = itertools.count(1)
            killed = self.kill_at(checkout, lambda exchange: next(requests) == request,
                                  "apply", "-auto-approve", "-refresh-only", "-lock-timeout=60s")
            self.recover(killed)
            if killed.code != -signal.SIGKILL:
                break
        print(f"\n{self.fixture.name}: {request - 1} requests, {dict(self.counts)}")
        self.assertEqual(killed.code, 0, killed)
        self.assertIn("[state-recovered]", killed.output)
