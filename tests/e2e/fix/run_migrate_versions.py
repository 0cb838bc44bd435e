#!/usr/bin/env python3
"""What `check -fix=secret-in-state` writes as the version of an argument, and into version constraints."""
import re
import sys

from harness import expect, main
from projects import Sources, block

SECRET = block('variable "pw"', "type = string", "sensitive = true")
INPUTS = 'variable "host" {}\nvariable "on" {}\n' + block('resource "terraform_data" "t"', "count = 1")
GENERATED = block('resource "random_password" "p"', "length = 20")


def parameter(value, *lines, name="p"):
    return block(f'resource "aws_ssm_parameter" "{name}"', *lines, 'type = "SecureString"', f"value = {value}")


def digest(inputs):
    return f"1 + parseint(substr(sha256(jsonencode([{inputs}])), 0, 7), 16)"


def versions(root):
    for what, wanted, text in [
        ("another input", digest("var.host"), SECRET + parameter("jsonencode({ h = var.host, p = var.pw })")),
        ("the parts of a local", digest("var.host, terraform_data.t[0].id"), SECRET + parameter("local.url") +
         block("locals", 'url = "${var.host}:${var.pw}@${terraform_data.t[0].id}"')),
        ("a local that is a literal", digest("local.user"),
         SECRET + block("locals", 'user = "u"') + parameter('"${local.user}:${var.pw}"')),
        ("a literal beside the secret in a local", digest("local.user"),
         SECRET + block("locals", 'user = "u"', 'url = "${local.user}:${var.pw}"') + parameter("local.url")),
        ("a variable that is named like a secret", "1",
         SECRET + 'variable "api_token" {}\n' + parameter('"${var.api_token}:${var.pw}"')),
        ("an input that may not exist", digest("var.on, try(terraform_data.t[0].id, null)"),
         SECRET + parameter('var.on ? "${var.pw}${terraform_data.t[0].id}" : var.pw')),
        ("the variable of a loop", digest("terraform_data.t"),
         SECRET + parameter('join(var.pw, [for one in terraform_data.t : one.id])')),
        ("the key of an instance", "1", SECRET + parameter('"${each.value}${var.pw}"', 'for_each = toset(["a"])')),
        ("a heredoc", digest("var.host"), SECRET + parameter("<<-T\n    ${var.host}\n    ${var.pw}\n  T")),
        ("a null in one arm", "var.on ? 1 : null", SECRET + parameter("var.on ? var.pw : null")),
        ("a null in the other", "var.on ? null : 1", SECRET + parameter("var.on ? null : var.pw")),
    ]:
        project = Sources(root, {"main.tf": INPUTS + text})
        answer = project.check("-fix=secret-in-state")
        found = re.findall(r"value_wo_version += (.*)", project.read("main.tf"))
        expect(f"the version for {what}", found == [wanted] and answer.returncode == 0, f"{found} {answer.stderr}")


def requirement(constraint, name="aws"):
    version = [f'  version = "{constraint}"'] if constraint else []
    return block("terraform", "required_providers {", f"{name} = {{", f'  source = "hashicorp/{name}"', *version, "}",
                 "}")


def lock(release, name="aws"):
    text = block(f'provider "registry.terraform.io/hashicorp/{name}"', f'version = "{release}"')
    return {".terraform.lock.hcl": text} if release else {}


