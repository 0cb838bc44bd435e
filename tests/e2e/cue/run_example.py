#!/usr/bin/env python3
# ctest-labels: services
# ctest-timeout: 900
"""docs/examples/estate, with the real providers against moto_server and Vault."""
import re

import servers
from aws_server import Server
from harness import SOURCE, require
from real_project import RealProject

ZONES = ["eu-west-1a", "eu-west-1b", "eu-west-1c"]
NOTHING = "0 added, 0 changed, 0 destroyed"


def edit(project, name, old, new):
    require(f"{name} has {old}", old in project.read(name))
    project.write(name, project.read(name).replace(old, new))


def run(project, clouds, stage, command, *parts, **options):
    command = command.replace("TAG", f"-t stage={stage}")
    return project.says(command, *parts, AWS_ENDPOINT_URL=clouds[stage].url, **options)


def create(project, clouds, stage):
    run(project, clouds, stage, f"plan TAG -out={stage}.plan", "Plan: 11 to add", "Policy policy/keep-live")
    run(project, clouds, stage, f"apply {stage}.plan", "11 added")
    listed = run(project, clouds, stage, "state list TAG network.subnets").split()
    require("a subnet for each zone", listed == [f'network.subnets."{zone}"' for zone in ZONES], listed)
    run(project, clouds, stage, "output TAG endpoint", f"orders-{stage}.")
    database = "rds.describe_db_instances()['DBInstances'][0]"
    clouds[stage].run(f"assert {database}['DBInstanceIdentifier'] == 'orders-{stage}'")


def rename(project, clouds):
    edit(project, "main.cue", "network: #Network & {", 'core: #Network & {$from: "network", ')
    edit(project, "main.cue", "in network.subnets", "in core.subnets")
    for stage in clouds:
        printed = run(project, clouds, stage, "apply TAG -auto-approve", NOTHING)
        moves = re.findall(r"# network\..* has moved to core\.", printed)
        require("all of the group has moved", len(moves) == 8, printed)


def filled_in_block(project, clouds):
    """No `root_block_device` is set, so it is the provider's."""
    project.write("more.cue", """package estate
import "pravo.dev/pravo"
hosts: {for zone, s in core.subnets if zone == "eu-west-1a" {(zone): _host & {subnet_id: s.id}}}
host: _host
_host: $aws.#Resource.aws_instance & {ami: "ami-12c6146b", instance_type: "t3.micro"}
_volumes: [host.root_block_device[0].volume_id, for h in hosts {h.root_block_device[0].volume_id}]
volumes: pravo.#Output & {value: _volumes}
is_set: pravo.#Output & {value: host.root_block_device != _|_}
""")
    run(project, clouds, "dev", "apply TAG -auto-approve", "2 added, 0 changed")
    outputs = project.json("output", "-t", "stage=dev", "-json")
    require("the volumes are read", [one[:4] for one in outputs["volumes"]["value"]] == ["vol-", "vol-"], outputs)
    require("the block counts as not set", outputs["is_set"]["value"] is False, outputs)


def main():
    # A server for each environment: moto gives all databases one resource id.
    with Server() as dev, Server() as live, servers.Vault() as vault, \
            RealProject(SOURCE / "docs/examples/estate", "aws", "random", "vault") as project:
        clouds = {"dev": dev, "live": live}
        project.environment.update(vault.variables(), AWS_ENDPOINT_URL=dev.url, AWS_ACCESS_KEY_ID="test",
                                   AWS_SECRET_ACCESS_KEY="test")
        project.run("init")
        project.says("check -t stage=live", "no errors, no warnings")
        project.says("plan", "stage", code=1)
        for stage in clouds:
            create(project, clouds, stage)
        rename(project, clouds)
        run(project, clouds, "live", "destroy TAG -auto-approve", "refuses `database.server`", code=1)
        filled_in_block(project, clouds)
        run(project, clouds, "dev", "plan -destroy TAG", "13 to destroy", "is satisfied")
        require("the search reads the state", any("pravo.state.d" in at for at in project.places_of("orders-dev")))
        for stage in clouds:
            password = vault.call("GET", f"secret/data/orders-{stage}")["data"]["data"]["password"]
            require("a password is never stored or shown", len(password) == 24 and not project.places_of(password),
                    project.places_of(password))


if __name__ == "__main__":
    main()
