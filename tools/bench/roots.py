#!/usr/bin/env python3
"""Measure `pravoc plan ./...` beside `terragrunt run --all plan` with Terraform 1.15.

Each root has 100 `terraform_data`, and reads the state of its parent in a tree with four children for each root.
"""
import argparse
import os
import pathlib
import sys
import tempfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "tests/support"))
sys.dont_write_bytecode = True
import peers  # noqa: E402
from execution import Failed, complete, execute  # noqa: E402
from report import medians, print_table, seconds  # noqa: E402

OBJECTS = """resource "terraform_data" "r" {
  count = 100
  input = "${count.index} %s"
}
output "id" { value = terraform_data.r[0].id }
"""
READ = """data "terraform_remote_state" "parent" {
  backend = "local"
  config  = { path = "%s/terraform.tfstate" }
}
terraform {
  backend "local" { path = "%s/terraform.tfstate" }
}
"""
LIMIT = 1800


def measure(work: pathlib.Path, pravoc: str, count: int) -> None:
    environment = {k: v for k, v in os.environ.items() if not k.startswith(("TF_", "TG_"))} | {
        "PRAVO_CACHE_DIR": str(work / ".cache"), "CHECKPOINT_DISABLE": "1",
        "TG_TF_PATH": peers.program("terraform-1.15")}
    roots = [work / f"r{number:03}" for number in range(count)]
    for number, root in enumerate(roots):
        parent = roots[(number - 1) // 4]
        root.mkdir()
        reads = OBJECTS % "${data.terraform_remote_state.parent.outputs.id}" + READ % (parent, root)
        (root / "main.tf").write_text(reads if number else OBJECTS % "")
        complete([pravoc, "init"], root, environment, LIMIT)
        complete([pravoc, "apply", "-auto-approve"], root, environment, LIMIT)
    ours = medians([execute([pravoc, "plan", "./..."], work, environment, LIMIT) for _ in range(5)])
    for number, root in enumerate(roots):
        order = 'dependencies {\n  paths = ["%s"]\n}\n' % roots[(number - 1) // 4]
        (root / "terragrunt.hcl").write_text(order if number else "")
    terragrunt = [peers.program("terragrunt"), "run", "--all", "--non-interactive"]
    complete([*terragrunt, "init"], work, environment, LIMIT)
    theirs = medians([execute([*terragrunt, "plan"], work, environment, LIMIT)])
    print_table([f"{count} roots", "elapsed", "CPU", "memory (MB)", "times as fast"],
                [[name, seconds(row["wall"]), seconds(row["cpu"]), f"{row['rss']:.0f}",
                  f"{theirs['wall'] / row['wall']:.0f}"] for name, row in (("terragrunt", theirs), ("pravoc", ours))])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--pravoc", required=True, help="the program")
    parser.add_argument("--roots", type=int, default=100, help="how many (default 100)")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="pravo-bench-") as name:
        try:
            measure(pathlib.Path(name), os.path.abspath(options.pravoc), options.roots)
        except Failed as failure:
            sys.exit(f"failed: {failure}")


if __name__ == "__main__":
    main()
