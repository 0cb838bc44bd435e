#!/usr/bin/env python3
"""An incremental plan reads its guards and dependencies, and trusts no entry that a run may have disproved."""
import unittest

from depot import item
from harness import block
from incremental_case import KIND, Incremental, chain

SIZE = 'variable "size" { default = 1 }\n'
EDIT = "-var=size=2"


def guard(kind, expression):
    return block("lifecycle", block(kind, f"condition = {expression}", 'error_message = "Refused."'))


class Guards(Incremental):
    def test_a_postcondition_that_no_change_depends_on(self):
        self.exists("k", "kind", contents="ours")
        self.converge(SIZE + item("a", '"a${count.index}"', "count = var.size") +
                      block('data "depot_kind" "k"', 'name = "k"', guard("postcondition", 'self.secret == "ours"')))
        self.exists("k", "kind", contents="theirs")
        self.assertEqual((self.changes(), self.calls()), ({}, []))
        self.fails_with("Refused.", "apply", "-auto-approve", "-incremental", EDIT)

    def test_a_precondition_that_a_full_plan_has_failed(self):
        self.exists("k", "kind")
        self.converge(SIZE + KIND + item("guard", "guard", guard("precondition", 'data.depot_kind.k.secret == ""')) +
                      item("a", "a", "size = var.size\ndepends_on = [depot_item.guard]"))
        self.exists("k", "kind", contents="frozen")
        for options in ([], ["-incremental"], ["-incremental", EDIT]):
            self.fails_with("Refused.", "plan", *options)

    def test_a_constraint_of_a_specification(self):
        text = """package site
import d "pravo.dev/providers/acme/depot"
$depot: d.#Provider
flag: $depot.#Resource.depot_item & {name: "flag"}
_open: flag.contents & !="frozen"
a: $depot.#Resource.depot_item & {name: "a", size: %d}
"""
        self.write("main.cue", text % 1)
        self.apply()
        self.pravoc("plan", "-incremental")
        self.exists("flag", contents="frozen")
        self.assertIn("2 not read", self.out("plan", "-incremental"))
        self.write("main.cue", text % 2)
        self.fails_with("frozen", "plan", "-incremental")

    def test_a_create_in_another_account_shows_that_all_is_missing(self):
        self.converge(chain())
        (self.path / "depot").rename(self.path / "ours")
        self.write(chain() + item("e", "e"))
        self.assertEqual(list(self.changes().values()), ["create"] * 5)

    def test_provider_settings_from_the_environment(self):
        self.converge(chain())
        for name, reads in {"DEPOT_PORT": 4, "DEPOT_SSLMODE": 4, "DP_ZONE": 4, "DEPOT_PASSWORD": 0,
                            "DEPOT_DBPASSWORD": 0, "DEPOT_ACCESS_KEY_ID": 0, "TF_VAR_zone": 0, "JOB_ID": 0}.items():
            self.changes()
            self.changes(**{name: "1"})
            self.assertEqual(len(self.calls()), reads, name)


class Dependencies(Incremental):
    def module(self, other):
        self.write("m/main.tf", 'variable "n" {}\nvariable "size" {}\nvariable "other" {}\n' +
                   item("a", '"a${var.n}"') + item("c", '"c${var.n}"') +
                   item("b", '"b${var.n}"', "size = var.size\ndepends_on = [depot_item.a, var.other]") +
                   'output "c" { value = depot_item.c.id }\n')
        self.converge(SIZE + block('module "m"', 'source = "./m"', "count = 2", "n = count.index", f"other = {other}",
                                   "size = count.index == 1 ? var.size : 1"))

    def test_other_instances_of_a_module_are_not_read(self):
        self.module("0")
        self.changes(EDIT)
        self.assertEqual(self.calls(), ["item a1", "item b1"])
        self.apply("-incremental", EDIT)
        self.assertEqual((self.changes(EDIT), self.calls()), ({}, ["item a1", "item b1"]))

    def test_unless_a_reference_leads_there(self):
        self.module("module.m[0].c")
        self.changes(EDIT)
        self.assertEqual(self.calls(), ["item a1", "item b1", "item c0", "item c1"])

    def test_those_of_a_destroy(self):
        self.converge(chain() + item("e", "e", "depends_on = [depot_item.b]"))
        self.write(chain())
        self.assertEqual((self.changes(), self.calls()), ({"depot_item.e": "delete"}, ["item a", "item b", "item e"]))

    def test_a_fresh_checkout_has_no_generated_file(self):
        self.converge(block('resource "local_file" "f"', 'filename = "f.txt"', 'content = "x"') + chain())
        self.remove("f.txt")
        self.assertEqual((self.changes(), self.calls()), ({"local_file.f": "create"}, []))


