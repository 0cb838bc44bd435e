#!/usr/bin/env python3
"""`why` traces a change to its cause, a replacement names its cause, and a plan proposes the moves that it lacks."""
import re
import unittest

from depot import Depot, item
from harness import block

SECRET = "Kw82nVx5TqLr"
SPECIFICATION = """package estate
import "pravo.dev/providers/acme/depot"
$depot: depot.#Provider
%s: $depot.#Resource.depot_blob & {name: "one", %s}
"""


def differs(attribute, *candidates):
    listed = ", ".join([*candidates, "an edit or a value that the provider read"])
    return f"`{attribute}` differs from the state; candidates: {listed}"


class Explained(Depot):
    def setUp(self):
        super().setUp()
        self.remove("pravoc.hcl")


class Causes(Explained):
    def steps(self, address, *options, **more):
        (found,) = self.json("why", "-json", *options, address, **more)["objects"]
        return [step["message"] for step in found["traces"][0]]

    def cause(self, *options):
        return re.findall(r"# \(cause: (.*)\)$", self.out("plan", *options), re.M)

    def test_a_variable_through_a_module_and_another_replacement(self):
        self.write({"m/main.tf": 'variable "n" {}\n' + item("a", '"${var.n}-fixed"') +
                                 'output "id" { value = depot_item.a.id }',
                    "main.tf": 'variable "stage" { default = "test" }\nvariable "team" { default = "ops" }\n'
                               'locals { n = "${var.team}-${lower(var.stage)}" }\n' +
                               block('module "m"', 'source = "./m"', "n = local.n") +
                               item("b", "b", "generation = length(module.m.id)")})
        self.apply()
        origin = differs("name", "`var.team`", "`var.stage`")
        self.assertEqual(self.steps("depot_item.b", "-var=stage=live"), [
            origin, "`var.team` is not set, and has its default", "`var.stage` may have a new value",
            "through `local.n`",
            "into argument `n` of a module", "through `module.m.var.n`",
            "into attribute `name` of `module.m.depot_item.a`, which forces replacement",
            "`id` of `module.m.depot_item.a` is known only after apply", "through `module.m.output.id`",
            "passed through `length`", "into attribute `generation` of `depot_item.b`, which forces replacement"])
        self.assertEqual(self.cause("-var=stage=live", "-out=saved"), [
            f"`module.m.depot_item.a` is replaced: {origin}", origin])
        for form in ([], ["-json"], ["-markdown"], ["-html"]):
            self.assertIn("differs from the state; candidates", self.out("show", *form, "saved"))
        self.says("why depot_item.b", "depot_item.b is unchanged")
        self.says("why -var=stage=live depot_item.c", "nothing at `depot_item.c`", "`depot_item.b`", code=1)

    def test_a_variable_that_only_chooses(self):
        head = 'variable "env" { default = "dev" }\n'
        head += 'variable "a" { default = "one" }\nvariable "b" { default = "two" }\n'
        for name in ('var.env == "dev" ? var.a : var.b', '{ dev = "s", prod = "l" }[var.env]',
                     'lookup({ dev = var.a, prod = var.b }, var.env)'):
            self.write(head + item("a", name))
            self.apply()
            (cause,) = self.cause("-var=env=prod")
            self.assertRegex(cause, r"; candidates: .*`var.env`")

    def test_a_flag_without_a_truth_value(self):
        for flag in ("-incremental", "-consolidate-warnings"):
            self.says(f"plan {flag}=maybe", "expected `true` or `false`", code=1)

    def test_a_literal(self):
        text = 'variable "v" { default = "x" }\nlocals { suffix = "%s" }\n' + item("a", '"${var.v}-${local.suffix}"')
        self.write(text % "old")
        self.apply()
        self.write(text % "new")
        self.assertEqual(self.cause(), [differs("name", "`var.v`")])

    def test_the_depends_on_of_a_module(self):
        self.exists("k", "kind")
        self.write("m/main.tf", 'data "depot_kind" "k" { name = "k" }\n' +
                   item("db", "db", "generation = length(data.depot_kind.k.secret)"))
        call = block('module "m"', 'source = "./m"', "depends_on = [depot_item.net]")
        self.write(call + item("net", "net", "size = 1"))
        self.apply()
        self.write(call + item("net", "net", "size = 2"))
        deferral = "`depends_on` of `module.m` defers `module.m.data.depot_kind.k` until `depot_item.net` is updated"
        self.assertEqual(self.cause(), [deferral + ", at main.tf:1"])
        self.assertEqual(self.steps("module.m.depot_item.db")[:3], [
            differs("size"), "into attribute `size` of `depot_item.net`", deferral])

    def test_drift(self):
        self.exists("k", "kind")
        self.write('data "depot_kind" "k" { name = "k" }\n' + item("a", "a") + item("gone", "gone") +
                   item("b", "b", "size = length(depot_item.a.contents)") +
                   item("c", "c", "size = length(data.depot_kind.k.secret)"))
        self.apply()
        self.exists("a", contents="drift")
        self.exists("k", "kind", contents="drift")
        self.remove("depot/main/item/gone")
        for name, first in (("b", "`contents` of `depot_item.a` was changed outside of this configuration"),
                            ("c", "`secret` of `data.depot_kind.k` is read with another value than at the last apply"),
                            ("gone", "`depot_item.gone` is in the state, but no longer exists")):
            self.assertIn(first, self.steps(f"depot_item.{name}")[:2])

    def test_the_argument_of_a_data_source(self):
        self.exists("old", "kind")
        self.exists("new", "kind", contents="12")
        self.write('variable "k" { default = "old" }\ndata "depot_kind" "k" { name = var.k }\n' +
                   item("a", "a", "generation = length(data.depot_kind.k.secret)"))
        self.apply()
        self.assertEqual(self.cause("-var=k=new"), [differs("generation", "the new result of `data.depot_kind.k`")])
        self.assertIn("`var.k` may have a new value", self.steps("depot_item.a", "-var=k=new"))

    def test_drift_that_arrives_unchanged_is_the_cause(self):
        self.write(item("a", "a") + block('resource "terraform_data" "t"', "triggers_replace = depot_item.a.contents"))
        self.apply()
        self.exists("a", contents="drift")
        self.assertEqual(self.cause(),
                         ["`contents` of `depot_item.a` was changed outside of this configuration, at main.tf:1"])

    def test_a_trigger_behind_prevent_destroy(self):
        text = 'variable "v" { default = 1 }\n' + item("a", "a", "size = var.v")
        lifecycle = block("lifecycle", "replace_triggered_by = [depot_item.a]", "prevent_destroy = true")
        self.write(text + item("b", "b", lifecycle))
        self.apply()
        steps = self.steps("depot_item.b", "-var=v=2", code=1)
        self.assertEqual((steps[0], steps[-2]),
                         (differs("size", "`var.v`"), "into `replace_triggered_by` of `depot_item.b`"))

    def test_keys_and_outputs(self):
        self.write('output "o" { value = var.keys }\n' +
                   block('variable "keys"', "type = list(string)", 'default = ["x"]') +
                   item("a", "each.key", "for_each = toset(var.keys)"))
        self.apply()
        for address in ('depot_item.a["y"]', "output.o"):
            self.assertEqual(self.steps(address, '-var=keys=["y"]')[1], "`var.keys` may have a new value")
        self.assertIn("not in for_each", self.steps('depot_item.a["x"]', '-var=keys=["y"]')[-1])

    def test_no_marked_value_appears(self):
        self.write(block('variable "s"', "sensitive = true") + item("a", "a") +
                   block('resource "terraform_data" "t"', "triggers_replace = { (var.s) = var.s }"))
        self.apply(f"-var=s={SECRET}1")
        for command in ("why terraform_data.t", "why -json terraform_data.t", "plan"):
            self.assertNotIn(SECRET, self.says(f"{command} -var=s={SECRET}2", "candidates: `var.s`"))

    def test_a_specification(self):
        self.write("main.cue", SPECIFICATION % ("a", "generation: 1"))
        self.apply()
        self.write("main.cue", SPECIFICATION % ("a", "generation: 2"))
        self.says("why a", "a must be replaced", "main.cue:4:", "into attribute `generation` of `a`")


