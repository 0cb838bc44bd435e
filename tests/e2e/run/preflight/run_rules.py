#!/usr/bin/env python3
"""The rules of `pravoc.hcl`: look-ups, comparisons of old and new values, and malformed rules."""
import json
import random
import unittest

from depot import RULES, Depot, item, later
from sampling import few_in_core

MISSING = ("error", "does-not-exist", "depot_item.a")
GROWS = """
must_hold "size-grows" {
  targets   = ["depot_item.size"]
  condition = value >= old.size
  message   = "the size may grow but not shrink: ${old.size} to ${value} in this ${action}"
}
"""
INVALID = "invalid-preflight-rule"


def rule(kind, *lines, targets='["depot_item.name"]'):
    """Its arguments start in line 3."""
    return f'{kind} "r" {{\n  targets = {targets}\n' + "".join(f"  {line}\n" for line in lines) + "}\n"


MALFORMED = [
    (rule("must_hold"), 1, "missing-argument"),
    (rule("must_hold", "condition = true", "colour = 1"), 4, "unknown-argument"),
    (rule("must_hold", "condition = true", targets="[]"), 2, INVALID),
    (rule("must_hold", "condition = true", targets='"depot_item.name"'), 2, INVALID),
    (rule("must_hold", "condition = true", targets='["depot_item"]'), 2, INVALID),
    (rule("must_hold", "condition = true", targets='["depot_itme.name"]'), 2, INVALID),
    (rule("must_hold", "condition = true", targets='["depot_item.nmae"]'), 2, INVALID),
    (rule("must_hold", "condition = var.v"), 3, INVALID),
    (rule("must_hold", "condition = new.sise > 1"), 3, INVALID),
    (rule("must_hold", "condition = [value]"), 3, INVALID),
    (rule("must_hold", "condition = nosuch(value)"), 3, "unknown-function"),
    (rule("must_hold", "condition = true", 'severity = "fatal"'), 4, INVALID),
    (rule("must_not_exist", 'taken = "("'), 3, INVALID),
    (rule("must_not_exist", 'missing = ".*"'), 3, INVALID),
    (rule("must_not_exist", "when = old.size > 1"), 3, INVALID),
    (rule("must_not_exist", "exists = found.contnets != null"), 3, INVALID),
    (rule("must_not_exist", 'data = "depot_kind"'), 1, INVALID),
    (rule("must_not_exist", targets='["depot_item.kinds"]'), 2, INVALID),
    (rule("must_exist", 'data = "depot_kin"', "arguments = {}"), 3, INVALID),
    (rule("must_exist", 'data = "depot_kind"', "arguments = { nam = value }"), 4, INVALID),
    (rule("must_exist", 'data = "depot_kind"', "arguments = { name = value }", "message = found.secret"), 5, INVALID),
    (rule("must_not_exist") * 2, 4, "duplicate-declaration"),
    (rule("must_not_exist") + rule("must_not_exist").replace('"r"', '"s"'), 5, INVALID),
    ('preflight {\n  timeout = "soon"\n}\n', 2, INVALID),
    ('preflight {\n  mode = "on"\n}\n', 2, INVALID),
    ('preflight {\n  skip = ["instance-typ"]\n}\n', 2, INVALID),
    ("must_exit {}\n", 1, "unknown-block"),
]


