#!/usr/bin/env python3
# ctest-labels: core terraform
"""The `lifecycle` blocks of `pravoc.hcl` act like those of the resources that they match."""
import unittest

import peers
from harness import ProjectCase, block, needs
from parts import resource

MODULE = block('variable "size"') + resource("terraform_data.this", "count = 1", "input = { size = var.size, a = 1 }")
ONE = "module.one.terraform_data.this[0]"
HIDDEN = "`input` differs, but pravoc.hcl:2 ignores that"


class Settings(ProjectCase):
    def setUp(self):
        super().setUp()
        self.write({"pool/main.tf": MODULE, "main.tf": block('variable "size"', "default = 1") + "".join(
            block(f'module "{name}"', 'source = "./pool"', "size = var.size") for name in ("one", "two"))})
        self.pravoc("init")
        self.apply()

    def setting(self, address, *lines):
        self.write("pravoc.hcl", block(f'lifecycle "{address}"', *lines))

    def sizes(self):
        return [one["attributes"]["input"]["value"]["size"] for one in self.instances("this")]

    def test_one_of_two_calls_ignores_a_change(self):
        for address, ignored in (("module.one.*", "[input]"), ("*one[*].terraform_data.this[*]", "[input.size]"),
                                 ("module.one.terraform_data.this", "all")):
            with self.subTest(address):
                self.setting(address, f"ignore_changes = {ignored}")
                self.assertNotIn("ignores", self.says("apply -auto-approve"))
                self.says("plan -var size=2 -out=plan", f"{ONE}: {HIDDEN}", "1 to change")
                self.says("show plan", HIDDEN)
                self.says(f"why -var size=2 {ONE}", HIDDEN)
                self.pravoc("apply", "plan")
                self.assertEqual(self.sizes(), [1, "2"])
                self.says("drift -all -var size=2", HIDDEN)

    def test_a_saved_plan_needs_its_settings(self):
        self.setting("module.one.*", "ignore_changes = [input]")
        self.pravoc("plan", "-var", "size=2", "-out=plan")
        self.remove("pravoc.hcl")
        self.refused("plan-of-other-sources", "apply", "plan")

    def test_protection_is_recorded_and_can_be_lifted(self):
        self.setting("module.two.*", "prevent_destroy = true")
        self.says("destroy -auto-approve", "module.two.terraform_data.this[0]", "pravoc.hcl:1", code=1)
        self.pravoc("plan", f"-replace={ONE}")
        self.apply()
        self.remove("pravoc.hcl")
        self.refused("protected-destroy", "destroy", "-auto-approve")
        self.write("pool/main.tf", MODULE.replace("count = 1", "count = 1\n  lifecycle { prevent_destroy = true }"))
        self.setting("*", "prevent_destroy = false")
        self.apply()
        self.pravoc("destroy", "-auto-approve")

    def test_a_file_above_the_root_and_a_wildcard_for_any_module(self):
        self.fresh_directory()
        self.write("prod/main.tf", resource("terraform_data.db"))
        self.write("pravoc.hcl", block('lifecycle "*.terraform_data.*"', "prevent_destroy = true") +
                   block('lifecycle "module.elsewhere.*"', "ignore_changes = [size]"))
        self.pravoc("check", "-strict", "./...")
        self.apply(cwd="prod")
        self.says("destroy -auto-approve", "../pravoc.hcl:1", cwd="prod", code=1)

    def test_a_setting_that_matches_nothing(self):
        for address, line, text in (("module.one", "prevent_destroy = true", "did you mean `module.one.*`?"),
                                    ("module.one.terraform_data.thsi", "prevent_destroy = true", "data.this`?"),
                                    ("module.*", "ignore_changes = [input, inptu]", "pravoc.hcl:2:28")):
            with self.subTest(address):
                self.setting(address, line)
                self.says("check -fail-on=mistake", "[lifecycle-unmatched]", text, code=1)
                self.refused("lifecycle-unmatched", "plan")

    def test_an_attribute_needs_to_fit_only_one_type(self):
        self.write({"more.tf": resource("aws_autoscaling_group.a", "min_size = 1", "max_size = 2")})
        self.setting("*", "ignore_changes = [input, desired_capacity]")
        self.pravoc("check", "-fail-on=mistake")

    def test_invalid_settings(self):
        for address, line, text in ((ONE, "prevent_destroy = true", "has no keys"),
                                    ("*", "create_before_destroy = true", "create_before_destroy"),
                                    ("*", "prevent_destroy = var.size > 1", "must be `true` or `false`")):
            self.setting(address, line)
            self.says("plan", text, "pravoc.hcl:", code=1)

    @needs("terraform-1.15")
    def test_compare_explains_the_difference(self):
        self.setting("module.one.*", "ignore_changes = [input]")
        self.terraform("init")
        self.says(f"compare -with={peers.program('terraform-1.15')} -var size=2", "does not read that file", code=None)


if __name__ == "__main__":
    unittest.main()
