#!/usr/bin/env python3
# ctest-labels: terraform
"""No rename of a resource block is silent, and no proposed move joins two different objects, with real providers.

Each root is applied once. Then each block that has instances gets another name without a `moved` block, one at a time:
`plan -strict` must refuse the destroy of each instance, unless its type is only a trigger. After each of these renames,
and after two renames of all blocks at once, each proposed move must take an instance to its own new address.

`run_renames.py DIR...` takes other roots than those in renames/. A root needs its local modules and the values of its
variables inside its directory, and local state. A copy of it IS APPLIED: read it first, and remove provisioners and the
addresses of servers. The environment points aws, vault, postgresql and consul at new servers on loopback.
"""
import collections
import contextlib
import json
import pathlib
import re
import shutil
import sys
import unittest

import aws_server
import servers
from harness import ProjectCase
from renaming import Block, destinations, differences, managed_instances, moves_in, renamed

OWN_ROOTS = sorted((pathlib.Path(__file__).parent / "renames").iterdir())
TRIGGER_TYPES = {"terraform_data", "null_resource", "time_sleep"}
# The last two are pre-flight checks, which refuse a destroy in place of a safeguard.
FINDINGS = {"move-missing", "destroy-still-used", "protected-destroy", "destroy-blocked", "still-in-use"}
REFRESH_EVERY = 4  # blocks; the plans between them use a saved refresh
COUNTS = ("blocks renamed", "silent", "not planned", "right moves", "wrong moves")


def aws(stack):
    url = stack.enter_context(aws_server.Server()).url
    # S3 Control puts the account's id before the host name. As a proxy, moto gets these requests too.
    return {"AWS_ENDPOINT_URL": url, "HTTP_PROXY": url, "HTTPS_PROXY": url, "AWS_REGION": "eu-west-1",
            "AWS_ACCESS_KEY_ID": "x", "AWS_SECRET_ACCESS_KEY": "x", "AWS_MAX_ATTEMPTS": "2"}


def vault(stack):
    return stack.enter_context(servers.Vault()).variables()


def postgresql(stack):
    server = stack.enter_context(servers.PostgreSQL())
    return {"PGHOST": servers.HOST, "PGPORT": str(server.port), "PGUSER": server.user, "PGPASSWORD": server.password,
            "PGSSLMODE": "disable"}


def consul(stack):
    server = stack.enter_context(servers.Consul(acl=True))
    return {"CONSUL_HTTP_ADDR": server.address, "CONSUL_HTTP_TOKEN": server.token}


SERVERS = {"aws": aws, "vault": vault, "postgresql": postgresql, "consul": consul}


