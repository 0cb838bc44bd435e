#!/usr/bin/env python3
"""What runs record: moved keys, dependencies, numbers, outputs and check results."""
import json
import random
import unittest

from harness import PRAVOC, ProjectCase

LOGGED = """
resource "terraform_data" "%s" {
  %s
  provisioner "local-exec" {
    when    = destroy
    command = "sleep %s; echo %s >>order"
  }
}
"""
ONE_FAILS = """
variable "v" {}
resource "terraform_data" "a" {
  count            = 2
  triggers_replace = var.v
  provisioner "local-exec" { command = "test ${count.index}${var.v} != 12" }
}
resource "terraform_data" "checked" {
  triggers_replace = terraform_data.a[*].id
  lifecycle {
    postcondition {
      condition     = self.id != ""
      error_message = "no id"
    }
  }
}
output "first" { value = terraform_data.a[0].id }
output "guarded" {
  value = 1
  precondition {
    condition     = terraform_data.checked.id != ""
    error_message = "no id"
  }
}
"""


def keyed(keys):
    return f'resource "terraform_data" "a" {{ for_each = toset({json.dumps(keys)}) }}\n'


class Keys(ProjectCase):
    def ids(self):
        return {i["index_key"]: i["attributes"]["id"] for i in self.instances("a")}

    def test_a_renamed_key_leaves_its_neighbours_alone(self):
        rng = random.Random(1)
        self.write(keyed([f"{letter}0" for letter in "bdfhkmp"]))
        self.apply()
        for turn in range(1, 21):
            ids = self.ids()
            old, new = rng.choice(sorted(ids)), f"{rng.choice('acegjnz')}{turn}"
            ids[new] = ids.pop(old)
            source, target = (f'terraform_data.a["{key}"]' for key in (old, new))
            if turn % 2:
                self.write(keyed(list(ids)) + f"moved {{\n from = {source}\n to = {target}\n}}\n")
            else:
                self.write(keyed(list(ids)))
                self.pravoc("state", "mv", source, target)
            self.apply()
            self.assertEqual(self.ids(), ids)


class Types(ProjectCase):
    def test_a_null_resource_moves_to_terraform_data(self):
        for triggers in ("null", "{}", '{ a = "x", b = "y" }'):
            with self.subTest(triggers):
                self.fresh_directory()
                self.write(f'resource "null_resource" "a" {{ triggers = {triggers} }}')
                self.apply()
                self.write(f'resource "terraform_data" "a" {{ triggers_replace = {triggers} }}\n'
                           "moved {\n from = null_resource.a\n to = terraform_data.a\n}\n")
                self.assertIn("0 added, 0 changed, 0 destroyed", self.apply().stdout)


class Dependencies(ProjectCase):
    def configure(self, network, server):
        self.write(LOGGED % ("network", network, 0, "network") + LOGGED % ("server", server, 0.3, "server"))

    def test_destroy_follows_a_new_or_reversed_depends_on(self):
        for before in ("", "depends_on = [terraform_data.server]"):
            with self.subTest(before):
                self.fresh_directory()
                self.configure(before, "")
                self.apply()
                self.configure("", "depends_on = [terraform_data.network]")
                self.pravoc("destroy", "-auto-approve")
                self.assertEqual(self.read("order").split(), ["server", "network"])

    def test_refresh_merges_them(self):
        self.configure("", "")
        self.apply()
        self.configure("", "depends_on = [terraform_data.network]")
        self.pravoc("refresh")
        self.assertEqual(self.instances("server")[0]["dependencies"], ["terraform_data.network"])


