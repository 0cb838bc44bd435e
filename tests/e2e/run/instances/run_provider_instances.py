#!/usr/bin/env python3
"""Each object is served by the provider instance that has it, or the run is refused."""
import json
import os
import signal
import subprocess
import time
import unittest

from harness import PRAVOC, block
from zones import Case, call, in_each, item, lifecycle, zones

RULES = 'must_not_exist "item" {\n  targets = ["depot_item.name"]\n  noun = "item"\n}\n'


def plain(alias, zone):
    return block('provider "depot"', f'alias = "{alias}"', f'zone = "{zone}"')


class ProviderInstances(Case):
    def setUp(self):
        super().setUp()
        self.here = self.directory()

    def pravoc(self, text, *arguments, code=0):
        if text is not None:
            self.here.write(text)
        if not (self.here.path / ".terraform.lock.hcl").exists():
            self.here.run("init")
        return self.here.run(*arguments, code=code).text

    def apply(self, text, *arguments, code=0):
        return self.pravoc(text, "apply", "-auto-approve", *arguments, code=code)

    def refused(self, text, diagnostic, *arguments):
        before = self.here.files(), self.here.state()
        self.assertIn(f"[{diagnostic}]", self.apply(text, *arguments, code=1))
        self.assertEqual((self.here.files(), self.here.state()), before)

    def test_no_other_instance_serves_an_orphan(self):
        self.apply(zones("x", "y") + in_each("a", "x", "y"))
        for options in ((), ("-destroy",), ("-refresh-only",), ("-refresh=false",)):
            self.refused(zones("x") + in_each("a", "x"), "provider-instance-removed", *options)
        self.refused(plain("zone", "x") + item("a", "provider = depot.zone"), "provider-instance-removed")
        self.refused("", "provider-config-removed")
        both = zones("x", "y") + zones("x", "y", alias="other").replace("each.key", '"elsewhere"')
        self.refused(both + in_each("a", "x", alias="other"), "provider-block-changed")
        self.refused(both + in_each("a", "x", "y", alias="other"), "provider-block-changed",
                     '-target=depot_item.a["x"]')
        # Without declared instances the resource keeps its recorded block.
        self.apply(both + in_each("a", alias="other"))
        self.assertEqual(self.here.files(), [])

    def test_from_aliases_to_for_each(self):
        self.apply(plain("x", "x") + plain("y", "y") + item("x", "provider = depot.x", name='"a"')
                   + item("y", "provider = depot.y", name='"a"'))
        moves = "".join(block("moved", f"from = depot_item.{key}", f'to = depot_item.a["{key}"]') for key in "xy")
        after = zones("x", "y") + in_each("a", "x", "y") + moves
        self.refused(plain("x", "x") + plain("y", "y") + after, "provider-instance-removed", "-destroy")
        self.assertIn("0 added, 0 changed, 0 destroyed", self.apply(after))
        self.assertEqual(self.here.providers(), {("managed.a", key, False): (None, f'.zone["{key}"]') for key in "xy"})

    def test_a_changed_key_is_recorded_or_reported(self):
        def configuration(key, zone):
            provider = zones(key).replace("zone = each.key", f'zone = "{zone}"')
            return provider + item("a", f'provider = depot.zone["{key}"]')
        self.apply(configuration("old", "x"))
        self.assertIn("No changes", self.apply(configuration("new", "x")))
        self.assertEqual(self.here.providers(), {("managed.a", None, False): (None, '.zone["new"]')})
        self.assertIn("[provider-instance-changed]", self.apply(configuration("far", "y"), "-refresh=false"))
        self.assertEqual(self.here.files(), ["x/a", "y/a"])

    def test_a_deposed_object_keeps_its_instance(self):
        self.apply(zones("x", "y") + item("a", 'provider = depot.zone["x"]'))
        state = self.here.state()
        state["resources"][0]["instances"][0]["deposed"] = "00000001"
        self.here.write("terraform.tfstate", json.dumps(state))
        self.refused(zones("y") + item("a", 'provider = depot.zone["y"]'), "provider-instance-removed")
        self.apply(zones("x", "y") + item("a", 'provider = depot.zone["y"]'))
        self.assertEqual(self.here.files(), ["y/a"])

    def test_replacements_and_odd_keys(self):
        keys = ("", 'a"].b["c', "${x}", "é")
        provider = block('provider "depot"', 'alias = "zone"', "for_each = local.keys", "zone = md5(each.key)")
        for generation, name in enumerate(("a", "b")):
            self.here.write(f"locals {{ keys = toset({json.dumps(keys)}) }}\n".replace("${", "$${") + provider + item(
                "a", "for_each = setunion(local.keys)", "provider = depot.zone[each.key]",
                lifecycle(f"create_before_destroy = {json.dumps(generation == 1)}"), name=f'"{name}"'))
            self.pravoc(None, "plan", "-out=saved")
            self.pravoc(None, "apply", "saved")
            self.assertEqual([file.split("/")[1] for file in self.here.files()], [name] * len(keys))
        self.apply(None, "-destroy")
        self.assertEqual(self.here.files(), [])

    def test_nested_modules(self):
        self.here.write("child/child/main.tf", self.here.read("child/main.tf"))
        self.here.write("child/main.tf", 'terraform {\n required_providers {\n depot = { source = "acme/depot", '
                        "configuration_aliases = [depot.far] }\n }\n}\n" + item("near")
                        + call("c", "count = 1", "providers = { depot = depot.far }"))
        passed = 'providers = { depot = depot.zone[each.key], depot.far = depot.zone[each.value] }'
        self.apply(zones("x", "y", "z") + call("m", 'for_each = { x = "y", y = "z" }', passed))
        self.assertEqual(self.here.files(), ["x/near", "y/child", "y/near", "z/child"])
        self.apply(zones("x", "y", "z"))
        self.assertEqual(self.here.files(), [])

    def test_a_module_that_gains_count_is_not_destroyed_in_doubt(self):
        passed = 'providers = { depot = depot.zone["x"] }'
        self.apply(zones("x") + call("m", "count = 1", passed))
        self.assertIn("0 destroyed", self.apply(zones("x") + call("m", passed, lifecycle("enabled = true"))))
        self.refused(zones("x") + call("m", "count = 1", passed), "module-move-in-doubt")
        self.assertIn("1 to destroy", self.pravoc(None, "plan", "-dialect=terraform"))

    def test_state_commands_and_imports(self):
        self.here.write("depot/y/item/found", "")
        self.apply(zones("x", "y") + plain("p", "p") + in_each("a", "x") + item("p", "count = 1", "provider = depot.p"))
        self.assertIn("different `provider` blocks",
                      self.pravoc(None, "state", "mv", 'depot_item.a["x"]', "depot_item.p[1]", code=1))
        self.pravoc(None, "state", "mv", 'depot_item.a["x"]', "depot_item.b")
        self.pravoc(None, "taint", "depot_item.b")
        self.assertEqual(self.here.providers()["managed.b", None, False], (None, '.zone["x"]'))
        wanted = block("import", "to = depot_item.found", 'id = "found"', 'provider = depot.zone[lower("Y")]')
        self.pravoc(zones("x", "y") + plain("p", "p") + wanted, "plan", "-generate-config-out=found.tf", "-out=saved")
        self.pravoc(None, "apply", "saved")
        self.assertEqual(self.here.providers(), {("managed.found", None, False): (None, '.zone["y"]')})
        self.assertEqual(self.here.files(), ["y/found"])

    def test_a_killed_run_is_recovered_with_its_instances(self):
        hang = block('provisioner "local-exec"', 'command = "touch started; exec sleep 60"')
        last = block('resource "terraform_data" "t"', "depends_on = [depot_item.a]", hang)
        self.pravoc(zones("x") + in_each("a", "x") + last, "validate")
        process = subprocess.Popen([PRAVOC, "apply", "-auto-approve"], cwd=self.here.path, env=self.here.environment,
                                   stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True)
        while process.poll() is None and not (self.here.path / "started").exists():
            time.sleep(0.01)
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()
        self.assertEqual(self.here.files(), ["x/a"])
        self.apply(zones("x"))
        self.assertEqual(self.here.files(), [])

    def test_preflight_checks_ask_each_instance(self):
        self.here.write("pravoc.hcl", RULES)
        self.here.write("depot/y/item/a", "")
        twin = item("b", 'provider = depot.zone["z"]', name='"a"')
        self.pravoc(zones("x", "y", "z") + in_each("a", "x", "y", "z") + twin, "validate")
        lines = map(json.loads, self.here.run("plan", "-json", code=1).stdout.splitlines())
        found = [(line["diagnostic"]["code"], line["diagnostic"]["address"]) for line in lines if "diagnostic" in line]
        self.assertEqual(sorted(found),
                         [("already-exists", 'depot_item.a["y"]'), ("duplicate-identity", "depot_item.b")])


if __name__ == "__main__":
    unittest.main()
