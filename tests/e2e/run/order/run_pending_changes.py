#!/usr/bin/env python3
# ctest-labels: core terraform
"""Which planned changes defer a read or trigger a replacement, and which do not."""
import unittest

from both import OrderCase, block, call, reader, thing, with_terraform

READ = "data.terraform_remote_state.r"


def watches(reference):
    return thing("agent", block("lifecycle", f"replace_triggered_by = [terraform_data.{reference}]"))


class Pending(OrderCase):
    plugins = {"ledger": "PRAVOC_PROVIDER"}
    in_process = True

    def test_a_module_in_a_variable_defers_a_read(self):
        self.start({"main.tf": call("publish") + call("deploy", "after = [module.publish]"),
                    "publish/main.tf": thing("upload"),
                    "deploy/main.tf": 'variable "after" {}\n' + reader("r", "depends_on = [var.after]")})
        self.assertEqual(self.planned(), {"module.publish.upload": "create", f"module.deploy.{READ}": "read"})

    def test_the_depends_on_of_a_module_that_is_named_as_a_whole_defers_a_read(self):
        self.start({"main.tf": thing("a") + call("m", "count = 1", "depends_on = [terraform_data.a]") +
                    reader("r", "count = length(module.m)") + reader("by_output", "count = module.m[0].n") +
                    call("inner", "count = length(module.m)"),
                    "m/main.tf": 'output "n" { value = 1 }', "inner/main.tf": reader("r")})
        self.assertEqual(self.planned(), {"a": "create", f"{READ}[0]": "read", f"module.inner[0].{READ}": "read"})

    def test_the_count_of_a_block_that_is_named_defers_no_read(self):
        counted = "count = terraform_data.a.input"
        self.start({"main.tf": thing("a", "input = 1") + thing("b", counted) + call("m", counted) +
                    reader("r", counted) + reader("by_module", "count = length(module.m)") +
                    reader("by_data", f"count = length({READ})") +
                    reader("by_resource", "count = length(terraform_data.b)"), "m/main.tf": ""})
        self.apply()
        self.assertEqual(self.planned("-replace=terraform_data.a"), {"a": "delete+create", f"{READ}[0]": "read"})

    def test_an_orphan_defers_a_read_only_while_it_exists(self):
        self.start({"objects/keep": "", "main.tf": 'variable "n" { default = 1 }\n' +
                    block('resource "ledger_object" "a"', "count = var.n", 'label = "a"') +
                    reader("r", "depends_on = [ledger_object.a]")})
        self.apply("-var=n=2")
        self.assertEqual(self.planned(), {"ledger_object.a[1]": "delete", READ: "read"})
        self.remove("objects/" + self.instances("a")[1]["attributes"]["id"])
        self.assertEqual(self.planned(), {})

    def test_a_removed_resource_defers_but_a_removed_module_or_deposed_object_does_not(self):
        self.start({"main.tf": call("m") + reader("r", "depends_on = [module.m]"),
                    "m/main.tf": thing("a") + call("n"), "m/n/main.tf": thing("b")})
        self.apply()
        self.write("m/main.tf", call("n"))
        self.assertEqual(self.planned(), {"module.m.a": "delete", READ: "read"})
        self.write("m/main.tf", thing("a"))
        self.depose("a")
        self.assertEqual(self.planned(), {"module.m.a": "delete", "module.m.module.n.b": "delete"})

    def test_a_watched_key_that_comes_or_goes_is_a_change(self):
        self.start('variable "v" { type = map(string) }\n' + thing("a", "input = var.v") + watches('a.input["proxy"]'))
        self.apply("-var=v={proxy = 1}")
        self.assertEqual(self.planned("-var=v={size = 1}"), {"a": "update", "agent": "delete+create"})
        self.pravoc("apply", "saved")
        self.assertEqual(self.planned("-var=v={size = 2}"), {"a": "update"})
        self.assertEqual(self.planned("-var=v={proxy = 1}"), {"a": "update", "agent": "delete+create"})

    def test_a_watched_instance_can_be_removed(self):
        self.start('variable "n" {}\n' + thing("a", "count = var.n") + watches("a[1]"))
        self.apply("-var=n=2")
        self.assertEqual(self.planned("-var=n=1"), {"a[1]": "delete"})
        self.pravoc("apply", "saved")
        self.pravoc("plan", "-var=n=1", code=1)


class Marks(OrderCase):
    def test_a_new_mark_defers_and_replaces_nothing(self):
        users = watches("a") + reader("r", "depends_on = [terraform_data.a]")
        self.start(thing("a", 'input = "x"') + users)
        self.apply()
        self.write(thing("a", 'input = sensitive("x")') + users)
        self.assertEqual(self.planned(), {"a": "update"})
        self.assertIn("[mark-on-trigger]", self.apply().stderr)


PendingInTerraform = with_terraform(Pending)

if __name__ == "__main__":
    unittest.main()
