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
                self.assertNotIn("hush", project.says("check -fail-on=error", name, cause, "[misread-file]"))

    def test_target_file(self):
        self.project.write('resource "terraform_data" "a" {}')
        line = "terraform_data.a\r\n"
        for data in (line.encode("utf-16"), line.encode() + line.encode("utf-16-le")):
            (self.project.path / "targets").write_bytes(data)
            self.project.says("plan -target-file=targets", "UTF-16", code=1)
        (self.project.path / "targets").write_bytes(line.encode("utf-8-sig") + "# Müller\r\n".encode("latin-1"))
        self.project.says("plan -target-file=targets", "terraform_data.a")


if __name__ == "__main__":
    unittest.main()
