#!/usr/bin/env python3
"""The migration of `secret-in-state` updates the AWS databases of its table in place.

RDS is applied on moto_server; the provider waits minutes for it. The others, which moto cannot create, are planned
against a state that is made of their planned values.
"""
# ctest-labels: soak
# ctest-timeout: 900
import json

from harness import require
from on_moto import aws_project, generated_password, migrate, planned

PASSWORD = 'resource "random_password" "db" {\n  length  = 24\n  special = false\n}\n'
RDS = {"aws_db_instance": ("password", 'engine = "postgres"', 'instance_class = "db.t3.micro"', 'username = "u"',
                           "allocated_storage = 10", "apply_immediately = true")}
PLANNED = {
    "aws_docdb_cluster": ("master_password", 'master_username = "u"'),
    "aws_rds_cluster": ("master_password", 'engine = "aurora-postgresql"', 'master_username = "u"'),
    "aws_redshift_cluster": ("master_password", 'cluster_identifier = "r"', 'node_type = "dc2.large"'),
    "aws_redshiftserverless_namespace": ("admin_user_password", 'namespace_name = "abc"'),
}


def resources(table, value):
    return "".join("\n".join([f'resource "{kind}" "a" {{', *lines, f"{argument} = {value}", "}\n"])
                   for kind, (argument, *lines) in table.items())


with aws_project('variable "pw" {\n  sensitive = true\n}\n' + resources(PLANNED, "var.pw")) as (project, _):
    project.environment["TF_VAR_pw"] = "Given-canary-4817"
    schemas = next(iter(project.json("providers", "schema", "-json")["provider_schemas"].values()))
    (project.path / "terraform.tfstate").write_text(json.dumps({
        "version": 4, "terraform_version": "1.11.4", "serial": 1, "lineage": "planned", "resources": [{
            "mode": "managed", "type": address[:-2], "name": "a",
            "provider": 'provider["registry.terraform.io/hashicorp/aws"]',
            "instances": [{"schema_version": schemas["resource_schemas"][address[:-2]]["version"], "attributes": {
                **{name: "x" if declared["type"] == "string" else [] for name, declared in
                   schemas["resource_schemas"][address[:-2]]["block"]["attributes"].items()
                   if change["after_unknown"].get(name) is True and declared["type"][0] in ("s", "list", "set")},
                **change["after"]}}],
        } for address, change in planned(project).items()]}))
    project.run("check", "-fix=secret-in-state")
    changes = planned(project, "-refresh=false")
    for kind, (argument, *_) in PLANNED.items():
        change = changes[f"{kind}.a"]
        require(f"{kind} is updated", change["actions"] == ["update"] and change["after"][f"{argument}_wo_version"] == 1
                and not change["after"][argument], change.get("replace_paths"))

with aws_project(PASSWORD + resources(RDS, "random_password.db.result")) as (project, _):
    project.run("fmt")
    project.apply()
    old = generated_password(project)
    migrate(project, ["aws_db_instance.a"])
    require("the password has left the state", old not in project.state_text())
