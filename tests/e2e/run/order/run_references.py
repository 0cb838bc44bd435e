#!/usr/bin/env python3
# ctest-labels: core terraform
"""A reference orders two blocks, whether or not its value is needed, and at any size of the graph."""
import unittest

from both import OrderCase, block, call, condition, runs, thing, with_terraform

# A provisioner runs beside other work, so whatever does not wait for it starts before it ends.
FIRST = thing("first", runs("test ! -e broken"), runs("true", "when = destroy"))
NAME = 'output "name" { value = "n" }\n'
KEYED = call("m", 'for_each = toset(["k"])')
# The root module, the module `m`, and the arguments of the dependent.
REFERENCES = {
    "depends_on of an output": (
        call("m"), FIRST + block('output "name"', 'value = "n"', "depends_on = [terraform_data.first]"),
        "input = module.m.name"),
    "computed key": (KEYED, FIRST + NAME, 'for_each = toset(["k"])\ninput = module.m[each.key].name'),
    "key in parentheses": (KEYED, FIRST + NAME, 'input = module.m[("k")].name'),
    "key as an attribute": (KEYED, FIRST + NAME, "input = module.m.k.name"),
    "output as a key": (call("m"), FIRST + NAME, 'input = module.m["name"]'),
    "module as a value": (call("m"), FIRST, "input = [module.m]"),
    "depends_on of a call": (FIRST + call("m", "depends_on = [terraform_data.first]"), NAME, "input = module.m.name"),
    "unused argument": (FIRST + call("m", "v = terraform_data.first.id"), 'variable "v" {}', "depends_on = [module.m]"),
    "later argument of try": (FIRST, "", 'input = try("n", terraform_data.first.id)'),
    "connection without a provisioner": (FIRST, "", block("connection", "host = terraform_data.first.id")),
    "validation": (
        FIRST + block('variable "v"', "default = 1",
                      condition("validation", "try(var.v, terraform_data.first.id) == 1")), "", "input = var.v"),
}
UNHEALTHY = 'terraform_data.probe.output == "healthy"'
GUARDS = {
    "output": block('output "status"', "value = 1", condition("precondition", UNHEALTHY)),
    "variable": block('variable "v"', "default = true", condition("validation", f"var.v && {UNHEALTHY}")),
    "local": "locals { healthy = tobool(terraform_data.probe.output) }\n",
}
LARGE = {"platform/main.tf": "".join(thing(f"option_{i}", "count = 0") for i in range(130))}
LAST = block("lifecycle", "create_before_destroy = true")


class References(OrderCase):
    plugins = {"ledger": "PRAVOC_PROVIDER"}
    in_process = True

    def test_each_reference_orders_creates_and_destroys(self):
        for name, (root, module, arguments) in REFERENCES.items():
            with self.subTest(name):
                slow = "" if "connection" in name else runs("true", "when = destroy")
                self.start({"main.tf": root + thing("second", arguments, slow), "m/main.tf": module, "broken": ""})
                self.assertNotIn("start create second", self.events(code=1))
                self.remove("broken")
                self.assert_before(self.events(), "create first", "create second")
                self.assert_before(self.events("-destroy"), "delete second", "delete first")

    def test_a_failed_value_stops_what_depends_on_its_module(self):
        for name, guard in GUARDS.items():
            with self.subTest(name):
                self.start({"main.tf": call("m") + thing("traffic", "depends_on = [module.m]"),
                            "m/main.tf": thing("probe", 'input = "failing"') + guard})
                self.assertEqual(self.events(code=1), ["start create probe", "complete create probe"])

    def test_only_a_literal_key_gets_past_a_failed_sibling(self):
        self.start(thing("a", "count = 2", runs("exit ${count.index}")) +
                   thing("good", "input = terraform_data.a[0].id") + thing("bad", "input = terraform_data.a[1].id") +
                   thing("computed", "count = 1", "input = terraform_data.a[count.index].id"))
        self.assertEqual({event.split()[2] for event in self.events(code=1)}, {"a", "good"})

    def test_a_file_behind_an_unknown_condition_is_read_at_apply(self):
        self.start('variable "file" { default = "join" }\n' + thing("server", runs("printf joined >join")) +
                   thing("worker", 'input = terraform_data.server.id != "" ? file(var.file) : ""'))
        self.apply()
        self.assertEqual(self.instances("worker")[0]["attributes"]["output"]["value"], "joined")

    def chain(self, key, between, user):
        return LARGE | {"main.tf": 'variable "v" { default = 1 }\n' + call("platform") +
                        thing("key", "depends_on = [module.platform]", *key) + thing("between", *between) +
                        (thing("user", "depends_on = [terraform_data.between]", *user) if user else "")}

    def test_a_large_graph_keeps_an_old_object_for_its_indirect_dependents(self):
        self.start(self.chain(["triggers_replace = var.v", LAST], ["input = terraform_data.key.id"],
                              ["triggers_replace = var.v", runs("test ${var.v} = 1")]))
        self.apply()
        self.assertNotIn("start delete key", self.events("-var=v=2", code=1))

    def test_a_large_graph_destroys_indirect_dependents_before_an_update(self):
        needs_key = ["depends_on = [terraform_data.key]"]
        for later in (needs_key, []):
            self.start(self.chain(["input = var.v"], needs_key, ["count = 2 - var.v", runs("true", "when = destroy")]))
            self.apply()
            self.write(self.chain(["input = var.v"], later, ["count = 2 - var.v", runs("true", "when = destroy")]))
            self.assert_before(self.events("-var=v=2"), "delete user", "update key")

    def test_a_large_graph_keeps_its_order_when_an_object_in_between_leaves(self):
        for is_deleted in (True, False):
            self.start(LARGE | {"objects/keep": "", "main.tf": call("platform") + "".join(
                block(f'resource "ledger_object" "{name}"', f'label = "{name}"', f"depends_on = [{needed}]")
                for name, needed in (("a", "module.platform"), ("b", "ledger_object.a"), ("c", "ledger_object.b")))})
            self.apply()
            if is_deleted:
                self.remove("objects/" + self.instances("b")[0]["attributes"]["id"])
            else:
                self.pravoc("state", "rm", "ledger_object.b")
            self.write("")
            self.assert_before(self.events(), "delete c", "delete a")


class Cycles(OrderCase):
    def test_a_destroy_follows_the_state_past_an_unapplied_reversal(self):
        for refresh in ("-refresh=true", "-refresh=false"):
            self.start(thing("a") + thing("b", "input = terraform_data.a.id"))
            self.apply()
            self.write(thing("a", "input = terraform_data.b.id") + thing("b"))
            self.assert_before(self.events("-destroy", refresh), "delete b", "delete a")

    def test_modules_that_name_each_other_by_key_are_ordered_by_their_outputs(self):
        module = 'variable "peer" {}\n' + thing("own", runs("true")) + thing("link", "input = var.peer")
        self.start({"main.tf": "".join(call(name, "count = 1", f"peer = module.{other}[count.index].id", source="m")
                                       for name, other in ("ab", "ba")),
                    "m/main.tf": module + 'output "id" { value = terraform_data.own.id }'})
        self.assertEqual(len(self.events()), 8)
        self.assertEqual([link["dependencies"] for link in self.instances("link")],
                         [["module.b.terraform_data.own"], ["module.a.terraform_data.own"]])


ReferencesInTerraform = with_terraform(References)

if __name__ == "__main__":
    unittest.main()
