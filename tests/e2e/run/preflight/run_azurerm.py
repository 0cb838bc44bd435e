#!/usr/bin/env python3
# ctest-labels: services
"""Each row of the catalogue for Azure, with the real provider and a mock of the Resource Manager.

To add a row, add its types to azurerm_objects.py.
"""
import json
import re
import unittest

import catalogue_rows
from azurerm_objects import BALANCER, OBJECTS, PARENTS, PLANS, SECRET
from mock_resource_manager import SUBSCRIPTION, ResourceManager
from server_catalogue import ServerCase

ROW_OF = {kind: row for row in catalogue_rows.rows("must_not_exist", "azurerm") for kind in row.types}
GROUP, SUBNET = "azurerm_resource_group", "azurerm_subnet"
OTHER_SUBSCRIPTION = SUBSCRIPTION.replace("3", "4")


def named(template, kind, stem):
    return json.loads(json.dumps(template).replace("@", f"{stem}{list(OBJECTS).index(kind)}").replace("%40", "@"))


def arguments(kind, stem):
    return named({"name": "@"} | OBJECTS[kind].arguments, kind, stem)


def resources(stem, kinds=OBJECTS, block="it", **more):
    return {kind: {block: arguments(kind, stem) | more} for kind in kinds}


def is_parent(path, argument, value):
    """Whether the argument is the id or the name of something in the path."""
    if argument.endswith("_name"):
        return f"/{value}/" in path and argument != "storage_account_name"
    return path.startswith(f"{value}/")


def errors(code, kinds=OBJECTS):
    return [("error", code, f"{kind}.it") for kind in kinds]


