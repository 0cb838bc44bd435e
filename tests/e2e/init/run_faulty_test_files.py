#!/usr/bin/env python3
"""An error in a test file stops `test`, but not `init`."""
import unittest

from harness import ProjectCase, block


class FaultyTestFiles(ProjectCase):
    def test_init_warns(self):
        for files in ({"a.tftest.hcl": "novelty {}\n"}, {"tests/a.tftest.hcl": 'run "a" {'}, {"a.tftest.json": "[1"},
                      {"a.tftest.hcl": "\udcff\udcfe\0"}, {"a.tftest.hcl": 'provider "A b" {}\n'},
                      {"a.tftest.hcl": block('run "a"', 'module { source = "./gone" }')},
                      {"a.tftest.hcl": block('run "a"', 'module { source = "oci://localhost/m" }')},
                      {"a.tftest.hcl": 'mock_provider "terraform" { source = "./m" }', "m/a.tfmock.hcl": "novelty {}"}):
            with self.subTest(files):
                self.fresh_directory()
                self.write({"main.tf": 'output "o" { value = 1 }\n', **files})
                self.project.says("init", "warning:")
                self.pravoc("plan")
                self.pravoc("test", code=1)
                self.write("novelty {}\n")
                self.refused("unknown-block", "init")


if __name__ == "__main__":
    unittest.main()
