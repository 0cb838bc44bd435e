#!/usr/bin/env python3
# ctest-labels: terraform
"""A plan stops if a function has read a file before a data source rebuilt it."""
import unittest

from advice import last_quoted, offered
from harness import ProjectCase, block

ARCHIVE = block('data "archive_file" "code"', 'type = "zip"', 'source_dir = "src"', 'output_path = "code.zip"')
HASH = 'filebase64sha256("code.zip")'
OPTIONAL_HASH = f'fileexists("code.zip") ? {HASH} : null'


def function(digest, *lines):
    return block('resource "terraform_data" "function"', f"input = {digest}", *lines)


class RebuiltFiles(ProjectCase):
    providers = ("archive", "external")

    def start(self, text):
        self.write({"src/app.py": "one", "main.tf": ARCHIVE})
        self.pravoc("init")
        self.pravoc("plan")
        self.write(text)
        self.pravoc("init")
        self.apply()

    def test_the_advice_deploys_the_edited_code(self):
        self.start(ARCHIVE + function(HASH))
        self.pravoc("plan", "-detailed-exitcode")
        self.write("src/app.py", "two")
        refusal = self.refused("file-read-too-early", "apply", "-auto-approve")
        path = last_quoted(offered(refusal, "in place of the path, write `{}`"))
        self.write({"src/app.py": "three", "main.tf": ARCHIVE + function(f"filebase64sha256({path})")})
        self.says("apply -auto-approve", "1 changed")
        self.pravoc("plan", "-detailed-exitcode")

    def test_the_advice_in_modules(self):
        call = block('module "m"', 'source = "./m"')
        for text, files, advice in ((call, {"m/main.tf": ARCHIVE + function(HASH)}, "in place of the path, write `{}`"),
                                    (call + function(HASH), {"m/main.tf": ARCHIVE}, "pass `{}` from its module")):
            self.fresh_directory()
            self.start(files | {"main.tf": text})
            self.write("src/app.py", "two")
            path = last_quoted(offered(self.refused("file-read-too-early", "plan"), advice))
            if text == call:
                self.write("m/main.tf", ARCHIVE + function(f"filebase64sha256({path})"))
            else:
                self.write({"m/main.tf": ARCHIVE + block('output "path"', f"value = {path}"),
                            "main.tf": call + function("filebase64sha256(module.m.path)")})
            self.write("src/app.py", "three")
            self.says("apply -auto-approve", "1 changed")

    def test_a_new_runner_that_lacks_the_file(self):
        self.write({"src/app.py": "one", "main.tf": ARCHIVE + function(OPTIONAL_HASH)})
        self.pravoc("init")
        self.says("apply -auto-approve", "1 added")
        self.remove("code.zip")
        self.refused("file-read-too-early", "plan")

    def test_a_program_that_builds_the_file(self):
        self.start(block('data "external" "build"',
                         'program = ["sh", "-c", "sleep 0.2; cp src/app.py code.zip; echo {}"]'))
        self.write(self.read("main.tf") + function(HASH))
        self.apply()
        self.write("src/app.py", "two")
        self.assertIn("take the path from the data source", self.refused("file-read-too-early", "plan").stderr)

    def test_a_digest_that_no_object_follows(self):
        self.start(ARCHIVE + function(HASH, "lifecycle { ignore_changes = [input] }"))
        self.write("src/app.py", "two")
        self.pravoc("plan", "-detailed-exitcode")
        self.write("src/app.py", "three")
        self.pravoc("destroy", "-auto-approve")


if __name__ == "__main__":
    unittest.main()
