#!/usr/bin/env python3
"""A plan proposes a move only for an object that its name identifies, and names the objects that it leaves out."""
import json
import re
import unittest

from advice import offered
from advised import Advised, field, specification
from depot import item
from harness import block


def secret(label, *lines):
    """Like a password, it has no name and gets a new value with each create."""
    return block(f'resource "terraform_data" "{label}"', *lines)


def each(*keys):
    return f"for_each = toset({json.dumps(keys)})"


def call(label, name, *lines, source="service"):
    return block(f'module "{label}"', f'source = "./{source}"', f"name = {name}", *lines)


NAME = 'variable "name" {}\n'
MODULES = {
    "service/main.tf": NAME + item("login", "var.name") + secret("password"),
    "smaller/main.tf": NAME + item("login", "var.name"),
    "nameless/main.tf": NAME + secret("password"),
    "empty/main.tf": NAME + 'output "name" { value = var.name }\n',
    "outer/main.tf": NAME + call("inner", "var.name", "count = 1", source="../service"),
}


class Hints(Advised):
    def check(self, before, after, moves, left_out=()):
        """With the proposed blocks, a plan must destroy exactly what the hint leaves out."""
        self.deploy(MODULES | {"main.tf": before})
        self.configure(after)
        text = self.out("plan", "-out=saved")
        blocks = re.findall(r"^moved {\n.*?^}\n", text, re.M | re.S)
        self.assertEqual([offered(one, "moved { from = {} to = {} }").groups() for one in blocks], moves)
        self.assertEqual(text.partition("still be destroyed:")[2].partition("\n\n")[0].split(), list(left_out))
        self.assertEqual("even with those moves" in self.out("show", "-markdown", "saved"), bool(left_out))
        if blocks:
            self.assertNotIn("warning:", self.plan({"moved.tf": "".join(blocks)}, "-out=saved").stderr)
            changes = self.json("show", "-json", "saved")["resource_changes"]
            self.assertEqual([change.get("previous_address", change["address"]) for change in changes
                              if "delete" in change["change"]["actions"]], list(left_out))

    def test_a_repeated_module_moves_in_one_block_with_its_passwords(self):
        for source in ("service", "outer"):
            before, after = (call(label, "each.key", each("orders", "billing"), source=source) for label in "ab")
            self.check(before, after, [("module.a", "module.b")])

    def test_a_module_instance_gets_another_key(self):
        self.check(call("a", '"x"', "count = 1"), call("a", "each.key", each("x")), [("module.a[0]", 'module.a["x"]')])

    def test_a_joiner_gets_nothing_of_a_leaver(self):
        def people(*names):
            return (secret("password", each(*names)) + item("account", "each.key", each(*names), "key") +
                    item("shared", "default", each(*names) + "\nzone = each.key", "blob") +
                    call("person", "each.key", each(*names)))

        self.check(people("stays", "leaver"), people("stays", "joiner"), [])
        self.check(secret("leaver"), secret("joiner"), [])
        self.check(call("leaver", '"x"', source="nameless"), call("joiner", '"y"', source="nameless"), [])

    def test_a_name_in_another_place_is_another_object(self):
        for zone in ('zone = "west"', ""):
            self.check(item("a", "admin", 'zone = "east"'), item("b", "admin", zone), [])

    def test_what_is_left_out_is_named(self):
        self.check(item("a", "x") + secret("a"), item("b", "x") + secret("b"),
                   [("depot_item.a", "depot_item.b")], ["terraform_data.a"])
        self.check(call("a", '"x"'), call("b", '"x"', source="smaller"),
                   [("module.a", "module.b")], ["module.a.terraform_data.password"])

    def test_an_instance_with_another_name_does_not_move_along(self):
        self.check(call("a", '["x", "y"][count.index]', "count = 2"), call("b", '["x", "z"][count.index]', "count = 2"),
                   [("module.a[0]", "module.b[0]")],
                   ["module.a[1].depot_item.login", "module.a[1].terraform_data.password"])

    def test_a_module_that_is_still_called_does_not_move(self):
        self.check(call("a", '"x"', "count = 1"), call("a", '"x"', "count = 0") + call("b", '"x"', "count = 1"),
                   [("module.a[0]", "module.b[0]")])
        self.check(call("a", '"x"', source="smaller"), call("a", '"x"', source="empty") + call("b", '"x"'),
                   [("module.a.depot_item.login", "module.b.depot_item.login")])

    def test_two_modules_are_merged(self):
        self.check(call("a", "each.key", each("x")) + call("b", "each.key", each("y")),
                   call("c", "each.key", each("x", "y")),
                   [('module.a["x"]', 'module.c["x"]'), ('module.b["y"]', 'module.c["y"]')])

    def test_a_group_of_a_specification_moves_with_one_field(self):
        group = "{\n" + field("one", '"x"') + field('"t.wo"', '"y"') + "}\n"
        self.deploy(specification("a: " + group))
        hint = offered(self.plan(specification("b: " + group)), "$from:")
        setting, place = hint.string[hint.start():].splitlines()[0].split("// in ")
        self.write(specification(f"b: {group}{place}: {setting}\n"))
        self.assert_kept("x", "y")


if __name__ == "__main__":
    unittest.main()
