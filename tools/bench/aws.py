#!/usr/bin/env python3
"""Measure plan and apply of AWS resources, against moto_server, by pravoc, by terraform and by barerun, which makes the calls
of the provider and does nothing else: the floor.

  five       five resources of different services: `plan -out`, and `apply` of that plan
  check      the same five: `check` against `terraform validate`; and, with no schema in the cache, `validate`, which has to
             ask for it, against starting the provider and asking
  thousand   `plan -out` of 1,000 parameters

All run turn by turn, and medians are compared. Times are elapsed seconds and, behind the slash, user and system time with
that of the provider. At last the client's own share of one call is measured.
"""
import argparse
import json
import os
import pathlib
import platform
import shutil
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parents[1] / "tests/support"))
sys.dont_write_bytecode = True
from aws_server import Server  # noqa: E402
from execution import Failed, complete, execute  # noqa: E402
from expectations import plugin_mirror  # noqa: E402
from report import medians, print_table, ratio, seconds  # noqa: E402

ROLE = {"Version": "2012-10-17",
        "Statement": [{"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"Service": "ec2.amazonaws.com"}}]}
FIVE = [
    ("aws_s3_bucket", {"bucket": "bench"}),
    ("aws_ssm_parameter", {"name": "/bench", "type": "String", "value": "v"}),
    ("aws_iam_role", {"name": "bench", "assume_role_policy": json.dumps(ROLE)}),
    ("aws_secretsmanager_secret", {"name": "bench"}),
    ("aws_cloudwatch_log_group", {"name": "bench"}),
]
THOUSAND = [("aws_ssm_parameter", {"name": f"/bench/{i}", "type": "String", "value": f"v{i}"}) for i in range(1000)]
SERVICES = ["iam", "logs", "s3", "secretsmanager", "ssm", "sts"]


class Case:
    """A configuration, in the form of each contender."""

    def __init__(self, options, server, folder, resources, provider_block=True):
        self.options, self.server, self.folder = options, server, folder
        folder.mkdir(parents=True)
        provider = {"region": "eu-west-1", "access_key": "x", "secret_key": "y", "skip_credentials_validation": True,
                    "skip_requesting_account_id": True, "skip_metadata_api_check": "true", "s3_use_path_style": True,
                    "endpoints": [dict.fromkeys(SERVICES, server.url)]}
        blocks = {}
        for number, (kind, config) in enumerate(resources):
            blocks.setdefault(kind, {})[f"r{number}"] = config
        aws = {"source": "hashicorp/aws", "version": "5.100.0"}
        settings = folder.parent / "settings.tfrc"
        settings.write_text(f'provider_installation {{\n  filesystem_mirror {{\n    path = "{plugin_mirror()}"\n  }}\n}}\n')
        self.environment = {k: v for k, v in os.environ.items() if not k.startswith(("TF_", "AWS_"))} | {
            "TF_CLI_CONFIG_FILE": str(settings), "CHECKPOINT_DISABLE": "1", "TF_IN_AUTOMATION": "1",
            "AWS_EC2_METADATA_DISABLED": "true", "PRAVO_CACHE_DIR": str(folder.parent / "cache")}
        for tool in ("pravoc", "terraform"):
            place = folder / tool
            place.mkdir()
            (place / "main.tf.json").write_text(json.dumps(
                {"terraform": {"required_providers": {"aws": aws}}, "resource": blocks}
                | ({"provider": {"aws": provider}} if provider_block else {})))
            if getattr(options, tool):
                complete([getattr(options, tool), "init"], place, self.environment, 300)
        machine = {"x86_64": "amd64", "aarch64": "arm64"}.get(platform.machine(), platform.machine())
        packages = pathlib.Path(plugin_mirror(), "registry.terraform.io/hashicorp/aws/5.100.0", f"linux_{machine}")
        executable = next(packages.glob("terraform-provider-aws*"))
        (folder / "bare").mkdir()
        self.calls = folder / "bare/calls.json"
        self.calls.write_text(json.dumps(
            {"address": "registry.terraform.io/hashicorp/aws", "executable": str(executable), "config": provider,
             "resources": [{"type": kind, "config": config} for kind, config in resources]}))

    def run(self, who, command):
        """One measured run."""
        place = self.folder / who
        if command == "cold":
            shutil.rmtree(pathlib.Path(self.environment["PRAVO_CACHE_DIR"], "schemas"), ignore_errors=True)
        if who == "bare":
            words = [self.options.barerun, "schemas" if command == "cold" else command, str(self.calls)]
        elif command in ("cold", "warm"):
            words = [getattr(self.options, who), "check" if (who, command) == ("pravoc", "warm") else "validate"]
        elif command == "plan":
            words = [getattr(self.options, who), "plan", "-input=false", "-out=saved"]
        else:
            words = [getattr(self.options, who), "apply", "-input=false", "saved"]
        self.server.reset()
        for path in place.glob("terraform.tfstate*"):
            path.unlink()
        return execute(words, place, self.environment, self.options.timeout)


def measure(options, name, case, command):
    runs = {who: [] for who in ("bare", "pravoc", "terraform") if who == "bare" or getattr(options, who)}
    for _ in range(options.repeats):
        for who, mine in runs.items():
            mine.append(case.run(who, command))
    found = {who: medians(mine) for who, mine in runs.items()}
    cells = [f"{name} {command}"]
    cells += [f"{seconds(found[who]['wall'])} / {seconds(found[who]['cpu'])}" if who in found else "-"
              for who in ("bare", "pravoc", "terraform")]
    cells += [f"{ratio(found[who], found['bare'], 'wall'):.2f}" if who in found else "-" for who in ("pravoc", "terraform")]
    return cells


def measure_warm_check(options, case):
    runs = [(case.run("pravoc", "warm"), case.run("terraform", "warm")) for _ in range(options.repeats)]
    ours, theirs = (medians(list(of_one)) for of_one in zip(*runs))
    print(f"check: {ours['wall'] * 1000:.1f} ms, terraform validate: {seconds(theirs['wall'])} s, "
          f"{ratio(theirs, ours, 'wall'):.0f} times as long\n")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--pravoc", required=True, help="the program")
    parser.add_argument("--barerun", required=True, help="the program")
    parser.add_argument("--terraform", default=shutil.which("terraform"), help="the program, or `none`")
    parser.add_argument("--repeats", type=int, default=5, help="runs of each command (default 5)")
    parser.add_argument("--timeout", type=float, default=300, help="seconds for one run (default 300)")
    parser.add_argument("--only", choices=["five", "check", "thousand", "calls"], help="leave the others out")
    options = parser.parse_args()
    if options.terraform == "none":
        options.terraform = None
    options.pravoc, options.barerun = (os.path.abspath(program) for program in (options.pravoc, options.barerun))
    if not plugin_mirror() or not shutil.which("moto_server"):
        parser.error("this needs moto_server, and a mirror with hashicorp/aws (TF_PLUGIN_MIRROR)")
    rows = []
    with Server() as server, tempfile.TemporaryDirectory(prefix="pravo-bench-") as work:
        try:
            five = Case(options, server, pathlib.Path(work, "five"), FIVE)
            if options.only in (None, "check"):
                # The provider takes seconds to validate `endpoints`, which is no part of getting its schemas.
                plain = Case(options, server, pathlib.Path(work, "plain"), FIVE, provider_block=False)
                rows.append(measure(options, "five", plain, "cold"))
            for who in ("bare", "pravoc"):
                five.run(who, "plan")  # fills caches, not counted
            if options.only in (None, "check") and options.terraform:
                measure_warm_check(options, five)
            if options.only in (None, "five"):
                rows += [measure(options, "five", five, command) for command in ("plan", "apply")]
            if options.only in (None, "thousand"):
                rows.append(measure(options, "thousand", Case(options, server, pathlib.Path(work, "thousand"), THOUSAND), "plan"))
            if options.only in (None, "calls"):
                answer = subprocess.run([options.barerun, "calls", five.calls], env=five.environment, capture_output=True,
                                        text=True, check=True, timeout=options.timeout)
                calls = json.loads(answer.stdout)
        except Failed as failure:
            sys.exit(f"failed: {failure}")
    if rows:
        print_table(["", "bare", "pravoc", "terraform", "pravoc / bare", "terraform / bare"], rows)
    if options.only in (None, "calls"):
        print(f"\none call: {calls['bare']:.0f} us as bytes, {calls['client']:.0f} us by the client: "
              f"{calls['client'] - calls['bare']:.0f} us of its own")


if __name__ == "__main__":
    main()
