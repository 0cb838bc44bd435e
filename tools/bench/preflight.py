#!/usr/bin/env python3
"""Measure `plan` of 1,000 creates with and without pre-flight checks, with aws 5.100 against moto_server.

The three cases run turn by turn: checks off, checks on, and checks on with an API that refuses connections.
"""
import argparse
import os
import pathlib
import shutil
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parents[1] / "tests/support"))
sys.dont_write_bytecode = True
from aws_server import Server  # noqa: E402
from execution import Failed, complete, execute  # noqa: E402
from expectations import plugin_mirror  # noqa: E402
from ports import reserved_port  # noqa: E402
from report import medians, print_table, ratio, seconds  # noqa: E402

CONFIGURATION = """
provider "aws" {
  region                      = "eu-west-1"
  access_key                  = "x"
  secret_key                  = "y"
  skip_credentials_validation = true
  skip_requesting_account_id  = true
}
resource "aws_ssm_parameter" "p" {
  count = %d
  name  = "/bench/${count.index}"
  type  = "String"
  value = "v"
}
"""
SETTINGS = 'provider_installation {\n  filesystem_mirror {\n    path = "%s"\n  }\n}\n'


def measure(pravoc: str, place: pathlib.Path, url: str, repeats: int) -> list[list[str]]:
    environment = {k: v for k, v in os.environ.items() if not k.startswith(("TF_", "AWS_"))} | {
        "TF_CLI_CONFIG_FILE": str(place / "settings.tfrc"), "AWS_EC2_METADATA_DISABLED": "true",
        "PRAVO_CACHE_DIR": str(place / "cache"), "AWS_ENDPOINT_URL": url}
    complete([pravoc, "init"], place, environment, 300)
    cases = {"off": ("off", url), "on": ("error", url), "unreachable": ("error", f"http://127.0.0.1:{reserved_port()}")}
    # The first round fills the caches and is not counted.
    rounds = [{name: execute([pravoc, "plan", f"-preflight={mode}"], place,
                             environment | {"AWS_ENDPOINT_URL": endpoint}, 300)
               for name, (mode, endpoint) in cases.items()} for _ in range(repeats + 1)]
    found = {name: medians([runs[name] for runs in rounds[1:]]) for name in cases}
    return [[name, seconds(row["wall"]), seconds(row["cpu"]), f"{ratio(row, found['off'], 'wall'):.2f}"]
            for name, row in found.items()]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--pravoc", required=True, help="the program")
    parser.add_argument("--creates", type=int, default=1000, help="resources in the plan (default 1000)")
    parser.add_argument("--repeats", type=int, default=3, help="runs of each case (default 3)")
    options = parser.parse_args()
    if not plugin_mirror() or not shutil.which("moto_server"):
        parser.error("this needs moto_server, and a mirror with hashicorp/aws (TF_PLUGIN_MIRROR)")
    with Server() as server, tempfile.TemporaryDirectory(prefix="pravo-bench-") as work:
        place = pathlib.Path(work)
        (place / "main.tf").write_text(CONFIGURATION % options.creates)
        (place / "settings.tfrc").write_text(SETTINGS % plugin_mirror())
        try:
            rows = measure(os.path.abspath(options.pravoc), place, server.url, options.repeats)
        except Failed as failure:
            sys.exit(f"failed: {failure}")
    print_table(["checks", "elapsed", "CPU with the provider", "elapsed / off"], rows)


if __name__ == "__main__":
    main()
