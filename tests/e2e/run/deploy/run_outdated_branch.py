#!/usr/bin/env python3
"""`plan -since=REF` warns if it destroys in a root that the commits of REF, which the checkout lacks, have changed."""
import unittest

from harness import block
from roots import Roots, data


class OutdatedBranch(Roots):
    def git(self, command):
        self.pravoc(*command.split(), program="git")

    def behind(self, on_main, on_branch):
        """Deploys one commit on main, and then edits a branch that lacks it."""
        self.fresh_directory()
        self.write({"app/main.tf": block('module "m"', 'source = "../modules/m"'), "app/old.tf": data("old"),
                    "modules/m/main.tf": data("a"), "other/main.tf": data("a")})
        self.commit()
        self.git("branch -M main")
        self.git("branch older")
        self.write(on_main)
        self.commit()
        self.pravoc("init", "./...")
        self.apply("./...")
        self.git("switch -q older")
        self.write(on_branch)

    def test_what_main_has_added_is_not_destroyed_silently(self):
        for name in "app/database.tf", "modules/m/database.tf":
            self.behind({name: data("database")}, {"app/alarm.tf": data("alarm")})
            self.says("plan -since=main ./...", "[branch-behind]")
            self.says("plan -strict -since=main -out=changes -markdown ./...", "has commits that affect", code=1)
            self.pravoc("apply", "changes", code=1)
            self.git("merge -q main")
            self.pravoc("plan", "-strict", "-since=main", "./...")

    def test_data_stops_the_plan_until_it_is_confirmed(self):
        self.behind({"app/database.tf": data("database")},
                    {"pravoc.hcl": block("plan", 'data_types = ["terraform_data"]')})
        self.says("plan -since=main ./...", "[branch-behind]", "-allow-destroy=terraform_data.database", code=1)
        self.pravoc("plan", "-strict", "-since=main", "-allow-destroy=terraform_data.database", "./...")

    def test_other_commits_and_plans_without_a_destroy_are_quiet(self):
        for on_main, on_branch in (({"other/more.tf": data("b")}, {"app/old.tf": ""}),
                                   ({"app/notes.tf": "# text\n"}, {"app/alarm.tf": data("alarm")})):
            self.behind(on_main, on_branch)
            self.assertNotIn("branch-behind", self.says("plan -strict -since=main ./...", "app: Plan"))


if __name__ == "__main__":
    unittest.main()