class LookUps(Depot):
    def test_each_element_is_looked_up_once(self):
        self.exists("good", "kind")
        self.write(item("a", "a", 'kinds = [\n"good",\n"bad",\n]')
                   + item("b", '"b${count.index}"', 'count = 20\nkinds = ["good"]'))
        plan = self.plan(code=1)
        self.assertEqual(plan.findings, [MISSING])
        self.assertEqual(plan.diagnostics[0]["summary"], "kind `bad` does not exist")
        self.assertEqual(plan.diagnostics[0]["range"]["start"]["line"], 5)
        self.assertEqual([call for call in self.calls() if call.startswith("kind")], ["kind bad", "kind good"])

    def test_an_update_looks_up_only_what_is_new(self):
        self.exists("old", "kind")
        self.write(item("a", "a", 'kinds = ["old"]'))
        self.apply()
        self.remove("depot/main/kind/old")
        self.write(item("a", "a", 'kinds = ["old"]\nsize = 2'))
        self.assertIsNone(self.plan().preflight)
        self.assertEqual(self.plan("-replace=depot_item.a", code=1).findings, [MISSING])
        self.write(item("a", "a", 'kinds = ["old", "new"]'))
        self.assertEqual(self.plan(code=1).diagnostics[0]["summary"], "kind `new` does not exist")

    def test_what_the_plan_creates_is_looked_up_at_apply(self):
        self.write(item("k", "new", kind="kind") + item("a", "a", "kinds = [depot_kind.k.name]"))
        plan = self.plan()
        self.assertEqual((plan.findings, plan.statuses["depot_item.a", "kind"]), ([], "waiting"))
        self.assertEqual(self.apply().findings, [])
        self.assertIn("kind new", self.calls())

    def test_an_unknown_value_stops_its_create(self):
        self.write(later("bad") + item("a", "a", "kinds = [terraform_data.later.output]"))
        self.assertEqual(self.apply(code=1).findings, [MISSING])
        self.assertEqual(self.calls("create"), [])

    def test_the_resource_passes_its_location_on(self):
        self.exists("k", "kind", "north")
        self.write(item("a", "a", 'kinds = ["k"]') + item("b", "b", 'kinds = ["k"]\nzone = "north"'))
        self.assertEqual(self.plan(code=1).findings, [MISSING])

    def test_a_name_does_not_decide_the_kind_of_error(self):
        self.write(item("a", "a", 'kinds = ["forbidden-fruit"]'))
        self.assertEqual(self.plan(code=1).findings, [MISSING])

    def test_a_condition_on_the_result_does_not_show_it(self):
        self.exists("k", "kind", contents="hunter2")
        self.write(item("a", "a", 'kinds = ["k"]'))
        for condition, code in (('found.secret == ""', "preflight-rule-failed"),
                                ("tonumber(found.secret) > 1", INVALID)):
            self.write("pravoc.hcl", RULES.replace('noun      = "kind"', f"condition = {condition}"))
            plan = self.plan(code=1)
            self.assertEqual(plan.findings, [("error", code, "depot_item.a")])
            self.assertNotIn("hunter2", plan.text)


class Comparisons(Depot):
    def test_may_grow_but_not_shrink(self):
        self.write("pravoc.hcl", GROWS)
        self.write('variable "v" {}\n' + item("a", "a", "size = var.v"))
        self.apply("-var=v=10")
        self.apply("-var=v=20")
        plan = self.plan("-var=v=5", code=1)
        self.assertEqual(plan.findings, [("error", "preflight-rule-failed", "depot_item.a")])
        self.assertEqual(plan.diagnostics[0]["summary"], "the size may grow but not shrink: 20 to 5 in this update")
        self.write('variable "v" { sensitive = true }\n' + item("a", "a", "size = var.v"))
        self.assertNotIn("may grow", self.plan("-var=v=5", code=1).text)
        self.write(later("7") + item("a", "a", "size = terraform_data.later.output"))
        self.assertIn("20 to 7", self.apply(code=1).text)


class Malformed(Depot):
    def test_errors_have_their_position(self):
        self.write(item("a", "a"))
        self.apply()
        for text, line, code in MALFORMED:
            self.write("pravoc.hcl", text)
            checked = json.loads(self.out("check", "-json", code=1))["diagnostics"]
            for diagnostics in (checked, self.plan(code=1).diagnostics):
                found = [(d["range"]["filename"], d["range"]["start"]["line"], d["code"]) for d in diagnostics]
                self.assertEqual(found, [("pravoc.hcl", line, code)], text)
        self.plan("-preflight=off")
        self.pravoc("destroy", "-auto-approve")

    def test_damaged_files_never_crash(self):
        self.write(item("a", "a", 'kinds = ["k"]\nsize = 1'))
        words = (RULES + GROWS).replace("\n", " \n ").split(" ")
        chance = random.Random(1)
        for _ in range(few_in_core(100)):
            damaged = list(words)
            for _ in range(chance.randint(1, 3)):
                at = chance.choice([i for i, word in enumerate(damaged) if word])
                damaged[at] = chance.choice([*filter(None, words), "", "null", "[]", "{}", "1", '""', "new", "\ufeff"])
            self.write("pravoc.hcl", " ".join(damaged))
            plan = self.plan(code=None)
            self.assertIn(plan.code, (0, 1), " ".join(damaged))
            self.assertTrue(all("range" in d for d in plan.diagnostics if d["severity"] == "error"), plan.text)


if __name__ == "__main__":
    unittest.main()
