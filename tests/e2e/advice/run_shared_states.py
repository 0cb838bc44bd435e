#!/usr/bin/env python3
"""The advice on roots that share a state, and on environments with different backend settings, works."""
import unittest

from advice import follow, last_quoted, offered
from harness import ProjectCase, block


def root(name, state):
    return {f"{name}/main.tf": f'resource "terraform_data" "{name}" {{}}\n' +
            block("terraform", block('backend "local"', f'path = "../{state}.tfstate"'))}


class CopiedRoot(ProjectCase):
    def refusal(self):
        """Returns the refusal of an apply in the copy, whose backend block is then corrected."""
        self.write({".git/HEAD": ""} | root("db", "db"))
        self.pravoc("init", cwd="db")
        self.apply(cwd="db")
        self.write(root("dns", "db"))
        done = self.pravoc("init", cwd="dns", code=None)
        done = done if done.returncode else self.apply("-strict", cwd="dns", code=1)
        self.write(root("dns", "dns"))
        return done

    def assert_separate(self):
        self.assertIn("1 added, 0 changed, 0 destroyed", self.apply("-strict", cwd="dns").stdout)
        self.assertIn("0 added, 0 changed, 0 destroyed", self.apply("-strict", cwd="db").stdout)

    def test_undeclared(self):
        follow(self.project, self.refusal(), "run `pravoc init -reconfigure` there. Otherwise", cwd="dns")
        self.assert_separate()

    def test_declared(self):
        self.write("pravoc.hcl", block('roots "*"', 'environments = ["prod"]'))
        self.environment["PRAVO_ENVIRONMENT"] = "prod"
        follow(self.project, self.refusal(), "run `pravoc init -reconfigure` there. If the other", cwd="dns")
        self.assert_separate()


class DifferentSettings(ProjectCase):
    def test_all_environments_get_the_same(self):
        self.write({".git/HEAD": "", "pravoc.hcl": block(
            'roots "*"', 'environments = ["dev", "prod"]', "workspace = environment")} | root("app", "app"))
        self.pravoc("init", cwd="app")
        self.pravoc("init", "-reconfigure", "-environment=dev", "-backend-config=workspace_dir=own", cwd="app")
        offer = offered(self.pravoc("init", cwd="app", code=1), "or `-reconfigure` to give them all")
        self.pravoc("init", last_quoted(offer), cwd="app")
        for name in ("dev", "prod"):
            self.apply(f"-environment={name}", cwd="app")
            self.assertIn("terraform_data", self.read(f"app/terraform.tfstate.d/{name}/terraform.tfstate"))


if __name__ == "__main__":
    unittest.main()
