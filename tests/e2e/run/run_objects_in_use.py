#!/usr/bin/env python3
"""A plan with -target or -exclude does not destroy, unasked, what an object outside the plan depends on."""
import json
import unittest

from harness import ProjectCase, block

COLOUR = block('variable "colour"')
GREEN = "-var=colour=green"
NEW_SERVICE = '-target=terraform_data.service["green"]'


def coloured(name, uses=None):
    return block(f'resource "terraform_data" "{name}"', "for_each = toset([var.colour])",
                 f"input = terraform_data.{uses}[each.key].id" if uses else "")


STACK = COLOUR + coloured("network") + coloured("database", "network") + coloured("service", "database")


class ObjectsInUse(ProjectCase):
    def start(self, files):
        self.write(files)
        self.apply("-var=colour=blue")

    def blue(self):
        return sorted(line.replace("terraform_data.", "").replace('["blue"]', "")
                      for line in self.out("state", "list").split() if '"blue"' in line)

    def test_target(self):
        self.start(STACK)
        warnings = self.pravoc("plan", "-out=saved", GREEN, NEW_SERVICE).stderr
        self.assertRegex(warnings, r'database\["blue"\].*service\["blue"\].*\[destroy-postponed\]')
        self.assertIn("3 added, 0 changed, 0 destroyed", self.out("apply", "saved"))
        self.assertIn("0 added, 0 changed, 3 destroyed", self.apply(GREEN).stdout)

    def test_exclude(self):
        for address in ("terraform_data.service", 'terraform_data.service["blue"]'):
            self.start(STACK)
            self.apply(GREEN, f"-exclude={address}")
            self.assertEqual(self.blue(), ["database", "network", "service"])

    def test_excluded_and_removed_from_the_configuration(self):
        self.start(STACK)
        self.write(COLOUR)
        self.apply(GREEN, "-exclude=terraform_data.database")
        self.assertEqual(self.blue(), ["database", "network"])

    def test_only_direct_dependencies_are_recorded(self):
        self.start(STACK)
        state = self.state()
        service = next(resource for resource in state["resources"] if resource["name"] == "service")
        service["instances"][0]["dependencies"] = ["terraform_data.database"]
        self.write({"terraform.tfstate": json.dumps(state)})
        self.apply(GREEN, NEW_SERVICE)
        self.assertEqual(self.blue(), ["database", "network", "service"])

    def test_destroyed_with_its_dependents(self):
        self.start(STACK)
        self.assertNotIn("destroy-postponed", self.apply(GREEN, "-target=terraform_data.service").stderr)
        self.assertEqual(self.blue(), [])

    def test_destroyed_as_a_target(self):
        self.start(STACK)
        self.apply(GREEN, '-target=terraform_data.database["blue"]')
        self.assertEqual(self.blue(), ["network", "service"])

    def test_other_instances_of_a_module_are_not_held(self):
        self.start({"m/main.tf": STACK,
                    "main.tf": COLOUR + block('module "m"', 'source = "./m"', "count = 2", "colour = var.colour")})
        self.apply(GREEN, "-target=module.m[0].terraform_data.service")
        self.assertEqual(self.blue(), ["module.m[1].database", "module.m[1].network", "module.m[1].service"])

    def replaceable(self, *lifecycle):
        self.start(COLOUR + block('resource "terraform_data" "database"', "triggers_replace = var.colour", *lifecycle)
                   + "".join(block(f'resource "terraform_data" "{name}"', "input = terraform_data.database.id")
                             for name in ("api", "worker")))

    def test_replacement_is_announced(self):
        self.replaceable()
        for option in ("-target=terraform_data.api", "-exclude=terraform_data.worker"):
            result = self.pravoc("plan", GREEN, option)
            self.assertRegex(result.stderr, r"terraform_data.database.*terraform_data.worker.*\[replaced-in-use\]")
            self.assertIn("1 to add, 1 to change, 1 to destroy", result.stdout)
        for options in (["-target=terraform_data.database"],
                        ["-target=terraform_data.api", "-target=terraform_data.worker"]):
            self.assertNotIn("replaced-in-use", self.pravoc("plan", GREEN, *options).stderr)

    def test_deposed_object(self):
        self.replaceable("lifecycle { create_before_destroy = true }")
        state = self.state()
        objects = next(resource for resource in state["resources"] if resource["name"] == "database")["instances"]
        objects.append({**objects[0], "deposed": "00000001"})
        self.write({"terraform.tfstate": json.dumps(state)})
        self.assertIn("destroy-postponed", self.apply("-var=colour=blue", "-exclude=terraform_data.worker").stderr)
        self.assertEqual(len(self.instances("database")), 2)
        self.apply("-var=colour=blue", "-target=terraform_data.database")
        self.assertEqual(len(self.instances("database")), 1)


if __name__ == "__main__":
    unittest.main()
