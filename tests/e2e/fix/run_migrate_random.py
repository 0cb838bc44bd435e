#!/usr/bin/env python3
# ctest-labels: soak seeded
"""Migrates generated uses of a secret. Terraform must validate and plan whatever `-fix=secret-in-state` changes."""
import random
import sys

import soak
from aws_server import Server
from harness import expect, main, peers
from projects import Sources, block

CASES = 100  # about a quarter are migrated, so no seed has too few by chance
PROVIDER = '''provider "aws" {
  region                      = "eu-west-1"
  access_key                  = "x"
  secret_key                  = "y"
  skip_credentials_validation = true
  skip_requesting_account_id  = true
  skip_metadata_api_check     = true
}
'''


def other(*lines):
    return block('resource "terraform_data" "t"', *lines)


def generated():
    return block('resource "random_password" "p"', "length = 12")


# The declaration, the secret, and all of its instances.
SOURCES = [
    (generated(), "random_password.p.result", "[random_password.p]"),
    (block('variable "pw"', 'default = ["given"]', "sensitive = true"), "var.pw[0]", "var.pw"),
    (block('variable "pw"', 'default = { a = "given" }', "sensitive = true"), "var.pw.a", "var.pw"),
]
# Numbers that do not depend on the value of the secret.
SHAPES = ["length(ALL)", "length([for k, v in ALL : k])", "length(keys({ a = ONE }))", "length([ONE])",
          "(can(ONE) ? 1 : 0)", "try(length(ALL), 0)", "(length(ALL) > 0 ? 1 : 0)", "{ a = ONE, b = 1 }.b",
          "merge({ a = ONE }, { b = 1 }).b", "(issensitive(ONE) ? 1 : 0)", "length(ALL[*])", "1"]
CONDITION = ("condition = USE >= 0", 'error_message = "No."')
SINKS = [
    other("count = USE"),
    other("for_each = toset([for i in range(USE) : tostring(i)])"),
    other("input = USE"),
    other("triggers_replace = [USE]"),
    block('output "o"', "value = USE", "sensitive = true"),
    block('ephemeral "random_password" "e"', "count = USE", "length = 9"),
    block('ephemeral "random_password" "e"', "length = 9 + USE"),
    other(block("lifecycle", block("precondition", *CONDITION))),
    other(block("lifecycle", block("postcondition", *CONDITION))),
    other(block("lifecycle", block("precondition", 'condition = path.root != ""', 'error_message = "No ${USE}."'))),
    other(block('provisioner "local-exec"', 'command = "echo ${USE}"')),
    block('check "c"', block("assert", *CONDITION)),
    block('resource "aws_security_group" "g"', block('dynamic "timeouts"', "for_each = range(min(1, USE))",
                                                     "content {}")),
    block("locals", "spare = USE"),
]


def parameter(value):
    return block('resource "aws_ssm_parameter" "p"', 'name = "p"', 'type = "SecureString"', f"value = {value}")


def generated_case(chance):
    source, one, every = chance.choice(SOURCES)
    shape = chance.choice(SHAPES).replace("ONE", one).replace("ALL", every)
    sink = chance.choice(SINKS)
    stored = source + parameter(one)
    call = block('module "m"', 'source = "./m"')
    passed = chance.choice(["ONE", "ONE", '"x${ONE}"', 'try(ONE, "none")', "jsonencode([ONE])"]).replace("ONE", one)
    secret_output = block("locals", f"pw = {passed}") + block('output "pw"', "value = local.pw", "sensitive = true")
    return chance.choice([
        {"main.tf": stored + sink.replace("USE", shape)},
        {"main.tf": stored + block("locals", f"a = {shape}", "b = local.a") + sink.replace("USE", "local.b")},
        {"main.tf": stored + block("locals", f"o = {{ a = {shape}, b = 1 }}") +
         sink.replace("USE", chance.choice(["local.o.a", "local.o.b", 'local.o["a"]', "length(local.o)"]))},
        {"main.tf": stored + block('module "m"', 'source = "./m"', f"n = {shape}"),
         "m/main.tf": block('variable "n"', "type = number") + sink.replace("USE", "var.n")},
        {"main.tf": call + sink.replace("USE", "module.m.n"),
         "m/main.tf": stored + block('output "n"', f"value = {shape}")},
        {"main.tf": call + parameter("module.m.pw") +
         sink.replace("USE", chance.choice(["module.m.n", "length([module.m.pw])", "length(module.m)"])),
         "m/main.tf": source + secret_output + block('output "n"', "value = 1")},
        {"main.tf": source + block('module "m"', 'source = "./m"', f"o = {{ a = {one}, n = 1 }}"),
         "m/main.tf": block('variable "o"', "type = any") + parameter("var.o.a") +
         sink.replace("USE", chance.choice(["var.o.n", "length(var.o)", "1"]))},
    ])


def body(root):
    terraform = peers.program("terraform")
    peers.program("moto_server")
    # One run of Terraform judges all results, as modules, since it takes seconds to start the provider.
    together, migrated = {"main.tf": PROVIDER}, 0
    for seed in range(soak.seed() * CASES, (soak.seed() + 1) * CASES):
        before = generated_case(random.Random(seed))
        project = Sources(root, before)
        named = ["-rotate=random_password.p"] if 'resource "random_password"' in before["main.tf"] else []
        project.check("-fix=secret-in-state", *named)
        if (after := project.contents()) != before:
            migrated += 1
            together["main.tf"] += block(f'module "seed{seed}"', f'source = "./seed{seed}"')
            together |= {f"seed{seed}/{name}": text for name, text in after.items()}
    expect(f"{migrated} of {CASES} are migrated", migrated > CASES // 20, "")
    with Server() as server:
        environment = peers.environment("aws", "random") | {"AWS_ENDPOINT_URL": server.url}
        project = Sources(root, together, program=terraform, environment=environment)
        for command in ("init", "validate", "plan"):
            answer = project.run(command, "-no-color")
            expect(f"terraform {command}", "refers to ephemeral" not in answer.stdout, answer.stdout[-3000:])


sys.exit(main(body))
