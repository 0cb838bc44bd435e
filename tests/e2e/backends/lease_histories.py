"""Generated histories: a run is killed, suspended, cut off or left alone, and then others contend for its state.

The run is in a provisioner that outlasts its lease. In an `outage`, no run reaches the store for longer than a lease.
"""
import glob
import itertools
import random
import signal
import threading
import time

from fixtures import BackendCase, wait_until
from proxy import Fault, no_fault

# As GATE of fixtures.py, but the command logs its run for as long as it works.
FIRST = """
resource "terraform_data" "first" {
  %s
  provisioner "local-exec" {
    command = <<-END
      echo $RUN >>../beats
      [ -z "$HOLD" ] || { touch held; while [ -e held ] && [ ! -e go ]; do echo $RUN >>../beats; sleep 0.05; done; }
    END
  }
}
"""
BEATING = FIRST % ""
CONFIGURATION = FIRST % "triggers_replace = var.generation" + """
variable "generation" {}
resource "terraform_data" "later" {
  count            = 3
  triggers_replace = terraform_data.first.id
  provisioner "local-exec" { command = "echo $RUN >>../beats; echo ${count.index} >>../made; sleep 0.2" }
}
"""
FAULTS = ("none", "kill", "suspend", "partition", "outage")


def beats(top):
    """The runs in the order of their work. One that comes twice has overlapped with another."""
    return [name for name, _ in itertools.groupby((top / "beats").read_text().split())]


class Histories(BackendCase):
    seed = 1
    faults = None  # by default, one that the seed chooses
    has_lock = True

    def lease(self):
        """In seconds. Consul may keep a request for the lock waiting for five."""
        return 15 if self.fixture.name == "consul" else 6

    def machine(self, name, peer=False):
        """A clone with a proxy and a clock of its own."""
        proxy = self.new_proxy()
        proxy.turn = self.turn
        checkout = self.checkout(CONFIGURATION, proxy.port, peer=peer)
        checkout.proxy = proxy
        checkout.environment |= {"RUN": name, "TF_VAR_generation": str(self.generation),
                                 "PRAVO_LEASE_DURATION": f"{self.lease()}s"}
        if not peer:
            (library,) = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
            checkout.environment |= {"LD_PRELOAD": library, "FAKETIME": self.chance.choice(["+0", "+5m", "+10m"]),
                                     "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0"}
        return checkout

    def outage(self, victim, others):
        """Nothing moves for longer than a lease. The store is back for the others first."""
        back = [threading.Event(), threading.Event()]
        for one in victim, *others:
            one.proxy.before = lambda exchange, event=back[one is victim]: event.wait() and None
        time.sleep(self.lease() + 1)
        back[0].set()
        time.sleep(self.chance.uniform(0, self.lease() / 6))
        back[1].set()

    def history(self, fault):
        for name in "beats", "made":
            (self.top / name).write_text("")
        victim = self.machine("victim")
        others = [self.machine(f"other{n}") for n in range(self.chance.randint(1, 2) if self.has_lock else 1)]
        # The lock of a session ends with a kill, and Terraform does not read the journal.
        waits = self.fixture.lock_outlives_holder or fault in ("none", "outage")
        peers = [self.machine("terraform", peer=True)] if self.has_lock else []
        running = self.hold(victim, "-parallelism=1", lease=f"{self.lease()}s")
        wait_until(lambda: list(victim.path.glob(".terraform/journals/*/*.uploaded")), "the journal is uploaded")
        if fault == "kill":
            running.kill()
        elif fault == "suspend":
            running.process.send_signal(signal.SIGSTOP)
        elif fault == "partition":
            victim.proxy.before = lambda exchange: Fault.RESET
        # No process is left that could stop the command of such a run.
        if fault in ("kill", "suspend"):
            (victim.path / "held").unlink()
        # PostgreSQL keeps the lock of a process that is only stopped.
        is_held = fault == "none" or (fault == "suspend" and self.fixture.name == "pg")
        runs = [one.start("apply", "-auto-approve", "-parallelism=1", f"-lock-timeout={0 if is_held else 90}s")
                for one in others]
        runs += [one.start("apply", "-auto-approve", "-parallelism=1", f"-lock-timeout={90 * waits}s") for one in peers]
        if fault == "outage":
            time.sleep(self.lease() / 6)
            self.outage(victim, others)
            self.open_gate(victim)
        results = [run.finish(None) for run in runs[:len(others)]]
        story = "\n".join([f"seed {self.seed}, {fault}: {beats(self.top)}", *map(str, results)])
        for result in results:
            self.assertEqual(result.diagnostics("error"), ["state-locked"] * is_held, story)
        if is_held:
            self.assertEqual(beats(self.top), ["victim"], story)
        victim.proxy.before = no_fault
        running.process.send_signal(signal.SIGCONT)
        self.open_gate(victim)
        result = running.finish(None)
        story += "".join(f"\n{one}" for one in [result, *(run.finish(None) for run in runs[len(others):])])
        if fault in ("none", "outage"):
            self.assertNotRegex(story, "lock-left-behind|is tainted")
        if not is_held:
            self.assertTrue(fault == "kill" or result.has_lost_lock, story)
            self.assertNotIn("state push", result.output)
        elif fault == "none":
            self.assertEqual(result.code, 0, story)
        last = self.machine("last")
        last.apply()
        last.run("plan", "-detailed-exitcode")
        # Without a lease, Terraform takes the lock of a lost session at once.
        if waits or not peers:
            self.assertEqual(len(beats(self.top)), len(set(beats(self.top))), story)
            self.assertEqual(sorted((self.top / "made").read_text().split()), ["0", "1", "2"], story)

    def test_histories(self):
        self.chance = random.Random(self.seed)
        self.turn = threading.Lock() if self.fixture.name == "s3" else self.proxy.turn  # as in writers.py
        for self.generation, fault in enumerate(self.faults or [self.chance.choice(FAULTS)]):
            self.history(fault)
