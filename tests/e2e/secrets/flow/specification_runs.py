"""Holds what `check` says of random specifications against what the generator knows, and against their runs."""
import argparse
import collections
import concurrent.futures
import json
import os
import pathlib
import shutil
import subprocess
import tempfile

import canaries
import soak
import specifications
from harness import Project, built
from runs import ENVIRONMENT, VIOLATION, Fault, Runs
from specifications import Taint

PRAVOC = built("PRAVOC_WITH_TEST_PROVIDER")
PLUGIN = built("PRAVOC_PROVIDER")
IN_EPHEMERALS = canaries.Search(specifications.EPHEMERAL)
IN_SENSITIVES = canaries.Search(specifications.SENSITIVE)
SHOWN = 10
# The least share of each outcome. Below it, the generator has stopped testing something.
SHARES = {"leaks": 0.15, "applied twice": 0.15, "failed in a run": 0.03}


class Directory(Project):
    """A specification with one assignment of its secrets."""

    def __init__(self, path, text, assignment):
        super().__init__(path, {"main.cue": text}, environment={
            **ENVIRONMENT, "TF_CLI_CONFIG_FILE": os.devnull, "PRAVO_OWN_PROVIDERS": "all",
            "PRAVO_CACHE_DIR": str(path / "cache"), **assignment})

    def run(self, *arguments):
        answer = subprocess.run([PRAVOC, *arguments], cwd=self.path, env=self.environment, stdin=subprocess.DEVNULL,
                                capture_output=True, timeout=120, check=False)
        what, output = " ".join(arguments), answer.stdout + answer.stderr
        if answer.returncode not in (0, 1) or b"internal error" in output:
            raise Fault(f"{what}: exit {answer.returncode}: {output[-3000:].decode(errors='replace')}")
        if arguments[0] != "show" or "-html" in arguments:
            Runs.search(f"{what}: the output", output, IN_SENSITIVES)
        files = {file.relative_to(self.path): file.read_bytes() for file in self.path.rglob("*") if file.is_file()}
        for place, data in {"the output": output, **files}.items():
            Runs.search(f"{what}: {place}", data, IN_EPHEMERALS)
            if specifications.SECRET_NUMBER[:8].encode() in data:
                raise Fault(f"{what}: {place} has the secret number: {data[-3000:].decode(errors='replace')}")
        return answer

    def errors(self):
        """The ids of the errors of `check`, and of outputs that may be sensitive."""
        diagnostics = json.loads(self.run("check", "-json", "-schemas=../schemas.json").stdout)["diagnostics"]
        return [found["code"] for found in diagnostics
                if found["severity"] == "error" or found["code"] == "sensitive-in-output"]

    def succeeds(self, *arguments):
        answer = self.run(*arguments)
        text = (answer.stdout + answer.stderr).decode(errors="replace")
        if VIOLATION.search(text):
            raise Fault(f"{arguments[0]} refuses what `check` accepts: {text[-3000:]}")
        return answer.returncode == 0

    def apply(self, *options):
        """Whether it succeeded, and what was recorded, by name. That leaves out what has a time or a random id."""
        if not self.succeeds("plan", "-out=saved.plan"):
            return False, {}
        plan = json.loads(self.run("show", "-json", "saved.plan").stdout)
        page = self.run("show", "-html", "saved.plan")
        if page.returncode != 0 or page.stderr:
            raise Fault(f"show -html: {page.stderr.decode(errors='replace')}")
        recorded = {part: plan.get(part) for part in ("planned_values", "resource_changes", "output_changes")}
        succeeded = self.succeeds("apply", *options, "saved.plan")
        state = self.path / "pravo.state"
        files = [*state.glob("resources/*"), *(state.glob("outputs.json") if succeeded else [])]
        return succeeded, recorded | {str(file.relative_to(self.path)): file.read_text() for file in files}


def run_both(directories, options):
    """A secret may decide whether a run fails, but nothing that both runs record."""
    (first_succeeded, first), (second_succeeded, second) = (directory.apply(*options) for directory in directories)
    both = first_succeeded and second_succeeded
    for name in sorted({*first, *second} if both else {*first} & {*second}):
        if first.get(name) != second.get(name):
            raise Fault(f"{name} depends on a secret:\n{first.get(name)}\n{second.get(name)}")
    return "applied twice" if both else "failed in a run"


def judge(root, case, number):
    """The outcome. Raises a Fault."""
    directories = [Directory(root / f"{number}-{i}", case.text, values) for i, values in enumerate(case.assignments)]
    errors = directories[0].errors()
    if any(error.startswith("ephemeral-") for error in errors):
        if case.recorded == Taint.NO:
            raise Fault(f"`check` finds a leak where there is none: {errors}")
        if number % 4 == 0 and directories[0].run("apply", "-auto-approve").returncode == 0:
            raise Fault("apply accepts what `check` refuses")
        return "leaks"
    if errors:
        return "has another error"
    outcome = run_both(directories, ["-json"] if number % 3 == 0 else []) if case.has_secret else "has no secret"
    if case.recorded == Taint.YES:
        raise Fault(f"`check` accepts a leak, and the specification {outcome}")
    return outcome


def attempt(root, seed, number):
    """The outcome, and the report of a fault."""
    case = specifications.specification(seed, number)
    try:
        return judge(root, case, number), None
    except Fault as fault:
        return "faults", f"FAILED --seed {seed} --first {number} --count 1\n{fault}\n--- main.cue\n{case.text}"
    finally:
        for directory in root.glob(f"{number}-*"):
            shutil.rmtree(directory)


def prepare(root):
    """Writes the files that all specifications read."""
    (root / "sensitive").write_text(canaries.secret("file"))
    # `providers schema` knows a test provider only as a plugin.
    (root / "terraform-provider-safe").symlink_to(PLUGIN)
    (root / "cli.tfrc").write_text(
        f'provider_installation {{\n dev_overrides {{\n "hashicorp/safe" = "{root}"\n }}\n}}\n')
    providers = Directory(root / "providers", specifications.complete("both: [safes, files]\n"),
                          {"TF_CLI_CONFIG_FILE": str(root / "cli.tfrc")})
    answer = providers.run("providers", "schema", "-json")
    if answer.returncode:
        raise Fault(f"there are no schemas: {answer.stderr.decode()}")
    (root / "schemas.json").write_bytes(answer.stdout)


def main(count, seed, first=0):
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--count", type=int, default=count)
    parser.add_argument("--seed", type=int, default=seed)
    parser.add_argument("--first", type=int, default=first, help="the number of the first specification")
    parser.add_argument("--jobs", type=int, default=min(2, os.cpu_count() or 1))
    parser.add_argument("--print", action="store_true", help="print the specifications, and do nothing")
    options = parser.parse_args()
    numbers = range(options.first, options.first + options.count)
    if options.print:
        for number in numbers:
            print(f"// {number}\n{specifications.specification(options.seed, number).text}")
        return 0
    totals = collections.Counter()
    with tempfile.TemporaryDirectory() as work, concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        root = pathlib.Path(work)
        prepare(root)
        for outcome, report in pool.map(lambda number: attempt(root, options.seed, number), numbers):
            totals[outcome] += 1
            if report and totals[outcome] <= SHOWN:
                print(report, flush=True)
    print(f"{options.count} specifications of seed {options.seed}: {dict(totals.most_common())}")
    rare = [outcome for outcome, share in SHARES.items()
            if options.count >= 200 and not soak.is_round() and totals[outcome] < share * options.count]
    if rare:
        print(f"FAILED: too few of a kind to say anything: {rare}")
    return 1 if totals["faults"] or rare else 0