class Invalidation(Incremental):
    def test_drift_that_any_plan_has_read(self):
        self.converge(SIZE + item("a", "a", "size = var.size") + item("b", "b", "size = length(depot_item.a.contents)"))
        cache = self.cache_file().read_bytes()
        self.exists("a", contents="drift")
        for options in (["-refresh-only"], ["-destroy"], ["-minimal-refresh", EDIT], ["-target=depot_item.a", EDIT],
                        ["-target=depot_item.a", "-replace=depot_item.a"]):
            self.cache_file().write_bytes(cache)
            self.assertEqual(self.changes(), {})
            self.plan(*options)
            self.assertEqual(self.changes(), {"depot_item.b": "update"}, options)

    def test_a_result_that_a_refresh_has_read(self):
        self.exists("k", "kind")
        self.converge(KIND + item("a", "a", "size = length(data.depot_kind.k.secret)") + item("b", "b"))
        self.exists("k", "kind", contents="new")
        self.plan("-refresh-only")
        self.assertEqual((self.changes(), self.calls()), ({"depot_item.a": "update"}, ["item a", "kind k"]))

    def test_a_replacement_with_the_same_record_here_or_on_another_machine(self):
        for machine in ({}, {"PRAVO_CACHE_DIR": str(self.path / "other")}):
            self.converge(item("a", "a") + item("role", '"${depot_item.a.name}-role"'))
            self.changes("-replace=depot_item.a", "-out=saved")
            self.pravoc("apply", "saved", **machine)
            self.remove("depot/main/item/a-role")
            self.assertEqual(self.changes(), {"depot_item.role": "create"})

    def test_the_dependents_of_a_local_object(self):
        self.converge('resource "terraform_data" "t" {}\n' + item("a", "a", "depends_on = [terraform_data.t]") +
                      item("b", "b"))
        self.apply("-incremental", "-replace=terraform_data.t")
        self.assertEqual((self.changes(), self.calls()), ({}, ["item a"]))

    def test_twins(self):
        kept = item("a", "same", kind="blob") + item("other", "other", kind="blob")
        self.converge(kept)
        self.write(kept + item("b", "same", kind="blob"))
        self.apply("-incremental")
        self.assertEqual((self.changes(), self.calls()), ({}, ["blob same"] * 2))
        self.write(kept)
        self.apply("-destroy", "-target=depot_blob.b")
        self.assertEqual(self.changes(), {"depot_blob.a": "create"})

    def test_a_killed_destroy(self):
        self.converge(item("a", "a", block('provisioner "local-exec"', "when = destroy",
                                           'command = "rm depot/main/item/b; kill -9 $PPID"')) + item("b", "b"))
        self.pravoc("destroy", "-auto-approve", "-target=depot_item.a", code=-9)
        self.assertEqual(self.changes(), {"depot_item.b": "create"})

    def test_only_a_complete_plan_says_that_the_infrastructure_matches(self):
        self.converge(chain())
        for option, says_so in {"-incremental": False, "-minimal-refresh": False, "-incremental=false": True}.items():
            self.assertEqual("infrastructure matches" in self.out("plan", option), says_so, option)


if __name__ == "__main__":
    unittest.main()
