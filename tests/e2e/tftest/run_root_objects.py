#!/usr/bin/env python3
# ctest-labels: core terraform
"""`test` destroys no object of the root's own state, and still creates objects that only resemble one."""
import unittest

import servers
from harness import ProjectCase, block, needs

RUN = {"a.tftest.hcl": 'run "applies" {}\n'}
REFUSED = "[test-creates-root-object]"


class Files(ProjectCase):
    plugins = {"ledger": "PRAVOC_PROVIDER"}

    def start(self, text):
        self.write(RUN | {"main.tf": text})
        (self.path / "objects").mkdir()
        self.pravoc("init")
        self.apply()

    def test_a_file_of_the_root_keeps_its_contents(self):
        self.start('variable "name" { default = "key" }\nresource "terraform_data" "id" {}\n' + block(
            'resource "local_file" "a"', 'filename = "${var.name}${substr(terraform_data.id.id, 0, 0)}"',
            "content = terraform_data.id.id"))
        before = self.read("key")
        for name in "key", "./key":
            self.says(f"test -var=name={name}", REFUSED, code=1)
        self.says("test -var=name=other", "Success!")
        self.assertEqual(self.read("key"), before)

    def test_equal_arguments_give_another_object_if_the_server_chooses_the_id(self):
        self.start(block('resource "ledger_object" "a"', 'label = "a"'))
        self.says("test", "Success!")
        self.assertEqual(len(list((self.path / "objects").iterdir())), 1)

    def test_a_create_that_returns_the_object_of_the_root(self):
        self.environment["LEDGER_IDS"] = "same"
        self.start(block('resource "ledger_object" "a"', 'label = "a"'))
        self.says("test", REFUSED, "the clean-up leaves it alone", code=1)
        self.pravoc("plan", "-detailed-exitcode")

    def test_a_state_that_cannot_be_read_stops_no_test(self):
        self.write(RUN | {"terraform.tfstate": "{", "main.tf": block(
            'resource "local_file" "a"', 'filename = "a"', 'content = "a"')})
        self.says("test", "Success!")


@needs("vault")
class Grants(ProjectCase):
    providers = ("postgresql",)

    def test_the_same_grant_on_this_server_and_on_another(self):
        own, other = (self.enterContext(servers.PostgreSQL()) for _ in range(2))
        for server in own, other:
            server.query("CREATE ROLE app")
        self.write(RUN | {"main.tf": 'variable "port" {}\nvariable "password" {}\nvariable "right" {}\n' + block(
            'provider "postgresql"', f'host = "{servers.HOST}"', "port = var.port", f'username = "{own.user}"',
            "password = var.password", 'sslmode = "disable"') + block(
            'resource "postgresql_grant" "a"', 'database = "postgres"', 'role = "app"', 'object_type = "database"',
            "privileges = [var.right]")})

        def options(server, right):
            return f"-var=port={server.port} -var=password={server.password} -var=right={right}"
        self.pravoc("init")
        self.apply(*options(own, "CREATE").split())
        for right in "CREATE", "TEMPORARY":
            self.says(f"test {options(own, right)}", REFUSED, code=1)
        self.says(f"test {options(other, 'CREATE')}", "Success!")
        self.pravoc("plan", "-detailed-exitcode", *options(own, "CREATE").split())


if __name__ == "__main__":
    unittest.main()
