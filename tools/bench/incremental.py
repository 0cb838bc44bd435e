#!/usr/bin/env python3
"""Measure incremental and full plans against Terraform 1.15, with aws 5.100 and an API that answers in 100 ms.

`estate` is one edit among 1,000 parameters in chains of ten, and `chain` a full plan of one chain of 200. `large` is
one edit among 100,000 `terraform_data` in the shape of the estate, against the time that `state list` takes.
`wide` is a full plan of the estate with `-parallelism=auto`, also under rate limits.
"""
import argparse
import contextlib
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Iterator

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parents[1] / "tests/support"))
sys.dont_write_bytecode = True
import peers  # noqa: E402
from execution import Failed, complete, execute  # noqa: E402
from expectations import plugin_mirror  # noqa: E402
from report import medians, print_table, seconds  # noqa: E402

PROVIDER = """provider "aws" {
  region                      = "us-east-1"
  skip_credentials_validation = true
  skip_requesting_account_id  = true
  skip_metadata_api_check     = true
}
"""
ROOT = """variable "edited" { default = "one" }
module "service" {
  source  = "./service"
  count   = %d
  name    = "/service-${count.index}"
  setting = count.index == 7 ? var.edited : "one"
}
"""
PARAMETER = """resource "aws_ssm_parameter" "p%d" {
  name           = "${var.name}/%d"
  type           = "String"
  insecure_value = "%s"
}
"""
DATA = 'resource "terraform_data" "p%d" {\n  input = { name = "${var.name}/%d", value = "%s" }\n}\n'
SETTINGS = 'provider_installation {\n  filesystem_mirror {\n    path = "%s"\n  }\n}\n'
EDIT = "-var=edited=two"
LIMIT = 1800


def write_estate(place: pathlib.Path, chains: int, length: int, uses_aws: bool) -> None:
    block, link = (PARAMETER, "aws_ssm_parameter.p%d.arn") if uses_aws else (DATA, "terraform_data.p%d.id")
    values = ["root"] + ["${" + link % i + "}" for i in range(length - 1)]
    values[-2] += " ${var.setting}"
    (place / "service").mkdir(parents=True)
    (place / "service/main.tf").write_text(
        'variable "name" {}\nvariable "setting" {}\n' + "".join(block % (i, i, v) for i, v in enumerate(values)))
    (place / "main.tf").write_text(PROVIDER * uses_aws + ROOT % chains)


@contextlib.contextmanager
def slow_api(place: pathlib.Path) -> Iterator[str]:
    port = place / "port"
    with subprocess.Popen([sys.executable, HERE / "slow_api.py", port]) as server:
        try:
            while not port.exists() and server.poll() is None:
                time.sleep(0.01)
            yield f"http://127.0.0.1:{port.read_text().strip()}"
        finally:
            server.kill()


def ask(url: str) -> dict[str, int]:
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url) as answer:
        return dict(json.load(answer))


