#!/usr/bin/env python3
# ctest-labels: golden
"""Secrets without a remedy, secrets in the source, and how the text output ranks and counts findings."""
import json
import os
import random
import re
import sys

from harness import expect, main
from lint_repository import Repository
from sampling import few_in_core
from secret_fixtures import PASSWORD, SECRET_VARIABLE, STORED, block, database

STAYS, LITERAL = "secret-stays-in-state", "hard-coded-secret"
RESULT = "random_password.p.result"
CANARY = "Zq7x41Lm9Tb3Ke5w"
TOKEN = 'variable "api_token" {}\n'
REMOTE = block('data "terraform_remote_state" "db"', backend='"local"')


def instance(value, name="i"):
    return block(f'resource "aws_instance" "{name}"', user_data=value)


# name: (configuration, a part of each note's summary)
STAYING = {
    "user data": (TOKEN + instance('"export T=${var.api_token}"'), ["`var.api_token` is stored in state by `aws_inst"]),
    "Helm values": (TOKEN + block('resource "helm_release" "h"', values="[yamlencode({ a = var.api_token })]"),
                    ["`helm_release.h.values`"]),
    "an environment map": (TOKEN + 'resource "aws_lambda_function" "f" {\n' +
                           block("environment", variables="{ T = var.api_token }") + "}\n", ["environment.variables"]),
    "a member of an object": ('variable "db" {}\n' + instance("var.db.password") + instance("var.db.host", "j"),
                              ["`password` is stored in state by `aws_instance.i.user_data`"]),
    "a member of a secret": (STORED + instance("jsondecode(data.aws_secretsmanager_secret_version.s.secret_string)"
                                               ".username"), ["read by `data.aws_secretsmanager_secret_version.s`"]),
    "another state": (REMOTE + block('provider "postgresql"',
                                     password="data.terraform_remote_state.db.outputs.admin_password"),
                      ["`admin_password` is stored in state by `data.terraform_remote_state.db`"]),
    "what a provider issues": (block('resource "aws_iam_access_key" "k"', user='"u"'), ["its attribute `secret`"]),
    "a provider outside the index": (block('resource "cloudflare_api_token" "t"', name='"t"'), ["that resource"]),
    "a sensitive argument": ('variable "x" {}\n' + block('resource "aws_elasticache_replication_group" "g"',
                                                         auth_token="var.x"), ["`aws_elasticache_replication"]),
    "a module that is not installed": ('variable "x" {}\n' + block('module "m"', source='"a/b/c"', password="var.x"),
                                       ["if that module passes it to a resource"]),
    "an output": (TOKEN + block('output "o"', value="var.api_token"), ["output `o`"]),
    "any entry of a secret": ('variable "x" {}\n' + block('resource "github_actions_secret" "s"',
                                                          plaintext_value="jsonencode({ a = var.x })"), ["a secret"]),
    "a generated password": (PASSWORD + instance(RESULT), ["that resource", "`aws_instance.i.user_data`"]),

    "an encrypted key": (block('resource "aws_iam_access_key" "k"', user='"u"', pgp_key='"k"'), []),
    "a secret that is turned off": (block('resource "aws_cognito_user_pool_client" "c"', name='"c"'), []),
    "no instance": (block('resource "aws_iam_access_key" "k"', count=0), []),
    "a reference to a secret": ('variable "password_arn" {}\nvariable "secret_arns" {}\n' +
                                instance('"${var.password_arn}${var.secret_arns.db_password}"'), []),
    "a switch": (block('variable "rotated_password"', type="bool") + instance("var.rotated_password"), []),
    "a hash": (TOKEN + instance("sha256(var.api_token)"), []),
    "a provider's login": (TOKEN + block('provider "github"', token="var.api_token"), []),
    "a parameter that is a setting": (block('data "aws_ssm_parameter" "vpc"', name='"/network/vpc"') +
                                      instance("data.aws_ssm_parameter.vpc.value"), []),
}


def staying(parent):
    for name, (text, wanted) in STAYING.items():
        found = [d["summary"] for d in Repository(parent, text).diagnostics(STAYS)]
        expect(name, len(found) == len(wanted) and all(part in one for part, one in zip(wanted, found)), str(found))


