"""Generated histories: a run is killed, suspended, cut off or left alone, and then others contend for its state."""
import glob
import itertools
import random
import signal
import threading

from fixtures import GATE, BackendCase, wait_until
from proxy import Fault, no_fault

CONFIGURATION = """
variable "generation" {}
resource "terraform_data" "first" {
  triggers_replace = var.generation
  provisioner "local-exec" { command = "echo $RUN >>../starts" }
  %s
}
resource "terraform_data" "later" {
  count            = 3
  triggers_replace = terraform_data.first.id
  provisioner "local-exec" { command = "echo $RUN >>../starts; sleep 0.2" }
}
""" % GATE
FAULTS = ("none", "kill", "suspend", "partition")


class Histories(BackendCase):
    seed = 1
    faults = None  # by default, one that the seed chooses
    has_lock = True

    def lease(self):
        """Consul may keep a request for the lock waiting for five seconds."""
        return "15s" if self.fixture.name == "consul" else "6s"

    def machine(self, name, peer=False):
        """A clone with a proxy and a clock of its own."""
        proxy = self.new_proxy()
        proxy.turn = self.turn
        checkout = self.checkout(CONFIGURATION, proxy.port, peer=peer)
        checkout.proxy = proxy
        checkout.environment |= {"RUN": name, "TF_VAR_generation": str(self.generation),
                                 "PRAVO_LEASE_DURATION": self.lease()}
        if not peer:
            (library,) = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
            checkout.environment |= {"LD_PRELOAD": library, "FAKETIME": self.chance.choice(["+0", "+5m", "+10m"]),
                                     "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0"}
        return checkout

    def starts(self):
        """The runs in the order of their operations. One that comes twice has overlapped with another."""
        return [name for name, _ in itertools.groupby((self.top / "starts").read_text().split())]

    def history(self, fault):
        (self.top / "starts").write_text("")
        victim = self.machine("victim")
        others = [self.machine(f"other{n}") for n in range(self.chance.randint(1, 2) if self.has_lock else 1)]
        peers = [self.machine("terraform", peer=True)] if self.has_lock else []
        running = self.hold(victim, "-parallelism=1", lease=self.lease())
        wait_until(lambda: list(victim.path.glob(".terraform/journals/*/*.uploaded")), "the journal is uploaded")
        if fault == "kill":
            running.kill()
        elif fault == "suspend":
            running.process.send_signal(signal.SIGSTOP)
        elif fault == "partition":
            victim.proxy.before = lambda exchange: Fault.RESET
        # PostgreSQL keeps the lock of a process that is only stopped.
        is_held = fault == "none" or (fault == "suspend" and self.fixture.name == "pg")
        runs = [one.start("apply", "-auto-approve", "-parallelism=1", f"-lock-timeout={0 if is_held else 60}s")
                for one in others]
        runs += [one.start("apply", "-auto-approve", "-parallelism=1") for one in peers]
        results = [run.finish(None) for run in runs]
        story = "\n".join([f"seed {self.seed}, {fault}: {self.starts()}", *map(str, results)])
        for result in results[:len(others)]:
            self.assertEqual(result.diagnostics("error"), ["state-locked"] * is_held, story)
        if is_held:
            self.assertEqual(self.starts(), ["victim"], story)
            self.assertNotIn("Destroying", story)
        victim.proxy.before = no_fault
        running.process.send_signal(signal.SIGCONT)
        self.open_gate(victim)
        result = running.finish(None)
        story += f"\n{result}"
        if not is_held:
            self.assertEqual(len(self.starts()), 2, story)
            self.assertTrue(fault == "kill" or result.has_lost_lock, story)
            self.assertNotIn("state push", result.output)
        elif fault == "none":
            self.assertEqual(result.code, 0, story)
        last = self.machine("last")
        last.apply()
        last.run("plan", "-detailed-exitcode")

    def test_histories(self):
        self.chance = random.Random(self.seed)
        self.turn = threading.Lock() if self.fixture.name == "s3" else self.proxy.turn  # as in writers.py
        for self.generation, fault in enumerate(self.faults or [self.chance.choice(FAULTS)]):
            self.history(fault)
