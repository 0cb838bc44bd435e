#!/usr/bin/env python3
# ctest-labels: terraform
"""A saved plan needs the archive that it has built only if the archive's path flows into one of its changes."""
import re
import unittest

from harness import block
from roots import Roots, data, runs

ARCHIVE = block('data "archive_file" "code"', 'type = "zip"', 'source_content = "hello"',
                'source_content_filename = "handler"', 'output_path = "build/app.zip"')
PATH, DIGEST = "data.archive_file.code.output_path", "data.archive_file.code.output_md5"
MODULE = 'variable "in" {}\noutput "out" { value = var.in }\n'


class BuiltFiles(Roots):
    providers = ("archive",)

    def verdicts(self, text):
        """What the apply says if the archive has other contents, and if it is missing."""
        self.fresh_directory()
        self.write({"main.tf": ARCHIVE + text, "pass/main.tf": MODULE})
        self.pravoc("init")
        self.pravoc("plan", "-out=saved")
        self.write("build/app.zip", "an older one")
        found = [self.verdict()]
        self.remove("build/app.zip")
        return found + [self.verdict()]

    def verdict(self):
        done = self.pravoc("apply", "saved", code=None)
        self.assertEqual(done.returncode == 0, bool(self.state()["resources"]), done)
        (self.path / "terraform.tfstate").unlink(missing_ok=True)
        if "[file-changed-after-plan]" not in done.stderr:
            self.assertEqual(done.returncode, 0, done)
            return "silent"
        return "refused" if done.returncode else "warned"

    def test_a_path_that_flows_into_a_change(self):
        for declarations, value in [
                ("", PATH), ("", f"abspath({PATH})"), ("", f"{{ code = [{PATH}] }}"),
                (f"locals {{ file = true ? {PATH} : null }}\n", "local.file"),
                (block('module "m"', 'source = "./pass"', "in = data.archive_file.code"), "module.m.out.output_path")]:
            self.assertEqual(self.verdicts(declarations + data("a", f"input = {value}")), ["refused"] * 2, value)

    def test_a_key_that_resembles_the_path(self):
        for key in ('"releases/app.zip"', '"app.zip"', f"basename({PATH})"):
            function = data("a", f"input = {{ key = {key}, hash = {DIGEST} }}")
            self.assertEqual(self.verdicts(function), ["silent"] * 2, key)

    def test_an_archive_that_is_uploaded_already(self):
        upload = data("object", f'input = {{ key = "releases/app.zip", source = {PATH} }}')
        self.write(ARCHIVE + upload)
        self.pravoc("init")
        self.apply()
        self.write("function.tf", data("function", "input = terraform_data.object.input.key"))
        self.pravoc("plan", "-out=saved")
        self.remove("build/app.zip")
        self.assertNotIn("warning", self.says("apply saved", "1 added"))

    def test_a_literal_that_equals_the_path(self):
        self.assertEqual(self.verdicts(data("a", f'input = ["./build/app.zip", {DIGEST}]')), ["refused", "warned"])

    def test_a_replacement_destroys_nothing_that_it_cannot_create(self):
        self.write(ARCHIVE + data("a", 'input = "build/app.zip"'))
        self.pravoc("init")
        self.apply()
        self.pravoc("plan", "-out=saved", "-replace=terraform_data.a")
        self.remove("build/app.zip")
        self.refused("file-changed-after-plan", "apply", "saved")

    def test_the_warning_precedes_the_changes(self):
        self.write(ARCHIVE + data("a", runs(f"echo ${{{PATH}}}")))
        self.pravoc("init")
        self.pravoc("plan", "-out=saved")
        self.remove("build/app.zip")
        self.assertRegex(self.out("apply", "-json", "saved"), "(?s)file-changed-after-plan.*apply_start")

    def test_a_command(self):
        self.assertEqual(self.verdicts(data("a", f'input = "unzip ${{{PATH}}}"')), ["warned"] * 2)
        self.assertEqual(self.verdicts(data("a", f"triggers_replace = {DIGEST}", runs("true"))), ["warned", "silent"])
        self.assertEqual(self.verdicts(data("a", runs(f"echo ${{{PATH}}}"))), ["warned"] * 2)

    def test_a_change_set_whose_provisioner_uses_the_archive(self):
        archive = block('data "archive_file" "code"', 'type = "zip"', 'source_file = "../handler"',
                        'output_path = "build/app.zip"')
        for later, status in ("approved", "applied"), ("edited", "refused"):
            self.fresh_directory()
            self.write({"handler": "approved", "app/main.tf": archive + data("a", runs(f"test -f ${{{PATH}}}"))})
            self.pravoc("init", "./...")
            self.approve()
            self.write("handler", later)
            self.assertEqual(self.deploy(code=int(status == "refused")), {"app": status})

    def test_an_update_that_keeps_the_path(self):
        self.write(ARCHIVE + data("a", f"triggers_replace = {PATH}", "input = 1"))
        self.pravoc("init")
        self.apply()
        for size, is_missing in (2, False), (3, True):
            self.write(ARCHIVE + data("a", f"triggers_replace = {PATH}", f"input = {size}"))
            self.pravoc("plan", "-out=saved")
            self.remove("build/app.zip") if is_missing else self.write("build/app.zip", "an older one")
            self.assertEqual("may use it" in self.says("apply saved", "1 changed"), not is_missing)


