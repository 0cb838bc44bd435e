#!/usr/bin/env python3
# ctest-labels: terraform
"""After `terraform init` or `tofu init`, `check` and the editor use its modules, and on request its schemas."""
import json
import os
import re
import shutil
import subprocess
import unittest

from harness import Case, built, peers
from lsp_client import Client

# The program that has no `init` of its own.
STATIC = os.environ.get("PRAVOC_LSP") or built("PRAVOC_STATIC")
ROOT = """terraform {
  required_providers {
    postgresql = { source = "cyrilgdn/postgresql" }
  }
  backend "http" {}
}
resource "postgresql_database" "shop" {
  name = "shop"
  ownr = "app"
}
"""
HELPER_RUN = 'run "a" {\n  module {\n    source = "./tests/setup"\n  }\n}\n'
SECRET = "hunter2-Zq81x"


class AfterTerraform(Case):
    providers = ("postgresql",)
    other = "terraform"

    def setUp(self):
        super().setUp()
        self.project.program = STATIC
        self.project.write(ROOT)
        # It logs each start, with its environment.
        self.log = self.home / "starts"
        self.project.write(f"../bin/{self.other}", f'#!/bin/sh\n(echo "start $*"; env) >>{self.log}\n'
                           f'[ "$2" = version ] && [ "$RELEASE" ] && exec echo "It v$RELEASE"\n'
                           f'exec "${{REAL:-{peers.program(self.other)}}}" "$@"\n')
        (self.home / "bin" / self.other).chmod(0o755)
        self.project.environment |= {"PATH": f"{self.home}/bin:{os.environ['PATH']}", "TF_VAR_token": SECRET}

    def init(self):
        self.project.run("init", "-backend=false", program=peers.program(self.other))

    def exports(self):
        return self.log.read_text().count("providers schema") if self.log.exists() else 0

    def client(self, **options):
        client = self.enterContext(Client(self.project.path, env=self.project.environment, **options))
        client.open("main.tf")
        return client

    def wait(self, client, condition):
        while not condition():
            client.receive()

    def codes(self, client):
        return [one["code"] for one in client.diagnostics.get("main.tf", [])]

    def messages(self, client):
        return [one["params"]["message"] for one in client.received if one["method"] == "window/showMessage"]

    def test_check_loads_once_and_only_on_request(self):
        self.init()
        self.project.says("check -fail-on=error", "not fully checked", "cyrilgdn/postgresql", "`-load-schemas`")
        self.assertFalse(self.log.exists())
        files = sorted(self.project.path.rglob("*"))
        for command in ("check -load-schemas", "check -load-schemas", "check"):
            self.project.says(command, "`ownr`", "[unknown-argument]", code=1)
        self.project.says("check", "[unknown-argument]", code=1, program=built("PRAVOC"))
        self.assertEqual((self.exports(), sorted(self.project.path.rglob("*"))), (1, files))
        self.assertNotIn(SECRET, self.log.read_text())
        # Another clone with the same lock file needs no `init`.
        shutil.rmtree(self.project.path / ".terraform")
        self.project.says("check", "[unknown-argument]", code=1)

    def test_the_cache_follows_the_lock_file_and_the_program(self):
        self.init()
        self.project.run("check", "-load-schemas", code=1)
        self.project.run("check", "-load-schemas", code=1, RELEASE="9.0.0")
        self.project.run("check", "-load-schemas", code=1, RELEASE="1.12.0")
        self.assertEqual(self.exports(), 2)
        [export] = self.home.glob("cache/exported/*.json")
        export.write_text(export.read_text()[:1000])
        self.project.says("check -fail-on=error", "only the built-in index")
        self.project.says("check -load-schemas", "[unknown-argument]", code=1)
        lock = self.project.read(".terraform.lock.hcl")
        further = lock.replace("hashes = [", 'hashes = [\n    "h1:%s=",' % ("A" * 43))
        self.project.write(".terraform.lock.hcl", further)
        self.project.says("check", "[unknown-argument]", code=1)
        for changed in lock.replace('"1.26.0"', '"1.25.0"'), re.sub("h1:....", "h1:AAAA", lock):
            self.project.write(".terraform.lock.hcl", changed)
            self.project.says("check -fail-on=error", "only the built-in index")
        # The export of an entry that also accepts a forged package must not serve the real entry.
        shutil.rmtree(self.home / "cache/exported")
        self.project.write(".terraform.lock.hcl", further)
        self.project.says("check -load-schemas", "[unknown-argument]", code=1)
        self.project.write(".terraform.lock.hcl", lock)
        self.project.says("check -fail-on=error", "only the built-in index")

    def test_failures_say_why(self):
        self.init()
        self.project.says("check -load-schemas", "PRAVO_CACHE_DIR", code=1, PRAVO_CACHE_DIR="")
        lock = self.project.read(".terraform.lock.hcl")
        start = lock.index("h1:") + 3
        self.project.write(".terraform.lock.hcl", lock[:start] + "AAAA" + lock[start + 4:])
        self.project.says("check -load-schemas", "checksum", "[schemas-not-loaded]", code=1)
        self.assertEqual(list(self.home.glob("cache/exported/*")), [])
        (self.home / "bin" / self.other).unlink()
        (self.home / "bin/node").symlink_to(shutil.which("node") or "/missing")
        self.project.says("check -load-schemas", f"program `{self.other}` not found", code=1, PATH=f"{self.home}/bin")

    def test_other_roots_are_loaded_after_a_failure(self):
        self.init()
        for name in ("a", "b"):
            shutil.copytree(self.project.path, self.home / "both" / name, symlinks=True)
        self.project.write("../both/a/.terraform.lock.hcl",
                           re.sub("h1:....", "h1:AAAA", self.project.read(".terraform.lock.hcl")))
        found = self.project.json("check", "-load-schemas", "-json", "./...", cwd="../both", code=1)["diagnostics"]
        errors = {(one["code"], one["roots"][0]["directory"][-1]) for one in found if one["severity"] == "error"}
        self.assertEqual(errors, {("schemas-not-loaded", "a"), ("unknown-argument", "b")})
        for form in ("sarif", "junit", "github"):
            self.project.says(f"check -load-schemas -format={form} ./...", "checksum", cwd="../both", code=1)

    def test_an_old_release_is_refused(self):
        self.init()
        self.project.says("check -load-schemas", f"`{self.other} 1.5.7`", "1.11 or later", code=1,
                          REAL=peers.program("terraform-1.5"))
        self.assertEqual(list(self.home.glob("cache/exported/*")), [])

    def test_a_root_without_schemas_is_an_error(self):
        self.project.write({"main.tf": ROOT.replace("ownr", "owner"), "later/main.tf": ROOT.replace("ownr", "owner")})
        self.init()
        self.project.run("check", "-load-schemas", "-fail-on=unchecked")
        self.project.run("check", "-fail-on=unchecked", "./...")
        self.project.says("check -load-schemas -fail-on=secret ./...", "later`: `.terraform.lock.hcl` is missing",
                          code=1)
        lock = self.project.read(".terraform.lock.hcl")
        for changed, why in ((lock.replace('"1.26.0"', '"1.25.0"'), "1.25.0 is not installed in `.terraform`"),
                             (lock.replace("cyrilgdn", "other"), "postgresql` is not in `.terraform.lock.hcl`"),
                             ("<<<<<<< HEAD\n" + lock, "is damaged")):
            self.project.write(".terraform.lock.hcl", changed)
            self.project.says("check -load-schemas", why, "[schemas-not-loaded]", code=1)

    def test_a_helper_of_tests_needs_no_init(self):
        helper = ROOT.replace('  backend "http" {}\n', "")
        self.project.write({"main.tf": ROOT.replace("ownr", "owner"),
                            "tests/setup/main.tf": helper.replace("ownr", "owner"),
                            "tests/a.tftest.hcl": HELPER_RUN})
        self.init()
        self.assertFalse(self.project.json("check", "-load-schemas", "-json", "./...").get("unknown_providers"))
        self.project.says("check -load-schemas -no-tests ./...", "[schemas-not-loaded]", code=1)
        self.project.write("tests/setup/main.tf", helper)
        self.project.says("check -load-schemas ./...", "[unknown-argument]", code=1)

    def test_a_helper_of_tests_needs_the_init_of_its_root(self):
        self.project.write({"main.tf": "locals {}\n", "tests/setup/main.tf": ROOT.replace('  backend "http" {}\n', ""),
                            "tests/a.tftest.hcl": HELPER_RUN})
        self.project.says("check -load-schemas ./...", "[schemas-not-loaded]", "`exclude`", code=1)
        self.project.write("pravoc.hcl", 'check {\n  exclude = ["tests"]\n}\n')
        self.project.run("check", "-load-schemas", "./...")

    def test_a_baseline_loses_nothing_without_schemas(self):
        self.project.write(ROOT.replace("ownr", "owner") + 'resource "postgresql_role" "app" {\n  name = "app"\n'
                           '  password = var.token\n}\nvariable "token" {\n  sensitive = true\n}\n')
        self.init()
        update = ("check", "-load-schemas", "-baseline=known.json", "-update-baseline")
        self.project.run(*update)
        self.assertIn("secret-in-state", known := self.project.read("known.json"))
        (self.project.path / ".terraform.lock.hcl").unlink()
        self.assertIn(" 0 removed", self.project.run(*update, code=1).stderr)
        self.assertLessEqual(set(known.replace(",", "").splitlines()),
                             set(self.project.read("known.json").replace(",", "").splitlines()))

    def test_installed_modules_are_used(self):
        self.project.write({"../module/main.tf": 'variable "size" {}\noutput "size" { value = var.size }\n',
                            "main.tf": f'module "m" {{\n  source = "git::file://{self.home}/module"\n  size = 1\n}}\n'})
        for command in ("init -q", "add .", "-c user.name=a -c user.email=a@example.com commit -qm first"):
            subprocess.run(["git", *command.split()], cwd=self.home / "module", check=True)
        self.project.says("check -all", "Run `terraform get` or `tofu get`", "run `terraform init`")
        self.project.says("check -load-schemas -fail-on=secret", "a remote module is not installed", code=1)
        self.project.run("get", program=peers.program(self.other))
        self.project.run("check", "-load-schemas")
        self.project.write(self.project.read("main.tf").replace("size", "sise"))
        found = [one["code"] for one in self.project.json("check", "-json", code=1)["diagnostics"]]
        self.assertNotIn("module-not-installed", found)
        self.assertIn("`sise`", json.dumps(self.client().settle()["main.tf"]))

    def test_the_editor_loads_when_allowed(self):
        client = self.client(loadSchemas=True)
        self.wait(client, lambda: self.messages(client))
        self.assertRegex(self.messages(client)[0], "no schema for `.*cyrilgdn/postgresql`.*init`")
        self.init()
        client.save("main.tf")
        self.wait(client, lambda: self.codes(client) == ["unknown-argument"])
        client.replace("main.tf", "ownr", "owner")
        self.assertIn("owns the database", client.ask("hover", "main.tf", "own|er")["contents"]["value"])
        self.assertEqual((len(self.messages(client)), self.exports()), (1, 1))
        client.open("grant.tf", 'resource "postgresql_grant" "a" {\n  object_type = ""\n}\n')
        self.assertIn("sequence", [item["label"] for item in client.ask("completion", "grant.tf", '= "|"')["items"]])

    def test_a_slip_is_shown_once_if_only_some_callers_are_initialised(self):
        call = 'module "m" {\n  source = "%s"\n}\n'
        module = ROOT.replace('  backend "http" {}\n', "") + 'resource "postgresql_shema" "app" {}\n'
        self.project.write({"main.tf": call % "./m", "later/main.tf": call % "../m", "m/main.tf": module})
        self.init()
        self.project.run("check", "-load-schemas", code=1)
        client = self.client()
        client.open("m/main.tf")
        found = [(one["code"], len(one["data"]["roots"])) for one in client.settle()["m/main.tf"]]
        self.assertCountEqual(found, [("unknown-argument", 2), ("unknown-resource-type", 2)])

    def test_otherwise_the_editor_gives_one_hint(self):
        self.init()
        client = self.client()
        client.open("other.tf", 'resource "postgresql_role" "app" { name = "app" }\n')
        hints = [one for found in client.settle().values() for one in found if one["code"] == "schemas-not-loaded"]
        self.assertEqual([hint["severity"] for hint in hints], [3])
        self.assertIn("-load-schemas" if os.environ.get("PRAVOC_LSP") else "`pravoc init`", hints[0]["message"])
        self.assertIn(f"in `{self.project.path}`", hints[0]["message"])
        self.assertFalse(self.log.exists())
        self.project.run("check", "-load-schemas", code=1)
        client.save("main.tf")
        self.wait(client, lambda: self.codes(client) == ["unknown-argument"])


# The WebAssembly program differs in how it starts a program, which is the same for both.
if not os.environ.get("PRAVOC_LSP"):
    class AfterOpenTofu(AfterTerraform):
        other = "tofu"


if __name__ == "__main__":
    unittest.main(warnings="ignore")
