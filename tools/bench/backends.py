#!/usr/bin/env python3
"""Measure an apply of 1,000 `terraform_data` and a plan without changes beside Terraform 1.15, on s3 and pg.

The servers (moto_server, PostgreSQL) run on loopback, behind a proxy that counts each request and delays each
round trip. The programs take turns, and each apply starts from a stored state without resources.
"""
import argparse
import importlib
import os
import pathlib
import statistics
import sys
import tempfile
from typing import Any, NamedTuple

HERE = pathlib.Path(__file__).resolve().parent
sys.path += [str(HERE.parents[1] / folder) for folder in ("tests/support", "tests/e2e/backends")]
sys.dont_write_bytecode = True
from execution import Failed, complete, execute  # noqa: E402
from fixtures import PEER, Checkout, backend_block, instances, proxy_for  # noqa: E402
import peers  # noqa: E402
from report import print_table, seconds  # noqa: E402

CONFIGURATION = """
terraform {
%s}
resource "terraform_data" "item" {
  count = %d
  input = "item ${count.index}"
}
"""
COMMANDS = {"apply": ["apply", "-auto-approve"], "no-op plan": ["plan", "-detailed-exitcode"]}
AIMS = {"apply": 20, "no-op plan": 10}
TIME_LIMIT = 1800


class Cost(NamedTuple):
    wall: float
    requests: float
    uploaded: float


def median(costs: list[Cost]) -> Cost:
    return Cost(*(statistics.median(cost[field] for cost in costs) for field in range(len(Cost._fields))))


def open_fixture(backend: str) -> Any:
    return importlib.import_module(f"fixture_{backend}").Fixture()


def one_round(fixture: Any, proxy: Any, program: str, state: str, size: int) -> dict[str, Cost]:
    costs = {}
    with tempfile.TemporaryDirectory(prefix="pravo-bench-") as work:
        checkout = Checkout(pathlib.Path(work), program, fixture.environment(proxy.port), [])
        backend = backend_block(fixture, state, proxy.port)
        checkout.write({"main.tf": CONFIGURATION % (backend, 0) + 'output "ready" { value = true }\n'})
        # Terraform creates the tables of pg in `init`, and pravoc in the first apply.
        for arguments in (["init"], COMMANDS["apply"]):
            complete([program, *arguments], checkout.path, checkout.environment, TIME_LIMIT)
        checkout.write({"main.tf": CONFIGURATION % (backend, size)})
        for name, arguments in COMMANDS.items():
            proxy.clear()
            run = execute([program, *arguments], checkout.path, checkout.environment, TIME_LIMIT)
            if run.over or len(instances(fixture.stored(state))) != size:
                raise Failed(f"{program} did not finish its {name} on {fixture.name}")
            costs[name] = Cost(run.wall, len(proxy.exchanges), proxy.uploaded)
    return costs


def measure(backend: str, programs: list[str], options: argparse.Namespace) -> list[list[str]]:
    with open_fixture(backend) as fixture, proxy_for(fixture, options.latency / 1000) as proxy:
        rounds = [[one_round(fixture, proxy, program, f"bench{repeat}x{n}", options.resources)
                   for n, program in enumerate(programs)] for repeat in range(options.repeats)]
    rows = []
    for name in COMMANDS:
        ours, theirs = (median([costs[name] for costs in runs]) for runs in zip(*rounds))
        rows.append([f"{backend} {name}", f"{seconds(ours.wall)} / {seconds(theirs.wall)}",
                     f"{theirs.wall / ours.wall:.1f}", str(AIMS[name]), f"{ours.requests:.0f} / {theirs.requests:.0f}",
                     f"{ours.uploaded:,.0f} / {theirs.uploaded:,.0f}"])
    return rows


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--pravoc", required=True, help="the program")
    parser.add_argument("--terraform", help=f"the program to compare with (default: {PEER} of `tools/dev peers`)")
    parser.add_argument("--backends", nargs="+", choices=["s3", "pg"], default=["s3", "pg"], help="(default both)")
    parser.add_argument("--resources", type=int, default=1000, help="resources in the state (default 1000)")
    parser.add_argument("--latency", type=float, default=20, help="milliseconds for each round trip (default 20)")
    parser.add_argument("--repeats", type=int, default=3, help="runs of each case (default 3)")
    options = parser.parse_args()
    programs = [os.path.abspath(path) for path in (options.pravoc, options.terraform or peers.program(PEER))]
    try:
        rows = [row for backend in options.backends for row in measure(backend, programs, options)]
    except Failed as failure:
        sys.exit(f"failed: {failure}")
    print(f"medians of {options.repeats} runs, pravoc / Terraform\n")
    print_table(["case", "elapsed", "times faster", "aim", "requests", "bytes uploaded"], rows)


if __name__ == "__main__":
    main()
