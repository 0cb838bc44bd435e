#!/usr/bin/env python3
# ctest-labels: services
"""Applies before and after the migration of `secret-in-state`, with each kind of source, on moto_server."""
import json
import urllib.request

from harness import peers, require
from on_moto import aws_project, generated_password, migrate, planned

GIVEN, STORED = "given-canary-4817", "stored-canary-9253"
CONFIGURATION = '''
resource "random_password" "db" {
  length  = 24
  special = false
}

variable "token" {
  type      = string
  sensitive = true
}

module "reader" {
  source = "./reader"
}

resource "aws_secretsmanager_secret" "token" {}

resource "aws_secretsmanager_secret_version" "token" {
  secret_id     = aws_secretsmanager_secret.token.id
  secret_string = var.token
}

resource "terraform_data" "dependent" {
  triggers_replace = [aws_ssm_parameter.first.arn, aws_secretsmanager_secret_version.token.version_id]
}
''' + "".join(f'''
resource "aws_ssm_parameter" "{name}" {{
  name  = "{name}"
  type  = "SecureString"
  value = {value}
}}
''' for name, value in [("first", "random_password.db.result"), ("second", "random_password.db.result")])
# Beside a resource of its type, the data source would stay, because it may read what that resource rotates.
READER = '''data "aws_secretsmanager_secret_version" "existing" {
  secret_id = "existing"
}

resource "aws_ssm_parameter" "copy" {
  name  = "copy"
  type  = "SecureString"
  value = data.aws_secretsmanager_secret_version.existing.secret_string
}
'''


def call(server, service, target, **request):
    headers = {"X-Amz-Target": target, "Content-Type": "application/x-amz-json-1.1",
               "Authorization": f"AWS4-HMAC-SHA256 Credential=x/20250101/eu-west-1/{service}/aws4_request"}
    with urllib.request.urlopen(urllib.request.Request(server.url, json.dumps(request).encode(), headers)) as answer:
        return json.load(answer)


with aws_project(CONFIGURATION, files={"reader/main.tf": READER}) as (project, server):
    project.environment["TF_VAR_token"] = GIVEN
    call(server, "secretsmanager", "secretsmanager.CreateSecret", Name="existing", SecretString=STORED)
    project.apply()
    old = generated_password(project)
    require("the state has the secrets at first", GIVEN in project.state_text() and STORED in project.state_text())
    project.record.clear()
    migrate(project, ["aws_secretsmanager_secret_version.token", "module.reader.aws_ssm_parameter.copy"] +
            [f"aws_ssm_parameter.{name}" for name in ("first", "second")])
    first, second, copy = (call(server, "ssm", "AmazonSSM.GetParameter", Name=name, WithDecryption=True)
                           ["Parameter"]["Value"] for name in ("first", "second", "copy"))
    require("both consumers have the same new password", first == second != old and len(first) == 24)
    require("a secret that is read stays the same", copy == STORED)
    require("the secrets have left the state", not any(text in project.state_text() for text in (old, GIVEN, STORED)))
    require("the new password was never stored", not project.places_of(first), project.places_of(first))

# A secret that another resource stores, in a value that has another input.
DERIVED = '''
variable "host" {
  default = "one"
}

variable "token" {
  type      = string
  sensitive = true
  default   = null
}

resource "aws_ssm_parameter" "url" {
  name  = "url"
  type  = "SecureString"
  value = "${data.aws_ssm_parameter.source.value}@${var.host}"
}

resource "aws_ssm_parameter" "token" {
  name  = "token"
  type  = "SecureString"
  value = var.token
}

data "aws_ssm_parameter" "source" {
  name = "source"
}
'''

for mirror in {None, peers.aws_5_mirror()}:
    with aws_project(DERIVED, mirror) as (project, server):
        def store(value):
            call(server, "ssm", "AmazonSSM.PutParameter", Name="source", Value=value, Type="SecureString",
                 Overwrite=True)

        def url():
            return call(server, "ssm", "AmazonSSM.GetParameter", Name="url", WithDecryption=True)["Parameter"]["Value"]

        project.environment["TF_VAR_token"] = GIVEN
        store("first")
        project.apply()
        project.run("check", "-fix=secret-in-state")
        actions = {address: change["actions"] for address, change in planned(project).items()}
        require("both are updated", list(actions.values()) == [["update"]] * 2, f"{actions}\n{project.read('main.tf')}")
        project.run("apply", "plan")
        require("the copies have left the state", url() == "first@one" and url() not in project.state_text() and
                GIVEN not in project.state_text() and not planned(project))
        store("second")
        project.apply("-var=host=two")
        require("changes of both inputs are applied", url() == "second@two", url())
