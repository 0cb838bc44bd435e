#!/usr/bin/env python3
# ctest-labels: services
"""The migration of `secret-in-state` keeps the live values in Vault and PostgreSQL, and so does each printed remedy.

A case applies, fixes, applies, changes the secret and applies again. After each apply, the password that Vault holds
must log in to PostgreSQL.
"""
import json
import re
import subprocess
import sys

import servers
from harness import expect, main, peers, require
from projects import Sources, block

FIRST, SECOND = "first-canary-4817", "second-canary-9253"
VARIABLE = block('variable "pw"', "type = string", "sensitive = true")
GENERATOR = block('resource "random_password" "pw"', "length = 24", "special = false")
RESULT = "random_password.pw.result"
ROTATE = "-rotate=random_password.pw"


def role(value):
    return block('resource "postgresql_role" "app"', "name = var.name", "login = true", "connection_limit = var.limit",
                 f"password = {value}")


def entry(value, more=""):
    return block('resource "vault_kv_secret_v2" "app"', 'mount = "secret"', "name = var.name",
                 f"data_json = jsonencode({{ password = {value}{more} }})")


class Stack(Sources):
    """A root module with a role and an entry of its own in the two servers."""

    def __init__(self, root, name, vault, database):
        self.name, self.vault, self.database = name, vault, database
        settings = (block("terraform", "required_providers {", 'vault = { source = "hashicorp/vault" }',
                          'postgresql = { source = "cyrilgdn/postgresql" }', "}") +
                    block('provider "postgresql"', f'host = "{servers.HOST}"', f"port = {database.port}",
                          'sslmode = "disable"') +
                    block('variable "name"', f'default = "{name}"') + block('variable "limit"', "default = 5"))
        super().__init__(root, {"settings.tf": settings}, environment=(
            peers.environment("vault", "postgresql", "random", "local") | vault.variables() |
            {"PGUSER": database.user, "PGPASSWORD": database.password, "TF_VAR_pw": FIRST}))

    def start(self, text):
        self.write(text)
        self.run("init")
        self.apply()

    def stored(self):
        return self.vault.call("GET", f"secret/data/{self.name}")["data"]["data"]["password"]

    def store(self, password):
        self.vault.call("POST", f"secret/data/{self.name}", {"data": {"password": password}})

    def logs_in(self, password):
        command = [self.database.programs / "psql", "-Xw", "-h", servers.HOST, "-p", str(self.database.port),
                   "-U", self.name, "-c", "SELECT 1", "postgres"]
        return subprocess.run(command, env={"PGPASSWORD": password}, capture_output=True, timeout=60).returncode == 0

    def applied(self, *options):
        """Applies, and returns the password on which both servers agree."""
        said = self.apply(*options).stdout
        require(f"{self.name}: no role or entry is destroyed", ".app: Destroying" not in said, said)
        require(f"{self.name}: the stored password logs in", self.logs_in(self.stored()), self.read("main.tf"))
        return self.stored()

    def fixes(self, *options):
        return self.says(" ".join(["check -fix=secret-in-state", *options]), "Fixed")

    def refuses(self, *phrases, options=""):
        before = self.read("main.tf")
        said = self.says(f"check -fix=secret-in-state {options}", "not fixed", *phrases)
        require(f"{self.name}: a refusal changes nothing", self.read("main.tf") == before, self.read("main.tf"))
        return said

    def edit(self, pattern, replacement):
        text, count = re.subn(pattern, replacement, self.read("main.tf"))
        require(f"{self.name}: main.tf has {pattern}", count, text)
        self.write(text)

    def keeps(self, password):
        expect(f"{self.name}: the value stays, and leaves the state",
               self.applied() == password and password not in self.state_text(), self.state_text())
        self.run("plan", "-detailed-exitcode")

    def changes_together(self):
        old = self.stored()
        self.environment["TF_VAR_pw"] = SECOND
        expect(f"{self.name}: another update writes no secret", self.applied("-var=limit=6") == old, "")
        self.edit("pw_wo_version = 1", "pw_wo_version = 2")
        new = self.applied()
        expect(f"{self.name}: one version changes both", not self.logs_in(old) and new not in self.state_text(), "")
        return new

    def migrate_by_hand(self):
        self.refuses("to migrate by hand", "take all versions from one variable")
        self.edit(r"(?m)^  (password|data_json) =", r"  \1_wo_version = var.serial\n  \1_wo =")
        self.write("serial.tf", block('variable "serial"', "default = 1"))


