#!/usr/bin/env python3
# ctest-labels: soak aws
"""The benchmark of real modules works, and its bare client follows the identifiers that the cloud chooses."""
import pathlib

from benchmark import figures_of
from harness import PRAVOC, Project, expect_equal, main, peers

FILES = {
    "main.tf": """
resource "aws_vpc" "main" { cidr_block = "10.0.0.0/16" }
resource "aws_subnet" "part" {
  count      = 3
  vpc_id     = aws_vpc.main.id
  cidr_block = cidrsubnet(aws_vpc.main.cidr_block, 8, count.index)
}
""",
    "example/main.tf": 'module "network" { source = "../" }\n',
}


def body(directory):
    peers.environment("aws")
    peers.program("moto_server")
    module = Project(pathlib.Path(directory, "module"), FILES).path
    result = figures_of("modules.py", directory, "--barerun", pathlib.Path(PRAVOC).with_name("barerun"), "--tofu",
                        "none", module / "example")[str(module / "example")]
    expect_equal("it counts the objects", result["objects"], 4)
    expect_equal("each program destroys them", sorted(result["steps"]["destroy"]), ["Terraform", "bare", "pravoc"])
    expect_equal("the module is not changed", sum(path.is_file() for path in module.rglob("*")), len(FILES))


if __name__ == "__main__":
    raise SystemExit(main(body))
