#!/usr/bin/env python3
"""`state mv` preserves the order in which objects are destroyed after they leave the configuration."""
import itertools
import re
import unittest

from harness import ProjectCase, block

# Without dependencies, objects are destroyed in the order of their addresses: the network first.
NETWORK, MACHINE, RENAMED = "terraform_data.a_network", "terraform_data.machine", "terraform_data.b_network"


def resources(*repetition):
    return (block('resource "terraform_data" "a_network"', *repetition)
            + block('resource "terraform_data" "machine"', f"input = {NETWORK}"))


class StateMoves(ProjectCase):
    def assert_machine_goes_first(self, *options):
        self.write("terraform {}")
        order = re.findall(r"^(\S+): Destroying", self.apply("-parallelism=1", *options).stdout, re.M)
        self.assertGreater(len(order), 1)
        self.assertTrue(order[0].endswith(MACHINE), order)

    def test_resource(self):
        for repetition in ([], ["count = 2"]):
            self.write(resources(*repetition))
            self.apply()
            self.pravoc("state", "mv", NETWORK, RENAMED)
            self.assertEqual(self.instances("machine")[0]["dependencies"], [RENAMED])
            self.assert_machine_goes_first()

    def test_one_instance(self):
        self.write(resources("count = 2"))
        self.apply()
        self.pravoc("state", "mv", f"{NETWORK}[1]", RENAMED)
        self.assertEqual(self.instances("machine")[0]["dependencies"], [NETWORK, RENAMED])
        self.assert_machine_goes_first()

    def test_merging_resources_records_no_cycle(self):
        self.write(resources() + block('resource "terraform_data" "user"', f"input = {MACHINE}"))
        self.apply()
        self.pravoc("state", "mv", NETWORK, "terraform_data.merged[0]")
        self.pravoc("state", "mv", "terraform_data.user", "terraform_data.merged[1]")
        self.assertEqual(self.instances("merged")[1]["dependencies"], [MACHINE])
        self.assertNotIn("dependencies", self.instances("machine")[0])

    def test_module(self):
        for repetition, source in (("", "module.m"), ("count = 1", "module.m[0]")):
            self.write({"m/main.tf": resources(), "main.tf": block('module "m"', 'source = "./m"', repetition)})
            self.apply()
            self.pravoc("state", "mv", source, 'module.outer["k"].module.n')
            self.assertEqual(self.instances("machine")[0]["dependencies"], [f"module.outer.module.n.{NETWORK}"])
            self.assert_machine_goes_first()

    def test_into_another_state_in_either_order(self):
        for moves in itertools.permutations([(NETWORK, RENAMED), (MACHINE, MACHINE)]):
            self.fresh_directory()
            self.write(resources())
            self.apply()
            for source, destination in moves:
                self.pravoc("state", "mv", "-state-out=other.tfstate", source, destination)
            self.assert_machine_goes_first("-state=other.tfstate")


if __name__ == "__main__":
    unittest.main()
