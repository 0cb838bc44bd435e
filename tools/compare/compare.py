#!/usr/bin/python3
"""Compares the requests that providers get from pravoc and from Terraform, for root modules that Terraform initialized.

Exits with 0 if all are equal, with 1 if any differ, and with 2 if a directory could not be compared.
"""
import argparse
import contextlib
import json
import os
import pathlib
import shutil
import sys

import plugins
from comparison import Comparison, NotCompared, Outcome, Settings


def has_plain_local_state(data_directory: pathlib.Path) -> bool:
    record, workspace = data_directory / "terraform.tfstate", data_directory / "environment"
    name = os.environ.get("TF_WORKSPACE") or (workspace.read_text().strip() if workspace.exists() else "default")
    return name == "default" and not (record.exists() and json.loads(record.read_text()).get("backend"))


def compare(directory: pathlib.Path, settings: Settings, options: list[str], apply: bool) -> Outcome:
    data_directory = directory / os.environ.get("TF_DATA_DIR", ".terraform")
    programs = plugins.installed(data_directory)
    if not programs:
        raise NotCompared("it has no installed provider; if it uses any, run `terraform init` in it"
                          if directory.is_dir() else "no such directory")
    if apply and not has_plain_local_state(data_directory):
        raise NotCompared("--apply needs the state in terraform.tfstate, without a backend or workspace")
    with contextlib.ExitStack() as stack:
        providers = {address: stack.enter_context(contextlib.closing(plugins.Plugin(program, directory, os.environ)))
                     for address, program in programs.items()}
        outcome = Comparison(directory, providers, settings).run(options, apply)
    return outcome


def main() -> int:
    words = sys.argv[1:]
    split = words.index("--") if "--" in words else len(words)
    parser = argparse.ArgumentParser(prog="tools/dev compare", description=__doc__, allow_abbrev=False,
                                     usage="%(prog)s [OPTIONS] DIR... [-- PLAN OPTIONS]")
    parser.add_argument("directories", nargs="+", metavar="DIR", type=pathlib.Path)
    parser.add_argument("--pravoc", metavar="PROGRAM", default="pravoc", help="instead of the one built here")
    parser.add_argument("--terraform", metavar="PROGRAM", default="terraform-1.15", help="instead of the peer")
    parser.add_argument("--apply", action="store_true",
                        help="also compare the apply. Terraform really applies the plan, without asking")
    parser.add_argument("--show-values", action="store_true", help="print the values that differ, secrets included")
    arguments = parser.parse_args(words[:split])
    pravoc, terraform = (os.path.abspath(shutil.which(name) or parser.error(f"{name} is not a program"))
                         for name in (arguments.pravoc, arguments.terraform))
    settings = Settings(pravoc, terraform, os.environ, arguments.show_values)
    status = 0
    for directory in arguments.directories:
        try:
            outcome = compare(directory.absolute(), settings, words[split + 1:], arguments.apply)
        except (NotCompared, OSError) as error:
            print(f"{directory}: not compared: {error}", flush=True)
            status = 2
            continue
        except KeyboardInterrupt:
            print(f"{directory}: not compared: interrupted")
            return 2
        print(f"{directory}: {outcome.equal} equal requests, {len(outcome.findings)} differences", flush=True)
        for finding in outcome.findings:
            print(f"  {finding}", flush=True)
        status = max(status, 1 if outcome.findings else 0)
    return status


if __name__ == "__main__":
    sys.exit(main())