def variable(stack):
    stack.start(VARIABLE + role("var.pw") + entry("var.pw"))
    stack.fixes()
    stack.keeps(FIRST)
    expect("both get the new value", stack.changes_together() == SECOND, "")
    expect("the state has no hash either", "SCRAM" not in stack.state_text(), stack.state_text())
    stack.name = "renamed"
    stack.apply("-var=name=renamed")
    expect("a renamed role keeps its password", stack.logs_in(SECOND), "")


def consumer_that_stores(stack):
    file = block('resource "local_sensitive_file" "server"', 'filename = "server.conf"', "content = var.pw")
    stack.start(VARIABLE + role("var.pw") + entry("var.pw") + file)
    stack.refuses("`local_sensitive_file.server.content`", "remove those uses, and run the fix again")
    expect("all three follow the variable", stack.applied("-var=pw=other") == stack.read("server.conf") == "other", "")
    stack.environment["TF_VAR_pw"] = "third-canary-6120"
    stack.edit(re.escape(file), "")
    stack.apply()
    stack.fixes()
    stack.keeps("third-canary-6120")
    stack.changes_together()


def generated_and_kept(stack):
    stack.start(GENERATOR + role(RESULT) + entry(RESULT))
    key = stack.stored()
    stack.refuses("`random_password.pw` would get a new value", "replace the resource with a sensitive variable")
    stack.environment["TF_VAR_pw"] = json.loads(stack.run("console", stdin=f"nonsensitive({RESULT})\n").stdout)
    stack.write(VARIABLE + role("var.pw") + entry("var.pw"))
    stack.fixes()
    stack.keeps(key)
    stack.changes_together()


def generated_and_rotated(stack):
    stack.start(GENERATOR + role(RESULT))
    stack.refuses("first write it to a resource such as `vault_kv_secret_v2`", options=ROTATE)
    stack.write(GENERATOR + role(RESULT) + entry(RESULT))
    old = stack.applied()
    stack.fixes(re.search(r"add `(-rotate=.*?)`", stack.refuses())[1])
    new = stack.applied()
    expect("the named secret is rotated", new != old and not any(one in stack.state_text() for one in (old, new)), "")
    stack.changes_together()


def other_input(stack):
    stack.start(VARIABLE + role("var.pw") + entry("var.pw", ", user = var.name"))
    stack.migrate_by_hand()
    stack.edit("sensitive = true", "sensitive = true\n  ephemeral = true")
    stack.keeps(FIRST)
    expect("the variable changes both", stack.applied(f"-var=pw={SECOND}", "-var=serial=2") == SECOND, "")


def data_source(stack):
    stack.store("older")
    stack.start(block('data "vault_kv_secret_v2" "source"', 'mount = "secret"', "name = var.name") +
                role("data.vault_kv_secret_v2.source.data.password"))
    stack.refuses("would no longer be applied")
    stack.store(FIRST)
    stack.applied()
    stack.migrate_by_hand()
    stack.edit(r'data(?=(\.| ")vault)', "ephemeral")
    stack.keeps(FIRST)
    stack.store(SECOND)
    expect("the role follows the store", stack.applied("-var=serial=2") == SECOND, "")


def body(root):
    with servers.Vault() as vault, servers.PostgreSQL() as database:
        for case in (variable, consumer_that_stores, generated_and_kept, generated_and_rotated, other_input,
                     data_source):
            case(Stack(root, case.__name__, vault, database))


sys.exit(main(body))
