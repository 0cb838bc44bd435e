#!/usr/bin/env python3
"""`audit`: the secrets that states and saved plans hold, with copies that nobody marked, and where they come from."""
# ctest-labels: golden
import json
import pathlib
import subprocess
import sys
import tempfile

from expectations import PRAVOC, expect, main

CONFIGURATION = """
variable "password" {
  type      = string
  sensitive = true
}
variable "empty" {
  type      = string
  sensitive = true
  default   = ""
}
resource "terraform_data" "db" {
  for_each = toset(["a"])
  input    = { user = "app", password = var.password, more = [var.empty] }
}
resource "terraform_data" "url" {
  input = nonsensitive("postgres://app:${var.password}@db/app")
}
resource "terraform_data" "clean" {
  input = "nothing to see, though hunter27 is near"
}
variable "short" {
  type      = string
  sensitive = true
  default   = "hunter2"
}
locals {
  login = jsonencode({ user = "somebody", password = "in-JSON-only" })
}
resource "terraform_data" "more" {
  input = { short = var.short, login = sensitive(local.login), pin = sensitive(4711471147) }
}
resource "terraform_data" "encoded" {
  input = {
    base64 = nonsensitive(base64encode("#!/bin/sh\\nlogin ${var.password}"))
    url    = nonsensitive("https://x/?p=${urlencode("${var.password} ")}")
    json   = nonsensitive(jsonencode({ script = jsonencode({ p = "\\"${var.short}\\"" }) }))
    word   = nonsensitive("mysql://app:${var.short}@db")
    inner  = "psql://somebody:in-JSON-only@db"
    pin    = "pin: 4711471147"
  }
}
output "password" {
  value     = var.password
  sensitive = true
}
"""
SECRET = "correct-horse-battery"


def pravoc(directory, *arguments):
    return subprocess.run([PRAVOC, *arguments], cwd=directory, capture_output=True, text=True, timeout=60)


def found(answer):
    return {(s["address"] + s["path"], s["reason"]): s for s in json.loads(answer.stdout)["secrets"]}


def everything(_):
    with tempfile.TemporaryDirectory() as name:
        root = pathlib.Path(name)
        answer = pravoc(root, "audit")
        expect("without a state there are none", answer.returncode == 0 and "No secrets" in answer.stdout, answer)
        (root / "main.tf").write_text(CONFIGURATION)
        (root / "terraform.tfvars").write_text(f'password = "{SECRET}"\n')
        answer = pravoc(root, "plan", "-out=saved")
        expect("it plans", answer.returncode == 0, answer)
        answer = pravoc(root, "audit", "-json", "saved")
        in_plan = found(answer)
        wanted = {('terraform_data.db["a"].input.password', "configuration"), ("output.password", "configuration"),
                  ("terraform_data.url.input", "copy")}
        wanted |= {(f"terraform_data.more.input.{name}", "configuration") for name in ("short", "login", "pin")}
        encoded = ("base64", "url", "json", "word", "inner", "pin")
        wanted |= {(f"terraform_data.encoded.input.{name}", "copy") for name in encoded}
        expect("those of a plan, its variables among them",
               in_plan.keys() == wanted | {("var.password", "configuration"), ("var.short", "configuration")}, answer)
        answer = pravoc(root, "apply", "saved")
        expect("it applies", answer.returncode == 0, answer)
        answer = pravoc(root, "audit", "-json")
        in_state = found(answer)
        wanted |= {('terraform_data.db["a"].output.password', "configuration"), ("terraform_data.url.output", "copy")}
        wanted |= {(place.replace(".input", ".output"), reason) for place, reason in wanted}
        expect("those of the state", in_state.keys() == wanted, answer)
        origin = in_state.get(('terraform_data.db["a"].input.password', "configuration"), {}).get("from")
        expect("and where one comes from", origin is not None and "var.password" in origin, answer)
        text = pravoc(root, "audit", "-strict")
        expect("-strict fails", text.returncode == 1 and "secrets are stored in plaintext" in text.stdout, text)
        expect("a copy names what it repeats", "contains the secret from" in text.stdout, text)
        for shown in (text, answer):
            expect("no value is shown", SECRET not in shown.stdout + shown.stderr and "postgres" not in shown.stdout, shown)


if __name__ == "__main__":
    sys.exit(main(everything))
