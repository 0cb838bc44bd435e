#!/usr/bin/env python3
"""The text of a run hides declared secrets that have lost their marks, and nothing that is only guessed."""
import unittest

from plans import data
from project_case import ProjectCase, block

SECRET = "mormat-glacier"


def reader(root):
    return block('data "terraform_remote_state" "up"', 'backend = "local"',
                 f'config = {{ path = "{root}/terraform.tfstate" }}') + (
        "locals { up = data.terraform_remote_state.up.outputs }\n")


class PlanText(ProjectCase):
    def setUp(self):
        super().setUp()
        self.write("up/main.tf", block('output "x"', f'value = "{SECRET}"', "sensitive = true") +
                   block('output "host"', 'value = "public-host"'))
        self.apply(cwd="up")

    def hides(self, command, *parts, **options):
        self.assertNotIn("mormat", self.says(command, *parts, **options).lower())

    def test_it_is_shown_on_request_and_to_programs(self):
        self.write(reader("up") + data("a", 'input = "${local.up.x} at ${local.up.host}"') +
                   block('output "o"', "value = local.up.x"))
        self.hides("plan -out=saved", '"(withheld 1) at public-host"', "-show-sensitive shows them")
        for command in ("plan -show-sensitive", "show -show-sensitive saved", "show -json saved"):
            self.says(command, f"{SECRET} at public-host")
        self.hides("apply saved", "o = <sensitive>")
        self.says("output", SECRET)
        self.assertEqual(self.instances("a")[0]["sensitive_attributes"], [])
        self.hides("apply -auto-approve", "No changes.")
        self.hides("destroy -auto-approve", "at public-host")

    def test_audit_says_that_it_misses_the_secrets_of_another_root(self):
        self.write("db/main.tf", block('output "password"', f'value = sensitive("{SECRET}")', "sensitive = true"))
        self.write("app/main.tf", reader("../db") + data("a", "input = local.up.password"))
        self.apply(cwd="db")
        self.says("plan -out=saved", cwd="app")
        self.says("apply saved", cwd="app")
        for command in ("audit -strict", "audit saved", "audit terraform.tfstate"):
            self.hides(command, "misses any secret", "`pravoc check ./...`", cwd="app")
        self.assertEqual(self.json("audit", "-json", cwd="app")["secrets"], [])
        self.says("check ./...", "[secret-from-other-state]")
        self.assertNotIn("misses", self.says("audit", cwd="db"))

    def test_a_guess_and_a_released_value_are_shown(self):
        self.write(reader("up") + 'locals { password = "only-guessed" }\n' +
                   data("a", "input = [local.password, nonsensitive(local.up.x)]"))
        for command in ("apply", "destroy"):
            self.assertNotIn("withheld", self.says(f"{command} -auto-approve", "only-guessed", SECRET))

    def test_a_root_that_transforms_and_passes_it_on(self):
        self.write({"middle/main.tf": reader("../up") + block(
            'output "o"', "value = { a = upper(local.up.x), b = upper(local.up.host) }"),
            "main.tf": reader("middle") + data("a", "input = local.up.o")})
        self.apply(cwd="middle")
        for command in ("plan -out=saved", "show -markdown saved"):
            self.hides(command, "PUBLIC-HOST")

    def test_the_rest_of_what_a_provider_makes_of_it_is_shown(self):
        self.write(reader("up") + block('resource "random_pet" "p"', "prefix = local.up.x"))
        self.hides("apply -auto-approve")
        self.write("b.tf", data("b", "input = random_pet.p.id"))
        self.hides("apply -auto-approve", '"(withheld 1)-')
        self.hides("destroy -auto-approve")

    def test_an_unread_secret_hides_no_equal_text(self):
        self.write("up/more.tf", block('output "all"', 'value = { stage = "production" }', "sensitive = true"))
        self.apply(cwd="up")
        self.write(reader("up") + data("a", 'input = ["production", local.up.x]') +
                   data("b", "input = random_pet.p.id") +
                   block('resource "random_pet" "p"', 'prefix = "production"', "keepers = { a = local.up.x }"))
        self.hides("apply -auto-approve", '"production",')
        self.pravoc("plan", "-out=saved", "-replace=terraform_data.b")
        for command in ("show saved", "show -markdown saved"):
            self.hides(command, '"production-')

    def test_the_record_holds_no_guessed_secret(self):
        self.write(reader("up") + 'locals { password = "guessed" }\n' +
                   data("a", "input = [local.password, local.up.x]"))
        self.apply()
        self.assertNotRegex(self.instances("a")[0]["pravo_hidden"], "guessed|mormat")

    def test_errors_and_imports(self):
        for text in (data("a", "input = tonumber(upper(local.up.x))"), data("a", "input = file(local.up.x)"), block(
                'resource "local_file" "a"', 'filename = "a"', 'content = ""', "file_permission = local.up.x")):
            self.write(reader("up") + text)
            self.hides("plan", "error", code=1)
        self.write(reader("up") + data("a", "input = 1") +
                   block("import", "to = terraform_data.a", 'id = "app/${local.up.x}"'))
        self.hides("apply -auto-approve", "imported from")

    def test_a_provisioner_of_a_saved_plan(self):
        self.write(reader("up") + data("a", *(block('provisioner "local-exec"', f'command = "echo {text}"')
                                              for text in ("${upper(local.up.x)}", "at ${local.up.host} ${self.id}"))))
        self.pravoc("plan", "-out=saved")
        self.hides("apply saved", "(local-exec): at public-host")

    def test_an_output_that_becomes_sensitive(self):
        self.write(reader("up") + data("a", "input = local.up.host") + block('output "o"', "value = local.up.host"))
        self.apply()
        self.write("up/main.tf", block('output "host"', 'value = "public-host"', "sensitive = true"))
        self.apply(cwd="up")
        text = self.says("apply -auto-approve")
        self.write("")
        self.assertNotIn("public-host", text + self.says("plan"))


if __name__ == "__main__":
    unittest.main()