class Packages(Roots):
    """As in the Lambda module, one program gives a time stamp that the review shows and a plan that it hides."""
    providers = ("external",)

    def test_a_shown_part_beside_a_secret(self):
        fresh = "$(date +%s%N)"
        for stamp, secret, status in ((fresh, "Kw82nVx5", "applied"), ("$(cat ../version)", "Kw82nVx5", "refused"),
                                      (fresh, "Kw82" + fresh, "refused")):
            self.fresh_directory()
            self.write({"version": "v1.4.0", "app/prepare": f'printf \'{{"stamp":"%s","plan":"%s"}}\' {stamp} {secret}',
                        "app/main.tf": block('data "external" "p"', 'program = ["sh", "prepare"]') + data(
                            "a", "input = data.external.p.result.stamp",
                            "triggers_replace = sensitive(data.external.p.result.plan)")})
            self.pravoc("init", "./...")
            self.approve()
            self.write("version", "v1.5.0")
            self.assertEqual(self.deploy(code=None), {"app": status}, self.errors)
            if status == "applied":
                applied = self.json("state", "show", "-json", "app", "terraform_data.a")
                self.assertIn(re.search(r"\d{19}", str(applied))[0], self.out("show", "changes"))

    def test_the_approved_value_beside_a_time_stamp_is_applied(self):
        for value in "jsonencode(%s)", "sensitive(jsonencode(%s))":
            for later in "Kw82nVx5", "Zp47mTq9":
                self.fresh_directory()
                self.write({"token": "Kw82nVx5", "app/old.tf": data("old"),
                            "app/prepare": """printf '{"t":"%s","v":"%s"}' $(date +%s%N) $(cat ../token)"""})
                self.apply("./...")
                command = "echo '${%s}' > used" % (value % "data.external.p.result")
                self.write("app/main.tf", block('data "external" "p"', 'program = ["sh", "prepare"]') +
                           data("a", runs(command)))
                self.pravoc("init", "./...")
                self.approve()
                self.write("token", later)
                if "sensitive" in value and later != "Kw82nVx5":  # a secret is compared, since it is not stored
                    self.assertEqual(self.deploy(code=1), {"app": "refused"})
                    continue
                self.assertEqual(self.deploy(code=None), {"app": "applied"}, self.errors)
                self.assertIn("Kw82nVx5", self.read("app/used"))


if __name__ == "__main__":
    unittest.main()