class Trial:
    """The renames of one applied root. A block is `not planned` if an error stops the plan before its change."""

    def __init__(self, project):
        self.project = project
        self.instances = managed_instances(project)
        self.counts = collections.Counter()
        self.problems = []
        self.unsettled = {}  # the actions that are planned without any rename, as when a server drops a tag

    def run(self):
        self.unsettled, _ = self.plan({}, refresh=False)
        blocks = sorted({instance.block for instance in self.instances})
        for index, block in enumerate(blocks):
            self.rename_one(block, refresh=index % REFRESH_EVERY == 0)
        for name_of in (Block.unrelated_name, Block.longer_name):
            names = {block: name_of(block) for block in blocks}
            with renamed(self.project, names):
                actions, _ = self.plan(names, refresh=name_of is Block.unrelated_name)
            if "delete" not in actions.values():
                self.problems.append("all blocks at once: the plan destroys nothing")

    def rename_one(self, block, refresh):
        self.counts["blocks renamed"] += 1
        name = block.unrelated_name()
        addresses = {each.address(): each.address(name) for each in self.instances if each.block == block}
        with renamed(self.project, {block: name}):
            actions, errors = self.plan({block: name}, refresh)
            deleted = {address for address, action in actions.items() if action == "delete"}
            refused = {error.get("address") for error in errors if error.get("code") in FINDINGS}
            self.counts.update({error["code"] for error in errors if error.get("address") in addresses} & FINDINGS)
            missed = [old for old in addresses if old not in refused]
            others = [error["summary"] for error in errors if error.get("code") not in FINDINGS]
            if deleted != set(addresses) or (missed and others):
                self.report("not planned", f"{min(addresses)}: {others or sorted(deleted)}")
            elif missed and block.type not in TRIGGER_TYPES:
                self.report("silent", f"{', '.join(missed)}: {self.explain(missed[0], addresses[missed[0]], refresh)}")

    def plan(self, names, refresh):
        """Judges the proposed moves, and returns the plan's actions by address, and its errors."""
        done = self.project.run("plan", "-strict", "-json", "-generate-moves-out=proposed.tf",
                                f"-refresh={json.dumps(refresh)}", code=None)
        events = [json.loads(line) for line in done.stdout.splitlines()]
        errors = [event["diagnostic"] for event in events if event.get("diagnostic", {}).get("severity") == "error"]
        if done.returncode != (1 if errors else 0):
            self.problems.append(f"exit {done.returncode} with {len(errors)} errors: {done.stderr}")
        if (self.project.path / "proposed.tf").exists():
            self.judge(moves_in(self.project.read("proposed.tf")), names)
            self.project.remove("proposed.tf")
        changes = [event["change"] for event in events if event["type"] == "planned_change"]
        return {change["resource"]["addr"]: change["action"] for change in changes}, errors

    def judge(self, moves, names):
        wanted = {instance.address(): instance.address(names.get(instance.block)) for instance in self.instances}
        for move in moves:
            moved = destinations(move, wanted)
            if moved and moved.items() <= wanted.items():
                self.counts["right moves"] += 1
            else:
                meant = [old for old, new in wanted.items() if new in moved.values()]
                self.report("wrong moves", f"{move[0]} to {move[1]}, which was {meant} ({len(names)} blocks renamed)")

    def explain(self, old, new, refresh):
        self.project.run("plan", "-out=saved", "-preflight=off", f"-refresh={json.dumps(refresh)}")
        plan = self.project.json("show", "-json", "saved")
        changes = {each["address"]: each["change"] for each in plan["resource_changes"]}
        lines = differences(changes[old]["before"], changes[new]["after"], changes[new]["after_unknown"])
        note = f" (without the rename, the plan is to {self.unsettled[old]} it)" if old in self.unsettled else ""
        return ("; ".join(lines) or "no known value differs") + note

    def report(self, kind, text):
        self.counts[kind] += 1
        self.problems.append(f"{kind}: {text}")


class Renames(ProjectCase):
    providers = (*SERVERS, "tls", "random")
    roots = OWN_ROOTS

    def deploy(self, root, stack):
        """Returns the names of the root's providers."""
        self.fresh_directory()
        shutil.copytree(root, self.path, dirs_exist_ok=True,
                        ignore=shutil.ignore_patterns(".git", ".terraform*", "*.tfstate*"))
        self.pravoc("init")
        providers = re.findall(r'^provider ".*/(.+)"', self.read(".terraform.lock.hcl"), re.M)
        self.project.environment = dict(self.environment)
        for name in SERVERS.keys() & providers:
            self.project.environment |= SERVERS[name](stack)
        self.apply()
        self.apply("-refresh-only")
        return providers

    def test_roots(self):
        for root in self.roots:
            with self.subTest(root.name), contextlib.ExitStack() as stack:
                providers = self.deploy(root, stack)
                trial = Trial(self.project)
                trial.run()
                counts = ", ".join(f"{trial.counts[name]} {name}" for name in COUNTS)
                codes = ", ".join(f"{trial.counts[code]} {code}" for code in sorted(FINDINGS & trial.counts.keys()))
                print(f"{root.name} ({', '.join(providers)}): {counts}; blocks refused with {codes}", flush=True)
                if trial.problems:
                    self.fail("\n".join(["", *trial.problems]))
                self.assertTrue(trial.counts["right moves"], "no move was proposed, so none was judged")


if __name__ == "__main__":
    Renames.roots = [pathlib.Path(root).resolve() for root in sys.argv[1:]] or OWN_ROOTS
    unittest.main(argv=sys.argv[:1])
