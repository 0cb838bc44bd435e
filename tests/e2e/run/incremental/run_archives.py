#!/usr/bin/env python3
# ctest-labels: terraform
"""An incremental apply packs the files that a full one would."""
import unittest
import zipfile

from harness import ProjectCase, block

PACKAGE = ['type = "zip"', 'source_dir = "src"', 'output_path = "package.zip"']


class Archives(ProjectCase):
    providers = ["archive"]

    def converge(self, text):
        self.write({"main.tf": text, "src/handler.py": ""})
        self.pravoc("init")
        self.apply()
        self.pravoc("plan", "-incremental")

    def test_a_fresh_checkout(self):
        self.converge(block('resource "local_file" "f"', 'filename = "src/settings.json"', 'content = "{}"') +
                      block('data "archive_file" "a"', *PACKAGE, "depends_on = [local_file.f]"))
        self.remove("src/settings.json")
        self.apply("-incremental")
        with zipfile.ZipFile(self.path / "package.zip") as package:
            self.assertIn("settings.json", package.namelist())

    def test_an_edited_source(self):
        self.converge(block('resource "archive_file" "a"', *PACKAGE) +
                      block('resource "terraform_data" "f"', "input = archive_file.a.output_sha"))
        self.write("src/handler.py", "fixed")
        self.pravoc("plan", "-incremental", "-detailed-exitcode", code=2)


if __name__ == "__main__":
    unittest.main()
