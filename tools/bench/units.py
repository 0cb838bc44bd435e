#!/usr/bin/env python3
"""Measure `pravoc plan ./...` on Terragrunt units beside `terragrunt run --all -- plan` with Terraform 1.15.

Each unit has 30 applied AWS parameters, and an input from its parent in a tree with four children for each unit. The
API answers in 100 ms. Both programs have their own copy of the repository, with warm caches.
"""
import argparse
import os
import pathlib
import shutil
import sys
import tempfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "tests/support"))
sys.dont_write_bytecode = True
import peers  # noqa: E402
from execution import Failed, complete, execute  # noqa: E402
from incremental import LIMIT, PROVIDER, SETTINGS, ask, slow_api  # noqa: E402
from report import medians, print_table, seconds  # noqa: E402

MODULE = """variable "name" {}
variable "parent" { default = "none" }
resource "aws_ssm_parameter" "p" {
  count          = 30
  name           = "/${var.name}/${count.index}"
  type           = "String"
  insecure_value = var.parent
}
output "arn" { value = aws_ssm_parameter.p[0].arn }
"""
UNIT = """terraform { source = "../module" }
remote_state {
  backend  = "local"
  generate = { path = "backend.tf", if_exists = "overwrite" }
  config   = { path = "%s" }
}
"""
READ = 'dependency "parent" { config_path = "../u%d" }\n'


def write_units(repository: pathlib.Path, count: int) -> None:
    (repository / "module").mkdir(parents=True)
    (repository / "module/main.tf").write_text(PROVIDER + MODULE)
    for number in range(count):
        parent = ", parent = dependency.parent.outputs.arn" if number else ""
        text = UNIT % (repository.parent / f"u{number}.tfstate") + f'inputs = {{ name = "u{number}"{parent} }}\n'
        (repository / f"u{number}").mkdir()
        (repository / f"u{number}/terragrunt.hcl").write_text(text + (READ % ((number - 1) // 4) if number else ""))


def measure(work: pathlib.Path, pravoc: str, count: int, api: str) -> None:
    terragrunt = peers.program("terragrunt")
    (work / "settings.tfrc").write_text(SETTINGS % peers.MIRROR)
    environment = {k: v for k, v in os.environ.items() if not k.startswith(("TF_", "TG_", "AWS_"))} | {
        "PATH": os.path.dirname(terragrunt) + os.pathsep + os.environ["PATH"], "CHECKPOINT_DISABLE": "1",
        "PRAVO_CACHE_DIR": str(work / "cache"), "TF_CLI_CONFIG_FILE": str(work / "settings.tfrc"),
        "AWS_ENDPOINT_URL": api, "AWS_EC2_METADATA_DISABLED": "true", "AWS_ACCESS_KEY_ID": "x",
        "AWS_SECRET_ACCESS_KEY": "y"}
    write_units(work / "pravoc", count)
    shutil.copytree(work / "pravoc", work / "terragrunt")
    run_all = [terragrunt, "run", "--all", "--non-interactive", "--tf-path"]
    complete([*run_all, pravoc, "--", "apply", "-preflight=off"], work / "pravoc", environment, LIMIT)
    commands = {"terragrunt": [*run_all, peers.program("terraform-1.15"), "--", "plan", "-detailed-exitcode"],
                "pravoc": [pravoc, "plan", "-detailed-exitcode", "./..."]}
    for name, command in commands.items():
        complete(command, work / name, environment, LIMIT)
    ask(api + "/delay/100")
    rows = {name: medians([execute(command, work / name, environment, LIMIT)]) for name, command in commands.items()}
    print_table([f"{count} units", "elapsed", "CPU", "times as fast"],
                [[name, seconds(row["wall"]), seconds(row["cpu"]), f"{rows['terragrunt']['wall'] / row['wall']:.1f}"]
                 for name, row in rows.items()])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--pravoc", required=True, help="the program")
    parser.add_argument("--units", type=int, default=8, help="how many (default 8)")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="pravo-bench-") as name, slow_api(pathlib.Path(name)) as api:
        try:
            measure(pathlib.Path(name), os.path.abspath(options.pravoc), options.units, api)
        except Failed as failure:
            sys.exit(f"failed: {failure}")


if __name__ == "__main__":
    main()
