#!/usr/bin/env python3
"""The text of a run hides what a comment hides: secrets that have lost their marks, and likely ones."""
import unittest

from harness import ProjectCase, block
from plans import data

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
        self.hides("apply saved", 'o = "(withheld 1)"')
        self.says("output", SECRET)
        self.assertEqual(self.instances("a")[0]["sensitive_attributes"], [])
        self.hides("apply -auto-approve", "No changes.")
        self.hides("destroy -auto-approve", "at public-host")

    def test_a_guess_is_named_and_can_be_corrected(self):
        self.write('variable "db_password" {}\n' + data(
            "a", 'input = "app ${var.db_password} db"',
            block('provisioner "local-exec"', 'command = "echo $P | rev"', "environment = { P = var.db_password }")))
        self.environment["TF_VAR_db_password"] = SECRET
        for command in ("plan", "plan -out=saved", "show saved"):
            self.hides(command, '"app (withheld 1) db"', "Taken for secrets: `db_password`")
        self.assertNotIn(SECRET[::-1], self.says("apply saved", "output hidden"))
        self.says("apply -auto-approve -show-sensitive -replace=terraform_data.a", SECRET, SECRET[::-1])
        self.write("a.tftest.hcl", block('run "a"', "command = plan") + block('run "b"'))
        self.hides("test -verbose", '"app (withheld 1) db"')
        self.write("pravoc.hcl", 'public_names = ["db_password"]')
        for command in ("plan -state=new.tfstate", "test -verbose"):
            self.says(command, SECRET)

    def test_a_destroy_shows_what_the_configuration_gives_in_public(self):
        self.write('variable "db_password" { default = "%s" }\n' % SECRET + data("a", 'input = "some free text"') +
                   data("b", 'input = "x ${var.db_password}"'))
        self.apply()
        self.write("terraform.tfstate", self.read("terraform.tfstate").replace("pravo_hidden", "unknown"))
        self.hides("plan -destroy", '"some free text"', '"x (withheld 1)"')

    def test_the_outputs_of_an_apply_without_changes(self):
        self.write('variable "db_password" { default = "%s" }\n' % SECRET +
                   'output "o" { value = "x ${var.db_password}" }')
        self.apply()
        self.write("terraform.tfstate", self.read("terraform.tfstate").replace("pravo_hidden", "unknown"))
        for command in ("apply -auto-approve", "show"):
            self.hides(command, '"x (withheld 1)"')

    def test_the_options_after_a_password_are_shown(self):
        self.write(data("a", f'input = "mysql --password={SECRET} -h db.prod"') +
                   data("b", f"input = \"mysql --password='one -{SECRET}'\""))
        self.hides("plan", "--password=(withheld 1) -h db.prod")

    def test_a_placeholder_or_the_name_of_a_secret_is_shown(self):
        shown = ("pg://{{username}}:{{password}}@db", "https://auth.example.com", "n8n-encryption-key")
        self.write(data("a", 'input = { url = "%s", token = "%s", ref = { secret = "%s", version = 1 } }' % shown) +
                   data("b", f'input = {{ secret = "{SECRET}" }}'))
        self.hides("plan", *shown)

    def test_the_id_of_a_random_string_is_its_value(self):
        self.write(block('resource "random_string" "a"', "length = 20", "special = false"))
        self.assertNotIn("[id=", self.says("apply -auto-approve") + self.says("plan"))

    def test_a_policy_that_quotes_it(self):
        self.write({"main.tf": reader("up") + data("a", "input = local.up.x"),
                    "policy/p.cue": '@pravo(policy)\nresource_changes: [...{change: after: input: "other"}]\n'})
        self.hides("plan", "[policy-refused]", code=1)

    def test_an_instance_key(self):
        self.write(reader("up") + data("a", "for_each = toset([local.up.x])"))
        for command in ("apply", "apply", "destroy"):
            self.hides(f"{command} -auto-approve", 'terraform_data.a["..."]')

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
