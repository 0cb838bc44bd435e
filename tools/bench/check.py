#!/usr/bin/env python3
"""Measure `pravoc check DIR/...` on existing repositories, beside `tflint --recursive` and an earlier pravoc.

No program needs `init`, and none writes to the directories. The programs run turn by turn, and medians are compared.
Each cell has elapsed seconds, CPU seconds and peak megabytes. The memory of tflint is that of its largest process.
"""
import argparse
import os
import pathlib
import shutil
import sys
import tempfile
from typing import Any

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parents[1] / "tests/support"))
sys.dont_write_bytecode = True
import peers  # noqa: E402
import report  # noqa: E402
from execution import Failed, measure  # noqa: E402

PRAVOC, RELEASED, TFLINT = ("pravoc", ""), ("released", ""), ("tflint", "")
Who = tuple[str, str]
Record = dict[str, Any]  # as in report.py
# Findings, and errors in the code that is checked, are no failure of the run.
EXIT_CODES = (0, 1, 2)


def source_bytes(directory: pathlib.Path) -> int:
    return sum(path.stat().st_size for path in directory.rglob("*.tf")
               if path.is_file() and not any(part.startswith(".") for part in path.relative_to(directory).parts))


def measure_repository(directory: pathlib.Path, commands: dict[Who, list[str]], options: argparse.Namespace) -> Record:
    print(f"{directory.name} ...", file=sys.stderr, flush=True)
    environment = {**os.environ, "TFLINT_DISABLE_VERSION_CHECK": "1"}
    runs: dict[Who, list[Any]] = {who: [] for who in commands}
    for turn in range(options.repeats):
        for who, command in commands.items():
            if who != TFLINT or turn < options.tflint_repeats:
                runs[who].append(measure(command, directory, environment, options.timeout, lambda: None, EXIT_CODES))
    return {"command": "check", "shape": directory.name, "size": source_bytes(directory),
            "results": {who: report.medians(mine) for who, mine in runs.items()}}


def total(records: list[Record]) -> Record:
    results = {}
    for who in records[0]["results"]:
        each = [record["results"][who] for record in records]
        results[who] = {"wall": sum(one["wall"] for one in each), "cpu": sum(one["cpu"] for one in each),
                        "rss": max(one["rss"] for one in each), "runs": min(one["runs"] for one in each),
                        "over": any(one["over"] for one in each)}
    return {"command": "check", "shape": "all", "size": sum(record["size"] for record in records), "results": results}


def print_report(records: list[Record], repeats: int) -> None:
    everyone = list(records[0]["results"])
    rows = []
    for record in records:
        results = record["results"]
        rows.append([record["shape"], f"{record['size'] / 1e6:.1f}",
                     *(report.figures_cell(results[who], repeats) for who in everyone),
                     *(report.ratio_cell(results[who], results[PRAVOC]) for who in everyone[1:])])
    print(f"\nmedians of up to {repeats} runs (* fewer; over: ended at the time limit)\n")
    report.print_table(["repository", "MB", *(f"{who[0]} wall / cpu / MB" for who in everyone),
                        *(f"{who[0]} / pravoc" for who in everyone[1:])], rows)


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("directories", nargs="+", type=pathlib.Path, metavar="DIR", help="a repository")
    parser.add_argument("--pravoc", required=True, help="the program")
    parser.add_argument("--released", metavar="PROGRAM", help="an earlier pravoc to compare with")
    parser.add_argument("--tflint", default=shutil.which("tflint", path=peers.DIRECTORY / "bin") or "tflint",
                        help="the program")
    parser.add_argument("--repeats", type=int, default=9, help="runs of each pravoc (default 9)")
    parser.add_argument("--tflint-repeats", type=int, default=1, help="runs of tflint; 0 leaves it out (default 1)")
    parser.add_argument("--timeout", type=float, default=1800, help="seconds for one run (default 1,800)")
    parser.add_argument("--json", metavar="FILE", help="also write the figures there")
    parser.set_defaults(terraform=None)  # for report.write_json
    options = parser.parse_args()
    if options.repeats < 1 or options.tflint_repeats < 0:
        parser.error("--repeats must be positive, and --tflint-repeats must not be negative")
    for name in ["pravoc"] + ["released"] * bool(options.released) + ["tflint"] * bool(options.tflint_repeats):
        found = shutil.which(getattr(options, name))
        if not found:
            parser.error(f"--{name}: there is no program `{getattr(options, name)}`")
        setattr(options, name, os.path.abspath(found))
    for directory in options.directories:
        if source_bytes(directory) == 0:
            parser.error(f"there are no .tf files in or below `{directory}`")
    return options


def main() -> int:
    options = parse_options()
    with tempfile.NamedTemporaryFile(suffix=".hcl") as empty:
        commands = {PRAVOC: [options.pravoc, "check", "./..."]}
        if options.released:
            commands[RELEASED] = [options.released, "check", "./..."]
        if options.tflint_repeats:
            # A repository's own settings may ask for plugins. These are the bundled rules, with their defaults.
            commands[TFLINT] = [options.tflint, "--recursive", f"--config={empty.name}"]
        try:
            records = [measure_repository(path.resolve(), commands, options) for path in options.directories]
        except Failed as failure:
            sys.exit(f"a run failed: {failure}")
    if len(records) > 1:
        records.append(total(records))
    print_report(records, options.repeats)
    if options.json:
        report.write_json(options.json, options, records)
    return 0 if all(report.finished(record["results"][PRAVOC]) for record in records) else 1


if __name__ == "__main__":
    sys.exit(main())
