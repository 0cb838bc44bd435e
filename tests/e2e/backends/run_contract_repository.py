#!/usr/bin/env python3
# ctest-labels: core terraform
"""The contract in a repository, on the backends that have no other contract test in CI."""
import contextlib
import importlib
import json
import pathlib
import re
import unittest

import contract_repository
import fixture_consul
import mock_hosted
import peers
from contract_repository import APPLY, BOTH, module
from harness import Case, block


class Local(contract_repository.RepositoryContract):
    class Fixture(contextlib.ExitStack):
        name = "local"
        port = 1

        def settings(self, state):
            return {"path": f"../{state}.tfstate"}

        def environment(self):
            return {}

    make_fixture = Fixture


class Remote(contract_repository.RepositoryContract):
    class Fixture(mock_hosted.Fixture):
        name = "remote"
        port = 1

        def settings(self, state):
            return {"hostname": mock_hosted.HOST, "organization": "acme", "workspaces": {"name": state}}

        def environment(self):
            return self.gateway.variables() | {"TF_TOKEN_tfe_example_test": mock_hosted.TOKEN + "ci"}

    make_fixture = Fixture


class Cloud(contract_repository.RepositoryContract):
    class Fixture(Remote.Fixture):
        name = "cloud"

    make_fixture = Fixture

    def by_environment(self, state):
        return f'workspace = {json.dumps({name: self.state + state + name for name in ("dev", "prod")})}[environment]'

    def backend_of_environments(self):
        return self.backend("").replace(f'name = "{self.state}"', f'tags = ["{self.state}"]')

    def prepare(self, *states):
        for state in states:
            self.fixture.add(self.state + state, tags={self.state: ""})

    def test_an_empty_block_gets_the_declared_workspace(self):
        self.prepare("prod")
        project = self.repository({"main.tf": module("a") + block("terraform", "cloud {}"),
                                   "pravoc.hcl": block('roots "."', BOTH, self.by_environment(""))})
        project.environment |= {"TF_CLOUD_ORGANIZATION": "acme", "TF_CLOUD_HOSTNAME": mock_hosted.HOST}
        for command in ("init", APPLY):
            project.says(command + " -environment=prod")
        self.assertEqual(len(self.fixture.workspaces[self.state + "prod"].state["resources"]), 1)

    def test_a_corrected_copy_is_not_told_to_keep_the_old_name(self):
        project = self.repository({"main.tf": module("a", "terraform.workspace"), "backend.tf": self.backend("db")})
        project.says("init")
        project.write("backend.tf", self.backend("dns"))
        self.assertNotIn("former value", project.says("init -reconfigure"))

    def test_init_does_not_select_the_only_workspace(self):
        self.prepare("prod")
        project = self.repository({"main.tf": module("a") + self.backend_of_environments(),
                                   "pravoc.hcl": block('roots "."', BOTH, self.by_environment(""))})
        project.says("init")
        project.says("plan", "[environment-not-selected]", code=1)
        project.says(f"workspace select {self.state}prod")
        project.says("plan", "1 to add")


if peers.enabled("terraform"):
    class Consul(contract_repository.RepositoryContract):
        make_fixture = fixture_consul.Fixture

        def test_a_server_in_a_variable_gives_only_a_warning(self):
            settings = self.settings("db")
            address = settings.pop("address")
            backend = block("terraform", block('backend "consul"', *contract_repository.arguments(settings)))
            project = self.repository({"db/main.tf": module("orders") + backend, "dns/main.tf": backend})
            project.environment["CONSUL_HTTP_ADDR"] = address
            project.says("init ./...")
            project.says(APPLY, cwd="db")
            project.says("plan -strict", "`../db` has the same state if it uses the same server", cwd="dns")
            project.write("pravoc.hcl", block('roots "*"', 'environments = ["prod"]'))
            project.says("init ./...")
            project.says("plan -strict -environment=prod", "[shared-state]", cwd="dns", code=1)


class Coverage(Case):
    def test_every_backend_has_the_contract(self):
        self.project.write(block("terraform", 'backend "oss" {}'))
        listed = re.search(r"`local`(,\s+`\w+`)+", self.project.says("init", "[backend-not-supported]", code=1))[0]
        scripts = [importlib.import_module(path.stem) for path in pathlib.Path(__file__).parent.glob("run_contract_*")]
        covered = {getattr(one.make_fixture, "name", None) for script in scripts for one in vars(script).values()
                   if isinstance(one, type) and issubclass(one, contract_repository.RepositoryContract)}
        self.assertEqual(set(re.findall(r"\w+", listed)), covered - {None})


if __name__ == "__main__":
    unittest.main()