def releases(root):
    uses = {"aws": SECRET + parameter("var.pw"),
            "kubernetes": SECRET + block('resource "kubernetes_secret" "s"', "data = { a = var.pw }")}
    for name, constraint, locked, wanted in [
        ("aws", "~> 5.64", None, "~> 5.64"),
        ("aws", "~> 5.64", "5.100.0", "~> 5.64"),
        ("aws", ">= 4.0", "6.1.0", ">= 4.0"),
        ("aws", ">= 4.0", "5.64.0", "~> 5.100"),
        ("aws", None, "5.64.0", "~> 5.100"),
        ("aws", "5.64.0", None, "5.100.0"),
        ("aws", "~> 5.83.0", "5.83.1", "~> 5.100.0"),
        ("aws", ">= 5.0, < 5.50", None, "~> 5.100"),
        ("aws", "~> 4.0", None, "the constraints end with major version 4"),
        ("aws", "< 5.0.0", None, "the constraints end with major version 4"),
        ("aws", ">= 4.0", "4.67.0", "the lock file has major version 4"),
        ("aws", "~> 5.0, != 5.100.0", "5.1.0", "a version constraint in `versions.tf` cannot be raised"),
        ("aws", "5.${abs(64)}.0", None, "a version constraint in `versions.tf` cannot be raised"),
        ("kubernetes", None, None, None),
        ("kubernetes", "~> 2.10", "2.37.1", "~> 2.10"),
        ("kubernetes", "~> 2.10", "2.25.2", ">= 2.36.0, < 2.38.0"),
        ("kubernetes", "~> 2.10", None, "the constraints end with major version 2"),
        ("kubernetes", "~> 3.0", "3.1.0", ">= 3.2.1, < 4.0.0"),
    ]:
        files = {"main.tf": uses[name], "versions.tf": requirement(constraint, name), **lock(locked, name)}
        project = Sources(root, files)
        said = " ".join(project.check("-fix=secret-in-state").stderr.split())
        if wanted and wanted[0].isalpha():
            good = project.contents() == files and wanted in said
        else:
            good = (project.read("versions.tf") == requirement(wanted, name) and "_wo" in project.read("main.tf") and
                    ("init -upgrade" in said) == (wanted != constraint))
        expect(f"{name} {constraint} at {locked}: {wanted}", good, said + project.read("versions.tf"))

    project = Sources(root, {"main.tf": uses["aws"], **lock("5.64.0")})
    expect("a lock without a constraint", "no `required_providers` entry" in
           project.check("-fix=secret-in-state").stderr and project.read("main.tf") == uses["aws"], project.contents())

    several = SECRET.replace("pw", "b") + parameter("var.b", name="b") + block(
        'resource "aws_secretsmanager_secret_version" "v"', "secret_string = var.c") + SECRET.replace("pw", "c")
    project = Sources(root, {"main.tf": uses["aws"] + several + block('module "m"', 'source = "./m"'),
                             "m/main.tf": requirement("5.1.0"),
                             "versions.tf": 'terraform {\n  required_providers { aws = "~> 5.0" }\n}\n'})
    answer = project.check("-fix=secret-in-state")
    expect("two fixes raise the constraint of a called module, and none a major version",
           "Fixed 2 secret-in-state" in answer.stderr and project.read("m/main.tf") == requirement("5.100.0") and
           "~> 5.0" in project.read("versions.tf") and "hashicorp/aws 6.46.0" in answer.stderr, answer)

    project = Sources(root, {"main.tf": GENERATED + parameter("random_password.p.result"),
                             "versions.tf": requirement("3.5.1", "random")})
    answer = project.check("-fix=secret-in-state", "-rotate=random_password.p")
    expect("the release of an ephemeral resource", project.read("versions.tf") == requirement("3.7.1", "random") and
           'ephemeral "random_password"' in project.read("main.tf"), answer)


def language(root):
    for pin, wanted in (("~> 1.5.0", "~> 1.11"), ("1.9.8", "~> 1.11"), (">= 1.3", ">= 1.3"), (">= 1.11", ">= 1.11"),
                        ("~> 0.15", None)):
        files = {"main.tf": SECRET + parameter("var.pw"),
                 "versions.tf": block("terraform", f'required_version = "{pin}"')}
        project = Sources(root, files)
        answer = project.check("-fix=secret-in-state")
        good = (f'"{wanted}"' in project.read("versions.tf") and "_wo" in project.read("main.tf") if wanted else
                project.contents() == files and "cannot be raised" in answer.stderr)
        expect(f"required_version {pin}", good, answer)
        expect(f"a note only if {pin} still allows an older release",
               ("OpenTofu 1.11" in " ".join(answer.stderr.split())) == (pin == ">= 1.3"), answer)


def body(root):
    language(root)
    versions(root)
    releases(root)


sys.exit(main(body))
