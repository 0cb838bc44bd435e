#!/usr/bin/env python3
# ctest-labels: golden
"""A run stops for a static finding only when it is certain; otherwise the real values decide.

With PEER=PROGRAM the same configurations are given to that program, to see whether it agrees with the expectations.
Terraform 1.15 does, except that it accepts and shows a sensitive import id.
"""
import os
import sys
import tempfile

from harness import PRAVOC, Project, expect, main

PEER = os.environ.get("PEER")
SECRET = "Zq7xKw93mVb"
COMMON = """
variable "on" {
  type    = bool
  default = false
}
variable "users" {
  type    = list(object({ name = string }))
  default = [{ name = "kim" }]
}
variable "secret" {
  type      = map(string)
  default   = { a = "%s" }
  sensitive = true
}
variable "nobody" {
  type    = object({ admin = bool })
  default = null
}
variable "unset" {
  type    = bool
  default = null
}
locals {
  users = [for user in var.users : user if var.on]
}
""" % SECRET
CHILD = """
variable "users" {
  type    = list(object({ name = string }))
  default = []
}
output "users" {
  value = var.users
}
"""


def output(value):
    return 'output "o" {\n value = %s\n}\n' % value


def block(header, *lines):
    return "\n".join([header + " {", *lines, "}", ""])


def resource(name, *lines):
    return block(f'resource "terraform_data" "{name}"', *lines)


def call(*lines):
    return block('module "m"', 'source = "./child"', *lines)


CHOSEN = '{ for k, v in { a = var.secret.a, b = "b" } : k => v if var.on || k == "b" }'
# These apply. With `on` the faulty code runs, and the plan fails with the given text.
DORMANT = {
    "attribute in a loop": (output("[for user in local.users : user.login]"), "login"),
    "attribute in a splat": (output("local.users[*].login"), "login"),
    "attribute in a template loop": (output('"%{ for user in local.users }${user.login}%{ endfor }"'), "login"),
    "attribute in an arm": (output('var.on ? var.users[0].login : "x"'), "login"),
    "attribute after &&": (output("var.on && var.users[0].login"), "login"),
    "attribute of each.value": (
        resource("x", "for_each = { for user in local.users : user.name => user }", "input = each.value.login"),
        "login"),
    "attribute behind a computed key": (
        resource("x", "count = 1") + resource("y", "count = var.on ? 1 : 0",
                                              "input = terraform_data.x[count.index].login"), "login"),
    "attribute of what terraform_data gives back": (
        resource("x", 'input = { a = 1 }') + output('var.on ? terraform_data.x.input.login : 1'), "login"),
    "operand": (output("[for user in local.users : user + 1]"), "number"),
    "argument of a function": (output("[for user in local.users : upper(user)]"), "upper"),
    "loop over a string": (output("[for user in local.users : [for c in user.name : c]]"), "string"),
    "index of a string": (output("[for user in local.users : user.name[0]]"), "string"),
    "arms": (output("[for user in local.users : var.on ? user : user.name]"), "type"),
    "unknown function": (output('var.on ? list("a") : []'), "list"),
    "number of arguments": (output('var.on ? upper("a", "b") : ""'), "upper"),
    "unknown provider function": (output('var.on ? provider::other::f(1) : ""'), "provider::other::f"),
    "ambiguous key": (output("var.on ? { var.on = 1 } : {}"), "ambiguous"),
    "output of a module": (call() + output("var.on ? module.m.logins : []"), "logins"),
    "output of an instance that is not there": (
        call("count = var.on ? 1 : 0") + output("var.on ? module.m[0].logins : []"), "logins"),
    "argument of a module without instances": (
        call("for_each = { for user in local.users : user.name => user }", "users = each.value"), "users"),
    "null from a conditional whose other arm fails": (
        resource("x", "count = var.on ? 1 : 0") + call("users = var.on ? terraform_data.x[0].id : null"), "users"),
    "empty set of numbers": (
        block('variable "ids"', "type = set(number)", "default = [1]")
        + resource("x", "for_each = var.on ? var.ids : setsubtract(var.ids, var.ids)"), "for_each"),
    "sensitive output": (output(CHOSEN), "sensitive"),
    "another expression after nonsensitive": (
        output('try(nonsensitive(var.secret[var.on ? "b" : "a"]) != "", var.secret.a)'), "sensitive"),
    "sensitive for_each": (resource("x", f"for_each = toset(values({CHOSEN}))"), "sensitive"),
    "sensitive import id": (
        resource("x") + block("import", "to = terraform_data.x", f"id = values({CHOSEN})[0]"), "secret"),
}
# These apply, and output `o` has the given value.
WORKING = {
    "create or adopt": (
        resource("x", "count = 1") + block('data "terraform_remote_state" "x"', "count = 0", 'backend = "local"')
        + output('(!var.on ? terraform_data.x[0] : data.terraform_remote_state.x[0]).id != ""'), "true"),
    "try behind a computed key": (
        resource("x", "count = 1") + output("try(terraform_data.x[length(local.users)].login, 1)"), "1"),
    "try(nonsensitive(x), x)": (output("try(nonsensitive(keys(var.secret)), keys(var.secret))"), '["a"]'),
    "try(nonsensitive(x), x) with a loop": (
        output("try(nonsensitive([for k, v in var.secret : k]), [for k, v in var.secret : k])"), '["a"]'),
    "computed keys": (
        output("{ var.users[length(local.users)].name = 1, element([{ a = 2 }], 0).a = 3 }"), '{"2":3,"kim":1}'),
    "&& guards a null": (output("var.nobody != null && var.nobody.admin"), "false"),
    "|| guards a null in a loop": (output("[for u in [var.nobody] : u == null || u.admin]"), "[true]"),
    "&& with a null bool": (output("var.unset != null && var.unset"), "false"),
    "&& decides a count": (
        resource("x") + resource("y", 'count = var.on && terraform_data.x.id != "" ? 1 : 0')
        + output("length(terraform_data.y)"), "0"),
    "unused provider configuration": (
        block('provider "terraform"', 'alias = "unused"', "x = var.undeclared") + output("1"), "1"),
}
# `validate` refuses these, with the given id, and so does a plan.
CERTAIN = {
    "attribute": (output("var.users[0].login"), "no-such-attribute"),
    "undeclared name in an arm": (output("var.on ? var.undeclared : 1"), "undeclared-variable"),
    "provisioner": (
        resource("x", "count = 1", block('provisioner "local-exec"', "command = var.users[0].login")),
        "no-such-attribute"),
    "sensitive output": (output('"${var.secret.a}!"'), "sensitive-in-output"),
    "ambiguous key": (output("{ var.users[0].name = 1 }"), "ambiguous-key"),
    "ephemeral value in an arm": (
        resource("x", "input = var.on ? terraform.applying : false"), "ephemeral-in-resource"),
    "import over its own target": (
        resource("x", 'for_each = toset(["a"])')
        + block("import", "for_each = terraform_data.x", "to = terraform_data.x[each.key]", "id = each.key"),
        "self-reference"),
    "import over its own target, by a local": (
        resource("x", 'for_each = toset(["a"])') + block("locals", "all = terraform_data.x")
        + block("import", "for_each = local.all", "to = terraform_data.x[each.key]", "id = each.key"),
        "reference-cycle"),
}


