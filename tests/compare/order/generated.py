"""Checks that pravoc starts nothing earlier than Terraform may, in generated configurations.

Each is created, edited and destroyed. `--seed SEED --first INDEX --count 1 --keep DIR` shows the one named cINDEX.
"""
import argparse
import collections
import concurrent.futures
import contextlib
import functools
import itertools
import multiprocessing
import os
import pathlib
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path[1:1] = [str(ROOT / "tools/compare"), str(ROOT / "tests/support")]
import deviations  # noqa: E402
import peers  # noqa: E402
import recorded  # noqa: E402
import sim  # noqa: E402
import soak  # noqa: E402
from answer import owners  # noqa: E402
from batch import SIZE, Batch  # noqa: E402
from comparison import NotCompared, Settings  # noqa: E402
from configurations import pattern_of  # noqa: E402
from holding import HoldingProxy  # noqa: E402
from order_check import Finding, Report  # noqa: E402
from order_run import Runner  # noqa: E402
from sampling import few_in_core  # noqa: E402


def run_batch(arguments, indexes):
    provider, intended = sim.Sim(), {}
    program = peers.find("terraform-1.15") if arguments.recorded else peers.program("terraform-1.15")
    with tempfile.TemporaryDirectory() as scratch, contextlib.closing(HoldingProxy({sim.ADDRESS: provider})) as proxy:
        # Terraform's life is too short to gain from more threads.
        environment = peers.environment() | {"PRAVO_CACHE_DIR": f"{scratch}/cache", "GOMAXPROCS": "1"}
        settings = Settings(arguments.pravoc, program, environment, timeout=120)
        batch = Batch(arguments, indexes, pathlib.Path(scratch, "root"), provider)
        terraform, pravoc = (Runner(each, batch.directory, proxy, settings) for each in (program, arguments.pravoc))
        try:
            answers = recorded.answers(batch, terraform) if arguments.recorded else batch.ask(terraform)
            batch.check(pravoc, answers)
            batch.report.findings, intended = deviations.separate(batch, pravoc, answers)
        except NotCompared as error:
            batch.report.findings.append(Finding(f"batch from {indexes[0]}", "not compared", str(error), ""))
    return batch.report, batch.left_out, batch.unfinished, intended


def run_batches(arguments, indexes):
    groups = [list(group) for _, group in itertools.groupby(indexes, lambda index: index // SIZE)]
    # gRPC does not survive a fork.
    with concurrent.futures.ProcessPoolExecutor(arguments.jobs, multiprocessing.get_context("spawn")) as pool:
        yield from (pool.map if arguments.jobs > 1 else map)(functools.partial(run_batch, arguments), groups)


def print_counts(findings, indexes):
    kinds = collections.defaultdict(lambda: collections.defaultdict(set))
    for finding in findings:
        for index in owners(finding.subject):
            kinds[pattern_of(index).__name__][finding.kind].add(index)
    totals = collections.Counter(pattern_of(index).__name__ for index in indexes)
    for pattern, found in sorted(kinds.items()):
        print(f"{pattern}: {len(set().union(*found.values()))} of {totals[pattern]} configurations differ:",
              ", ".join(f"{kind} {len(found[kind])}" for kind in sorted(found)))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--pravoc", default=os.environ.get("PRAVOC"), required="PRAVOC" not in os.environ,
                        type=os.path.abspath)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--first", type=int, default=0)
    parser.add_argument("--count", type=int, default=100)
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--rounds", type=int, default=3, help="the most orders of replies for each plan")
    parser.add_argument("--recorded", action="store_true", help="use Terraform's recorded answers")
    parser.add_argument("--keep", type=pathlib.Path, help="copy the directory before each step here")
    arguments = parser.parse_args()
    if arguments.recorded:
        arguments.count = few_in_core(arguments.count, few=SIZE)  # a recording is of a whole batch
    indexes = range(arguments.first, arguments.first + arguments.count)
    # Both programs sync their state to the disk after each operation.
    if "TMPDIR" not in os.environ and os.access("/dev/shm", os.W_OK):
        tempfile.tempdir = os.environ["TMPDIR"] = "/dev/shm"
    total, left_out, ended, intended = Report(), 0, 0, 0
    for report, rejected, unfinished, deviating in run_batches(arguments, indexes):
        total = Report(**{name: value + getattr(report, name) for name, value in vars(total).items()})
        left_out += len(rejected)
        intended += len(deviating)
        ended += len(unfinished)
        for reason in unfinished:
            print(f"ended after {reason}", flush=True)
        for finding, reason in deviating.items():
            print(f"intended {finding}: {reason}", flush=True)
        for index, reason in rejected.items():
            print(f"left out c{index}: {reason[:500]}", flush=True)
        for finding in dict.fromkeys(report.findings):
            print(f"FAILED {finding}", flush=True)
    print_counts(total.findings, indexes)
    print(f"{arguments.count} configurations of seed {arguments.seed}, of which Terraform fails on {left_out} "
          f"and leaves {ended} unfinished: {total.summary()}, "
          f"{len(set(total.findings))} differences and {intended} intended ones")
    too_few = not soak.is_round() and (
        max(left_out, ended) > 0.05 * arguments.count or total.probed < arguments.count // SIZE * SIZE)
    if too_few:
        print("FAILED too little was compared")
    return 1 if total.findings or too_few else 0


if __name__ == "__main__":
    sys.exit(main())
