#!/usr/bin/env python3
# ctest-labels: core terraform
"""What `destroy` and `-refresh-only` evaluate of the configuration."""
import unittest

from both import OrderCase, block, call, condition, reader, thing, with_terraform

STAGE = 'variable "stage" { default = "good" }\n'
VALIDATED = block('variable "stage"', 'default = "good"', condition("validation", 'var.stage == "good"'))
LOOKUP = "{good = 1}[var.stage]"
GUARDS = {
    "validation": VALIDATED,
    "validation in a module": STAGE + call("m", "stage = var.stage"),
    "local": STAGE + block("locals", f"guard = {LOOKUP}"),
    "count": STAGE + thing("guard", f"count = {LOOKUP}"),
    "argument": STAGE + thing("guard", f"input = {LOOKUP}"),
    "output": STAGE + block('output "guard"', f"value = {LOOKUP}"),
    "data source": STAGE + reader("guard").replace('"other"', 'var.stage == "good" ? "other" : "main.tf"'),
}


class Modes(OrderCase):
    plugins = {"ledger": "PRAVOC_PROVIDER"}
    in_process = True

    def test_a_guard_stops_a_destroy_unless_nothing_is_refreshed(self):
        for name, guard in GUARDS.items():
            with self.subTest(name):
                self.start({"main.tf": guard + thing("database"), "m/main.tf": VALIDATED})
                self.apply()
                self.apply("-destroy", "-var=stage=bad", code=1)
                self.assertEqual(len(self.instances("database")), 1)
                self.assertEqual(self.planned("-destroy", "-var=stage=bad", "-refresh=false")["database"], "delete")

    def test_unapplied_edits_and_false_conditions_do_not_stop_a_destroy(self):
        self.start(thing("a", "input = {old = 1}"))
        self.apply()
        self.write(thing("a", "input = {new = 2}") + thing("b", "input = terraform_data.a.input.new") +
                   thing("c", "count = terraform_data.b.input",
                         block("lifecycle", condition("precondition", "terraform_data.b.input == 0"))) +
                   reader("r", "depends_on = [terraform_data.b]").replace('"other"', '"main.tf"'))
        self.assertEqual(self.events("-destroy"), ["start delete a", "complete delete a"])

    def test_a_destroy_reads_nothing_that_a_plan_would_defer(self):
        for pending in (block("lifecycle", "replace_triggered_by = [terraform_data.a]"), "count = var.n"):
            self.start('variable "n" {}\n' + thing("a", "input = var.n") + thing("b", pending) +
                       reader("r", "depends_on = [terraform_data.b]"))
            self.apply("-var=n=2")
            self.write("other", "no state")
            self.apply("-destroy", "-var=n=1")
            self.assertEqual(self.instances("b"), [])

    def test_a_refresh_evaluates_no_argument(self):
        self.start(GUARDS["argument"])
        self.apply()
        self.pravoc("plan", "-var=stage=bad", code=1)
        self.apply("-refresh-only", "-var=stage=bad")

    def test_a_refresh_reads_deposed_objects(self):
        self.start({"objects/keep": "", "main.tf": block('resource "ledger_object" "a"', 'label = "a"')})
        self.apply()
        self.depose("a", id="gone")
        self.apply("-refresh-only")
        self.assertEqual([one.get("deposed") for one in self.instances("a")], [None])

    def test_a_refresh_records_that_an_output_is_no_longer_sensitive(self):
        self.start(block('output "o"', "value = 1", "sensitive = true"))
        self.apply()
        self.write(block('output "o"', "value = 1"))
        self.apply("-refresh-only")
        self.assertFalse(self.json("output", "-json")["o"]["sensitive"])


ModesInTerraform = with_terraform(Modes)

if __name__ == "__main__":
    unittest.main()