WRITTEN = [
    database('"SECRET"'), block('provider "aws"', region='"eu-west-1"', secret_key='"SECRET"'),
    block('variable "db_password"', default='"SECRET"'), block("locals", settings='{ apiKey = "SECRET" }'),
    block("locals", env='[{ value = "SECRET", name = "DB_PASSWORD" }]'), database('true ? sensitive("SECRET") : null'),
    block('resource "aws_ssm_parameter" "api_token"', value='"SECRET"'), instance('"postgres://app:SECRET@db/app"'),
    instance("<<-END\n    export DB_PASS=SECRET\n  END"), instance('"ghp_SECRETSECRETSECRET"'),
    instance('"-----BEGIN PRIVATE KEY-----\\nSECRETSECRETSECRETSECRET\\n-----END PRIVATE KEY-----"'),
    database('"$SECRET"'), database('"/SECRET"'), block('variable "datadog"', sensitive="true", default='"SECRET"'),
    block('resource "azurerm_key_vault_secret" "sql"', value='"SECRET"'),
    block('resource "kubernetes_secret" "s"', data='{ redis = "SECRET", client_id = "a1b2c3d4e5f6a7b8" }'),
]
HARMLESS = [
    *(database(f'"{text}"') for text in ("", "CHANGEME", "db-password", "<password>", "/run/secrets/db", "$DB_PW1",
                                         "${1}a1b2c3")),
    block("locals", secret_key='"credentials"', password_policy='"strong1"', ami='"ami-0c55b159cbfafe1f0"'),
    block("locals", chosen='terraform.workspace == "live1" ? null : null', token='"ci-runner-token"'),
    instance('"postgres://app:${terraform.workspace}@db/app"'), instance('"PASSWORD=$(cat /run/p1)"'),
    block('variable "x"', description='"For instance password=hunter22"'),
]


def literals(parent):
    for text in WRITTEN:
        work = Repository(parent, text.replace("SECRET", CANARY))
        expect(f"one warning for\n{text}", len(work.diagnostics(LITERAL)) == 1, json.dumps(work.report()))
        for options in ([], ["-all"], ["-json"], ["-format", "sarif"], ["-format", "junit"], ["-format", "github"]):
            done = work.run("check", *options)
            expect(f"{options} does not print\n{text}", CANARY[:8] not in done.stdout + done.stderr, done)
    for text in HARMLESS:
        expect(f"no warning for\n{text}", not Repository(parent, text).diagnostics(LITERAL), "")


def quoted_and_neighbouring_literals(parent):
    key = f"-----BEGIN PRIVATE KEY-----\\n{CANARY * 6}\\n-----END PRIVATE KEY-----"
    uses = ("tonumber(local.password)", "file(local.password)", "{ a = 1 }[local.password]", "file(local.key)",
            'tonumber("x${local.password}")')
    work = Repository(parent, {
        "main.tf": block("locals", password=f'"{CANARY}"', key=f'"{key}"') + TOKEN +
        block('resource "kubernetes_secret" "s"', data='{ redis = "yellowsubmarine", a = var.api_token }') +
        instance('"echo admin:yellowsubmarine | chpasswd; ${var.api_token}"'),
        "uses.tf": "".join(block(f'output "o{i}"', value=use) for i, use in enumerate(uses))})
    for options in (["-all"], ["-json"]):
        done = work.run("check", *options, code=1)
        expect(f"{options} prints no literal", not re.search(f"{CANARY[:6]}|yellow", done.stdout + done.stderr), done)


def variable_files(parent):
    values = f'api_token = "{CANARY}"\n'
    work = Repository(parent, {
        "main.tf": TOKEN, "terraform.tfvars": values, "env/live.tfvars": values, "env/mine.tfvars": values,
        "kept.tfvars": f"# pravoc:ignore {LITERAL}\n{values}", "a.tfvars.json": json.dumps({"api_token": CANARY}),
        ".gitignore": "*.tfvars\n!live.tfvars\n!kept.tfvars\n"})
    found = sorted(d["range"]["filename"] for d in work.diagnostics(LITERAL))
    expect("those that Git does not ignore", found == ["a.tfvars.json", "env/live.tfvars"], str(found))
    done = work.run("check")
    expect("their values are not printed", CANARY not in done.stdout + done.stderr + json.dumps(work.report()), done)


def terragrunt_files(parent):
    inputs = f'inputs = {{ db_password = "{CANARY}" }}\n'
    mocks = block('dependency "db"', config_path='"../b"', mock_outputs=f'{{ password = "{CANARY}" }}')
    work = Repository(parent, {"m/main.tf": "", "live/root.hcl": inputs, "live/a/terragrunt.hcl": inputs + mocks,
                               "live/b/terragrunt.hcl": f"# pravoc:ignore {LITERAL}\n{inputs}"})
    wanted = [(LITERAL, "live/a/terragrunt.hcl", 1), (LITERAL, "live/root.hcl", 1)]
    expect("inputs of units", sorted(work.findings("./...")) == wanted, str(work.findings("./...")))
    done = work.run("check", "./...")
    expect("are not printed", CANARY not in done.stdout + done.stderr + json.dumps(work.report("./...")), done)


