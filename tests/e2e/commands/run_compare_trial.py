#!/usr/bin/env python3
# ctest-labels: terraform
"""What `pravoc compare` tells a team that tries pravoc: what it compared, who failed, and what a switch needs."""
import json
import os
import re
import unittest

from run_compare import SECRET, TERRAFORM, CompareCase, data

import fixture_http
from harness import peers

# As the wrappers of the peers' set-up actions do. Early versions also print the command.
WRAPPER = """#!/bin/sh
[ -z "$EARLY" ] || echo "[command]$0-bin $*"
text=$("$0-bin" "$@") || exit
printf '%s\\n' "$text"
printf '::set-output name=stdout::%s\\n' "$text" >>"${GITHUB_OUTPUT:-/dev/stdout}"
"""


class Trial(CompareCase):
    def says(self, *parts, peer=TERRAFORM, **options):
        return self.project.says(f"compare -with={peer}", *parts, **options)

    def test_a_wrapper_does_not_store_the_plan(self):
        self.project.write(data("a", "count = 2", f'input = sensitive("{SECRET}")'))
        stored = self.home / "step-output"
        for name in ("terraform", "tofu"):
            (self.home / name).write_text(WRAPPER)
            (self.home / name).chmod(0o755)
            (self.home / f"{name}-bin").symlink_to(peers.program(name))
            for variables in ({"GITHUB_OUTPUT": ""}, {"GITHUB_OUTPUT": str(stored)}, {"EARLY": "1"}):
                self.says(": equal", peer=name, PATH=f"{self.home}:{os.defpath}", **variables)
        self.assertFalse(stored.exists())

    def test_only_pravoc_fails(self):
        self.project.write(data("a") + data("b", "lifecycle { replace_triggered_by = [terraform_data.a.digest] }"))
        root = self.compare(code=1)
        self.assertIn("but Terraform's plan succeeded", root["reason"])
        self.assertEqual((root["pravoc"]["planned"], root["peer"]["planned"]), (False, True))

    def test_after_a_killed_apply(self):
        server = self.enterContext(fixture_http.Fixture())
        self.project.environment |= {f"TF_HTTP_{name.upper()}": value
                                     for name, value in server.settings("state").items() if "lock" not in name}
        self.applied({"backend.tf": 'terraform {\n  backend "http" {}\n}\n'})
        self.project.write(data("a", 'provisioner "local-exec" { command = "kill -9 $PPID" }'))
        self.project.apply(code=-9)
        self.project.write(data("a"))
        self.says("not compared", "run `pravoc apply` before", code=1)
        self.project.apply()
        self.says(": equal")

    def test_the_workspace_and_the_actions(self):
        self.project.run("workspace", "new", "live", program=TERRAFORM)
        self.applied(data("a") + data("b") + data("c"))
        self.project.run("workspace", "select", "default")
        self.says("workspace `default`: both plan 3 to create", "state is empty", "TF_WORKSPACE to compare `live`")
        self.assertNotIn("empty", self.says("workspace `live`: both plan no action", TF_WORKSPACE="live"))
        self.project.write(data("a", "input = 1") + data("b", "triggers_replace = 1"))
        root = self.compare(TF_WORKSPACE="live")
        self.assertEqual((root["workspace"], root["empty_state"], root["peer"]["actions"]),
                         ("live", False, {"update": 1, "replace": 1, "delete": 1}))

    def test_the_printed_settings_are_enough_for_a_switch(self):
        twins = {"main.tf": data("a"), "main.tofu": data("b")}
        pinned = {"main.tf": 'terraform { required_version = "~> 1.5.0" }\n' + data("a")}
        for name, files, settings in (
                ("tofu", twins, {"dialect": "opentofu"}), ("terraform", twins, {"dialect": "terraform"}),
                ("terraform-1.5", pinned, {"accept_version": "1.5.7"}), ("terraform-1.5", data("a"), {})):
            self.project, peer = self.new_project(), peers.program(name)
            self.applied(files, peer=peer)
            self.assertEqual(self.compare(peer=peer)["settings"], settings)
            self.project.write("pravoc.hcl", self.says(peer=peer).partition("pravoc.hcl:\n")[2])
            self.project.run("plan", "-detailed-exitcode")
            self.says("needs no further setting", peer=peer)

    def test_the_default_peer_does_not_settle_the_dialect(self):
        self.applied(data("a"), peer=peers.program("tofu"))
        self.project.write("removed { from = terraform_data.a }\n")
        path = os.path.dirname(TERRAFORM)
        self.assertNotIn("To switch", self.project.says("compare", "-with=terraform or -with=tofu", code=1, PATH=path))
        self.says("both plan 1 to forget", 'dialect = "opentofu"', peer="tofu", PATH=path)

    def test_a_dialect_of_the_user_stays(self):
        self.project.write({"main.tf": data("a"), "main.tofu": data("b"), "pravoc.hcl": 'dialect = "terraform"\n'})
        self.compare(peer=peers.program("tofu"), code=2)


class ChangingReads(CompareCase):
    providers = ("external", "local")

    def reading(self, answers, more=""):
        """The nth read gives the nth letter."""
        script = f"""printf x >>count; printf '{{"v": "%s"}}' $(echo {answers} | cut -c $(wc -c <count))"""
        self.project = self.new_project()
        self.applied(f'data "external" "e" {{ program = {json.dumps(["sh", "-c", script])} }}\n'
                     + data("a", "input = data.external.e.result.v") + more)

    def test_a_change_between_the_reads_is_no_difference(self):
        for answers in ("aabb", "abcd"):
            self.reading(answers)
            self.assertIn("terraform_data.a.input", self.compare()["unsteady"])
        self.reading("abcd")
        self.project.says(f"compare -with={TERRAFORM}", "equal, apart from what is left out")

    def test_a_read_that_only_the_peer_gets_is_a_difference(self):
        for answers in ("aaba", "abcb", "abac"):
            self.reading(answers)
            self.assertTrue(self.compare(code=2)["differences"])

    def test_other_differences_remain(self):
        self.reading("abcd", data("s", 'input = sensitive("x")') + data("t", "input = terraform_data.s.output"))
        said = self.project.says(f"compare -with={TERRAFORM}", "between the reads: terraform_data.a.input", code=2)
        self.assertEqual(re.findall(r"(?m)^  (?:action|value): (.*)", said), ["terraform_data.t"])

    def test_drift_is_the_action_of_a_refresh(self):
        self.applied('resource "local_file" "f" {\n  filename = "f"\n  content = ""\n}\n')
        self.project.remove("f")
        root = self.compare("-refresh-only")
        self.assertEqual((root["peer"]["actions"], root["empty_state"]), ({"refresh": 1}, False))

    def test_equal_plans_are_not_repeated(self):
        self.reading("abb")
        self.assertEqual((self.compare()["unsteady"], self.project.read("count")), ([], "xxx"))


if __name__ == "__main__":
    unittest.main()
