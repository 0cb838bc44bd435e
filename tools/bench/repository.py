#!/usr/bin/env python3
"""Measure what the search for a shared state adds to an apply, and how the cost grows with the environments.

DIR is a repository whose roots have `s3` backends, such as ministryofjustice/modernisation-platform-environments.
A copy of it gets four environments for each root, and one more root, whose state is in a local moto. Only that root
is run.
"""
import argparse
import os
import pathlib
import shutil
import sys
import tempfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "tests/support"))
sys.dont_write_bytecode = True
import fixture_s3  # noqa: E402
import peers  # noqa: E402
from execution import Failed, complete, execute  # noqa: E402
from fixtures import backend_block  # noqa: E402
from report import medians, print_table, seconds  # noqa: E402

OBJECT = 'resource "terraform_data" "marker" {}\n'
LIMIT = 600


def declare(top: pathlib.Path, count: int) -> None:
    (top / ".git").mkdir(parents=True, exist_ok=True)
    names = f'[for n in range({count}) : "e${{n}}"]'
    (top / "pravoc.hcl").write_text(f'roots "**" {{\n  environments = {names}\n  workspace = environment\n}}\n')


def cpu(command: list[str], directory: pathlib.Path, environment: dict[str, str]) -> float:
    return float(medians([execute(command, directory, environment, LIMIT) for _ in range(7)])["cpu"])


def measure_guard(work: pathlib.Path, pravoc: str, repository: str, environment: dict[str, str]) -> None:
    shutil.copytree(repository, work / "beside", symlinks=True, ignore=shutil.ignore_patterns(".git"))
    times = []
    with fixture_s3.Fixture() as store:
        environment = environment | store.environment() | {"PRAVO_ENVIRONMENT": "e0"}
        for name in ("alone", "beside"):
            declare(work / name, 4)
            root = work / name / "measured"
            root.mkdir()
            (root / "main.tf").write_text(f"{OBJECT}terraform {{\n{backend_block(store, name)}}}\n")
            complete([pravoc, "init"], root, environment, LIMIT)
            times.append(cpu([pravoc, "apply", "-auto-approve", "-replace=terraform_data.marker"], root, environment))
    print_table(["CPU", "alone", "in the repository", "added"],
                [["apply", *map(seconds, [*times, times[1] - times[0]])]])


def measure_growth(work: pathlib.Path, pravoc: str, environment: dict[str, str]) -> None:
    rows, previous = [], 0.0
    for count in (6, 60, 600):
        top = work / str(count)
        declare(top, count)
        for name in "abcde":
            (top / name).mkdir()
            (top / name / "main.tf").write_text(OBJECT)
        total = sum(cpu([pravoc, command, "./..."], top, environment) for command in ("init", "plan"))
        rows.append([str(count), seconds(total), f"{total / previous:.1f}" if previous else ""])
        previous = total
    print_table(["environments of 5 roots", "CPU of init and plan", "growth"], rows)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--pravoc", required=True, help="the program")
    parser.add_argument("repository", metavar="DIR", nargs="?", help="without it, only the growth is measured")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="pravo-bench-") as name:
        work, pravoc = pathlib.Path(name), os.path.abspath(options.pravoc)
        environment = peers.environment() | {"PRAVO_CACHE_DIR": str(work / ".cache")}
        try:
            if options.repository:
                measure_guard(work, pravoc, options.repository, environment)
            measure_growth(work, pravoc, environment)
        except Failed as failure:
            sys.exit(f"failed: {failure}")


if __name__ == "__main__":
    main()
