#!/usr/bin/env python3
"""Runs the tests that have the label `soak`. Start it as `tools/dev soak`.

A soak with the label `seeded` runs in short rounds, each with the next seed (tests/support/soak.py). The others are
fixed. Without --minutes, every soak runs once. `tools/dev slice` adds the tests that only the tier `services` runs in
full, and starts each in an order that the seed chooses, until its minutes are over.
"""
import argparse
import contextlib
import dataclasses
import json
import math
import os
import pathlib
import random
import re
import shlex
import signal
import subprocess
import sys
import tempfile
import time
from typing import Any

SKIP_EXIT_CODE = 77
SECONDS_TO_CLEAN_UP = 10
# It needs a second build of pravoc, which alone would take most budgets.
CROSS_BUILT = "package.arm64"
# Installing Ceph would take most of a slice.
NO_SLICE = CROSS_BUILT, "backends.contract_radosgw"


@dataclasses.dataclass
class Soak:
    name: str
    command: list[str]
    properties: dict[str, Any]
    started: int = 0
    passed: int = 0
    seconds: float = 0
    outcome: str = "not run"
    failed_seed: int = 0

    @property
    def is_seeded(self) -> bool:
        return "seeded" in self.properties["LABELS"]

    @property
    def is_sampled(self) -> bool:
        """Whether each run of CI has a part of its cases already (tests/support/sampling.py)."""
        script = pathlib.Path(self.command[-1])
        return script.suffix == ".py" and bool(re.search(r"^from sampling import .*sample", script.read_text(), re.M))

    def repetition(self) -> str:
        """The command that repeats its failure."""
        if "soak" not in self.properties["LABELS"]:
            return f"tools/dev test --tier services {selecting([self])}"
        return f"tools/dev soak {f'--seed {self.failed_seed} ' * self.is_seeded}{selecting([self])}"


class Run:
    """A fixed soak, or one round of a seeded one."""

    def __init__(self, soak: Soak, seed: int) -> None:
        self.soak, self.seed, self.start = soak, seed, time.monotonic()
        self.output = tempfile.TemporaryFile("w+", errors="replace")
        environment = os.environ | dict(entry.split("=", 1) for entry in soak.properties.get("ENVIRONMENT", []))
        if soak.is_seeded:
            environment["PRAVO_SOAK_SEED"] = str(seed)
        self.process = subprocess.Popen(soak.command, cwd=soak.properties["WORKING_DIRECTORY"], env=environment,
                                        stdin=subprocess.DEVNULL, stdout=self.output, stderr=subprocess.STDOUT,
                                        start_new_session=True)

    def seconds(self) -> float:
        return time.monotonic() - self.start

    def stop(self) -> None:
        """Ends the script and its servers. An interrupt comes first, so that it removes its files."""
        limit = time.monotonic() + SECONDS_TO_CLEAN_UP
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGINT)
            while time.monotonic() < limit:
                time.sleep(0.02)
                self.process.poll()
                os.killpg(self.process.pid, 0)
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()

    def outcome(self, deadline: float) -> str | None:
        """None while it may go on. A round may pass the deadline, so that one that hangs is a failure."""
        if (code := self.process.poll()) is not None:
            return {0: "passed", SKIP_EXIT_CODE: "skipped"}.get(code, "FAILED")
        if self.seconds() > self.soak.properties["TIMEOUT"]:
            return "FAILED"
        return "not finished" if not self.soak.is_seeded and time.monotonic() >= deadline else None

    def finish(self, outcome: str) -> None:
        soak, is_running = self.soak, self.process.poll() is None
        if is_running:
            self.stop()
        soak.seconds += self.seconds()
        soak.passed += outcome == "passed"
        if outcome == "FAILED":
            soak.outcome, soak.failed_seed = outcome, self.seed
        elif soak.outcome in ("not run", "passed"):  # rounds of one soak may overlap
            soak.outcome = outcome
        if outcome in ("FAILED", "skipped"):
            self.output.seek(0)
            print(self.output.read() + "the time limit is exceeded\n" * is_running, end="")
        self.output.close()
        print(f"{soak.name}{f', seed {self.seed}' * soak.is_seeded}: {outcome} ({self.seconds():.0f} s)", flush=True)


def find_soaks(build: str, selection: list[str]) -> list[Soak]:
    listing = subprocess.check_output(["ctest", "--test-dir", build, "--show-only=json-v1", *selection])
    soaks = [Soak(test["name"], test["command"], {entry["name"]: entry["value"] for entry in test["properties"]})
             for test in json.loads(listing)["tests"]]
    return sorted(soaks, key=lambda soak: soak.name)


def choose_for_slice(soaks: list[Soak], _runs: list[Run], _jobs: int, deadline: float) -> Soak | None:
    """The next one whose budget fits the time that is left."""
    left = deadline - time.monotonic()
    return next((soak for soak in soaks if not soak.started and soak.properties.get("COST", 0) < left), None)


