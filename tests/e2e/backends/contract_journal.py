"""What the backends that keep the journal beside the state promise in addition."""
import json

from contract import Contract, is_write
from fixtures import GATE, holds_state, mentions, wait_until
from harness import needs
from proxy import Fault
from working_directory import encryption

THREE = """
resource "ledger_object" "part" {
  count = 3
  label = "part ${count.index}"
}
resource "terraform_data" "last" {
  input = ledger_object.part[*].id
  %s
}
""" % GATE
MANY = """
variable "size" {}
resource "ledger_object" "part" {
  count = var.size
  label = "part ${count.index}"
}
"""


def is_for_journal(exchange):
    """Its place is a folder `.pravoc`, or a table on pg."""
    return any(mentions(exchange.request, name) for name in (".pravoc", "journal")) and not is_write(exchange)


def has_noted_uploads(checkout):
    """A run notes an upload only after the reply. If it dies in between, its directory replays that batch."""
    (journal,) = checkout.path.glob(".terraform/journals/*/*.journal")
    progress = journal.with_suffix(".uploaded")
    return progress.exists() and int(progress.read_text()) == journal.stat().st_size


class JournalContract(Contract):
    def is_uploaded(self, identifier):
        return any(exchange.reply and mentions(exchange.request, identifier) for exchange in self.proxy.exchanges)

    def killed(self, checkout, uploads=True, **options):
        """Kills an apply of THREE whose objects only the journal has. Returns them."""
        running = self.hold(checkout, **options)
        objects = self.real_objects()
        if uploads:
            wait_until(lambda: all(map(self.is_uploaded, objects)), "the results are uploaded")
            wait_until(lambda: has_noted_uploads(checkout), "the run has noted its uploads")
        result = running.kill()
        self.assertEqual((len(objects), self.recorded_objects()), (3, {}))
        return objects, result

    def expect_recovery(self, checkout, objects, warning="state-recovered"):
        result = self.after_kill(checkout, "apply", "-auto-approve")
        self.assertIn(f"[{warning}]", result.output)
        self.assertNotIn("[possibly-created]", result.output)
        self.assertEqual((self.real_objects(), self.recorded_objects().keys()), (objects, objects.keys()))
        return result

    def test_a_fresh_directory_recovers_a_killed_run(self):
        objects, _ = self.killed(self.checkout(THREE))
        planned = self.after_kill(self.checkout(THREE), "plan")
        self.assertIn("1 to add", planned.output)
        self.assertEqual(self.recorded_objects(), {})
        self.expect_recovery(self.checkout(THREE), objects)
        later = self.checkout(THREE).run("plan", "-detailed-exitcode")
        self.assertNotRegex(later.output, r"\[(state-recovered|journal-[a-z-]+)\]")

    def test_the_same_command_in_a_new_clone_finishes_a_killed_run(self):
        objects, _ = self.killed(self.checkout(THREE), lease="6s")
        # A renewal that a slow store carries out after the kill would be a sign of life.
        wait_until(lambda: all(one.reply for one in self.proxy.exchanges if one.request.startswith(b"PUT")),
                   "the store has answered")
        self.checkout(THREE).run("plan", *["-lock-timeout=60s"] * (self.fixture.name == "consul"))
        result = self.checkout(THREE).apply()
        self.assertEqual("lock-left-behind" in result.diagnostics("warning"), self.fixture.lock_outlives_holder and
                         self.fixture.name != "consul", result)
        self.assertEqual((self.real_objects(), self.recorded_objects().keys()), (objects, objects.keys()))

    def test_the_uploaded_journal_of_an_encrypted_state_is_encrypted(self):
        module = THREE.replace("part $", "MARKED $") + f"terraform {{\n encryption {{{encryption()}}}\n}}\n"
        checkout = self.checkout(module)
        running = self.hold(checkout)

        def is_sent(text):
            return any(mentions(exchange.request, text) for exchange in self.proxy.exchanges)

        wait_until(lambda: is_sent('{"result":"ledger_object.'), "a result is uploaded")
        self.open_gate(checkout)
        running.finish()
        self.assertFalse(is_sent("MARKED"))

    def test_a_directory_that_comes_back_resurrects_nothing(self):
        first = self.checkout(THREE)
        objects, _ = self.killed(first)
        other = self.checkout(THREE)
        self.expect_recovery(other, objects)
        other.run("state", "rm", "ledger_object.part[0]")
        other.run("destroy", "-auto-approve", "-target=ledger_object.part[1]")
        result = first.apply("-refresh=false", "-target=ledger_object.part[2]")
        self.assertEqual(list(self.recorded_objects().values()), ["ledger_object.part[2]"], result)
        self.assertNotIn("[possibly-created]", result.output)

    @needs("terraform-1.15")
    def test_terraform_writes_the_first_state_after_a_kill(self):
        objects, _ = self.killed(self.checkout(THREE))
        self.after_kill(self.checkout(THREE), "plan")
        self.checkout('resource "terraform_data" "theirs" {}', self.fixture.port, peer=True).apply("-lock-timeout=60s")
        lineage = json.loads(self.stored())["lineage"]
        self.expect_recovery(self.checkout(THREE), objects, "create-recovered")
        self.assertEqual(json.loads(self.stored())["lineage"], lineage)

    @needs("terraform-1.15")
    def test_terraform_takes_no_journal_for_a_workspace(self):
        checkout = self.checkout(THREE)
        # On some backends, Terraform's `init` needs the lock.
        theirs = self.checkout("", self.fixture.port, peer=True)
        checkout.run("workspace", "new", "blue")
        self.killed(checkout)
        for file in (self.top / "objects").iterdir():
            file.unlink()
        self.killed(self.checkout(THREE))
        listed = theirs.run("workspace", "list")
        self.assertEqual(listed.output.partition("*")[2].split(), ["default", "blue"], listed)

    def test_a_forbidden_journal_is_kept_locally(self):
        checkout = self.checkout(THREE)
        self.proxy.before = lambda exchange: Fault.FORBID if is_for_journal(exchange) else None
        objects, _ = self.killed(checkout, uploads=False)
        result = self.expect_recovery(checkout, objects)
        self.assertEqual(result.diagnostics("warning").count("journal-only-local"), 1, result)

    def test_a_journal_that_may_only_be_listed_is_kept_locally(self):
        checkout = self.checkout(THREE)
        self.proxy.before = lambda exchange: Fault.FORBID if mentions(exchange.request, '{"journal":') else None
        result = checkout.apply("-strict")
        self.assertEqual(result.diagnostics("warning"), ["journal-only-local"], result)
        self.assertEqual(self.recorded_objects().keys(), self.real_objects().keys())

    def test_a_record_may_exceed_the_limit_of_a_value_in_consul(self):
        module = THREE.replace('"part ${count.index}"', 'join("", [for n in range(600) : format("%01000d", n)])')
        objects, _ = self.killed(self.checkout(module))
        self.expect_recovery(self.checkout(module), objects)

    def test_uploads_grow_linearly(self):
        checkout = self.checkout(MANY)
        uploaded = []
        for size in (50, 400):
            checkout.run("workspace", "new", f"w{size}")
            self.proxy.clear()
            checkout.apply(f"-var=size={size}", "-parallelism=10")
            uploaded.append(self.proxy.uploaded / size)
        self.assertLess(uploaded[1], 1.5 * uploaded[0], "bytes for each change")
        # One more change costs one upload of the state, and a journal that does not depend on its size.
        self.proxy.clear()
        checkout.apply("-var=size=401")
        self.assertEqual(sum(map(is_write, self.proxy.exchanges)), 1)
        attempts = sum(holds_state(exchange.request) for exchange in self.proxy.exchanges)
        encoding = 4 / 3 if self.fixture.name == "consul" else 1
        self.assertLess(self.proxy.uploaded, attempts * encoding * len(self.stored("w400")) + 30000)
