"""Leaves the journal of a killed apply of the provider `depot`."""
from depot import Depot
from harness import PRAVOC

KILLER = """resource "terraform_data" "killer" {
  depends_on = [%s]
  provisioner "local-exec" { command = "kill -9 $(cat pid)" }
}
"""
MOVED = "moved {\n  from = depot_item.a\n  to   = depot_item.b\n}\n"
SPECIFICATION = """package estate
import "pravo.dev/providers/acme/depot"
$depot: depot.#Provider
%s: $depot.#Resource.depot_item & {name: "unanswered"%s}
"""


class Interrupted(Depot):
    def kill_apply(self, text, *options, address="depot_item.a"):
        """Only the journal has what the apply has done."""
        self.write({"main.tf": text, "killer.tf": KILLER % address})
        self.pravoc("init")
        before = self.state_text()
        self.project.run("-c", 'echo $$ >pid; exec "$0" apply -auto-approve "$@"', PRAVOC, *options,
                         program="sh", code=-9)
        for name in ("killer.tf", ".terraform.tfstate.lock.info"):
            self.remove(name)
        self.write("terraform.tfstate", before)
        self.drop_records('"terraform_data.killer"', '{"state":')

    def drop_records(self, *parts):
        lines = self.read("terraform.tfstate.journal").splitlines(keepends=True)
        self.write("terraform.tfstate.journal", "".join(line for line in lines if not any(p in line for p in parts)))

    def assert_settled(self):
        self.assertEqual(self.plan("-detailed-exitcode").findings, [])
        self.assertFalse((self.path / "terraform.tfstate.unconfirmed").exists())

    def lose_answer(self, text, *options, **names):
        self.kill_apply(text, *options, **names)
        self.drop_records('{"result":"depot_')
