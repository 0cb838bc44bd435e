#!/usr/bin/env python3
"""Measure a change set of 1,000 creates beside a plain apply, on each backend.

The servers run on loopback, behind a proxy that delays each round trip and, like Cloud Storage, accepts one write of
the state a second. The creates are `terraform_data`, so no provider's time hides that of the backend.
"""
import argparse
import os
import pathlib
import sys
import tempfile
import time
from typing import Any

sys.dont_write_bytecode = True
from backends import CONFIGURATION, TIME_LIMIT, Cost, median, open_fixture  # noqa: E402
from execution import Failed, complete, execute  # noqa: E402
from fixtures import Checkout, backend_block, holds_state, instances, proxy_for  # noqa: E402
from report import print_table, seconds  # noqa: E402

BACKENDS = ["s3", "pg", "gcs", "azurerm", "consul", "http"]


class Throttle:
    """A rule of the proxy, which holds a write of the state back until a second after the previous one."""

    def __init__(self) -> None:
        self.next_write = 0.0

    def __call__(self, exchange: Any) -> None:
        if holds_state(exchange.request):
            time.sleep(max(0.0, self.next_write - time.monotonic()))
            self.next_write = time.monotonic() + 1


def one_apply(fixture: Any, proxy: Any, pravoc: str, state: str, size: int, *, as_change_set: bool) -> Cost:
    with tempfile.TemporaryDirectory(prefix="pravo-bench-") as work:
        checkout = Checkout(pathlib.Path(work), pravoc, fixture.environment(proxy.port), [])
        checkout.write({"main.tf": CONFIGURATION % (backend_block(fixture, state, proxy.port), size)})
        for arguments in [["init"]] + [["plan", "-out=../changes", "./..."]] * as_change_set:
            complete([pravoc, *arguments], checkout.path, checkout.environment, TIME_LIMIT)
        proxy.clear()
        proxy.before = Throttle()
        run = execute([pravoc, "apply", "../changes" if as_change_set else "-auto-approve"], checkout.path,
                      checkout.environment, TIME_LIMIT)
        if run.over or len(instances(fixture.stored(state))) != size:
            raise Failed(f"the apply did not finish on {fixture.name}")
        return Cost(run.wall, len(proxy.exchanges), proxy.uploaded)


def measure(backend: str, options: argparse.Namespace) -> list[str]:
    pravoc, size = os.path.abspath(options.pravoc), options.resources
    cases = [(size, False), (size, True), (4 * size, True)]
    with open_fixture(backend) as fixture, proxy_for(fixture, options.latency / 1000) as proxy:
        rounds = [[one_apply(fixture, proxy, pravoc, f"bench{repeat}x{n}", count, as_change_set=as_change_set)
                   for n, (count, as_change_set) in enumerate(cases)] for repeat in range(options.repeats)]
    plain, change_set, larger = (median(list(costs)) for costs in zip(*rounds))
    return [backend, seconds(plain.wall), seconds(change_set.wall), seconds(2 * plain.wall + 2),
            f"{change_set.uploaded:,.0f}", f"{larger.uploaded / change_set.uploaded:.1f}"]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--pravoc", required=True, help="the program")
    parser.add_argument("--backends", nargs="+", choices=BACKENDS, default=BACKENDS, help="(default all)")
    parser.add_argument("--resources", type=int, default=1000, help="creates (default 1000)")
    parser.add_argument("--latency", type=float, default=20, help="milliseconds for each round trip (default 20)")
    parser.add_argument("--repeats", type=int, default=3, help="runs of each case (default 3)")
    options = parser.parse_args()
    try:
        rows = [measure(backend, options) for backend in options.backends]
    except Failed as failure:
        sys.exit(f"failed: {failure}")
    print(f"medians of {options.repeats} runs\n")
    print_table(["backend", "plain apply", "change set", "aim", "bytes uploaded", "growth with 4 times the creates"],
                rows)


if __name__ == "__main__":
    main()
