#!/usr/bin/env python3
# ctest-labels: soak aws
"""The benchmark of real modules works, and its bare client follows the identifiers that the cloud chooses."""
import json
import os
import pathlib
import subprocess
import sys

import peers
from expectations import PRAVOC, expect, main

TESTS = pathlib.Path(__file__).resolve().parents[2]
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
    module = pathlib.Path(directory, "module")
    (module / "example").mkdir(parents=True)
    for name, text in FILES.items():
        (module / name).write_text(text)
    figures = pathlib.Path(directory, "figures.json")
    answer = subprocess.run([sys.executable, TESTS.parent / "tools/bench/modules.py", "--pravoc", PRAVOC, "--barerun",
                             os.path.join(os.path.dirname(PRAVOC), "barerun"), "--tofu", "none", "--repeats", "1",
                             "--json", figures, module / "example"], capture_output=True, text=True, check=False)
    expect("the benchmark succeeds", answer.returncode == 0, answer)
    result = json.loads(figures.read_text())[str(module / "example")] if figures.exists() else {}
    expect("it counts the objects", result.get("objects") == 4, answer)
    expect("each program destroys them", sorted(result.get("steps", {}).get("destroy", ())) ==
           ["Terraform", "bare", "pravoc"], answer)
    expect("the module is not changed", sum(path.is_file() for path in module.rglob("*")) == len(FILES), answer)


if __name__ == "__main__":
    sys.exit(main(body))
