#!/usr/bin/env python3
"""Without a rule, a create's name is tried as an import id. A check that fails says why."""
import unittest

from depot import RULES, Depot, item
from harness import block


class Probes(Depot):
    in_process = False  # the provider crashes

    def setUp(self):
        super().setUp()
        self.write({"pravoc.hcl": "", "main.tf": item("a", "x")})
        self.pravoc("init")

    def test_a_taken_name_only_warns(self):
        self.exists("taken", contents="hunter2")
        self.write(item("a", "taken") + item("b", "free"))
        plan = self.plan("-strict")
        self.assertEqual(plan.findings, [("warning", "name-in-use", "depot_item.a")])
        self.assertEqual((plan.preflight["checked"], plan.preflight["uncovered"]), (1, 1))
        self.assertNotIn("hunter2", plan.text)
        self.write("pravoc.hcl", block("preflight", 'skip = ["depot_item"]'))
        self.assertEqual((self.plan().findings, self.calls()), ([], []))

    def test_an_answer_that_proves_nothing_is_no_rule(self):
        for name in "broken", "denied", "hollow", "mistaken", "crash":
            self.write(item("a", name))
            plan = self.plan("-strict")
            self.assertEqual((plan.findings, plan.preflight["uncovered"]), ([], 1), name)

    def test_a_type_that_rejects_a_probe_gets_no_more(self):
        self.write(item("a", 'format("broken%d", count.index, local.none...)', "count = 20") + "locals { none = [] }")
        self.plan()
        self.assertEqual(len(self.calls()), 1)

    def test_only_a_new_name_is_asked_for(self):
        self.write(item("a", "x"))
        self.apply()
        for text in item("a", "x"), item("a", "x", "size = 2"), item("a", "x", "generation = 2"), item("b", "x"):
            self.write(text)
            self.assertNotIn("name-in-use", self.plan().text)
            self.assertEqual(self.calls(), ["item x"], "the refresh")

    def test_a_rule_reads_a_setting_of_the_provider(self):
        self.write("pravoc.hcl", block('must_not_exist "item"', 'targets = ["depot_item.name"]',
                                       'import_id = "${value}@${provider.zone}"'))
        self.exists("x", zone="north")
        self.write(item("a", "x") + 'provider "depot" { zone = "north" }')
        self.says("plan", "[already-exists]", '"x@north"', code=1)
        self.write(item("a", "x"))
        self.assertEqual((self.plan().preflight["uncovered"], self.calls()), (1, []))
        self.environment["DEPOT_ZONE"] = "north"
        self.says("plan", "[already-exists]", code=1)

    def test_a_failed_check_gives_a_reason_that_quotes_no_object(self):
        self.write("pravoc.hcl", RULES)
        self.exists("broken", contents="hunter2")
        for name in "denied", "broken":
            self.write(item("a", name))
            self.assertNotIn("hunter2", self.says("plan", "[preflight-not-checked]", "the provider says: "))
        self.write('variable "v" { sensitive = true }\n' + item("a", "var.v"))
        for name in "denied-Quartz-Heron", "broken-Quartz-Heron":
            self.assertNotIn("Quartz", self.says(f"plan -var=v={name}", "[preflight-not-checked]"))


if __name__ == "__main__":
    unittest.main()
