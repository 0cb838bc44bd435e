#!/usr/bin/env python3
"""In `check ./...` and in the editor, a directory that only holds the targets of links is no root."""
import json
import os
import subprocess
import unittest

from sample_workspace import WorkspaceTest

FILES = {".git/HEAD": "", **{f"{root}/main.tf": 'variable "stage" {}\n' for root in "ab"},
         **{f"common/{root}.tf": f'output "{root}" {{\n  value = var.stage\n}}\n' for root in "ab"}}


class LinkedFiles(WorkspaceTest):
    def link(self, more):
        client = self.start({**FILES, **more})
        for root in "ab":
            (self.directory / root / "shared.tf").symlink_to(f"../common/{root}.tf")
        return client

    def error_count(self, *arguments):
        answer = subprocess.run([os.environ["PRAVOC"], "check", "-json", *arguments], cwd=self.directory,
                                capture_output=True, check=False)
        return json.loads(answer.stdout)["error_count"]

    def test_the_files_are_checked_where_they_are_linked(self):
        client = self.link({})
        client.open("a/shared.tf")
        client.open("common/b.tf")
        self.assertEqual((client.codes(), self.error_count("./...")), ({}, 0))
        client.replace("common/b.tf", "stage", "other")
        client.save("common/b.tf")
        self.assertEqual((client.codes(), self.error_count("./...")), ({"common/b.tf": ["undeclared-variable"]}, 1))

    def test_a_named_directory_is_a_root(self):
        self.link({})
        self.assertEqual([self.error_count("./...", "common"), self.error_count("common/...")], [2, 2])

    def test_no_file_is_left_unchecked(self):
        for more in ({"common/own.tf": ""}, {"common/terraform.tfvars": ""},
                     {"pravoc.hcl": 'check {\n  exclude = ["b"]\n}\n'}):
            client = self.link(more)
            client.open("common/a.tf")
            self.assertEqual((len(client.codes()), self.error_count("./...")), (2, 2), more)


if __name__ == "__main__":
    unittest.main(warnings="ignore")
