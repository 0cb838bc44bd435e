#!/usr/bin/env python3
"""Measure how soon `pravoc lsp` publishes diagnostics after a keystroke, beside a full `pravoc check`.

  module    one module; its resources share variables and locals, and refer to their own file and to others
  modules   the same resources in modules of ten files, each of which gets an output of the one before
  layered   one module of `terraform_data`; each resource reads the values of two resources of the file before

The typist goes to a random file, types an argument or a new resource character by character, and sometimes deletes it
again. No bracket is closed for them, so most texts have errors. Each keystroke waits for its diagnostics. `shared` is
the median for a keystroke in a local value that every resource uses.

With directories, it types into the files of these repositories instead, and writes nothing to them: it opens a random
file, types an argument into one of its blocks, or a new resource, and closes it. `CPU` is the time of the server alone,
which other load on the machine changes less. `rest` is the longest wait, after the last keystroke in a file, for the
checks that were left for a pause. In a second run, each keystroke also waits for completion and for the file's hints.
`hover` is the 95th percentile for random references of the file, and `edited` the same right after a keystroke.
`first` is the median time from the start of a server to the diagnostics of such a file.
"""
import argparse
import itertools
import json
import os
import pathlib
import random
import re
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from typing import Any

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parents[1] / "tests/support"))
sys.dont_write_bytecode = True
import report  # noqa: E402
from lsp_client import CAPABILITIES, Client, write_files  # noqa: E402

PER_FILE, FILES_PER_MODULE, VARIABLES, OPEN_FILES, HOVERS = 20, 10, 40, 20, 10
# Each with an argument that names it.
TYPES = [("aws_security_group", "name"), ("aws_iam_role", "name"), ("aws_sqs_queue", "name"),
         ("aws_s3_bucket", "bucket"), ("aws_cloudwatch_log_group", "name")]
SHARED = "".join(f'variable "v{i}" {{\n  type    = string\n  default = "value-{i}"\n}}\n\n'
                 for i in range(VARIABLES)) + """\
locals {
  prefix = "${var.v0}-${var.v1}"
  tags   = { team = "platform", environment = var.v0 }
}
"""
BLOCK = re.compile(r"^(resource|data|module|locals)\b[^\n]*\{\n.*?\n\}", re.M | re.S)
WITH_HINTS = {**CAPABILITIES, "workspace": {"inlayHint": {"refreshSupport": True}}}
Figures = dict[str, float]


def address(shape: str, number: int) -> str:
    return f"{'terraform_data' if shape == 'layered' else TYPES[number % len(TYPES)][0]}.r{number}"


def resource(shape: str, number: int, first: int, rng: random.Random) -> str:
    """`first` is the number of the first resource of its module."""
    kind, name = address(shape, number).split(".")
    start = number - number % PER_FILE
    lines = [f'description = "${{var.v{number % VARIABLES}}} for {name}"']
    if shape == "layered":
        above = [f"{address(shape, start - 1 - rng.randrange(PER_FILE))}.output.name"
                 for _ in range(2 * (start > first))]
        lines = [f'input = {{\n    name  = "${{local.prefix}}-{number}"\n    {lines[0]}\n    tags  = local.tags\n'
                 f'    above = [{", ".join(above)}]\n  }}']
    else:
        lines.append(f'{TYPES[number % len(TYPES)][1]} = "${{local.prefix}}-{first}-{number}"')
        lines.append(f'tags = merge(local.tags, {{ number = "{number}" }})')
        if number > start:
            near = rng.randrange(start, number)
            lines.append(f"peer = {address(shape, near)}.{rng.choice(['id', TYPES[near % len(TYPES)][1]])}")
        if start > first:
            lines.append(f"policy = jsonencode({{ Resource = [{address(shape, rng.randrange(first, start))}.arn] }})")
            lines.append(f"network = {address(shape, first)}.id")
    return f'resource "{kind}" "{name}" {{\n' + "".join(f"  {line}\n" for line in lines) + "}\n\n"


def workspace(shape: str, files: int) -> dict[str, str]:
    rng = random.Random(1)
    per_module = FILES_PER_MODULE if shape == "modules" else files
    out = {"main.tf": ""}
    for index in range(files):
        module, first = index // per_module, index // per_module * per_module * PER_FILE
        directory = f"modules/m{module}/" if shape == "modules" else ""
        out[f"{directory}f{index:04}.tf"] = "".join(
            resource(shape, index * PER_FILE + row, first, rng) for row in range(PER_FILE))
        if index % per_module == 0:
            out[f"{directory}shared.tf"] = SHARED + f'\noutput "id" {{\n  value = {address(shape, first)}.id\n}}\n'
        if index % per_module == 0 and shape == "modules":
            before = f"module.m{module - 1}.id" if module else '"none"'
            out["main.tf"] += f'module "m{module}" {{\n  source = "./{directory}"\n  v2 = {before}\n}}\n\n'
    return out


