#!/usr/bin/env python3
"""An address that omits the key of a module never stands for all of its instances; `[*]` does."""
import unittest

from harness import ProjectCase, block

DATABASE = "module.site.terraform_data.db"
PRODUCTION = 'module.site["production"].terraform_data.db'
SCRATCH = 'module.site["scratch[*]"].terraform_data.db'
REPEATED = 'for_each = toset(["production", "scratch[*]"])'


def site(repetition):
    return block('module "site"', 'source = "./site"', repetition)


class ModuleKeys(ProjectCase):
    def setUp(self):
        super().setUp()
        self.write({"main.tf": site(REPEATED), "inner/main.tf": block('resource "terraform_data" "x"'),
                    "site/main.tf": block('resource "terraform_data" "db"')
                    + block('module "inner"', 'source = "../inner"', "count = 2")})

    def objects(self):
        return self.out("state", "list").split()

    def test_refused_with_the_instances(self):
        self.apply()
        self.write({"list": DATABASE})
        for command in ("destroy", "apply"):
            for option in (f"-target={DATABASE}", f"-exclude={DATABASE}", "-target-file=list", "-exclude-file=list"):
                errors = self.refused("module-key-required", command, "-auto-approve", option).stderr
                for address in (PRODUCTION, SCRATCH, "module.site[*].terraform_data.db"):
                    self.assertIn(address, errors)

    def test_refused_without_a_state(self):
        self.assertIn(PRODUCTION, self.refused("module-key-required", "plan", f"-target={DATABASE}").stderr)
        self.refused("module-key-required", "plan", f"-exclude={DATABASE}")

    def test_refused_for_instances_that_only_the_state_has(self):
        self.apply()
        self.write("terraform {}")
        self.refused("module-key-required", "apply", "-auto-approve", f"-target={DATABASE}")

    def test_nested_modules(self):
        self.apply()
        for address, meant in {
                "module.site.module.inner": "module.site[*].module.inner",
                "module.site.module.inner[0]": "module.site[*].module.inner[0]",
                "module.site[*].module.inner.terraform_data.x": "module.site[*].module.inner[*].terraform_data.x",
        }.items():
            result = self.refused("module-key-required", "destroy", "-auto-approve", f"-target={address}")
            self.assertIn(f"'{meant}'", result.stderr)

    def test_wildcards(self):
        for address, count in {"module.site": 6, "module.site[*]": 6, "module.site[*].terraform_data.db[*]": 2,
                               "module.site[*].module.inner[1]": 2, SCRATCH: 1,
                               'module.site["scratch[*]"].module.inner[*].terraform_data.x': 2}.items():
            self.assertIn(f"{count} to add", self.out("plan", f"-target={address}"), address)
        self.assertIn("4 to add", self.out("plan", "-exclude=module.site[*].terraform_data.db"))
        for address in ("module.site[*][*]", "module[*].site", "module.site[*"):
            self.assertIn("is not the address", self.pravoc("plan", f"-target={address}", code=1).stderr)

    def test_saved_plan_keeps_its_wildcards(self):
        option = "-target=module.site[*].terraform_data.db"
        self.pravoc("plan", "-out=saved", option)
        self.pravoc("apply", f"-target={DATABASE}", "saved", code=1)
        self.pravoc("apply", option, "saved")
        self.assertEqual(self.objects(), [PRODUCTION, SCRATCH])

    def test_object_from_before_the_module_was_repeated(self):
        self.write(site(""))
        self.apply(f"-target={DATABASE}")
        self.write(site(REPEATED))
        self.pravoc("plan", "-out=saved", f"-target={DATABASE}")
        self.assertIn("0 added, 0 changed, 1 destroyed", self.out("apply", "saved"))

    def test_both_ends_of_a_move(self):
        self.write(site(""))
        self.apply(f"-target={DATABASE}")
        self.write(site(REPEATED) + block("moved", "from = module.site", 'to = module.site["production"]'))
        self.apply(f"-target={DATABASE}", f"-target={PRODUCTION}")
        self.assertEqual(self.objects(), [PRODUCTION])

    def test_other_commands_change_nothing(self):
        self.apply()
        result = self.pravoc("plan", "-detailed-exitcode", f"-replace={DATABASE}", code=1)
        self.assertIn(PRODUCTION, result.stderr)
        before = self.state_text()
        for command in (["state", "rm", DATABASE], ["state", "mv", DATABASE, "terraform_data.db"], ["taint", DATABASE]):
            self.pravoc(*command, code=1)
        self.assertEqual(self.state_text(), before)


if __name__ == "__main__":
    unittest.main()
