#!/usr/bin/env python3
"""Patterns of environments, and the environment that a workspace selects."""
import json
import random
import unittest

from estates import EMPTY, EstateCase, backend, output, reader

from advice import follow
from harness import block

MODULE = 'variable "env" {}\n' + EMPTY + output('"${var.env} in ${terraform.workspace}"')
NOT_SELECTED = "[environment-not-selected]"


class Selection(EstateCase):
    def declare(self, names, *lines, text=backend("local")):
        self.estate.write({"app/main.tf": MODULE + text, "pravoc.hcl": block(
            'roots "*"', f"environments = {json.dumps(names)}", "variables = { env = environment }", *lines)})

    def app(self, *arguments, **options):
        return self.estate.says(*arguments, cwd="app", **options)


class Patterns(Selection):
    def test_a_state_for_each_pull_request(self):
        self.declare(["prod", "pr-*"], 'backend = { path = "${environment}.tfstate" }')
        self.estate.write("dns/main.tf", MODULE + backend("local") +
                          reader("local", 'path = "../app/${var.env}.tfstate"'))
        self.estate.says("check ./...")
        for name in ("pr-1", "pr-12"):
            self.estate.says(f"init -environment={name} ./...", f"Root dns ({name})")
            self.app(f"plan -environment={name} -out=saved")
            self.app("apply saved", "1 added", f'"{name} in default"')
        self.estate.says("affected -all -json -environment=pr-12", '"order_proved":true', '[["app"],["dns"]]')
        self.assertNotIn("pr-", self.estate.says("affected -all"))
        self.app("destroy -auto-approve -environment=pr-1", "1 destroyed")
        self.estate.says("plan -environment=pr-12 ./...", "app (pr-12): No changes")
        for name in ("pr-", "pr-*", "pr-1/../prod", "qa"):
            self.app(f"plan -environment={name}", NOT_SELECTED, "`prod`, `pr-*`", code=1)
            self.estate.says(f"plan -environment={name} ./...", "`pr-*`", code=1)

    def test_a_root_with_only_a_pattern_has_no_default(self):
        self.declare(["pr-*"], "workspace = environment")
        self.app("plan", NOT_SELECTED, code=1)
        self.estate.says("plan ./...", "not listed: `app`", "only patterns")

    def test_each_match_needs_a_state_of_its_own(self):
        for setting in ('workspace = split("-", environment)[0]', 'workspace = "prod"'):
            self.declare(["prod", "pr-*"], setting)
            for command in ("check", "plan -environment=pr-1", "plan -environment=pr-7"):
                self.app(command, "would share its state", code=1)
            self.app("plan -environment=prod")
        self.declare(["prod", "pr-*"], 'workspace = trimprefix(environment, "pr-")')
        self.app("plan -environment=pr-prod", "would share its state with `prod`", code=1)

    def test_two_roots_with_one_state_for_a_match(self):
        self.declare(["pr-*"], 'backend = { path = "../${environment}.tfstate" }')
        self.estate.write("dns/main.tf", MODULE + backend("local"))
        self.app("apply -environment=pr-7", "`../dns (pr-7)` have the same state", code=1)

    def test_more_than_a_thousand_names(self):
        self.estate.write({"app/main.tf": EMPTY, "pravoc.hcl": block(
            'roots "*"', 'environments = [for p in setproduct(range(40), range(40)) : join("-", p)]',
            "workspace = environment")})
        self.app("plan -environment=39-39", "the selected workspace `39-39`")