class Azure(ServerCase):
    providers = ("azurerm",)

    def setUp(self):
        super().setUp()
        self.azure = self.enterContext(ResourceManager())
        self.settings = {"features": {}, "subscription_id": SUBSCRIPTION}
        self.variables = self.azure.variables()
        for path, body in PLANS.items():
            self.azure.add(path, body)

    def new_project(self, *files):
        project = super().new_project(*files)
        project.environment = {name: value for name, value in project.environment.items()
                               if not name.startswith(("ARM_", "AZURE_"))}
        return project

    def rewrite(self, blocks):
        self.project.write("main.tf.json", self.document(blocks))

    def create_objects(self):
        """The parents, and the objects whose names start with `taken`."""
        for path, body in PARENTS.items():
            self.azure.add(path, body)
        for kind, each in OBJECTS.items():
            for rest, body in ({"": each.body} | each.below).items():
                self.azure.add(*named([each.path + rest, body], kind, "taken"))
        # A load balancer has its parts inline too.
        self.azure.add(BALANCER, {"properties": PARENTS[BALANCER]["properties"] | {
            part: [body for path, body in self.azure.objects.items() if path.startswith(f"{BALANCER}/{part}/".lower())]
            for part in ("backendAddressPools", "probes", "loadBalancingRules")}})

    def plan(self, *options, code=0):
        self.azure.asked.clear()
        return self.pravoc("plan", *options, code=code)

    def assert_asked(self, stem, kinds=OBJECTS):
        paths = {kind: named(OBJECTS[kind].read_at or OBJECTS[kind].path, kind, stem).lower() for kind in kinds}
        self.assertEqual([kind for kind in kinds if ("GET", paths[kind]) not in self.azure.asked], [])

    def assert_free(self, plan):
        self.assertEqual(plan.findings, [])
        self.assertEqual({kind: plan.statuses.get((f"{kind}.it", row.name)) for kind, row in ROW_OF.items()},
                         dict.fromkeys(OBJECTS, "passed"))

    def test_each_type_of_a_rule_has_an_object(self):
        self.assertCountEqual(OBJECTS, ROW_OF)

    def test_free_names(self):
        self.configure(resources("free"))
        with self.subTest("without parents"):
            self.assert_free(self.plan())
        self.create_objects()
        self.assert_free(self.plan())
        self.assert_asked("free")

    def test_taken_names(self):
        self.create_objects()
        self.configure(resources("taken"))
        refused = self.plan(code=1)
        self.assertCountEqual(refused.findings, errors("already-exists"))
        self.assert_asked("taken")
        self.assertNotIn(SECRET, refused.text)
        self.assertEqual([path for _, path in self.azure.asked if "publishingcredentials" in path], [], "a slow read")

        with self.subTest("the creates would fail"):
            applied = self.apply("-preflight=off", code=1)
            self.assertCountEqual([each["address"] for each in applied.diagnostics
                                   if "already exists" in each["summary"] + each["detail"]],
                                  [f"{kind}.it" for kind in OBJECTS])

        blocks = [re.search(r"^( *)import {\n.*?^\1}", each["detail"], re.M | re.S)[0]
                  for each in refused.diagnostics if each["code"] == "already-exists"]
        self.project.write("imports.tf", "\n".join(blocks))
        self.rewrite(resources("taken", lifecycle={"ignore_changes": "all"}))
        self.apply()
        self.project.remove("imports.tf")
        self.assertCountEqual([each["type"] for each in self.project.state()["resources"]], OBJECTS)

        with self.subTest("a stored object is known under a new address, and in a group that is spelt otherwise"):
            renamed = json.dumps(resources("taken", block="renamed"))
            self.rewrite(json.loads(re.sub('(resource_group_name": "|resourceGroups/)parent', r"\1PARENT", renamed)))
            # For the types that hold data, it is an error.
            self.assertCountEqual([finding[1:] for finding in self.plan("-refresh=false", code=1).findings],
                                  [("move-missing", f"{kind}.it") for kind in OBJECTS])

    def test_a_name_that_another_system_has(self):
        self.create_objects()
        others = {f"azurerm_{one}_{kind}": f"azurerm_{other}_{kind}"
                  for kind in ("virtual_machine", "virtual_machine_scale_set", "web_app", "function_app")
                  for one, other in (("linux", "windows"), ("windows", "linux"))}
        self.configure({kind: {"it": arguments(kind, "taken") | {"name": arguments(other, "taken")["name"]}}
                        for kind, other in others.items()})
        self.assertCountEqual(self.plan(code=1).findings, errors("already-exists", others))

    def test_two_blocks_with_one_name(self):
        self.configure({kind: dict.fromkeys(("first", "it"), arguments(kind, "free")) for kind in OBJECTS})
        self.assertCountEqual(self.plan(code=1).findings, errors("duplicate-identity"))

    def test_two_types_with_one_name(self):
        kinds = ["azurerm_linux_virtual_machine", "azurerm_windows_virtual_machine"]
        self.configure(resources("free", kinds, name="same"))
        self.assertEqual(self.plan(code=1).findings, errors("duplicate-identity", kinds[1:]))

    def test_one_name_in_two_parents(self):
        blocks = resources("free")
        for kind, instances in blocks.items():
            for name, value in OBJECTS[kind].arguments.items():
                if is_parent(OBJECTS[kind].path, name, value):
                    instances[name] = instances["it"] | {name: re.sub("parent(?!.*parent)", "other", value)}
        self.assertEqual([kind for kind in blocks if len(blocks[kind]) == 1], [GROUP])
        self.configure(blocks)
        self.assert_free(self.plan())

    def test_the_subscription(self):
        self.create_objects()
        kinds = [GROUP, SUBNET]
        self.variables["ARM_SUBSCRIPTION_ID"] = SUBSCRIPTION
        with self.subTest("of the variable"):
            self.settings = {"features": {}}
            self.configure(resources("taken", kinds))
            self.assertCountEqual(self.plan(code=1).findings, errors("already-exists", kinds))
            self.assert_asked("taken", kinds)
        with self.subTest("of the block, which takes precedence"):
            self.settings["subscription_id"] = OTHER_SUBSCRIPTION
            self.rewrite(resources("taken", kinds))
            self.assertEqual(self.plan().findings, [])
            self.assertEqual({path.split("/")[2] for _, path in self.azure.asked}, {OTHER_SUBSCRIPTION})

    def test_an_identity_gets_the_subscription(self):
        self.create_objects()
        self.configure(resources("taken", [GROUP]))
        # A rule of the same name replaces the built-in one, which leaves the type to its identity.
        self.project.write(
            "pravoc.hcl", f'must_hold "{GROUP}" {{\n targets = ["{GROUP}.name"]\n condition = true\n}}\n')
        plan = self.plan("-strict")
        self.assertEqual(plan.findings, [("warning", "name-in-use", f"{GROUP}.it")])
        self.assertIn(f'subscription_id = "{SUBSCRIPTION}"', plan.diagnostics[0]["detail"])

    def test_an_identity_refuses_no_create_or_destroy(self):
        self.configure({})
        for step in {"a": ("one", "x"), "b": ("other", "x")}, {"b": ("other", "x"), "c": ("one", "y")}, {}:
            groups = {label: {"resource_group_name": group, "name": name, "location": "westeurope"}
                      for label, (group, name) in step.items()}
            self.rewrite({"azurerm_availability_set": groups} if groups else {})
            self.assertEqual(self.apply("-strict").findings, [])
            paths = [path.split("/") for path in self.azure.objects if "availability" in path]
            self.assertCountEqual([(path[4], path[-1]) for path in paths], step.values())

    def test_containers_of_the_data_plane_are_not_checked(self):
        self.configure({"azurerm_storage_container": {
            account: {"name": "same", "storage_account_name": account} for account in ("one", "other")}})
        self.assertEqual(self.plan().findings, [])
        self.assertEqual([path for _, path in self.azure.asked if "same" in path], [])

    def test_a_name_in_a_new_parent_waits(self):
        account, container = "azurerm_storage_account", "azurerm_storage_container"
        self.configure(resources("free", [account])
                       | resources("free", [container], storage_account_id=f"${{{account}.it.id}}"))
        self.assertEqual(self.plan().statuses,
                         {(f"{account}.it", account): "passed", (f"{container}.it", container): "waiting"})


if __name__ == "__main__":
    unittest.main()