def keystrokes(shape: str, client: Any, names: list[str]) -> Iterator[tuple[str, int, int, str]]:
    """Edits for `Client.edit`, without end."""
    rng = random.Random(2)
    for round_ in range(sys.maxsize):
        name = rng.choice(names)
        first = int(pathlib.Path(name).stem[1:]) * PER_FILE
        row = rng.randrange(1, PER_FILE)
        text: str = client.texts[name]
        header = text.index('"%s" "%s"' % tuple(address(shape, first + row).split(".")))
        earlier = address(shape, first + rng.randrange(row))
        value = rng.choice([f"{earlier}.id", f"var.v{rng.randrange(VARIABLES)}", '"${local.prefix}-new"', '"a text"'])
        if round_ % 4 == 3:
            at = len(text)
            typed = f'resource "terraform_data" "new{round_}" {{\n  input = {value}\n}}\n'
        else:
            at = text.index("\n  }" if shape == "layered" else "\n}", header)
            typed = f"\n  extra{round_} = {value}"
        for offset, character in enumerate(typed):
            yield name, at + offset, at + offset, character
        for offset in reversed(range(len(typed)) if rng.random() < 0.3 else []):
            yield name, at + offset, at + offset + 1, ""


def resident_megabytes(pid: int) -> float:
    return int(pathlib.Path(f"/proc/{pid}/statm").read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE") / 1e6


def percentiles(times: list[float]) -> Figures:
    return {"median": statistics.median(times), "p95": sorted(times)[len(times) * 95 // 100], "worst": max(times)}


def check_milliseconds(directory: str, options: argparse.Namespace) -> float:
    times = []
    for _ in range(options.repeats):
        start = time.perf_counter()
        subprocess.run([options.pravoc, "check"], cwd=directory, capture_output=True, check=True)
        times.append((time.perf_counter() - start) * 1000)
    return statistics.median(times)


def measure(shape: str, options: argparse.Namespace) -> Figures:
    files = workspace(shape, options.files)
    with tempfile.TemporaryDirectory() as directory:
        write_files(directory, files)
        figures = {"check": check_milliseconds(directory, options)}
        resources = sorted(name for name in files if pathlib.Path(name).name.startswith("f"))
        names = random.Random(3).sample(resources, min(OPEN_FILES, len(resources)))
        shared = next(name for name in files if name.endswith("shared.tf"))
        with Client(directory) as client:
            def press(name: str, begin: int, end: int, text: str) -> float:
                start = time.perf_counter()
                client.edit(name, begin, end, text)
                client.wait_for_version(name)
                return (time.perf_counter() - start) * 1000

            for name in [*names, shared]:
                client.open(name)
            client.settle()
            times, memory = [], []
            for _, keystroke in zip(range(options.edits), keystrokes(shape, client, names)):
                times.append(press(*keystroke))
                memory.append(resident_megabytes(client.process.pid))
        with Client(directory) as client:
            client.open(shared)
            client.settle()
            at = files[shared].index("platform")
            figures["shared"] = statistics.median(press(shared, at, at, "x") for _ in range(options.repeats))
    tenth = max(1, len(memory) // 10)
    return {**figures, **percentiles(times),
            "first_megabytes": max(memory[:tenth]), "last_megabytes": max(memory[-tenth:])}


def cpu_milliseconds(pid: int) -> float:
    """Of all threads of a process. The clock's id is what clock_getcpuclockid() returns on Linux."""
    return time.clock_gettime((~pid << 3) | 2) * 1000


def repository_edit(text: str, rng: random.Random) -> tuple[int, str]:
    """Where to type, and what."""
    value = rng.choice([*re.findall(r"\b(?:var|local)\.\w+", text), '"a text"'])
    kind, at = rng.choice([(block[1], block.end() - 2) for block in BLOCK.finditer(text)])
    if rng.random() < 0.25:
        return len(text), f'\nresource "terraform_data" "typed" {{\n  input = {value}\n}}\n'
    return at, f"\n  {'typed' if kind == 'locals' else 'description'} = {value}"


def editable_files(directory: pathlib.Path, pattern: str) -> list[str]:
    names = [str(path.relative_to(directory)) for path in sorted(directory.glob(pattern))
             if ".terraform" not in path.parts and path.is_file() and BLOCK.search(path.read_text(errors="replace"))]
    if not names:
        sys.exit(f"error: {directory}/{pattern} has no file to type into")
    return names


def measure_hovers(client: Any, name: str, rng: random.Random, after_edit: bool) -> Iterator[float]:
    references = [found.end() - 1 for found in re.finditer(r"\b(?:var|local)\.\w+", client.texts[name])]
    for offset in rng.choices(references or [0], k=HOVERS):
        if after_edit:
            client.edit(name, len(client.texts[name]), len(client.texts[name]), "\n")
            client.wait_for_version(name)
        start = time.perf_counter()
        client.ask("hover", name, offset)
        yield (time.perf_counter() - start) * 1000


def first_milliseconds(directory: pathlib.Path, name: str) -> float:
    start = time.perf_counter()
    with Client(directory) as client:
        client.open(name)
        client.wait_for_version(name)
        return (time.perf_counter() - start) * 1000


def measure_repository(directory: pathlib.Path, queries: bool, options: argparse.Namespace) -> Figures:
    rng = random.Random(4)
    groups = itertools.cycle([editable_files(directory, pattern) for pattern in options.glob or ["**/*.tf"]])
    times: list[float] = []
    cpu: list[float] = []
    hovers: dict[str, list[float]] = {"hover": [], "edited": []}
    rest = 0.0
    opened: list[str] = []
    with Client(directory, capabilities=WITH_HINTS) as client:
        while len(times) < options.edits:
            names = next(groups)
            name = max(names, key=lambda n: (directory / n).stat().st_size) if options.largest else rng.choice(names)
            opened.append(name)
            client.open(name)
            client.settle()
            for kind in "edited", "hover":
                hovers[kind] += measure_hovers(client, name, random.Random(len(times)), kind == "edited")
                client.settle()
            if queries:
                client.ask("inlayHint", name, range=client.range(name))
            at, typed = repository_edit(client.texts[name], rng)
            for offset, character in enumerate(typed, at):
                start, used = time.perf_counter(), cpu_milliseconds(client.process.pid)
                client.edit(name, offset, offset, character)
                client.wait_for_version(name)
                if queries:
                    client.ask("completion", name, offset + 1)
                    client.ask("inlayHint", name, range=client.range(name))
                times.append((time.perf_counter() - start) * 1000)
                cpu.append(cpu_milliseconds(client.process.pid) - used)
            start = time.perf_counter()
            client.settle()
            rest = max(rest, (time.perf_counter() - start) * 1000)
            if options.verbose:
                print(f"{name}: {typed!r}, ms of CPU:", *(f"{one:.0f}" for one in cpu[-len(typed):]))
            client.close(name)
    first = statistics.median(first_milliseconds(directory, name) for name in opened[:options.repeats])
    return (percentiles(times) | {f"cpu_{key}": value for key, value in percentiles(cpu).items()} | {"rest": rest} |
            {kind: percentiles(one)["p95"] for kind, one in hovers.items()} | {"first": first})


def print_repositories(results: dict[str, Figures]) -> None:
    print("\ntimes of a keystroke in ms (aim: p95 <= 30, with queries 50, hover 100)\n")
    report.print_table(["repository", "median", "p95", "worst", "CPU: median", "p95", "worst", "rest", "hover",
                        "edited", "first"],
                       [[name, *(f"{value:.1f}" for value in one.values())] for name, one in results.items()])


def print_shapes(results: dict[str, Figures], options: argparse.Namespace) -> None:
    print(f"\n{options.files * PER_FILE} resources, {options.edits} keystrokes, times in ms (aim: check / p95 >= 10)\n")
    report.print_table(
        ["shape", "check", "median", "p95", "worst", "check / p95", "shared", "peak MB, first / last tenth"],
        [[shape, *(f"{one[key]:.1f}" for key in ("check", "median", "p95", "worst")),
          f"{one['check'] / one['p95']:.1f}", f"{one['shared']:.1f}",
          f"{one['first_megabytes']:.0f} / {one['last_megabytes']:.0f}"]
         for shape, one in results.items()])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("repositories", nargs="*", type=pathlib.Path, metavar="DIR")
    parser.add_argument("--pravoc", required=True, help="the program")
    parser.add_argument("--shapes", nargs="+", choices=["module", "modules", "layered"],
                        default=["module", "modules", "layered"])
    parser.add_argument("--files", type=int, default=500, help=f"of {PER_FILE} resources each (default 500)")
    parser.add_argument("--edits", type=int, default=1000, help="keystrokes (default 1,000)")
    parser.add_argument("--repeats", type=int, default=9, help="runs of `check`, or starts of the server (default 9)")
    parser.add_argument("--json", metavar="FILE", help="also write the figures there")
    parser.add_argument("--glob", action="append",
                        help="the files of a repository to type into (default **/*.tf); several take turns")
    parser.add_argument("--largest", action="store_true", help="type only into the largest of those files")
    parser.add_argument("-v", "--verbose", action="store_true", help="print a line for each file of a repository")
    options = parser.parse_args()
    if min(options.files, options.edits, options.repeats) < 1:
        parser.error("--files, --edits and --repeats must be positive")
    os.environ["PRAVOC"] = options.pravoc = os.path.abspath(options.pravoc)
    if options.repositories:
        results = {path.resolve().name + suffix: measure_repository(path.resolve(), queries, options)
                   for path in options.repositories for suffix, queries in (("", False), (" with queries", True))}
        print_repositories(results)
    else:
        results = {shape: measure(shape, options) for shape in options.shapes}
        print_shapes(results, options)
    if options.json:
        pathlib.Path(options.json).write_text(json.dumps(results, indent=2) + "\n")


if __name__ == "__main__":
    main()
