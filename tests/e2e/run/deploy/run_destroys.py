#!/usr/bin/env python3
"""`destroy DIR/...`, and the other commands that take several roots."""
import json
import stat
import unittest

from harness import block
from roots import Roots, data, output, reads

LOGS = block('provisioner "local-exec"', "when = destroy", 'command = "basename $PWD >> ../order; test ! -e stuck"')
STAGES = block('roots "app"', 'environments = ["prod", "pr-*"]', "workspace = environment")


class SeveralRoots(Roots):
    def setUp(self):
        super().setUp()
        self.write({"db/main.tf": data("a", 'input = "orders"', LOGS) + output("terraform_data.a.output"),
                    "app/main.tf": reads("db") + data("a", "input = local.up", LOGS)})
        self.commit()

    def objects(self, *arguments):
        return [line for line in self.out("state", "list", *arguments, "./...").splitlines() if "data.a" in line]

    def test_a_change_set_destroys_in_reverse_order_and_continues(self):
        self.apply("./...")
        self.approve("-destroy")
        self.write("app/stuck", "")
        self.assertEqual(self.deploy(code=1), {"db": "waiting", "app": "failed"})
        self.remove("app/stuck")
        self.assertEqual(self.deploy(), {"db": "applied", "app": "applied"})
        self.assertEqual((self.read("order").split(), self.objects()), (["app", "app", "db"], []))
        self.says("destroy -auto-approve ./...", "2 unchanged")

    def test_nothing_goes_without_approval(self):
        self.apply("./...")
        self.says("destroy ./...", "Destroy all objects of these roots?", stdin="no\n", code=1)
        self.approve()
        self.says("apply -destroy changes", "planned without -destroy", code=1)
        self.assertEqual(self.objects(), ["db: terraform_data.a", "app: terraform_data.a"])

    def test_a_deployed_reader_is_named(self):
        self.apply("db")
        self.assertNotIn("root-still-read", self.says("plan -destroy -strict db"))
        self.apply("app")
        self.says("destroy -strict -auto-approve db", "`../app`", "[root-still-read]", code=1)
        self.says("destroy -strict -auto-approve db/...", "`app`", "[root-still-read]", code=1)
        self.says("destroy -auto-approve db", "[root-still-read]", "1 destroyed")

    def test_an_environment_goes_without_the_shared_roots_and_the_other_environments(self):
        self.write("pravoc.hcl", STAGES)
        for name in "prod", "pr-7":
            self.apply(f"-environment={name}", "./...")
        self.says("destroy -auto-approve ./...", "pass `-environment` with `prod`", code=1)
        self.says("destroy -auto-approve -environment=pr-77 ./...", "`pr-77` has no objects")
        self.assertNotIn("no objects", self.says("destroy -strict -auto-approve -environment=pr-7 ./..."))
        self.assertEqual(self.objects("-environment=pr-7"), ["db: terraform_data.a"])
        self.assertEqual(self.objects(), ["db: terraform_data.a", "app (prod): terraform_data.a"])
        self.pravoc("destroy", "-auto-approve", "-environment=prod", "./...")
        self.pravoc("destroy", "-strict", "-auto-approve", "./...")
        self.assertEqual(self.objects(), [])

    def test_a_reader_in_a_preview_environment_is_named(self):
        self.write("pravoc.hcl", block('roots "app"', 'environments = ["pr-*"]', 'workspace = "app-${environment}"'))
        self.apply("db")
        self.assertNotIn("root-still-read", self.says("plan -destroy -strict db"))
        for name in "pr-7", "pr-8":
            said = self.says(f"apply -auto-approve -environment={name} ./...")
            self.assertEqual(said.count("[new-workspace]"), 1)
        self.says("workspace list", "app-pr-7", "app-pr-8", cwd="app")
        self.pravoc("destroy", "-strict", "-auto-approve", "-environment=pr-8", "./...")
        for roots in "db", "./...":
            self.assertNotIn("pr-8", self.says(f"plan -destroy -strict {roots}", "app (pr-7)`", "is deployed", code=1))

    def test_a_preview_environment_reads_a_named_one(self):
        self.write("pravoc.hcl", STAGES + block('roots "db"', 'environments = ["dev"]'))
        self.apply("-environment=dev", "db")
        self.apply("-environment=pr-1", "app")
        self.says("plan -destroy -environment=dev db", "`../app (pr-1)`", "is deployed")

    def test_preview_environments_that_cannot_be_listed(self):
        self.write({"app/backend.tf": block("terraform", 'backend "local" {}'),
                    "pravoc.hcl": block('roots "app"', 'environments = ["pr-*"]',
                                        'backend = { path = "${environment}.tfstate" }')})
        self.apply("db")
        self.says("plan -destroy -strict db", "`../app (pr-*)`", "cannot be listed")

    def test_small_commands(self):
        self.assertEqual(self.objects(), [])
        self.apply("./...")
        self.assertEqual(self.out("output", "./..."), 'db: o = "orders"\n')
        self.assertEqual([root["result"] for root in self.json("output", "-json", "./...", "o")["roots"]],
                         ["orders", None])
        self.write({"app/call.tf": block('module "m"', 'source = "../module"'), "module/main.tf": ""})
        self.says("get ./...", "Root app:")
        self.says("modules ./...", 'app: └── "m"[../module]')
        self.says("providers lock ./...", "db: ")
        self.write("db/terraform.tfstate", "{")
        self.says("state list ./...", "app: terraform_data.a", "`state list` failed in `db`", code=1)

    def test_each_plan_as_json(self):
        self.pravoc("plan", "-json-plans-out=plans", "./...")
        for root in "db", "app":
            file = self.path / "plans" / root / "plan.json"
            self.assertEqual(stat.S_IMODE(file.stat().st_mode), 0o600)
            plan = json.loads(file.read_text())
            self.assertEqual([one["change"]["actions"] for one in plan["resource_changes"]], [["create"]])
            self.assertIn("configuration", plan)
        self.says("plan -json-plans-out=plans ./...", "new or empty directory", code=1)

    def test_a_forgotten_value_that_another_root_creates(self):
        self.environment["PRAVO_OWN_PROVIDERS"] = "random"
        key = block('resource "random_id" "key"', "byte_length = 16")
        self.write("db/key.tf", key)
        self.apply("./...")
        self.write({"app/key.tf": key.replace("16", "8"),
                    "db/key.tf": block("removed", "from = random_id.key", "lifecycle { destroy = false }")})
        self.pravoc("plan", "-strict", "./...")
        self.write("app/key.tf", key)
        self.says("plan ./...", "[import-missing]", code=1)
        self.pravoc("plan", "-strict", "-allow-destroy=random_id.key", "./...")


if __name__ == "__main__":
    unittest.main()
