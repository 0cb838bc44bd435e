#!/usr/bin/env python3
"""The walk that prints the lifetimes of ephemeral resources reports no mark that `check` failed to predict."""
import sys

import runs
from harness import Project, built, expect, main

# `length` has no mark in a run, where the secret is a string. An untyped stand-in would give it one.
CONFIGURATION = """
ephemeral "safe_secret" "s" {}
locals {
  length = length(flatten([["a"], [ephemeral.safe_secret.s.value]]))
}
resource "terraform_data" "x" {
  input = local.length
}
"""


def body(work):
    project = Project(work, {"main.tf": CONFIGURATION})
    one = runs.Runs(built("PRAVOC_WITH_TEST_PROVIDER"), project.path, [])
    expect("a plan with its lifetimes", one.run("plan", "-out=saved"), "the plan fails")
    expect("its apply", one.run("apply", "saved"), "the apply fails")


if __name__ == "__main__":
    sys.exit(main(body))
