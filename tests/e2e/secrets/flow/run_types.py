#!/usr/bin/env python3
"""The keys of an ephemeral object reach no state, plan or message through the type of a neighbouring value."""
import json
import pathlib
import sys

import canaries
import runs
from harness import Project, built, expect, main

COMMON = """
variable "token" {
  type      = string
  ephemeral = true
}
variable "no" {
  default = false
}
resource "terraform_data" "late" {}
locals {
  secret = { (var.token) = "admin" }
  lists  = tomap({ prod = [local.secret], dev = [] })
  nulls  = values(tomap({ a = local.secret, b = null }))
  late   = terraform_data.late.id == ""
}
module "typed" {
  source = "./typed"
  lists  = local.lists
}
"""
TYPED = """
variable "lists" {
  type = object({ dev = list(any) })
}
output "lists" {
  value = var.lists
}
"""
RECORDED = [
    "local.lists.dev", 'local.lists["dev"]', 'lookup(local.lists, "dev")', 'tomap({ a = local.secret, b = null }).b',
    "ephemeralasnull(tomap({ a = [{ a = local.secret }], b = [] }))",
    "ephemeralasnull(local.lists)", "ephemeralasnull(local.nulls)", "ephemeralasnull({ a = [local.nulls] })",
    "ephemeralasnull(local.secret)", "ephemeralasnull(var.no ? [local.secret] : [])",
    "ephemeralasnull(local.late ? [local.secret] : [null])", "ephemeralasnull(var.no ? local.secret : null)",
    "(var.no ? { a = [local.secret], b = [] } : { c = [] })[\"c\"]",
    '[for k, v in local.lists : v if k == "dev"]', "ephemeralasnull(local.nulls[*])",
    "ephemeralasnull(values(local.lists))", "ephemeralasnull(slice(local.nulls, 1, 2))",
    "ephemeralasnull(concat(local.nulls, tolist([]))[1])", "ephemeralasnull(merge(local.lists, {}).dev)",
    "ephemeralasnull(try(reverse(local.nulls)...))", "module.typed.lists",
    "ephemeralasnull(convert(local.nulls, list(any)))",
    "ephemeralasnull(tomap({ a = jsondecode(jsonencode({ a = local.secret })), b = null }))",
    '[for k, v in tomap({ a = local.secret, b = local.late ? null : null }) : try(keys(v), []) if k == "b"]',
]
FAILING = ["convert([local.secret, { a = [] }], list(any))", "convert({ a = local.secret }, object({ a = map(bool) }))",
           "convert([[local.secret], [{ a = [] }]], list(list(any)))"]


def attempt(directory, expression, works):
    """What goes wrong when the expression is recorded, or None."""
    project = Project(directory, {
        "typed/main.tf": TYPED, "given.auto.tfvars": f"token = {json.dumps(canaries.secret('token'))}\n",
        "main.tf": f'{COMMON}resource "terraform_data" "x" {{\n input = {expression}\n}}\n'
                   f'output "o" {{\n value = {expression}\n}}\n'})
    one = runs.Runs(built("PRAVOC_WITH_TEST_PROVIDER"), project.path, [])
    try:
        applied = one.run("plan", "-out=saved") and one.run("show", "-json", "saved") and one.run("apply", "saved")
        if applied != works:
            return "it applies" if applied else "it does not apply"
        if works and not one.run("plan", "-detailed-exitcode"):
            return "the second plan fails"
    except runs.Fault as fault:
        return str(fault)
    return None


def body(work):
    cases = [(text, True) for text in RECORDED] + [(f"ephemeralasnull({text})", False) for text in FAILING]
    for number, (expression, works) in enumerate(cases):
        problem = attempt(pathlib.Path(work, str(number)), expression, works)
        expect(expression, problem is None, problem)


if __name__ == "__main__":
    sys.exit(main(body))
