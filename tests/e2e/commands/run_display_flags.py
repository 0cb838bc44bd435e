#!/usr/bin/env python3
"""OpenTofu's flags that choose what a run covers and shows."""
import json
import re
import unittest

from harness import ProjectCase

SECRETS = """
variable "secret" {
  default   = "s3cret-one"
  sensitive = true
}
variable "token" { ephemeral = true }
resource "terraform_data" "a" {
  input = { nested = [var.secret] }
  provisioner "local-exec" { command = "echo ${var.token}" }
}
resource "random_password" "p" { length = 12 }
output "secret" {
  value     = var.secret
  sensitive = true
}
"""
TOKEN = {"TF_VAR_token": "t0ken-value"}
FAILING = 'resource "terraform_data" "%s" {\n  count = 2\n  input = [var.none, var.none][count.index].x\n}\n'
CHECK = 'check "%s" {\n  assert {\n    condition = path.module == ""\n    error_message = "Odd."\n  }\n}\n'
THREE = 'resource "terraform_data" "a" { for_each = toset(["x#1", "y"]) }\nresource "terraform_data" "b" {}\n'


class ShowSensitive(ProjectCase):
    def test_reveals_sensitive_values_only(self):
        self.write(SECRETS)
        for command in (["plan", "-out=saved"], ["show", "saved"], ["apply", "-auto-approve"], ["show"], ["output"],
                        ["state", "show", "terraform_data.a"], ["plan", "-var=secret=two"], ["plan", "-destroy"]):
            shown = self.pravoc(*command, "-show-sensitive", **TOKEN)
            self.assertIn('"s3cret-one"', shown.stdout, command)
            self.assertNotRegex(shown.stdout, r"\(sensitive value\)|<sensitive>")
            self.assertNotIn(TOKEN["TF_VAR_token"], shown.stdout + shown.stderr)
            self.assertNotIn("s3cret-one", self.out(*command, **TOKEN), command)
        self.assertRegex(self.out("state", "show", "-show-sensitive", "random_password.p"), r'result += ".{12,}"')

    def test_changes_no_file_and_no_review(self):
        self.write(SECRETS)
        self.out("plan", "-show-sensitive", "-out=saved", **TOKEN)
        self.assertNotIn("s3cret-one", self.out("show", "saved") + self.out("apply", "saved", **TOKEN))
        self.assertNotIn("s3cret-one", self.out("plan", "-json", "-show-sensitive", "-destroy", **TOKEN))
        self.fails_with("never hold secrets", "show", "-html", "-show-sensitive", "saved")


class Shorter(ProjectCase):
    def test_concise(self):
        self.write('resource "terraform_data" "a" {\n  provisioner "local-exec" { command = "echo hi" }\n}\n')
        for command, summary in ((["apply", "-auto-approve"], "1 added"), (["plan"], "No changes."),
                                 (["refresh"], "No changes."), (["destroy", "-auto-approve"], "1 destroyed")):
            text = self.out(*command, "-concise")
            self.assertIn(summary, text)
            self.assertNotRegex(text, r"(?m)^terraform_data\.a")
        self.assertIn("terraform_data.a: Creating...", self.out("apply", "-auto-approve", "-concise=false"))

    def test_consolidate_errors(self):
        self.write('variable "none" { default = null }\n' + FAILING % "a" + FAILING % "b")
        for flags, count in (([], 2), (["-consolidate-errors=false"], 4), (["-consolidate-warnings"], 2),
                             (["-consolidate-errors=false", "-consolidate-errors"], 1)):
            errors = self.pravoc("plan", *flags, code=1).stderr
            self.assertEqual(len(re.findall(r"(?m)^error: ", errors)), count, errors)
        self.assertIn("and 3 more similar errors elsewhere", errors)

    def test_consolidate_warnings(self):
        self.write('variable "a" {}\nvariable "b" {}\n')
        self.assertEqual(self.pravoc("validate").stderr.count("[unused-variable]"), 2)
        warnings = self.pravoc("validate", "-consolidate-warnings", "-compact-warnings=false").stderr
        self.assertEqual(warnings.count("[unused-variable]"), 1)
        self.assertIn("and 1 more similar warning elsewhere", warnings)
        self.assertEqual(len(self.pravoc("validate", "-compact-warnings").stderr.splitlines()), 2)
        self.assertEqual(len(json.loads(self.out("validate", "-json", "-consolidate-warnings"))["diagnostics"]), 2)
        self.write(CHECK % "a" + CHECK % "b")
        self.assertEqual(self.pravoc("plan", "-consolidate-warnings").stderr.count("[check-failed]"), 1)

    def test_every_command_takes_them_from_the_environment(self):
        self.write(THREE)
        for command in (["init"], ["apply", "-auto-approve"], ["output"], ["state", "list"], ["version"], ["show"]):
            self.out(*command, TF_CLI_ARGS="-compact-warnings -consolidate-warnings=false -concise -no-color")


class TargetFiles(ProjectCase):
    def setUp(self):
        super().setUp()
        self.write(THREE)

    def planned(self, *flags):
        return re.findall(r"# terraform_data\.(\S+) will be", self.out("plan", *flags))

    def test_addresses_comments_and_line_endings(self):
        self.write("list", '\ufeff# one\r\n\r\n  terraform_data.a["x#1"] # two\r\n  # three')
        self.write("other", "# four\rterraform_data.b // five\r")
        self.assertEqual(self.planned("-target-file=list"), ['a["x#1"]'])
        self.assertEqual(self.planned("-exclude-file", "list"), ['a["y"]', "b"])
        self.assertEqual(self.planned("-target-file=list", "-target-file=other"), ['a["x#1"]', "b"])
        self.assertEqual(self.planned("-exclude-file=list", "-exclude=terraform_data.b"), ['a["y"]'])

    def test_saved_plan_must_agree(self):
        self.write("list", "terraform_data.b\n")
        self.write("other", "terraform_data.a\n")
        self.out("plan", "-target-file=list", "-out=saved")
        self.fails_with("was not planned with", "apply", "-target-file=other", "saved")
        self.assertIn("1 added", self.out("apply", "-target-file=list", "saved"))

    def test_bad_files(self):
        self.write("list", 'terraform_data.b\npassword = "hunter2"\n')
        self.assertNotIn("hunter2", self.fails_with("list:2: expected the address", "plan", "-target-file=list"))
        self.fails_with("`none` does not exist", "plan", "-exclude-file=none")
        self.fails_with("cannot read", "plan", "-target-file=.")
        self.fails_with("cannot be used with", "plan", "-target-file=list", "-exclude=terraform_data.b")

    def test_an_empty_argument_changes_nothing(self):
        self.write("list", "# nothing\n")
        self.fails_with("lists no address", "apply", "-auto-approve", "-target-file=list")
        self.fails_with("unexpected argument", "apply", "-auto-approve", "")
        self.assertEqual(self.state_text(), "")
        self.apply()
        self.fails_with("lists no address", "destroy", "-auto-approve", "-target-file=list")
        self.fails_with("lists no address", "plan", "-destroy", "-target-file=list")
        self.assertEqual(len(self.out("state", "list").splitlines()), 3)


class StateAliases(ProjectCase):
    def test_aliases(self):
        self.write(THREE)
        self.out("apply", "-auto-approve")
        self.out("state", "move", "terraform_data.b", "terraform_data.c")
        self.out("state", "remove", "terraform_data.c", TF_CLI_ARGS_state_rm="-dry-run")
        self.out("state", "remove", "terraform_data.a")
        self.assertEqual(self.out("state", "ls"), "terraform_data.c\n")


if __name__ == "__main__":
    unittest.main()
