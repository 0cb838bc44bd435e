#!/usr/bin/env python3
"""Every command that takes `DIR/...`, and the editor, agree on which directories are roots."""
import re
import unittest

from harness import ProjectCase, block
from lint_repository import call
from lsp_client import Client

# Only a root may not have this output.
SHOWN = block('variable "a"', "sensitive = true", "default = 1") + block('output "o"', "value = var.a")
BACKEND = block("terraform", 'backend "local" {}')
STATE = '{"version": 4, "serial": 1, "lineage": "a", "resources": []}'
# The files of `shared` beside SHOWN, whether `app` calls it, and whether it is a root.
LAYOUTS = [
    ({}, False, True),
    ({}, True, False),
    ({"backend.tf": BACKEND}, True, True),
    ({"terraform.tfstate": STATE}, True, True),
]


class Roles(ProjectCase):
    def test_all_agree(self):
        for files, is_called, is_root in LAYOUTS:
            with self.subTest(files=list(files), is_called=is_called):
                self.fresh_directory()
                self.write({"shared/main.tf": SHOWN, "app/main.tf": call("../shared") if is_called else "",
                            **{f"shared/{name}": text for name, text in files.items()}})
                self.pravoc("init", "-q", program="git")
                self.pravoc("init", "./...")
                self.assertEqual("shared" in self.out("affected", "-all").split(), is_root)
                for command in "check -fail-on=failure", "validate", "plan":
                    text = self.says(command + " ./...", code=int(is_root))
                    self.assertEqual(bool(re.search(r"sensitive-(in-output|output-value)", text)), is_root, command)
                with Client(self.path) as editor:
                    editor.open("shared/main.tf")
                    self.assertEqual("sensitive-in-output" in editor.codes().get("shared/main.tf", []), is_root)

    def test_a_called_root_has_no_error(self):
        self.write({"shared/main.tf": SHOWN + BACKEND, "app/main.tf": call("../shared")})
        text = self.says("check -fail-on=error ./...", "this is an error if the directory is run as a root")
        self.assertNotIn("exclude", text)
        self.pravoc("check", "shared", code=1)


if __name__ == "__main__":
    unittest.main(warnings="ignore")
