#!/usr/bin/python3
"""Compares the requests that providers get from pravoc and from Terraform, for root modules that Terraform initialized.

With --order, checks on simulated providers that pravoc starts no operation earlier than Terraform may.
Exits with 0 if all are equal, with 1 if any differ, and with 2 if a directory could not be compared.
"""
import argparse
import contextlib
import json
import os
import pathlib
import shutil
import sys

import order_directory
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
    order = parser.add_argument_group("order")
    order.add_argument("--order", action="store_true",
                       help="compare the order of a create and a destroy, in a copy and on simulated providers")
    order.add_argument("--values", metavar="FILE", type=order_directory.read_values,
                       help='computed attributes, as JSON: {"TYPE" or "data.TYPE": {"NAME": VALUE}}')
    order.add_argument("--seed", type=int, default=1, help="of the order of replies")
    order.add_argument("--rounds", type=int, default=4, help="the most orders of replies for each plan (default 4)")
    arguments = parser.parse_args(words[:split])
    if arguments.order and arguments.apply:
        parser.error("--order applies nothing for real, so it excludes --apply")
    if arguments.values is not None and not arguments.order:
        parser.error("--values needs --order")
    if arguments.rounds < 1:
        parser.error("--rounds must be at least 1")
    pravoc, terraform = (os.path.abspath(shutil.which(name) or parser.error(f"{name} is not a program"))
                         for name in (arguments.pravoc, arguments.terraform))
    settings = Settings(pravoc, terraform, os.environ, arguments.show_values)
    status = 0
    for directory in arguments.directories:
        try:
            if arguments.order:
                report = order_directory.compare(directory.resolve(), settings, words[split + 1:],
                                                 arguments.values or {}, arguments.seed, arguments.rounds)
                summary, findings = report.summary(), list(map(str, report.findings))
            else:
                outcome = compare(directory.absolute(), settings, words[split + 1:], arguments.apply)
                summary, findings = f"{outcome.equal} equal requests", outcome.findings
        except (NotCompared, OSError) as error:
            print(f"{directory}: not compared: {error}", flush=True)
            status = 2
            continue
        except KeyboardInterrupt:
            print(f"{directory}: not compared: interrupted")
            return 2
        print(f"{directory}: {summary}, {len(findings)} differences", flush=True)
        for finding in findings:
            print(f"  {finding}", flush=True)
        status = max(status, 1 if findings else 0)
    return status


if __name__ == "__main__":
    sys.exit(main())
