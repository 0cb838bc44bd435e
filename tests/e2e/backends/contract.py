"""What every remote backend promises, tested through the command line. Each run_contract_NAME.py names a fixture."""
import concurrent.futures
import io
import json
import signal
import socket
import time
import zipfile

import contract_repository
import peers
from fixtures import GATE, holds_state, instances, mentions, wait_until
from harness import needs
from proxy import Fault
from waiting import threads

RELEASE = """
variable "release" {
  default = "r1"
}
resource "terraform_data" "first" {
  input            = var.release
  triggers_replace = var.release
  %s
}
resource "ledger_object" "second" {
  label = terraform_data.first.output
}
output "release" {
  value = ledger_object.second.label
}
""" % GATE
SPECIFICATION = """package estate
import "pravo.dev/pravo"
import "pravo.dev/providers/acme/ledger"
$ledger: ledger.#Provider
note: $ledger.#Resource.ledger_object & {label: "%s"}
release: pravo.#Output & {value: note.label}
"""


def once(fault, condition):
    """A rule that gives the fault to the first exchange that meets the condition."""
    left = [fault]
    return lambda exchange: left.pop() if left and condition(exchange) else None


def is_write(exchange):
    """Ceph first refuses the form of the condition."""
    return holds_state(exchange.request) and not (exchange.reply or b"").startswith(b"HTTP/1.1 412")


