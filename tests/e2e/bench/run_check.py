#!/usr/bin/env python3
# ctest-labels: terraform
"""The benchmark of repositories works, also where the programs report findings."""
from benchmark import figures_of
from harness import PRAVOC, Project, expect_equal, main, peers


def body(directory):
    repositories = {"unused": 'variable "v" {}\n', "broken": 'output "o" {\n  value = var.none\n}\n'}
    Project(directory, {f"{name}/root/main.tf": text for name, text in repositories.items()})
    figures = figures_of("check.py", directory, "--released", PRAVOC, "--tflint", peers.program("tflint"),
                         *repositories)
    expect_equal("each repository and the total have figures for three programs",
                 [(case["shape"], [one["cpu"] > 0 for one in case["results"].values()]) for case in figures["cases"]],
                 [(name, [True] * 3) for name in (*repositories, "all")])


if __name__ == "__main__":
    raise SystemExit(main(body))
