#!/usr/bin/env python3
"""What the user reads about ephemeral values: at a leak, at a mistake in a loop, and at the prompt."""
import unittest

from harness import ProjectCase, block

SECRET = block('variable "secret"', "ephemeral = true", 'default = "x"')


class Messages(ProjectCase):
    def test_a_leak_names_the_write_only_argument(self):
        self.write(SECRET + block('resource "aws_db_instance" "a"', 'instance_class = "c"', "password = var.secret"))
        self.says("check", "`password_wo`", "`password_wo_version`", "hashicorp/aws", code=1)
        self.write(self.read("main.tf").replace("password =", "password_wo_version = 1\npassword_wo ="))
        self.pravoc("check")
        self.write(self.read("main.tf").replace("password_wo =", "username ="))
        self.assertNotIn("use the write-only", self.says("check", "[ephemeral-in-resource]", code=1))
        self.write(SECRET + block('resource "tls_cert_request" "a"', "private_key_pem = var.secret"))
        self.says("plan", "`private_key_pem_wo`", code=1)

    def test_a_misnamed_iterator_over_a_secret(self):
        proxy = block('dynamic "proxy"', "for_each = [for x in [var.secret] : x if x != null]",
                      block("content", "url = other.value"))
        self.write(SECRET + block('provider "tls"', proxy) + 'resource "tls_private_key" "a" { algorithm = "ED25519" }')
        self.assertNotIn("function call", self.says("plan", "`other.value`", code=1))

    def test_the_counts_are_on_the_screen_at_the_prompt(self):
        self.write('resource "terraform_data" "old" {}')
        self.apply()
        self.write('ephemeral "random_password" "a" { length = 20 }\n' + block(
            'resource "terraform_data" "new"',
            'provisioner "local-exec" { command = ephemeral.random_password.a.result }'))
        self.assertNotIn("ephemeral", self.out("plan", "-eager-ephemeral").lower())
        self.assertIn("ephemeral_op_start", self.out("plan", "-eager-ephemeral", "-json"))
        self.write("outputs.tf", 'output "long" { value = range(50) }')
        screen = self.out("apply", stdin="no\n", code=1).splitlines()[-5:]
        self.assertIn("Changes: 1 to add, 0 to change, 1 to destroy.", screen)


if __name__ == "__main__":
    unittest.main()