def choose(soaks: list[Soak], runs: list[Run], jobs: int, deadline: float) -> Soak | None:
    """The soak for a free job. After the first rounds, the fixed soaks get half of the jobs."""
    seeded = [soak for soak in soaks if soak.is_seeded]
    if first := next((soak for soak in seeded if not soak.started), None):
        return first
    left = deadline - time.monotonic()
    fixed = [soak for soak in soaks if not soak.is_seeded and not soak.started and left > 0]
    fitting = [soak for soak in seeded if soak.outcome == "passed" and soak.seconds / soak.passed < left < math.inf]
    if fixed and (not fitting or sum(not run.soak.is_seeded for run in runs) < jobs // 2):
        return fixed[0]
    # The one that has had least time, including its running rounds.
    return min(fitting, key=lambda soak: soak.seconds / soak.passed * soak.started) if fitting else None


def run_soaks(soaks: list[Soak], first_seed: int, jobs: int, deadline: float, is_slice: bool) -> None:
    runs: list[Run] = []
    next_soak = choose_for_slice if is_slice else choose
    try:
        while True:
            while len(runs) < jobs and (soak := next_soak(soaks, runs, jobs, deadline)):
                runs.append(Run(soak, first_seed + soak.started))
                soak.started += 1
            if not runs:
                return
            time.sleep(0.05)
            for run in list(runs):
                if outcome := run.outcome(deadline):
                    run.finish(outcome)
                    runs.remove(run)
    finally:
        for run in runs:
            run.finish("not finished")


def selecting(soaks: list[Soak]) -> str:
    return "-R " + shlex.quote(f"^({'|'.join(re.escape(soak.name) for soak in soaks)})$")


def report(soaks: list[Soak], first_seed: int) -> None:
    print()
    for soak in sorted(soaks, key=lambda soak: (not soak.is_seeded, soak.name)):
        seeds = f", seeds {first_seed} to {first_seed + soak.started - 1}" if soak.is_seeded and soak.started else ""
        print(f"{soak.outcome:12} {soak.seconds:6.0f} s  {soak.name}{seeds}")
    if left_out := [soak for soak in soaks if soak.outcome in ("not run", "not finished")]:
        print(f"\n{len(left_out)} soaks got too little time. To run them: tools/dev soak {selecting(left_out)}")
    for soak in soaks:
        if soak.outcome == "FAILED":
            print(f"\n{soak.name} has failed. To repeat it: {soak.repetition()}")


def main() -> int:
    parser = argparse.ArgumentParser("tools/dev soak", description=__doc__, allow_abbrev=False)
    parser.add_argument("--build", required=True, help=argparse.SUPPRESS)
    parser.add_argument("--jobs", type=int, required=True, help=argparse.SUPPRESS)
    parser.add_argument("--list", action="store_true", help=argparse.SUPPRESS)
    parser.add_argument("--slice", action="store_true", help=argparse.SUPPRESS)
    parser.add_argument("--minutes", type=float, default=math.inf)
    parser.add_argument("--seed", type=int, required=True, help="the first seed")
    for flag in "REL":
        parser.add_argument(f"-{flag}", metavar="REGEX", action="append", default=[], help="as in CTest")
    options = parser.parse_args()
    if not options.minutes >= 0 or options.seed < 0:
        parser.error("--minutes and --seed cannot be negative")
    selection = [word for flag in "REL" for regex in getattr(options, flag) for word in (f"-{flag}", regex)]
    soaks = find_soaks(options.build, ["-L", "^(soak|services)$" if options.slice else "^soak$", *selection])
    left_out = NO_SLICE if options.slice else () if options.minutes == math.inf else (CROSS_BUILT,)
    eligible = [soak for soak in soaks if soak.name not in left_out and not (options.slice and soak.is_sampled)]
    if not eligible:
        parser.error(f"{CROSS_BUILT} runs only without --minutes" if soaks else "no soak is selected")
    if options.list:
        print(*(soak.name for soak in eligible), sep="\n")
        return 0

    seed = options.seed
    print(f"the first seed is {seed}", flush=True)
    # The fixed soaks take turns: the seed decides which one starts.
    fixed = [soak for soak in eligible if not soak.is_seeded]
    turn = seed % max(len(fixed), 1)
    ordered = [soak for soak in eligible if soak.is_seeded] + fixed[turn:] + fixed[:turn]
    if options.slice:
        random.Random(seed).shuffle(ordered)
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        # Two jobs at least: one for each kind of soak.
        run_soaks(ordered, seed, max(options.jobs, 2), time.monotonic() + 60 * options.minutes, options.slice)
    except KeyboardInterrupt:
        return 130
    finally:
        report([soak for soak in soaks if soak.outcome in ("passed", "skipped", "FAILED") or not options.slice], seed)
    return 1 if any(soak.outcome == "FAILED" for soak in soaks) else 0


if __name__ == "__main__":
    sys.exit(main())