class Workspaces(Selection):
    def test_the_default_steps_of_atlantis(self):
        self.declare(["dev", "prod", "pr-*"], 'workspace = "app-${environment}"',
                     'backend = { workspace_dir = "../states" }')
        for name in ("prod", "dev", "pr-12"):
            self.app("init -input=false")
            self.app("workspace show")
            self.app(f"workspace select app-{name}", "[workspace-missing]", code=1)
            self.app(f"workspace new app-{name}")
            self.app("plan -input=false -refresh -out saved")
            self.app("apply -input=false saved", "1 added")
            self.assertIn(f"{name} in app-{name}", self.estate.read(f"states/app-{name}/terraform.tfstate"))
        self.app("plan -detailed-exitcode", TF_WORKSPACE="app-prod")
        self.app("output -environment=dev", "dev in app-dev")
        self.app("destroy -auto-approve", "pr-12 in")
        self.app("workspace select default")
        self.app("workspace delete app-pr-12")
        self.assertEqual(self.app("workspace list").split(), ["*", "default", "app-dev", "app-prod"])
        for command in ("plan", "destroy", "state list", "force-unlock -force x", "workspace new prod"):
            self.app(command, NOT_SELECTED, code=1)
        self.app("plan", "has the workspace `prod`", code=1, TF_WORKSPACE="prod")

    def test_a_workspace_of_several_environments_selects_none(self):
        path = 'backend = { workspace_dir = environment, path = "${environment}.tfstate" }'
        for names, setting, workspace in ((["dev", "prod"], 'workspace = "eu"', "eu"), (["prod"], "", "default"),
                                          (["prod", "pr-*"], 'workspace = "eu"', "eu")):
            self.declare(names, setting, path)
            for command in ("init", "plan"):
                self.app(command, NOT_SELECTED, code=1, TF_WORKSPACE=workspace)

    def test_only_the_last_selection_of_the_user_counts(self):
        self.declare(["dev", "prod"], "workspace = environment")
        self.estate.write("app/.terraform/environment", "prod")
        self.app("destroy", NOT_SELECTED, code=1)
        for command in ("new", "select"):
            self.app("workspace select prod", "now use the environment `prod`")
            self.app("plan -out=saved", "prod in prod")
            self.app(f"workspace {command} -environment=dev dev")
            self.app("plan", NOT_SELECTED, code=1)
        self.app("workspace select dev")
        self.app("apply saved", "pass `-environment=prod`", code=1)
        self.app("apply -environment=prod saved", "prod in prod")

    def test_the_default_workspace_must_be_chosen_too(self):
        self.declare(["dev", "prod"], 'workspace = environment == "prod" ? "default" : environment')
        self.app("init")
        self.app("plan", NOT_SELECTED, code=1)
        self.app("workspace select default")
        self.app("plan", "prod in default")

    def test_a_migration_starts_from_the_record_that_knows_the_states(self):
        self.declare(["dev", "prod"], "workspace = environment")
        self.estate.says("init ./...")
        self.app("apply -auto-approve -environment=prod")
        self.estate.write("app/main.tf", MODULE + backend("local", 'workspace_dir = "moved"'))
        self.app("workspace select prod", "-migrate-state -environment=prod", code=1)
        follow(self.estate, self.app("init", code=1), "run {} to copy the state", cwd="app")
        self.app("plan -environment=prod -detailed-exitcode")
        self.assertIn("prod in prod", self.estate.read("app/moved/prod/terraform.tfstate"))

    def test_the_last_init_that_covers_an_environment_decides(self):
        self.declare(["dev", "prod"], "workspace = environment")
        rng, places = random.Random(1), {}
        for step in range(40):
            name = rng.choice(["dev", "prod", ""])
            self.app(f"init -reconfigure -backend-config=workspace_dir=at{step}", PRAVO_ENVIRONMENT=name,
                     TF_WORKSPACE=rng.choice(["", name or "dev"]))
            places |= dict.fromkeys([name] if name else ["dev", "prod"], f"at{step}")
            for name, place in places.items():
                self.app(f"apply -auto-approve -var=env={step}",
                         **{rng.choice(["PRAVO_ENVIRONMENT", "TF_WORKSPACE"]): name})
                self.assertIn(f'"{step} in {name}"', self.estate.read(f"app/{place}/{name}/terraform.tfstate"))

    def test_the_options_of_one_environment_reach_no_other(self):
        self.declare(["dev", "prod"], "workspace = environment")
        self.app("init")
        self.app("init -reconfigure -environment=dev -backend-config=workspace_dir=own")
        self.app("init", "different backend settings", code=1)
        for name, directory in (("dev", "own"), ("prod", "terraform.tfstate.d")):
            self.app("apply -auto-approve", TF_WORKSPACE=name)
            self.assertIn(f"{name} in", self.estate.read(f"app/{directory}/{name}/terraform.tfstate"))


if __name__ == "__main__":
    unittest.main()
