#!/usr/bin/env python3
"""Compare `pravoc test` with Terraform 1.15 on modules' test suites: the verdict of each run, and the time.

Each directory is copied and initialised from the peers' mirror. pravoc runs the suite without cached validations
("first") and with them ("repeated"). Then assertions of one test file are negated, and the verdicts are compared again.
CPU time includes the providers'.

The suites run as they are, so read them first. AWS providers that are not mocked get a moto_server on loopback; nothing
redirects other providers, provisioners or the downloads of remote modules.
"""
import argparse
import contextlib
import hashlib
import json
import pathlib
import re
import resource
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from typing import NamedTuple, Optional

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parents[1] / "tests/support"))
sys.dont_write_bytecode = True
from aws_server import Server  # noqa: E402
from break_assertions import break_assertions  # noqa: E402
import peers  # noqa: E402
from report import print_table, seconds  # noqa: E402

TIME_LIMIT = 3600
# Credentials of the user must not reach a suite.
INHERITED = ("PATH", "TMPDIR", "TF_CLI_CONFIG_FILE", "CHECKPOINT_DISABLE", "AWS_EC2_METADATA_DISABLED")


class SuiteFailed(Exception):
    """A suite could not be compared; the text says why."""


class Outcome(NamedTuple):
    verdicts: dict[str, str]  # by file and run
    wall: float
    cpu: float


def children_cpu() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def test_files(directory: pathlib.Path) -> list[pathlib.Path]:
    return sorted([*directory.glob("*.tftest.hcl"), *directory.glob("tests/*.tftest.hcl")])


class Workplace:
    """A copy of a module in which one program runs its tests."""

    def __init__(self, program: str, module: pathlib.Path, folder: pathlib.Path, server: Optional[Server]) -> None:
        # A module in a repository may call its siblings.
        top = next((path for path in (module, *module.parents) if (path / ".git").exists()), module)
        shutil.copytree(top, folder / "copy", ignore=shutil.ignore_patterns(".git", ".terraform*"))
        self.program, self.server, self.folder = program, server, folder
        self.path = folder / "copy" / module.relative_to(top)
        self.environment = {name: value for name, value in peers.environment("random").items() if name in INHERITED}
        self.environment |= {"HOME": str(folder), "PRAVO_CACHE_DIR": str(folder / "cache")}
        if server:
            self.environment |= {"AWS_ENDPOINT_URL": server.url, "AWS_REGION": "eu-west-1", "AWS_ACCESS_KEY_ID": "x",
                                 "AWS_SECRET_ACCESS_KEY": "y"}
        self.initialised = False

    def command(self, *arguments: str) -> "subprocess.CompletedProcess[str]":
        return subprocess.run([self.program, *arguments, "-no-color"], cwd=self.path, env=self.environment, text=True,
                              stdin=subprocess.DEVNULL, capture_output=True, timeout=TIME_LIMIT, check=False)

    def test(self, arguments: list[str]) -> Outcome:
        if not self.initialised and (done := self.command("init")).returncode != 0:
            raise SuiteFailed(f"{self.program} init: {done.stderr.strip()}")
        self.initialised = True
        if self.server:
            self.server.reset()
        wall, cpu = time.perf_counter(), children_cpu()
        done = self.command("test", "-json", *arguments)
        wall, cpu = time.perf_counter() - wall, children_cpu() - cpu
        runs = [json.loads(line).get("test_run", {}) for line in done.stdout.splitlines() if line.startswith("{")]
        verdicts = {f"{run['path']}: {run['run']}": run["status"] for run in runs if run.get("progress") == "complete"}
        if not verdicts:
            raise SuiteFailed(f"{self.program} ran no test: {(done.stderr or done.stdout).strip()[-2000:]}")
        # Terraform may crash as it prints a failed assertion.
        return Outcome(verdicts | {"exit code": str(min(abs(done.returncode), 1))}, wall, cpu)

    def digest(self, arguments: list[str]) -> str:
        sources = sorted(path for path in (self.folder / "copy").rglob("*")
                         if path.suffix in (".tf", ".hcl") and ".terraform" not in str(path.relative_to(self.folder)))
        return hashlib.sha256(repr(arguments).encode() + b"".join(map(pathlib.Path.read_bytes, sources))).hexdigest()