class Values(ProjectCase):
    def test_numbers_survive_the_state(self):
        for number in ("0 * -1", "pow(2, 64)", "pow(10, 30)", "[-pow(2, 70), 1 / 3]"):
            with self.subTest(number):
                self.write(f'resource "terraform_data" "a" {{ input = {number} }}\noutput "o" {{ value = {number} }}')
                self.apply()
                self.assertNotRegex(self.state_text().partition('"resources"')[0], r"-0\b(?!\w|-)")
                self.pravoc("plan", "-detailed-exitcode")

    def test_each_instance_draws_its_own_random_values(self):
        drawn = '["x${uuid()}", [for i in [1] : uuid()][0], bcrypt("a", 4), templatefile("t", {}), true ? uuid() : ""]'
        self.write({"t": "${uuid()}", "m/main.tf": 'variable "v" {}\noutput "v" { value = var.v }', "main.tf": f"""
            locals {{ once = uuid() }}
            resource "terraform_data" "a" {{
              count            = 2
              input            = {drawn}
              triggers_replace = local.once
            }}
            module "m" {{
              source   = "./m"
              for_each = toset(["a", "b"])
              v        = {drawn}
            }}
            output "all" {{ value = flatten([terraform_data.a[*].output, values(module.m)[*].v]) }}
            """})
        self.apply()
        self.assertEqual(len(set(self.state()["outputs"]["all"]["value"])), 20)
        self.assertEqual(len({i["attributes"]["triggers_replace"]["value"] for i in self.instances("a")}), 1)

    def test_after_a_failed_apply(self):
        self.write(ONE_FAILS)
        self.apply("-var=v=1")
        self.apply("-var=v=2", code=1)
        self.assertEqual(self.state()["outputs"]["first"]["value"], self.instances("a")[0]["attributes"]["id"])
        self.assertEqual([check["status"] for check in self.state()["check_results"]], ["unknown", "unknown"])


class Options(ProjectCase):
    def test_a_saved_plan_takes_its_own_options_only(self):
        self.write(keyed(["x", "y"]))
        for option in ("-target", "-exclude", "-replace"):
            self.pravoc("plan", "-out=p", f'{option}=terraform_data.a["x"]')
            self.assertIn("was not planned with",
                          self.pravoc("apply", f'{option}=terraform_data.a["y"]', "p", code=1).stderr)
            self.pravoc("apply", f'{option}=terraform_data.a["x"]', "p")

    def test_generating_configuration_keeps_ephemeral_variables(self):
        self.write("""
            variable "token" {
              ephemeral = true
              validation {
                condition     = var.token == "hunter2"
                error_message = "wrong token"
              }
            }
            import {
              to = terraform_data.found
              id = "x"
            }
            """)
        self.assertIn("1 to import", self.out("plan", "-generate-config-out=new.tf", TF_VAR_token="hunter2"))

    def test_refresh_records_a_deletion_despite_refresh_false(self):
        self.write('resource "local_file" "a" {\n  filename = "a.txt"\n  content  = "a"\n}\n')
        self.apply()
        self.remove("a.txt")
        self.pravoc("refresh", "-refresh=false")
        self.assertEqual(self.instances("a"), [])

    def test_a_kill_keeps_an_object_that_waits_to_be_forgotten(self):
        # `last` is destroyed first, so the journal has a record when the run is killed.
        user = """
            resource "terraform_data" "user" {
              count = %s
              provisioner "local-exec" {
                when    = destroy
                command = "if test -f pid; then kill -9 $(cat pid); fi"
              }
            }
            """
        original = user % "length([terraform_data.kept.id])" + """
            resource "terraform_data" "kept" {}
            resource "terraform_data" "last" { input = terraform_data.user[0].id }
            """
        self.write(original)
        self.apply()
        kept = self.instances("kept")
        self.write(user % 0 + """
            removed {
              from = terraform_data.kept
              lifecycle { destroy = false }
            }
            """)
        self.project.run("-c", 'echo $$ >pid; exec "$0" apply -auto-approve', PRAVOC, program="sh", code=-9)
        self.remove("pid")
        self.assertEqual(self.instances("kept"), kept)
        self.write(original)
        self.assertIn("1 added, 0 changed, 0 destroyed", self.apply().stdout)
        self.assertEqual(self.instances("kept"), kept)


if __name__ == "__main__":
    unittest.main()
