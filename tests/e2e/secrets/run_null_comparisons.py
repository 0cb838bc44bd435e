#!/usr/bin/env python3
"""In OpenTofu's dialect, a comparison with null has the marks of the value, but not those of its parts."""
import unittest

from harness import ProjectCase

CONFIGURATION = """
variable "token" {
  default   = "example"
  ephemeral = true
}
locals {
  login = { user = "app", password = sensitive("example") }
}
module "m" {
  source = "./m"
  login  = local.login
}
resource "terraform_data" "account" {
  lifecycle {
    enabled = %s
  }
}
"""
MODULE = 'variable "login" {}\noutput "is_set" { value = var.login != null }\n'


class NullComparisons(ProjectCase):
    def check(self, condition, dialect, code):
        self.write({"main.tf": CONFIGURATION % condition, "m/main.tf": MODULE})
        for command in ("check", "plan"):
            text = self.says(command, code=code, PRAVO_DIALECT=dialect)
        self.assertRegex(text, r"error: .*(sensitive|ephemeral)" if code else "1 to add")

    def test_parts_count_only_in_terraform(self):
        for condition in ("local.login != null", "!(null == local.login)", "[var.token] != null", "module.m.is_set"):
            self.check(condition, "opentofu", 0)
            self.check(condition, "terraform", 1)

    def test_own_marks_and_other_comparisons_count(self):
        for condition in ("local.login.password != null", "sensitive(local.login) != null", "var.token != null",
                          "local.login != {}", "local.login != sensitive(null)", "toset([var.token]) != null"):
            self.check(condition, "opentofu", 1)


if __name__ == "__main__":
    unittest.main()