def oracle(place: Workplace, arguments: list[str], records: Optional[pathlib.Path]) -> tuple[Outcome, bool]:
    """Terraform's outcome, and whether it was measured just now."""
    record = records / f"{place.digest(arguments)[:16]}.json" if records else None
    if record and record.exists():
        return Outcome(*json.loads(record.read_text())), False
    outcome = place.test(arguments)
    if record:
        record.parent.mkdir(parents=True, exist_ok=True)
        record.write_text(json.dumps(outcome, indent=1))
    return outcome, True


def differences(theirs: Outcome, ours: Outcome) -> list[str]:
    return [f"{run}: Terraform {theirs.verdicts.get(run)}, pravoc {ours.verdicts.get(run)}"
            for run in sorted(theirs.verdicts | ours.verdicts) if theirs.verdicts.get(run) != ours.verdicts.get(run)]


def break_suite(places: list[Workplace], passed: dict[str, str]) -> list[str]:
    """Breaks the first passing file that has an assertion, in each copy. Returns the arguments that select it."""
    for file in test_files(places[0].path):
        name = file.relative_to(places[0].path)
        text, count = break_assertions(file.read_text())
        if count and all(status == "pass" for run, status in passed.items() if run.startswith(f"{name}: ")):
            for place in places:
                (place.path / name).write_text(text)
            return [f"-filter={name}"]
    raise SuiteFailed("no passing test file has an assertion to break")


def compare(options: argparse.Namespace, module: pathlib.Path, folder: pathlib.Path,
            server: Optional[Server]) -> tuple[list[str], list[str]]:
    """The row of the table, and the differences."""
    peer = Workplace(peers.program("terraform-1.15"), module, folder / "terraform", server)
    own = Workplace(options.pravoc, module, folder / "pravoc", server)
    theirs, measured = oracle(peer, [], options.records)
    first = own.test([])
    repeats = [own.test([]) for _ in range(options.repeats)]
    wrong = sorted({line for ours in (first, *repeats) for line in differences(theirs, ours)})
    arguments = break_suite([peer, own], theirs.verdicts)
    broken = oracle(peer, arguments, options.records)[0]
    failing = list(broken.verdicts.values()).count("fail")
    wrong += [f"broken: {line}" for line in differences(broken, own.test(arguments))]
    if failing == 0:
        wrong.append("Terraform fails no run of the broken suite")
    repeated = Outcome({}, statistics.median(run.wall for run in repeats),
                       statistics.median(run.cpu for run in repeats))
    row = [module.name, str(len(theirs.verdicts) - 1), str(failing), str(len(wrong))]
    row += [f"{seconds(run.wall)} / {seconds(run.cpu)}" for run in (theirs, first, repeated)]
    row += [f"{theirs.wall / run.wall:.0f} / {theirs.cpu / run.cpu:.0f}" if measured else "-"
            for run in (first, repeated)]
    return row, wrong


def needs_aws(module: pathlib.Path) -> bool:
    uses = any(re.search(r'"aws_\w+"|hashicorp/aws', path.read_text()) for path in module.rglob("*.tf"))
    texts = [path.read_text() for path in test_files(module)]
    return uses and any('mock_provider "aws"' not in text or re.search(r'^provider "aws"', text, re.M)
                        for text in texts)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("directories", nargs="+", type=pathlib.Path, metavar="DIR")
    parser.add_argument("--pravoc", required=True, type=lambda path: str(pathlib.Path(path).resolve()))
    parser.add_argument("--repeats", type=int, default=3, choices=range(1, 100), metavar="N",
                        help="of the repeated suite")
    parser.add_argument("--records", type=pathlib.Path, metavar="DIR",
                        help="keep Terraform's verdicts here, and reuse them; a recorded time gives no ratio")
    options = parser.parse_args()
    rows, failed = [], False
    for module in (path.resolve() for path in options.directories):
        with tempfile.TemporaryDirectory(prefix="pravo-bench-") as work, \
                (Server() if needs_aws(module) else contextlib.nullcontext()) as server:
            try:
                row, wrong = compare(options, module, pathlib.Path(work), server)
                rows.append(row)
            except (SuiteFailed, OSError, subprocess.TimeoutExpired) as error:
                wrong = [str(error)]
        for line in wrong:
            print(f"{module.name}: {line}", file=sys.stderr, flush=True)
        failed |= bool(wrong)
    print("Times are elapsed seconds / CPU seconds; ratios are Terraform's time over pravoc's.\n")
    print_table(["suite", "runs", "broken", "differences", "Terraform", "first", "repeated", "ratio, first",
                 "ratio, repeated"], rows)
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