USES = [lambda n: database(RESULT, n), lambda n: database(RESULT, n, "password_wo"), lambda n: instance(RESULT, n),
        lambda n: block(f'resource "aws_elasticache_replication_group" "{n}"', auth_token=RESULT),
        lambda n: block(f'output "{n}"', value=RESULT, sensitive="true"),
        lambda n: block('provider "postgresql"', alias=f'"{n}"', password=RESULT),
        lambda n: block(f'module "{n}"', source='"a/b/c"', given=RESULT)]


def a_further_use_removes_no_warning(parent):
    generator = random.Random(35)
    for _ in range(few_in_core(25)):
        text, warnings = PASSWORD, 0
        for step in range(4):
            text += generator.choice(USES)(f"u{step}")
            codes = [d["code"] for d in Repository(parent, text).report()["diagnostics"]]
            expect(f"no warning is lost in\n{text}", codes.count("secret-in-state") >= warnings, str(codes))
            warnings = codes.count("secret-in-state")
            expect(f"the secret is reported in\n{text}", warnings > 0 or STAYS in codes, str(codes))


def ranking(parent):
    work = Repository(parent, TOKEN + instance("var.api_token") +
                      database(f'"{CANARY}"', "literal", instance_class="1") +
                      SECRET_VARIABLE + database("var.secret", instance_class="1"))
    listed = [re.findall(r"\[([a-z-]+)\]$", work.run("check", *options).stderr, re.M) for options in ([], ["-all"])]
    expect("a fix, a manual remedy, and with -all none",
           listed == [["secret-in-state", LITERAL], ["secret-in-state", LITERAL, STAYS]], str(listed))
    expect("the last kind is counted", re.search(rf"1 {STAYS}", work.run("check").stderr), "")
    strict = Repository(parent, TOKEN + instance("var.api_token")).run("check", "-strict")
    expect("and passes -strict", strict.returncode == 0, strict)


def one_mistake(parent):
    work = Repository(parent, "".join(block(f'resource "terraform_data" "n{i}"', input="var.stage") for i in range(30)))
    counted, listed = (work.run("check", *options, code=1).stderr for options in ([], ["-all"]))
    expect("is shown once", counted.count("[undeclared-variable]") == 1 and "29 more times" in counted, counted)
    expect("or at each use", listed.count("[undeclared-variable]") == 30, listed)


def names_in_messages(parent):
    work = Repository(parent, block('provider "aws"', secret_key='"billing"') + 'variable "billing_host" {}\n' +
                      block('output "o"', value="var.billing_hots"))
    [found] = work.diagnostics("undeclared-variable")
    expect("a name that contains a secret", "billing_hots" in found["summary"] and "billing_host" in found["detail"],
           str(found))
    work = Repository(parent, block('data "terraform_remote_state" "network"', backend='"remote"',
                                    config='{ workspaces = { name = "network" } }') +
                      block('output "o"', value="data.terraform_remote_state.netwrk.outputs"))
    expect("a workspace's name is no secret", "state.network`" in work.run("check", code=1).stderr, "")


def a_map_for_many_calls(parent):
    def seconds(count):
        text = "".join(block(f'resource "random_password" "p{i}"', length=9) +
                       block(f'module "t{i}"', source='"./m"', name=f'"t{i}"', passwords="local.all")
                       for i in range(count))
        text += block("locals", all="{\n%s}" % "".join(f"t{i} = random_password.p{i}.result\n" for i in range(count)))
        child = 'variable "passwords" {}\nvariable "name" {}\n' + database("var.passwords[var.name]")
        work = Repository(parent, {"main.tf": text, "m/main.tf": child})
        before = os.times().children_user
        said = work.run("check").stderr
        expect(f"{count} secrets are traced",
               f"so do {count - 4} more" in said and "incomplete" not in said, said[:999])
        return os.times().children_user - before

    few, many = seconds(90), seconds(900)
    expect("ten times the calls", many < 30 * few + 1, f"{few} s, then {many} s")


def one_secret_for_many_arguments(parent):
    def size(count):
        text = TOKEN + "".join(database("var.api_token", f"d{i}")
                               + instance("var.api_token").replace('" {', f'{i}" {{', 1)
                               for i in range(count))
        said = Repository(parent, text).run("check", "-json").stdout
        expect(f"{count} arguments are reported", said.count('"secret-in-state"') >= count, said[:999])
        return len(said)

    few, many = size(100), size(400)
    expect("the report grows linearly", many < 5 * few, f"{few}, then {many} bytes")


def body(parent):
    for test in (staying, literals, quoted_and_neighbouring_literals, variable_files, terragrunt_files,
                 a_further_use_removes_no_warning, ranking, one_mistake,
                 names_in_messages, a_map_for_many_calls, one_secret_for_many_arguments):
        test(parent)


if __name__ == "__main__":
    sys.exit(main(body))
