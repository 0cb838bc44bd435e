#!/usr/bin/env python3
"""Rules that compare a change with other objects: destroys, references by name, ranges and renames."""
import unittest

from depot import Depot, item

PROTECTION = 'must_allow_destroy "r" {\n targets = ["depot_item.size"]\n condition = value == 0\n}\n'
UNUSED = 'must_be_unused "r" {\n targets = ["depot_item.name"]\n used_by = ["depot_item.kinds"]\n}\n'
REFERENCE = """must_exist "r" {
  targets = ["depot_item.kinds"]
  import {
    type = "depot_item"
    id   = value
  }
  managed {
    by = ["depot_item.name"]
  }
}
"""
USES = 'kinds = ["x"]\n'
AFTER = "depends_on = [depot_item.a]"


class Relations(Depot):
    def change(self, rules, before, after):
        self.exists("x", "kind")
        self.write("pravoc.hcl", rules)
        self.write("main.tf", before)
        self.apply()
        self.write("main.tf", after)

    def test_a_blocked_destroy_spares_its_dependents(self):
        self.change(PROTECTION, item("a", "x", "size = sensitive(4711)") + item("b", "y", AFTER), item("c", "z"))
        for arguments in ((), ("-destroy",)):
            refused = self.apply(*arguments, code=1)
            self.assertEqual(refused.findings, [("error", "destroy-blocked", "depot_item.a")])
            self.assertNotIn("4711", refused.diagnostics[0]["summary"])
        self.assertTrue((self.path / "depot/main/item/y").exists())

    def test_a_replacement_destroys_with_the_old_value(self):
        self.change(PROTECTION, item("a", "x", "size = 1"), item("a", "y", "size = 0"))
        self.assertEqual(self.plan(code=1).findings, [("error", "destroy-blocked", "depot_item.a")])
        self.write("main.tf", item("a", "x", "size = 0"))
        self.apply()
        self.assertEqual(self.apply("-destroy").findings, [])

    def test_an_uncertain_obstacle_warns(self):
        warning = [("warning", "destroy-blocked", "depot_item.a")]
        self.change(PROTECTION, item("a", "x", "size = 1"), item("b", "y"))
        self.assertEqual(self.plan("-refresh=false").findings, warning)
        provisioner = 'provisioner "local-exec" {\n when = destroy\n command = "true"\n}\n'
        for text in (item("a", "y", provisioner), f"removed {{\n from = depot_item.a\n {provisioner}}}\n"):
            self.write("main.tf", text)
            self.assertEqual(self.plan().findings, warning)

    def test_a_user_must_go_first(self):
        self.change(UNUSED, item("a", "x") + item("b", "y", USES + AFTER), item("b", "y", USES))
        self.assertEqual(self.plan(code=1).findings, [("error", "still-in-use", "depot_item.a")])
        self.assertEqual(self.plan("-destroy").findings, [])
        self.write("main.tf", item("b", "y"))
        self.assertEqual(self.plan().findings, [("warning", "still-in-use", "depot_item.a")])
        self.write("main.tf", item("a", "z", "lifecycle { create_before_destroy = true }") + item("b", "y", AFTER))
        self.assertEqual(self.plan().findings, [])

    def test_a_reference_to_an_object_of_the_plan(self):
        warning = [("warning", "does-not-exist", "depot_item.b")]
        self.change(REFERENCE, item("c", "z"), item("b", "y", USES))
        self.assertEqual(self.plan(code=1).findings, [("error", "does-not-exist", "depot_item.b")])
        self.write("main.tf", item("a", "x") + item("b", "y", USES))
        self.assertEqual(self.plan().findings, warning)
        self.write("main.tf", item("a", "x") + item("b", "y", USES + AFTER))
        self.assertEqual(self.plan().findings, [])
        self.assertEqual(self.calls().count("item x"), 1, "only its own name is looked for")
        self.write("main.tf", item("b", "y", 'kinds = ["z"]'))
        self.assertEqual(self.plan().findings, warning)

    def test_an_update_claims_only_a_new_name(self):
        self.change('must_not_exist "r" {\n targets = ["depot_item.size"]\n}\n',
                    item("a", "x", "size = 1"), item("a", "x", "size = 2"))
        self.exists("1")
        self.assertEqual(self.plan().findings, [])
        self.exists("2")
        self.assertEqual(self.plan().findings, [("warning", "already-exists", "depot_item.a")])
        self.write("main.tf", item("a", "x", USES + "size = 1"))
        self.assertEqual(self.plan().findings, [])

    def test_ranges_in_the_new_network_of_each_module_instance(self):
        common = 'targets = ["depot_kind.name"]\n parent {\n argument = "zone"\n type = "depot_item"\n}\n'
        self.write("pravoc.hcl", f'must_not_conflict "a" {{\n{common}}}\nmust_be_within "b" {{\n{common}'
                                 'contents = []\n managed {\n by = ["depot_item.kinds"]\n}\n}\n')
        self.write("net/main.tf", 'variable "ranges" {}\n' + item("net", "x", 'kinds = ["10.0.0.0/16", "fd00::/56"]')
                   + item("sub", "var.ranges[count.index]", "count = length(var.ranges)\nzone = depot_item.net.id",
                          kind="kind"))
        self.write("main.tf", """module "m" {
          source   = "./net"
          ranges   = each.value
          for_each = {
            good = ["10.0.0.0/24", "10.0.1.0/24", "10.0.255.255", "fd00::/64", "fd00:0:0:ff::/64"]
            over = ["10.0.0.0/23", "10.0.1.0/24"]
            out  = ["10.0.0.0/15", "fd00:0:0:100::/64"]
          }
        }\n""")
        self.assertEqual(self.plan(code=1).findings, [
            ("error", "outside-network", 'module.m["out"].depot_kind.sub[0]'),
            ("error", "outside-network", 'module.m["out"].depot_kind.sub[1]'),
            ("error", "value-conflict", 'module.m["over"].depot_kind.sub[1]')])

    def test_a_misspelt_name_in_a_rule_is_reported(self):
        self.write("main.tf", item("a", "x"))
        for rules in (UNUSED.replace("kinds", "knids"), REFERENCE.replace('"depot_item"', '"depot_itme"'),
                      REFERENCE.replace(".name", ".nmae"), PROTECTION.replace("value", "new.size")):
            self.write("pravoc.hcl", rules)
            self.assertEqual(self.plan(code=1).findings, [("error", "invalid-preflight-rule", "")])


if __name__ == "__main__":
    unittest.main()
