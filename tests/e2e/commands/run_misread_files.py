#!/usr/bin/env python3
"""UTF-16 and CR line endings are named as the cause in target files, and in the files of Terragrunt and tflint."""
import unittest

from harness import Case


class MisreadFiles(Case):
    def test_files_of_other_tools(self):
        text = '# settings\nlocals {\n  password = "hush"\n}\n'
        for name in ("terragrunt.hcl", ".tflint.hcl"):
            project = self.new_project({"main.tf": "", name: text.replace("\n", "\r\n")})
            self.assertNotIn("misread-file", project.says("check"))
            for cause, data in (("CR", text.replace("\n", "\r").encode()), ("UTF-16", text.encode("utf-16"))):
                (project.path / name).write_bytes(data)
                self.assertNotIn("hush", project.says("check", name, cause, "[misread-file]"))

    def test_target_file(self):
        self.project.write('resource "terraform_data" "a" {}')
        for cause, data in (("UTF-16", "terraform_data.a\n".encode("utf-16")),
                            ("typographic", "terraform_data.a[“k”]\n".encode())):
            (self.project.path / "targets").write_bytes(data)
            self.project.says("plan -target-file=targets", cause, code=1)


if __name__ == "__main__":
    unittest.main()
