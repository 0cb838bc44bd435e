#!/usr/bin/env python3
# ctest-labels: core terraform
"""A root stores only those sensitive outputs of another state that it reads, hides them, and `audit` finds them."""
import unittest

from harness import ProjectCase, block, needs

READ, UNREAD = "mormat-glacier-read", "mormat-harbour-unread"
UP = "data.terraform_remote_state.up.outputs"
SERVICE = block('resource "terraform_data" "a"', 'input = "pg://app:${%s}@db.internal"')


def reader(*more):
    return block('data "terraform_remote_state" "up"', 'backend = "local"',
                 'config = { path = "../up/terraform.tfstate" }', *more)


class OtherOutputs(ProjectCase):
    def setUp(self):
        super().setUp()
        self.write("up/main.tf", 'output "host" { value = "db" }\n' + "".join(
            block(f'output "{name}"', f'value = "{value}"', "sensitive = true")
            for name, value in (("login", READ), ("other", UNREAD))))
        self.apply(cwd="up")

    def hides(self, command, *parts, **options):
        self.assertNotIn("mormat", self.says(command, *parts, cwd="app", **options))

    def test_only_what_is_read_is_stored(self):
        module = block('module "m"', 'source = "../m"', f"all = {UP}")
        self.write("m/main.tf", 'variable "all" {}\n' + SERVICE % "var.all.login")
        for text, has_all in ((reader() + SERVICE % f"{UP}.login", False), (reader() + module, False),
                              *((reader("count = 1") + SERVICE % value.replace("UP", UP.rpartition(".")[0]), False)
                                for value in ('UP[0].outputs["login"]', "one(UP[*].outputs.login)",
                                              "one(UP).outputs.login", "[for up in UP : up.outputs.login][0]")),
                              (reader("depends_on = [terraform_data.b]") + SERVICE % f"{UP}.login" +
                               block('resource "terraform_data" "b"'), False),
                              (reader() + SERVICE % f"merge({UP}, {{}}).login", True)):
            with self.subTest(text):
                self.write("app/main.tf", text)
                self.says("init", cwd="app")
                self.hides("plan -out=saved")
                self.hides("apply saved")
                self.assertIn(f"app:{READ}@", self.read("app/terraform.tfstate"))
                self.assertEqual(UNREAD in self.read("app/saved") + self.read("app/terraform.tfstate"), has_all)
                self.hides("plan -detailed-exitcode")
                self.hides("destroy -auto-approve", "@db.internal")

    def test_an_output_that_is_read_later(self):
        self.write("app/main.tf", reader() + SERVICE % f"{UP}.host")
        self.hides("apply -auto-approve")
        self.hides("audit -strict", "No secrets were found")
        self.write("app/main.tf", reader() + SERVICE % f"{UP}.other")
        self.hides("apply -auto-approve -incremental", "1 changed")
        self.assertIn(f"app:{UNREAD}@", self.read("app/terraform.tfstate"))

    def expect_hidden_and_found(self):
        for command in ("show", "state show terraform_data.a", "state show data.terraform_remote_state.up",
                        "plan -replace=terraform_data.a", "plan -destroy"):
            self.hides(command, "(withheld 1)")
        self.says("show -show-sensitive", READ, cwd="app")
        self.hides("audit -strict", ".outputs.login: a sensitive output", "terraform_data.a", code=1)

    def test_views_of_a_state(self):
        self.write("app/main.tf", reader() + SERVICE % f"{UP}.login")
        self.apply(cwd="app")
        self.expect_hidden_and_found()
        self.remove("up/terraform.tfstate")
        self.hides("show")
        self.hides("audit -strict terraform.tfstate", ".outputs.login", code=1)

    @needs("terraform-1.15")
    def test_a_state_that_terraform_wrote(self):
        self.write("app/main.tf", reader() + SERVICE % f"{UP}.login")
        self.terraform("apply", "-auto-approve", cwd="app")
        self.expect_hidden_and_found()
        self.hides("audit terraform.tfstate", "misses any secret")
        self.hides("apply -auto-approve", "No changes")
        self.assertNotIn(UNREAD, self.read("app/terraform.tfstate"))
        self.assertEqual((self.path / "app/terraform.tfstate.backup").stat().st_mode & 0o777, 0o600)
        self.terraform("plan", "-detailed-exitcode", cwd="app")

    def test_the_backup_still_holds_a_secret(self):
        for value in f"{UP}.login", f"{UP}.host":
            self.write("app/main.tf", reader() + SERVICE % value)
            self.apply(cwd="app")
        self.hides("audit -strict", "terraform.tfstate.backup still holds", code=1)
        self.hides("audit terraform.tfstate.backup", "terraform_data.a")
        self.assertTrue(all(one["backup"] for one in self.json("audit", "-json", cwd="app")["secrets"]))
        self.remove("app/terraform.tfstate.backup")
        self.hides("audit -strict")


if __name__ == "__main__":
    unittest.main()