def against_terraform(place: pathlib.Path, pravoc: str, environment: dict[str, str], shape: str, repeats: int) -> None:
    terraform = peers.program("terraform-1.15")
    cases = {"terraform plan": [terraform, "plan", EDIT], "pravoc plan": [pravoc, "plan", EDIT]}
    if shape == "estate":
        cases |= {"terraform plan -refresh=false": [terraform, "plan", "-refresh=false", EDIT],
                  "pravoc plan -minimal-refresh": [pravoc, "plan", "-minimal-refresh", EDIT],
                  "pravoc plan -incremental": [pravoc, "plan", "-incremental", EDIT],
                  "pravoc plan -incremental, no edit": [pravoc, "plan", "-incremental"]}
    write_estate(place, *((100, 10) if shape == "estate" else (1, 200)), uses_aws=True)
    with slow_api(place) as url:
        environment = environment | {"AWS_ENDPOINT_URL": url}
        complete([terraform, "init"], place, environment, LIMIT)
        complete([pravoc, "apply", "-auto-approve", "-preflight=off"], place, environment, LIMIT)
        rows, base = [], 0.0
        for name, command in cases.items():
            is_incremental = "-incremental" in command
            if is_incremental:
                ask(url + "/delay/0")
                complete([pravoc, "plan", "-incremental"], place, environment, LIMIT)
            ask(url + "/delay/100")
            ask(url + "/counts")
            runs = [execute(command, place, environment, LIMIT) for _ in range(5 if is_incremental else repeats)]
            found = medians(runs)
            base = base or found["wall"]
            rows.append([name, seconds(found["wall"]), seconds(found["cpu"]),
                         str(sum(ask(url + "/counts").values()) // len(runs)), f"{base / found['wall']:.1f}"])
    print_table([shape, "elapsed", "CPU", "requests", "times as fast"], rows)


def with_wide_reads(place: pathlib.Path, pravoc: str, environment: dict[str, str], repeats: int) -> None:
    terraform = peers.program("terraform-1.15")
    ten, auto = [pravoc, "plan"], [pravoc, "plan", "-parallelism=auto"]
    cases = [(0, [terraform, "plan"]), (0, [terraform, "plan", "-parallelism=64"]), (0, [*ten, "-parallelism=64"]),
             (0, auto), (150, ten), (150, auto), (40, ten), (40, auto)]
    write_estate(place, 100, 10, uses_aws=True)
    with slow_api(place) as url:
        environment = environment | {"AWS_ENDPOINT_URL": url}
        complete([terraform, "init"], place, environment, LIMIT)
        complete([pravoc, "apply", "-auto-approve", "-preflight=off"], place, environment, LIMIT)
        ask(url + "/delay/100")
        rows = []
        for rate, command in cases:
            ask(f"{url}/rate/{rate}")
            found = medians([execute(command, place, environment, LIMIT) for _ in range(repeats)])
            rows.append([" ".join([pathlib.Path(command[0]).name, *command[1:]]), str(rate or "any"),
                         seconds(found["wall"]), seconds(found["cpu"])])
    print_table(["wide", "requests a second", "elapsed", "CPU"], rows)


def against_reading(place: pathlib.Path, pravoc: str, environment: dict[str, str], objects: int) -> None:
    write_estate(place, objects // 10, 10, uses_aws=False)
    for command in (["init"], ["apply", "-auto-approve"], ["plan", "-incremental"]):
        complete([pravoc, *command], place, environment, LIMIT)
    cases = [["state", "list"], ["plan", "-incremental", EDIT]]
    rounds = [[execute([pravoc, *command], place, environment, LIMIT) for command in cases] for _ in range(5)]
    found = [medians([runs[i] for runs in rounds]) for i in range(len(cases))]
    size = (place / "terraform.tfstate").stat().st_size / 2**20
    print_table([f"{objects} objects, {size:.0f} MB", "elapsed", "/ state list", "memory (MB)", "/ size of the state"],
                [[" ".join(command[:2]), seconds(row["wall"]), f"{row['wall'] / found[0]['wall']:.1f}",
                  f"{row['rss']:.0f}", f"{row['rss'] / size:.1f}"] for command, row in zip(cases, found)])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--pravoc", required=True, help="the program")
    parser.add_argument("--shapes", default="estate,chain,large,wide", help="those to measure (default: all)")
    parser.add_argument("--objects", type=int, default=100_000, help="of the shape `large` (default 100000)")
    parser.add_argument("--repeats", type=int, default=1, help="runs of each plan that is not incremental (default 1)")
    options = parser.parse_args()
    shapes, pravoc = options.shapes.split(","), os.path.abspath(options.pravoc)
    if set(shapes) - {"estate", "chain", "large", "wide"}:
        parser.error("the shapes are estate, chain, large and wide")
    if shapes != ["large"] and not plugin_mirror():
        parser.error("this needs a mirror with hashicorp/aws (TF_PLUGIN_MIRROR)")
    with tempfile.TemporaryDirectory(prefix="pravo-bench-") as name:
        work = pathlib.Path(name)
        (work / "settings.tfrc").write_text(SETTINGS % plugin_mirror())
        environment = {k: v for k, v in os.environ.items() if not k.startswith(("TF_", "AWS_"))} | {
            "TF_CLI_CONFIG_FILE": str(work / "settings.tfrc"), "PRAVO_CACHE_DIR": str(work / "cache"),
            "AWS_EC2_METADATA_DISABLED": "true", "AWS_ACCESS_KEY_ID": "x", "AWS_SECRET_ACCESS_KEY": "y",
            "CHECKPOINT_DISABLE": "1"}
        try:
            for shape in shapes:
                if shape == "large":
                    against_reading(work / shape, pravoc, environment, options.objects)
                elif shape == "wide":
                    with_wide_reads(work / shape, pravoc, environment, options.repeats)
                else:
                    against_terraform(work / shape, pravoc, environment, shape, options.repeats)
        except Failed as failure:
            sys.exit(f"failed: {failure}")


if __name__ == "__main__":
    main()
