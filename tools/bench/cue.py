#!/usr/bin/env python3
"""Measure `pravoc check` of specifications beside `cue vet -c=false`, both after `pravoc init`.

  bucket    one AWS bucket
  files     SIZE local files from a comprehension, and BIG of them with pravoc alone
  buckets   the same with AWS buckets

The programs run turn by turn, and medians are compared. Each cell has elapsed seconds, CPU seconds and peak megabytes.
Growth is the exponent from SIZE to BIG: 1 is linear.
"""
import argparse
import os
import pathlib
import shutil
import sys
import tempfile
from typing import Any, NamedTuple

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parents[1] / "tests/support"))
sys.dont_write_bytecode = True
import peers  # noqa: E402
import report  # noqa: E402
from execution import Failed, complete, measure  # noqa: E402
from expectations import plugin_mirror  # noqa: E402

PRAVOC, CUE = ("pravoc", ""), ("cue", "")
Record = dict[str, Any]  # as in report.py


class Shape(NamedTuple):
    provider: str
    settings: str
    resource: str  # may use the number `i`
    aim: str


BUCKET = r'aws_s3_bucket & {bucket: "bench-\(i)", tags: {team: "storage", number: "\(i)"}}'
FILE = r'local_file & {filename: "out/\(i).txt", content: "file \(i)"}'
SHAPES = {
    "bucket": Shape("aws", 'region: "eu-west-1"', BUCKET, "100 / 100 / -"),
    "files": Shape("local", "", FILE, "5 / 5 / 2"),
    "buckets": Shape("aws", 'region: "eu-west-1"', BUCKET, "5 / 5 / 2"),
}


def specification(shape: Shape, size: int) -> str:
    imports = f'import "pravo.dev/providers/hashicorp/{shape.provider}"\n'
    resource = f"$provider.#Resource.{shape.resource}"
    if size == 1:
        body = f"let i = 0\none: {resource}"
    else:
        imports += 'import "list"\n'
        body = f'all: {{for i in list.Range(0, {size}, 1) {{"r\\(i)": {resource}}}}}'
    return f"package estate\n\n{imports}\n$provider: {shape.provider}.#Provider & {{{shape.settings}}}\n{body}\n"


class Bench:
    def __init__(self, options: argparse.Namespace, work: pathlib.Path) -> None:
        self.options, self.work = options, work
        (work / "cli.tfrc").write_text(
            f'provider_installation {{\n  filesystem_mirror {{\n    path = "{plugin_mirror() or work}"\n  }}\n}}\n')
        self.environment = {**peers.environment(), "TF_CLI_CONFIG_FILE": str(work / "cli.tfrc"), "CUE_REGISTRY": "none",
                            "PRAVO_CACHE_DIR": str(work / "cache"), "PRAVO_OWN_PROVIDERS": "all"}
        self.commands = {PRAVOC: [options.pravoc, "check"], CUE: [options.cue, "vet", "-c=false"]}

    def prepare(self, shape: Shape, size: int) -> pathlib.Path:
        """Shapes with the same provider share a directory, because `init` takes seconds for AWS."""
        folder = self.work / shape.provider
        folder.mkdir(exist_ok=True)
        (folder / "main.cue").write_text(specification(shape, size))
        if not (folder / "cue.mod").exists():
            complete([self.options.pravoc, "init"], folder, self.environment, 600)
        return folder

    def record(self, name: str, size: int, contenders: list[tuple[str, str]]) -> Record:
        print(f"{name} {size} ...", file=sys.stderr, flush=True)
        folder = self.prepare(SHAPES[name], size)
        runs: dict[tuple[str, str], list[Any]] = {who: [] for who in contenders}
        failures = {}
        for _ in range(self.options.repeats):
            for who, mine in runs.items():
                if who in failures or any(run.over for run in mine):
                    continue
                try:
                    mine.append(measure(self.commands[who], folder, self.environment, self.options.timeout,
                                        again=lambda: None))
                except Failed as failure:
                    failures[who] = str(failure)
        results = {who: failures.get(who) or report.medians(mine) for who, mine in runs.items()}
        return {"command": "check", "shape": name, "size": size, "results": results}


def print_report(records: list[Record], repeats: int) -> None:
    rows = []
    for record in records:
        ours, theirs = record["results"][PRAVOC], record["results"].get(CUE)
        rows.append([record["shape"], record["size"], *(report.figures_cell(one, repeats) for one in (ours, theirs)),
                     report.ratio_cell(theirs, ours), SHAPES[record["shape"]].aim if theirs else "-"])
    print(f"\nmedians of up to {repeats} runs (* fewer; over: ended at the time limit)\n")
    report.print_table(["shape", "N", "pravoc wall / cpu / MB", "cue wall / cpu / MB", "cue / pravoc", "aim"], rows)
    report.print_growth(records, [PRAVOC])
    for record in records:
        for who, result in record["results"].items():
            if not report.measured(result):
                print(f"{record['shape']} {record['size']}: {report.label(who)}: {result}")


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--pravoc", required=True, help="the program")
    parser.add_argument("--cue", default=shutil.which("cue", path=peers.DIRECTORY / "bin") or "cue", help="the program")
    parser.add_argument("--shapes", nargs="+", choices=SHAPES, default=list(SHAPES))
    parser.add_argument("--size", type=int, default=10_000, help="resources for both programs (default 10,000)")
    parser.add_argument("--big", type=int, default=100_000, help="resources for pravoc alone (default 100,000)")
    parser.add_argument("--repeats", type=int, default=5, help="runs of each command (default 5)")
    parser.add_argument("--timeout", type=float, default=300, help="seconds for one run (default 300)")
    parser.add_argument("--json", metavar="FILE", help="also write the figures there")
    parser.set_defaults(terraform=None)  # for report.write_json
    options = parser.parse_args()
    if not shutil.which(options.cue):
        parser.error("cue is not installed (tools/dev peers)")
    options.pravoc, options.cue = os.path.abspath(options.pravoc), os.path.abspath(shutil.which(options.cue) or "")
    if not 0 < options.size < options.big or options.repeats < 1:
        parser.error("--size and --repeats must be positive, and --big larger than --size")
    if not plugin_mirror() and any(SHAPES[name].provider == "aws" for name in options.shapes):
        parser.error("buckets need a mirror with hashicorp/aws (TF_PLUGIN_MIRROR); `--shapes files` does not")
    return options


def main() -> int:
    options = parse_options()
    records = []
    with tempfile.TemporaryDirectory(prefix="pravo-bench-") as work:
        bench = Bench(options, pathlib.Path(work))
        try:
            for name in options.shapes:
                records.append(bench.record(name, 1 if name == "bucket" else options.size, [PRAVOC, CUE]))
                if name != "bucket":
                    records.append(bench.record(name, options.big, [PRAVOC]))
        except Failed as failure:
            sys.exit(f"`init` failed: {failure}")
    print_report(records, options.repeats)
    if options.json:
        report.write_json(options.json, options, records)
    return 0 if all(report.finished(record["results"][PRAVOC]) for record in records) else 1


if __name__ == "__main__":
    sys.exit(main())
