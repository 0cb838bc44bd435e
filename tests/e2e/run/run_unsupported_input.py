#!/usr/bin/env python3
"""What a run does not implement, it refuses before it changes anything."""
import unittest

from harness import ProjectCase

COMMON = 'resource "terraform_data" "common" {}\n'


class TofuFiles(ProjectCase):
    def test_other_objects(self):
        more = 'resource "terraform_data" "more" {}\n'
        for files in (
            {"main.tofu": COMMON + more},
            {"main.tofu": ""},
            {"extra.tofu": more},
            {"extra.tofu.json": '{"resource": {"terraform_data": {"more": {}}}}'},
            {"main.tofu": COMMON + 'module "m" { source = "./m" }'},
            {"main.tofu": COMMON + "moved {\n from = terraform_data.old\n to = terraform_data.common\n}\n"},
            {"state.tf": "terraform {\n encryption {}\n}\n", "state.tofu": ""},
            {"state.tofu": 'terraform {\n backend "s3" {}\n}\n'},
            {"main.tofu": "resource {{"},
            {"call.tf": 'module "m" { source = "./m" }', "m/main.tf": "", "m/main.tofu": more},
        ):
            with self.subTest(files):
                self.fresh_directory()
                self.write({"main.tf": COMMON, **files})
                self.refused("tofu-file-differs", "apply", "-auto-approve")
                self.apply("-dialect=terraform")

    def test_versions_and_layout_do_not_count(self):
        versions = 'terraform {\n required_version = ">= %s"\n provider_meta "aws" { name = "%s" }\n}\n'
        self.write({"main.tf": COMMON, "main.tofu": '# twin\nresource "terraform_data" "common" {\n}\n',
                    "versions.tf": versions % ("1.5", "tf"), "versions.tofu": versions % ("1.8", "tofu")})
        self.assertEqual(self.apply().stderr, "")

    def test_other_arguments_stop_only_a_destructive_plan(self):
        counted = 'resource "terraform_data" "a" { count = local.n }\n'
        self.write({"main.tf": counted, "n.tf": "locals { n = 2 }", "n.tofu": "locals { n = 3 }"})
        self.assertIn("[tofu-file-ignored]", self.apply().stderr)
        self.write({"n.tf": "locals { n = 1 }"})
        self.refused("tofu-file-differs", "apply", "-auto-approve")


if __name__ == "__main__":
    unittest.main()
