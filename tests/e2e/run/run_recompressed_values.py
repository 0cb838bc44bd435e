#!/usr/bin/env python3
"""A plan says when a value changes only in its gzip encoding."""
import base64
import gzip
import unittest

from harness import ProjectCase, block

STORED = '"%s"' % base64.b64encode(gzip.compress(b"boot script", mtime=0)).decode()


class RecompressedValues(ProjectCase):
    def test_only_equal_content_is_reported(self):
        for line, verb in (("triggers_replace = %s", "replaces"), ("input = { a = [sensitive(%s)] }", "updates"),
                           ('triggers_replace = "content: ${%s} H4sIbroken"', "replaces")):
            self.write(block('resource "terraform_data" "a"', line % STORED))
            self.apply()
            self.assertNotIn("same-gzip-content", self.project.says("plan -replace=terraform_data.a"))
            self.write(block('resource "terraform_data" "a"', line % 'base64gzip("boot script")'))
            self.project.says("plan -out=saved", "[same-gzip-content]", f"{verb} `terraform_data.a`")
            self.project.says("show saved", "only in its gzip encoding")
            self.write(block('resource "terraform_data" "a"', line % 'base64gzip("other script")'))
            self.assertNotIn("same-gzip-content", self.project.says("plan"))


if __name__ == "__main__":
    unittest.main()