class Contract(contract_repository.RepositoryContract):
    def deployed(self):
        checkout = self.checkout(RELEASE)
        checkout.apply()
        self.proxy.clear()
        return checkout

    def release(self, workspace="default"):
        return json.loads(self.stored(workspace))["outputs"]["release"]["value"]

    def writes(self):
        """Those that reached the server."""
        return [exchange for exchange in self.proxy.exchanges if is_write(exchange) and exchange.reply is not None]

    def test_another_directory_continues_the_state(self):
        self.deployed()
        before = json.loads(self.stored())
        other = self.checkout(RELEASE)
        self.assertEqual(other.run("output", "-raw", "release").output, "r1")
        self.assertEqual(json.loads(other.run("state", "pull").output), before)
        other.apply("-var=release=r2")
        after = json.loads(self.stored())
        self.assertEqual((self.release(), after["lineage"]), ("r2", before["lineage"]))
        self.assertEqual(after["serial"], before["serial"] + len(self.writes()))
        self.assertEqual(self.recorded_objects().keys(), self.real_objects().keys())
        self.assertFalse((other.path / "terraform.tfstate").exists())
        other.run("destroy", "-auto-approve")
        self.assertEqual((instances(self.stored()), self.real_objects()), ([], {}))

    def test_no_change_is_no_write(self):
        checkout = self.deployed()
        before = self.stored()
        checkout.run("plan", "-detailed-exitcode")
        checkout.run("plan", "-detailed-exitcode", "-var=release=r2", code=2)
        checkout.apply()
        self.assertEqual((self.writes(), self.stored()), ([], before))

    def test_a_lock_excludes_others_until_it_is_released(self):
        holder, other = self.checkout(RELEASE), self.checkout(RELEASE)
        # Some backends lock a state that does not exist yet in another way.
        for release in ("r1", "r2"):
            running = self.hold(holder, f"-var=release={release}")
            for command in (["plan"], ["apply", "-auto-approve", "-var=release=intruder"]):
                self.proxy.clear()
                refused = other.run(*command, code=1)
                self.assertEqual(refused.diagnostics("error"), ["state-locked"], refused)
            one_attempt = len(self.proxy.exchanges)
            if self.fixture.name == "pg":  # only the server knows who holds a lock
                self.assertRegex(refused.output, r"held by .*process \d+ of the server")
            else:
                self.assertIn(f"@{socket.gethostname()} since", refused.output)
                self.assertIn("OperationTypeApply", refused.output)
            start = time.monotonic()
            self.assertIn("[state-locked]", other.run("plan", "-lock-timeout=500ms", code=1).output)
            if peers.enabled("terraform"):  # the core tier asserts no elapsed time
                self.assertGreaterEqual(time.monotonic() - start, 0.5)
            other.run("plan", "-lock=false")
            self.proxy.clear()
            waiting = other.start("plan", "-lock-timeout=120s", "-detailed-exitcode", f"-var=release={release}")
            wait_until(lambda: len(self.proxy.exchanges) > one_attempt, "the plan asks for the lock again")
            self.assertFalse(waiting.has_ended())
            self.open_gate(holder)
            running.finish()
            waiting.finish()
            self.assertEqual(self.release(), release)

    @needs("terraform-1.15")
    def test_terraform_and_pravoc_exclude_each_other(self):
        module = 'resource "terraform_data" "a" {\n  triggers_replace = timestamp()%s}\n' % GATE
        theirs, ours = self.checkout(module, self.fixture.port, peer=True), self.checkout(module)
        for holder, other, refusal in ((ours, theirs, "Error acquiring the state lock"),
                                       (theirs, ours, "[state-locked]")):
            running = self.hold(holder)
            self.assertIn(refusal, other.run("plan", "-no-color", code=1).output)
            self.open_gate(holder)
            running.finish()

    def test_the_directory_of_a_killed_run_recovers_it(self):
        checkout = self.checkout('resource "ledger_object" "a" { label = "a" }\n'
                                 'resource "terraform_data" "b" {\n  input = ledger_object.a.id%s}\n' % GATE)
        self.hold(checkout).kill()
        objects = self.real_objects()
        if self.fixture.name == "consul":  # its session would take up to 30 seconds to expire
            self.fixture.break_lock(self.state)
        self.after_kill(checkout, "apply", "-auto-approve")
        self.assertEqual((self.real_objects(), self.recorded_objects().keys()), (objects, objects.keys()))

    def test_the_lock_of_a_killed_run_can_be_removed(self):
        running = self.hold(self.deployed(), "-var=release=r2")
        other = self.checkout(RELEASE)
        refused = other.run("plan", code=1)
        running.kill()
        if self.fixture.name != "pg":  # its locks end with their connection
            lock = refused.lock_id
            wrong = other.run("force-unlock", "-force", "1234", code=1)
            self.assertEqual(wrong.diagnostics("error"), ["cannot-unlock"], wrong)
            other.run("force-unlock", "-force", lock)
        self.after_kill(other, "apply", "-auto-approve", "-var=release=r3")
        self.assertEqual(self.release(), "r3")

    def test_a_run_that_is_killed_after_its_write_leaves_a_usable_state(self):
        killed = self.kill_at(self.deployed(), is_write, "apply", "-auto-approve", "-var=release=r2")
        self.assertEqual(killed.code, -signal.SIGKILL, killed)
        result = self.after_kill(self.checkout(RELEASE), "plan", "-detailed-exitcode", "-var=release=r2")
        self.assertNotIn("[possibly-created]", result.output)

    def test_workspaces_are_separate(self):
        checkout = self.deployed()
        before = self.stored()
        if not self.fixture.has_workspaces:
            checkout.run("workspace", "new", "blue", code=1)
            checkout.apply("-var=release=b1", code=1, TF_WORKSPACE="blue")
            self.assertEqual(self.stored(), before)
            return
        checkout.run("workspace", "new", "blue")
        other = self.checkout(RELEASE)
        self.assertIn("[workspace-missing]", other.apply(code=1, TF_WORKSPACE="bleu").output)
        self.assertEqual(other.run("workspace", "list").output.split(), ["*", "default", "blue"])
        running = self.hold(checkout, "-var=release=b1")
        other.run("plan", "-detailed-exitcode")
        self.open_gate(checkout)
        running.finish()
        self.assertEqual((self.release("blue"), self.stored()), ("b1", before))
        self.assertIn("[workspace-not-empty]", other.run("workspace", "delete", "blue", code=1).output)
        checkout.run("destroy", "-auto-approve")
        other.run("workspace", "delete", "blue")
        self.assertEqual(other.run("workspace", "list").output.split(), ["*", "default"])
        self.assertEqual((self.stored("blue"), self.stored()), (None, before))

    def test_a_specification_keeps_its_state_there(self):
        first = self.checkout({"main.cue": SPECIFICATION % "r1"})
        first.apply()
        (identifier,) = self.real_objects()
        self.assertIn(identifier.encode(), self.stored())
        self.assertEqual(list(first.path.glob("pravo.state/**/*.cue")), [])
        other = self.checkout({"main.cue": SPECIFICATION % "r1"})
        other.run("plan", "-detailed-exitcode")
        other.write({"main.cue": SPECIFICATION % "r2"})
        other.run("plan", "-out=saved")
        for secret in self.fixture.secrets:
            self.assertNotIn(secret, (other.path / "saved").read_text())
        other.run("apply", "saved")
        self.assertEqual(first.run("output", "-raw", "release").output, "r2")
        self.assertEqual(list(self.real_objects().values()), ["r2"])

    def test_a_state_that_changed_meanwhile_is_not_overwritten(self):
        checkout = self.deployed()
        theirs = json.loads(self.stored())
        theirs["serial"] += 1
        theirs["outputs"]["release"]["value"] = "theirs"
        theirs = json.dumps(theirs, indent=2).encode()
        running = self.hold(checkout, "-var=release=r2")
        self.fixture.store(self.state, theirs)
        self.open_gate(checkout)
        self.assertIn("state-replaced", running.finish(1).diagnostics("error"), running.result)
        self.assertEqual(self.stored(), theirs)
        saved = dict(instances((checkout.path / "errored.tfstate").read_text()))
        self.assertEqual(saved["terraform_data.first"]["input"]["value"], "r2")

    def test_a_broken_lock_stops_new_work(self):
        checkout = self.deployed()
        running = self.hold(checkout, "-var=release=r2")
        # The run prints nothing when it notices the loss, but the thread that watches the lock ends. That thread is
        # the first after the main one, or the second if the backend also renews a session.
        watchers = threads(running.process.pid)[1:3]
        self.fixture.break_lock(self.state)
        wait_until(lambda: not all(thread.exists() for thread in watchers), "the run notices the loss")
        self.open_gate(checkout)
        self.assertIn("state-lock-lost", running.finish(1).diagnostics("error"), running.result)
        self.assertNotIn("r2", self.real_objects().values())
        errored = checkout.path / "errored.tfstate"
        kept = dict(instances(errored.read_text() if errored.exists() else self.stored()))
        self.assertEqual(kept["terraform_data.first"]["input"]["value"], "r2")

    def test_a_failed_read_is_no_empty_state(self):
        self.deployed()
        before = self.stored(), self.real_objects()

        def attempt(fault):
            proxy = self.new_proxy()
            checkout = self.checkout(RELEASE, proxy.port)
            proxy.after = lambda exchange: fault if holds_state(exchange.reply) else None
            # Without a lock the attempts can wait for their retries side by side.
            result = checkout.apply("-lock=false", code=1)
            self.assertEqual(result.diagnostics("error"), ["state-unreadable"], result)
            self.assertTrue(proxy.faults)

        with concurrent.futures.ThreadPoolExecutor(len(Fault)) as pool:
            list(pool.map(attempt, Fault))
        self.assertEqual((self.stored(), self.real_objects()), before)

    def test_a_lost_reply_neither_fails_nor_repeats_a_write(self):
        checkout = self.checkout(RELEASE)
        for release in ("r1", "r2"):
            self.proxy.clear()
            serial = json.loads(self.stored() or "{}").get("serial", 0)
            self.proxy.after = once(Fault.RESET, is_write)
            checkout.apply(f"-var=release={release}")
            self.assertEqual((self.release(), self.proxy.faults.total()), (release, 1))
            # A run may also write an intermediate state.
            self.assertEqual(json.loads(self.stored())["serial"], serial + len(self.writes()))
        checkout.run("plan", "-detailed-exitcode", "-var=release=r2")

    def test_a_write_that_did_not_arrive_is_repeated(self):
        checkout = self.deployed()
        self.proxy.before = once(Fault.ERROR, is_write)
        checkout.apply("-var=release=r2")
        self.assertEqual((self.release(), self.proxy.faults.total()), ("r2", 1))

    def test_a_failed_unlock_is_reported(self):
        checkout = self.deployed()

        def forbid_after_write(exchange):
            belongs_to_write = mentions(exchange.request, "-md5\"") or mentions(exchange.request, "journal")
            return Fault.FORBID if self.writes() and not belongs_to_write else None

        self.proxy.before = forbid_after_write
        result = checkout.apply("-var=release=r2", code=1)
        self.assertEqual(self.release(), "r2")
        self.assertEqual(result.diagnostics("error"), ["state-unlock-failed"], result)
        self.proxy.clear()
        self.after_kill(checkout, "plan", "-detailed-exitcode", "-var=release=r2")

    def test_credentials_are_in_no_saved_plan(self):
        """Run.finish() looks for them in the output of every command."""
        self.assertTrue(self.fixture.secrets)
        checkout = self.deployed()
        checkout.run("plan", "-var=release=r2", "-out=saved", TF_LOG="trace")
        saved = (checkout.path / "saved").read_bytes()
        if zipfile.is_zipfile(io.BytesIO(saved)):
            with zipfile.ZipFile(io.BytesIO(saved)) as archive:
                saved = b"".join(map(archive.read, archive.namelist()))
        self.assertIn(b"r2", saved, "the plan is in a form that this test cannot search")
        checkout.run("show", "-json", "saved")
        checkout.run("apply", "saved")
        self.assertEqual(self.release(), "r2")
        for secret in self.fixture.secrets:
            self.assertNotIn(secret.encode(), saved + self.stored())
