#!/usr/bin/env python3
# ctest-labels: terraform services
# ctest-timeout: 1800
"""Generated repositories whose roots are linked by outputs and by data sources, on a real Consul.

Each is deployed from nothing, edited, split and destroyed with a kill. A deployment that says "complete" must leave
no change in any root, a split must keep each object, and a destroy must leave none.
"""
import os
import random
import signal
import subprocess
import unittest

import servers
from harness import block
from processes import processes_below
from roots import Roots, output, reads
from sampling import sample
from waiting import wait_until

ROOTS = ("r0", "r1", "r2", "r3")


def policy(name, description, label=None):
    return block(f'resource "consul_acl_policy" "{label or name}"', f'name = "{name}"',
                 f'description = "{description}"', 'rules = "node_prefix \\"\\" { policy = \\"read\\" }"')


def source(root, link, version):
    """`link` is how the root gets the description of another one's policy: by "output", "name" or "reads"."""
    kind, upstream = link or (None, None)
    text = output(f"consul_acl_policy.{root}.description")
    if kind == "output":
        return text + reads(upstream) + policy(root, f"{version} ${{local.up}}")
    if kind is None:
        return text + policy(root, version)
    name = f'"{upstream}"' if kind == "name" else "var.upstream"
    return (text + 'variable "upstream" { default = null }\n' + block('data "consul_acl_policy" "up"', f"name = {name}")
            + policy(root, f"{version} ${{data.consul_acl_policy.up.description}}")).replace(
                "var.upstream", 'trimspace(file("upstream.txt"))')


class Histories(Roots):
    providers = ("consul",)

    def setUp(self):
        super().setUp()
        self.consul = self.enterContext(servers.Consul(acl=True))
        self.environment |= {"CONSUL_HTTP_ADDR": self.consul.address, "CONSUL_HTTP_TOKEN": self.consul.token}

    def policies(self):
        return {one["Name"]: one["ID"] for one in self.consul.call("GET", "acl/policies")
                if not one["ID"].startswith("00000000")}

    def converge(self, *selection):
        for _ in range(len(ROOTS) + 1):
            self.approve("-strict", *selection)
            if self.pravoc("apply", "-detailed-exitcode", "changes", code=None).returncode == 0:
                return self.pravoc("plan", "-detailed-exitcode", "./...")
        self.fail(self.pravoc("apply", "changes", code=None))

    def kill_destroy(self, left):
        with subprocess.Popen([self.program, "destroy", "-auto-approve", "./..."], cwd=self.path, env=self.environment,
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True) as process:
            while process.poll() is None and len(self.policies()) > left:
                pass
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGKILL)
        wait_until(lambda: not processes_below(self.path), "the providers have ended")

    def history(self, rng):
        self.fresh_directory()
        order = rng.sample(ROOTS, len(ROOTS))
        links = {root: (rng.choice(["output", "name", "reads"]), rng.choice(order[:i]))
                 for i, root in enumerate(order) if i}
        for root in ROOTS:
            self.write({f"{root}/main.tf": source(root, links.get(root), "v1"),
                        f"{root}/upstream.txt": links.get(root, "  ")[1]})
        self.write("pravoc.hcl", "".join(block(f'roots "{root}"', f'reads = ["../{upstream}"]')
                                         for root, (kind, upstream) in links.items() if kind == "reads"))
        old, new = rng.sample(ROOTS, 2)
        self.write(f"{old}/part.tf", policy("part", "moves"))
        self.pravoc("init", "./...")
        self.commit()
        self.converge()

        edited = rng.choice(order[:-1])
        self.write(f"{edited}/main.tf", source(edited, links.get(edited), "v2"))
        self.converge("-since=HEAD")

        before = self.policies()
        self.remove(f"{old}/part.tf")
        self.write(f"{new}/part.tf", policy("part", "moves", rng.choice(["part", "renamed"])))
        self.pravoc("plan", "-generate-moves-out=moves.tf", "./...", code=None)
        self.converge()
        self.assertEqual(self.policies(), before)

        self.kill_destroy(rng.randrange(1, len(before)))
        left = self.policies()
        for root, (_, upstream) in links.items():
            self.assertTrue(root not in left or upstream in left, "a reader goes first")
        self.pravoc("destroy", "-strict", "-auto-approve", "./...")
        self.assertEqual((self.policies(), self.out("state", "list", "./...")), ({}, ""))

    def test_histories(self):
        for seed in sample(30, few=1, parts=30):
            self.history(random.Random(seed))


if __name__ == "__main__":
    unittest.main()