class Moves(Explained):
    def hint(self, before, after):
        """The proposed blocks, which must leave nothing to do."""
        self.setUp()
        self.write("m/main.tf", 'variable "n" {}\n' + item("x", '"${var.n}x"') + item("y", '"${var.n}y"'))
        self.write(before)
        self.apply()
        self.write(after)
        self.pravoc("init")
        blocks = re.findall(r"^moved {\n.*?^}\n", self.out("plan"), re.M | re.S)
        if blocks:
            self.write("moved.tf", "".join(blocks))
            self.assertIn("0 to add, 0 to change, 0 to destroy", self.out("plan"))
        return [tuple(re.findall(r"= (.*)", one)) for one in blocks]

    def test_the_widest_move_is_proposed(self):
        def call(name, more=""):
            return block(f'module "{name}"', 'source = "./m"', 'n = "n"', more)

        each = 'for_each = toset(["p", "q"])'
        for before, after, moves in (
                (item("a", "one"), item("b", "one"), [("depot_item.a", "depot_item.b")]),
                (item("a", "each.key", each), item("b", "each.key", each), [("depot_item.a", "depot_item.b")]),
                (item("a", '["p", "q"][count.index]', "count = 2"), item("a", "each.key", each),
                 [("depot_item.a[0]", 'depot_item.a["p"]'), ("depot_item.a[1]", 'depot_item.a["q"]')]),
                (call("a"), call("b"), [("module.a", "module.b")]),
                (call("a"), call("a", 'for_each = toset(["k"])'), [("module.a", 'module.a["k"]')]),
                (item("a", "one"), item("b", "two"), [])):
            self.assertEqual(self.hint(before, after), moves)

    def test_equal_objects_get_no_guess(self):
        self.assertEqual(self.hint('resource "terraform_data" "a" {}\n',
                                   'resource "terraform_data" "b" {}\nresource "terraform_data" "c" {}\n'), [])

    def test_a_specification(self):
        self.write("main.cue", SPECIFICATION % ("a", ""))
        self.apply()
        self.write("main.cue", SPECIFICATION % ("b", ""))
        (field,) = re.findall(r"^(\$from: .*)  // in b$", self.out("plan"), re.M)
        self.write("main.cue", SPECIFICATION % ("b", field))
        self.assertIn("0 to add, 0 to change, 0 to destroy", self.out("plan"))


if __name__ == "__main__":
    unittest.main()
