#!/usr/bin/env python3
# ctest-labels: aws services
# ctest-timeout: 1800
"""Configurations of hashicorp/aws against moto_server, as the cases in the folder PRAVO_SHARED describe them.

    run_aws.py [CASE...]

Without a filesystem mirror that has the provider (TF_PLUGIN_MIRROR), or without moto_server, there is nothing to run.
"""
import os
import pathlib
import shutil
import socket
import subprocess
import sys
import tempfile

from expectations import plugin_mirror

CASES = ["s3_map", "vpc_network", "bucket_exists", "removed_blocks", "import_command", "ssm_write_only", "rds_password_wo"]


def missing():
    if not os.environ.get("PRAVOC"):
        return "pravoc is not built (PRAVOC is not set)"
    if not os.environ.get("PRAVO_SHARED"):
        return "the cases are not here (PRAVO_SHARED is not set)"
    if not plugin_mirror():
        return "there is no mirror with hashicorp/aws (TF_PLUGIN_MIRROR)"
    if shutil.which("moto_server") is None:
        return "there is no moto_server"
    return ""


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def main():
    why = missing()
    if why:
        print(f"skipped: {why}")
        return 77
    runner = pathlib.Path(os.environ["PRAVO_SHARED"], "cases/aws/run.py")
    environment = os.environ | {"MOTO_PORT": str(free_port()), "TF_PLUGIN_MIRROR": plugin_mirror()}
    cases = sys.argv[1:] or CASES
    with tempfile.TemporaryDirectory() as directory:
        # This case records an apply that fails halfway, which pre-flight checks prevent. The runner drops TF_CLI_ARGS.
        unchecked = pathlib.Path(directory, "pravoc")
        unchecked.write_text('#!/bin/sh\nTF_CLI_ARGS_plan=-preflight=off exec "$PRAVOC" "$@"\n')
        unchecked.chmod(0o755)
        groups = {unchecked: [case for case in cases if case == "bucket_exists"],
                  os.environ["PRAVOC"]: [case for case in cases if case != "bucket_exists"]}
        return max(subprocess.run([sys.executable, runner, tool, *group], env=environment).returncode
                   for tool, group in groups.items() if group)


if __name__ == "__main__":
    raise SystemExit(main())