class Directory(Project):
    def __init__(self, root, name, text, child=CHILD):
        self.name = name
        files = {"main.tf": text, "common.tf": COMMON, "child/main.tf": child}
        super().__init__(tempfile.mkdtemp(dir=root), files, PEER or PRAVOC)
        if PEER:
            self.run("init", code=None)

    def ends_with(self, code, command, *arguments):
        answer = self.run(command, "-no-color", *arguments, code=None)
        expect(f"{self.name}: {command} shows no secret", SECRET not in answer.stdout + answer.stderr, answer)
        expect(f"{self.name}: {command} exits with {code}", answer.returncode == code, answer)
        return answer

    def succeeds(self, *arguments):
        return self.ends_with(0, *arguments)

    def fails(self, text, *arguments):
        answer = self.ends_with(1, *arguments)
        expect(f"{self.name}: {arguments[0]} fails with `{text}`", PEER or text in answer.stderr, answer)


def removed_blocks(root):
    command = 'command = "echo key=${try(count.index, each.key, "none")}"'
    removed = block("removed", "from = terraform_data.x", block('provisioner "local-exec"', "when = destroy", command))
    for repetition, key in (("count = 1", "0"), ('for_each = toset(["a"])', "a"), ("", "none")):
        one = Directory(root, f"removed block after `{repetition}`", resource("x", repetition))
        one.succeeds("apply", "-auto-approve")
        one.write(removed)
        answer = one.succeeds("apply", "-auto-approve")
        expect(f"{one.name}: the key", f": key={key}\n" in answer.stdout, answer)


def everything(root):
    for name, (text, message) in DORMANT.items():
        one = Directory(root, name, text)
        one.fails(message, "plan", "-var=on=true")
        if not PEER:
            one.ends_with(one.run("validate", code=None).returncode, "check", "-fail-on=error")
        one.succeeds("apply", "-auto-approve")
        one.succeeds("destroy", "-auto-approve")
    for name, (text, value) in WORKING.items():
        one = Directory(root, name, text)
        if name != "unused provider configuration":
            one.succeeds("validate")
        one.succeeds("apply", "-auto-approve")
        answer = one.succeeds("output", "-json", "o")
        expect(f"{name}: the value is {value}", "".join(answer.stdout.split()) == value, answer)
    for name, (text, code) in CERTAIN.items():
        one = Directory(root, name, text)
        one.fails("[" + code, "validate")
        one.fails("[" + code, "plan")
    removed_blocks(root)

    one = Directory(root, "output that is only possibly sensitive", output(CHOSEN))
    answer = one.succeeds("apply", "-auto-approve")
    expect(f"{one.name}: it is shown", '"b" = "b"' in answer.stdout, answer)

    one = Directory(root, "ephemeral output of an ordinary value", call(),
                    block('output "o"', "value = 1", "ephemeral = true"))
    one.succeeds("apply", "-auto-approve")
    one.write(call() + resource("x", "input = module.m.o"))
    one.fails("[ephemeral-in-resource]", "plan")

    if not PEER:
        one = Directory(root, "check warns", DORMANT["attribute in a loop"][0])
        one.fails("[no-such-attribute]", "check", "-strict")
        unknown = block('resource "unheard_of" "x"', "password = terraform.applying")
        Directory(root, "without a schema", unknown).fails("are assumed to be write-only", "check")


if __name__ == "__main__":
    sys.exit(main(everything))
