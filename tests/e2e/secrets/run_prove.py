#!/usr/bin/env python3
"""`check -prove`: every place that each secret reaches, and who is trusted with it."""
# ctest-labels: golden
import json
import pathlib
import subprocess
import sys
import tempfile

from expectations import PRAVOC, expect, main

ROOT = """
variable "token" {
  type      = string
  ephemeral = true
}
variable "unused" {
  type      = string
  ephemeral = true
}
variable "password" {
  type      = string
  sensitive = true
}
ephemeral "vault_secret" "db" {
  path = "db/${var.token}"
}
provider "aws" {
  region = "eu-west-1"
  token  = local.header
}
locals {
  header = "Bearer ${var.token}"
}
resource "aws_db_instance" "main" {
  name        = "main"
  password_wo = ephemeral.vault_secret.db.value
  settings {
    note = var.password
  }
  provisioner "local-exec" {
    command = "register"
    environment = {
      TOKEN = var.token
    }
  }
}
module "service" {
  source   = "./service"
  password = var.password
  token    = var.token
}
output "length" {
  value = length(ephemeralasnull({ t = var.token }))
}
"""

SERVICE = """
variable "password" {
  type = string
}
variable "token" {
  type      = string
  ephemeral = true
}
resource "terraform_data" "service" {
  input = { password = var.password }
}
resource "aws_ssm_parameter" "token" {
  name     = "token"
  value_wo = var.token
}
"""

# name: (mark, [(kind, part of its name, part of who is trusted)])
WANTED = {
    "var.token": ("ephemeral", [
        ("ephemeral", "the configuration of `ephemeral.vault_secret.db`", "provider `vault`"),
        ("provider", "provider `aws`", "provider `aws`"),
        ("provisioner", "provisioner `local-exec` of `aws_db_instance.main`", "the commands run by provisioner `local-exec`"),
        ("write-only", "`module.service.aws_ssm_parameter.token.value_wo`", "provider `aws`"),
        ("declassified", "`ephemeralasnull`", ""),
    ]),
    "var.unused": ("ephemeral", []),
    "ephemeral.vault_secret.db": ("ephemeral", [
        ("write-only", "`aws_db_instance.main.password_wo`", "provider `aws`"),
    ]),
    "var.password": ("sensitive", [
        ("recorded", "`aws_db_instance.main.settings.note`", "provider `aws`"),
        ("recorded", "`module.service.terraform_data.service.input`", "provider `terraform`"),
    ]),
}


def check(directory, *options):
    return subprocess.run([PRAVOC, "check", "-prove", *options], cwd=directory, capture_output=True, text=True, timeout=60)


def everything(_):
    with tempfile.TemporaryDirectory() as name:
        root = pathlib.Path(name)
        (root / "service").mkdir()
        (root / "main.tf").write_text(ROOT)
        (root / "service/main.tf").write_text(SERVICE)
        answer = check(root, "-json")
        secrets = {secret["name"]: secret for secret in json.loads(answer.stdout)["secrets"]}
        expect("each secret is listed once", secrets.keys() == WANTED.keys(), answer)
        for secret, (mark, places) in WANTED.items():
            found = secrets.get(secret, {"places": []})
            expect(f"{secret}: its mark, and that this is proved", found.get("mark") == mark and found["proved"], answer)
            parts = sorted((p["kind"], p["name"], p.get("trusted", "")) for p in found["places"])
            same = len(parts) == len(places) and all(
                got[0] == kind and got[1] == place and got[2].startswith(trusted)
                for got, (kind, place, trusted) in zip(parts, sorted(places)))
            expect(f"{secret}: the places that it reaches", same, answer)
        answer = check(root)
        expect("for people", "reaches only:" in answer.stdout and "`var.unused`" in answer.stdout and
               "reaches nothing" in answer.stdout and "trusted parties: provider `aws`" in answer.stdout, answer)

        with open(root / "main.tf", "a") as file:
            file.write('resource "terraform_data" "leak" {\n  input = var.token\n}\n')
        answer = check(root, "-json")
        proved = {secret["name"]: secret["proved"] for secret in json.loads(answer.stdout)["secrets"]}
        expect("nothing is proved of a secret that leaks, and all the same of others",
               proved == {secret: secret != "var.token" for secret in WANTED}, answer)


def declassified(_):
    """Who says that a secret is none, or learns of it, is named."""
    with tempfile.TemporaryDirectory() as name:
        root = pathlib.Path(name)
        (root / "main.tf").write_text("""
terraform {
  required_providers {
    local = { source = "hashicorp/local" }
  }
}
variable "shown" {
  type      = string
  sensitive = true
}
variable "tried" {
  type      = string
  ephemeral = true
}
variable "told" {
  type      = string
  ephemeral = true
}
locals {
  told = provider::local::direxists(var.told)
}
output "shown" {
  value = nonsensitive(var.shown)
}
output "tried" {
  value = can(regex("^a", var.tried))
}
""")
        answer = check(root, "-json")
        found = {secret["name"]: [(p["kind"], p["name"]) for p in secret["places"]]
                 for secret in json.loads(answer.stdout)["secrets"]}
        expect("who declassifies, and who is told", found == {
            "var.shown": [("declassified", "`nonsensitive`")], "var.tried": [("declassified", "`can`")],
            "var.told": [("provider", "function `provider::local::direxists`")]}, answer)


if __name__ == "__main__":
    sys.exit(main(everything) or main(declassified))
