#!/usr/bin/env python3
"""`state log` says who changed what, and `why` names the line that was edited since."""
import json
import subprocess
import unittest

from harness import ProjectCase

MAIN = """variable "stage" { default = "dev" }
variable "size" {}
variable "password" { sensitive = true }
locals {
  prefix = "shop"
}
resource "terraform_data" "a" {
  triggers_replace = "${local.prefix}-${terraform.workspace}-${var.stage}-${var.size}"
  input            = var.password
}
resource "terraform_data" "b" {
  input = "shop"
}
"""
SPECIFICATION = """package estate

import rnd "pravo.dev/providers/hashicorp/random"

$random: rnd.#Provider
a: $random.#Resource.random_id & {byte_length: 4}
b: $random.#Resource.random_id & {byte_length: 2}
"""


class Log(ProjectCase):
    def git(self, *arguments):
        return subprocess.run(["git", "-c", "user.name=a", "-c", "user.email=a@example.com", *arguments], check=True,
                              cwd=self.project.path, capture_output=True, text=True).stdout.strip()

    def deploy(self, files=None):
        self.environment |= {"TF_VAR_password": "hunter2-hunter2", "CI_JOB_URL": "https://ci.example.com/jobs/1",
                             "GITHUB_RUN_ID": "", "PRAVO_OWN_PROVIDERS": "random"}
        self.write(files or {"main.tf": MAIN, "terraform.tfvars": "# sizes\nsize = 1\n"})
        self.git("init")
        self.git("add", ".")
        self.git("commit", "-m", "first")
        self.apply()
        return self.git("rev-parse", "HEAD")

    def changes(self, *address):
        return [entry.get("changes") for entry in self.json("state", "log", "-json", *address)]

    def test_each_run_with_its_addresses_and_no_value(self):
        commit = self.deploy()
        self.apply()
        self.apply("-replace=terraform_data.a")
        self.pravoc("state", "mv", "terraform_data.b", "terraform_data.c")
        self.says("state log", f"commit {commit}", "https://ci.example.com/jobs/1", "replace terraform_data.a")
        self.assertEqual(self.changes(), [{"terraform_data.b": "remove", "terraform_data.c": "add"},
                                          {"terraform_data.a": "replace"},
                                          {"terraform_data.a": "create", "terraform_data.b": "create"}])
        self.assertEqual(self.changes("terraform_data.a"), [{"terraform_data.a": "replace"},
                                                            {"terraform_data.a": "create"}])
        self.assertNotIn("hunter2", json.loads(self.state_text())["pravo_log"])
        self.says("state log module.other", "no change at this address")
        self.refused("not-an-address", "state", "log", "a[")

    def test_untracked_files_and_a_push_leave_a_trace(self):
        self.deploy()
        self.write("earlier", self.out("state", "pull"))
        self.write("new.tf", 'resource "terraform_data" "new" {}')
        self.environment |= {"GITHUB_ACTOR": "ana", "CI_JOB_URL": "https://a:b/hush@ci.example.com/2?token=hush"}
        self.apply()
        self.pravoc("state", "push", "-force", "earlier")
        self.assertNotIn("hush", self.says("state log", "state-push", "for ana", "with uncommitted edits"))
        self.assertEqual(self.changes("terraform_data.new"), [{"terraform_data.new": "remove"},
                                                              {"terraform_data.new": "create"}])

    def test_the_log_is_bounded_and_says_what_it_omits(self):
        self.write('variable "v" {}\nresource "terraform_data" "a" {\n  count = 2000\n  input = var.v\n}\n')
        for value in range(7):
            self.apply(f"-var=v={value}")
        self.assertLess(len(json.loads(self.state_text())["pravo_log"]), 70000)
        log = self.json("state", "log", "-json")
        self.assertEqual([len(entry.get("changes", [])) + entry["omitted"] for entry in log], [2000] * 7)
        self.says("state log terraform_data.a[999]", "2000 without a recorded address")

    def test_why_names_the_edited_line(self):
        commit = self.deploy()
        for file, old, new, line in (("main.tf", 'prefix = "shop"', 'prefix = "store"', 5), ("main.tf", "dev", "qa", 1),
                                     ("main.tf", "}-${var.size}", "}.${var.size}", 8),
                                     ("terraform.tfvars", "1", "2", 2)):
            with self.subTest(new):
                self.git("checkout", ".")
                self.write("main.tf", MAIN.replace('input = "shop"', 'input = "unrelated"'))
                self.write(file, self.read(file).replace(old, new))
                (trace,) = self.json("why", "-json", "terraform_data.a")["objects"][0]["traces"]
                edits = [step["range"] for step in trace if commit[:8] in step["message"]]
                self.assertEqual([(one["filename"], one["start"]["line"]) for one in edits], [(file, line)], trace)
                self.assertNotIn("candidates", self.says("plan", f"at {file}:{line}"))

    def test_why_claims_no_edit_without_evidence(self):
        self.deploy()
        self.write("main.tf", MAIN.replace('input = "shop"', 'input = "unrelated"'))
        self.says("why terraform_data.a -var=stage=qa", "candidates")
        self.write("main.tf", MAIN.replace('prefix = "shop"', 'prefix   = "shop" # a note'))
        self.says("why terraform_data.a -var=stage=qa", "candidates")
        self.write("main.tf", MAIN.replace('prefix = "shop"', 'prefix = "store"'))
        self.apply()
        self.says("state log", "with uncommitted edits")
        self.says("why terraform_data.a -var=stage=qa", "candidates")

    def test_why_tells_comments_from_text(self):
        main = MAIN.replace('"shop"\n}\nresource', '<<EOT\n# one\n# two\nEOT\n}\nresource')
        main = main.replace('default = "dev" }', '/* a\n b */ default = "dev" }')
        self.deploy({"main.tf": main, "terraform.tfvars": "size = 1\n"})
        for old, new in ("# two", "# three"), ("# two\n", ""):
            self.write("main.tf", main.replace(old, new))
            self.assertNotIn("candidates", self.says("why terraform_data.a", "main.tf:"))
        for old, new in (" b */", " c */"), ('"dev" }', '"dev" /* or qa */ }'):
            self.write("main.tf", main.replace(old, new))
            self.says("why terraform_data.a -var=stage=qa", "candidates")

    def test_a_forced_push_makes_a_saved_plan_stale(self):
        self.deploy()
        self.write("old", self.pravoc("state", "pull").stdout)
        self.apply("-var=stage=qa")
        self.pravoc("plan", "-out=saved")
        self.pravoc("state", "push", "-force", "old")
        self.refused("plan-stale", "apply", "saved")

    def test_why_takes_a_saved_plan(self):
        commit = self.deploy()
        self.write("main.tf", MAIN.replace('input = "shop"', 'input = "store"'))
        self.pravoc("plan", "-var=stage=qa", "-out=saved")
        self.says("why -plan=saved terraform_data.a", "must be replaced", "`var.stage`")
        self.says("why -plan=saved terraform_data.b", commit[:8], "main.tf:12")
        self.pravoc("apply", "saved")
        self.refused("plan-stale", "why", "-plan=saved", "terraform_data.a")

    def test_a_specification(self):
        commit = self.deploy({"main.cue": SPECIFICATION})
        self.write("main.cue", SPECIFICATION.replace("_length: 4", "_length: 5"))
        self.says("why a", commit[:8], "main.cue:6")
        self.apply("-allow-destroy=a")
        self.assertEqual(self.changes("a"), [{"a": "replace"}, {"a": "create"}])
        self.says("state log b", f"commit {commit}")


if __name__ == "__main__":
    unittest.main()
