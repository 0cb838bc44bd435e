"""A run over random configurations: what `check` says of them, what pravoc does with them, and what Terraform refuses."""
import argparse
import concurrent.futures
import os
import pathlib
import shutil
import sys
import tempfile
import time

import runs
import soak
import terraform
from configurations import EVERY_COMMAND, configuration, is_extended

PRAVOC = os.environ.get("PRAVOC_WITH_TEST_PROVIDER")
PLUGIN = os.environ.get("PRAVOC_PROVIDER")
ROUND = 200
BATCH = 70  # modules of one root: Terraform's time grows faster than their number
SHARE = 0.15  # of configurations that have a leak at least, and of those that have none
SHOWN = 10


class Case:
    def __init__(self, seed, number):
        self.seed, self.number = seed, number
        self.name = f"c{number}"
        self.configuration = configuration(seed, number)
        self.errors = []       # of `check`, for what was generated
        self.original = None   # the files then
        self.clean = True      # by now

    def values(self):
        return runs.values_of(self.seed, self.number, self.configuration)


def make_clean(program, root, cases):
    """Checks all of them, and takes out what is refused until nothing is."""
    todo = list(cases)
    for attempt in range(8):
        lines = {case.name: runs.write(case.configuration, root / case.name) for case in todo}
        found = runs.check(program, root, [case.name for case in todo])
        again = []
        for case in todo:
            errors = found[case.name]
            if attempt == 0:
                case.errors = errors
                case.original, _ = case.configuration.files()
            case.clean = not errors
            if errors and runs.calm(lines[case.name], errors):
                again.append(case)
        todo = again
        if not todo:
            return


def try_runs(program, case, directory):
    """The fault that shows when a configuration runs, or nothing; how many assignments were applied."""
    shutil.rmtree(directory, ignore_errors=True)
    runs.write(case.configuration, directory)
    one = runs.Runs(program, directory, case.values())
    try:
        one.everything()
        if case.number % EVERY_COMMAND == 0:
            one.every_command()
    except runs.Fault as fault:
        return str(fault), one.good
    return None, one.good


def smaller(program, case, directory):
    """Takes out of a configuration what its fault does not need: blocks, lines that have something harmless instead."""
    def still_fails():
        root = pathlib.Path(directory, "small")
        shutil.rmtree(root, ignore_errors=True)
        runs.write(case.configuration, root / case.name)
        return not runs.check(program, root, [case.name])[case.name] and try_runs(program, case, root / case.name)[0]
    modules = case.configuration.modules
    for name in list(modules):
        kept, modules[name] = modules[name], []
        if name == "" or not still_fails():
            modules[name] = kept
    for _ in range(2):
        for blocks in modules.values():
            for block in list(blocks):
                place = blocks.index(block)
                blocks.remove(block)
                if not still_fails():
                    blocks.insert(place, block)
                    for line in block:
                        text = line.text
                        if line.calm() and not still_fails():
                            line.text = text
    return still_fails()


def compare(cases, directory):
    """What Terraform refuses of configurations, by name."""
    batch = terraform.Batch(directory, {case.name: without_provider(case) for case in cases}, PLUGIN)
    values = {case.name: case.values() for case in cases}
    found = batch.refusals([{name: of_one[i] for name, of_one in values.items()} for i in range(5)])
    return found, batch.planned


def without_provider(case):
    blocks = case.configuration.modules[""]
    case.configuration.modules[""] = [block for block in blocks if not block[0].text.startswith("provider ")]
    texts, _ = case.configuration.files()
    case.configuration.modules[""] = blocks
    return texts


def arguments(count, seed, compared, first):
    parser = argparse.ArgumentParser(description="Holds `pravoc check` against runs of random configurations.")
    parser.add_argument("--count", type=int, default=count)
    parser.add_argument("--seed", type=int, default=seed)
    parser.add_argument("--first", type=int, default=first, help="the number of the first configuration")
    parser.add_argument("--compared", type=int, default=compared, help="of each round, how many go to terraform")
    parser.add_argument("--print", action="store_true", help="print the configurations, and do nothing")
    return parser.parse_args()


def main(count, seed, compared, first=0):
    options = arguments(count, seed, compared, first)
    numbers = range(options.first, options.first + options.count)
    if options.print:
        for number in numbers:
            for name, text in configuration(options.seed, number).files()[0].items():
                print(f"# {number}: {name}\n{text}")
        return 0
    if not PRAVOC:
        print("skipped: pravoc_with_test_provider is not built (PRAVOC_WITH_TEST_PROVIDER is not set)")
        return 77
    with_terraform = terraform.terraform() is not None and PLUGIN
    if not PLUGIN:
        print("skipped: the comparison with Terraform, since pravoc-provider is not built (PRAVOC_PROVIDER is not set)")
    started = time.monotonic()
    total = Total()
    with tempfile.TemporaryDirectory() as work:
        for start in range(0, len(numbers), ROUND):
            cases = [Case(options.seed, number) for number in numbers[start:start + ROUND]]
            one_round(pathlib.Path(work, str(start)), cases, options.compared if with_terraform else 0, total)
            shutil.rmtree(pathlib.Path(work, str(start)))
            if len(numbers) > ROUND:
                print(f"{start + len(cases)} done, {len(total.faults)} faults", flush=True)
    return total.report(options.seed, time.monotonic() - started)


def one_round(root, cases, compared, total):
    make_clean(PRAVOC, root / "checked", cases)
    clean = [case for case in cases if case.clean]
    total.count += len(cases)
    total.leaks += sum(any(code.startswith("ephemeral-") for _, _, code, _ in case.errors) for case in cases)
    total.clean += sum(not case.errors for case in cases)
    total.run += len(clean)
    with concurrent.futures.ThreadPoolExecutor(total.workers) as pool:
        results = list(pool.map(lambda case: try_runs(PRAVOC, case, root / "runs" / case.name), clean))
    for case, (fault, good) in zip(clean, results):
        total.applied += good
        if fault:
            total.add(case, fault if len(total.faults) >= SHOWN else smaller(PRAVOC, case, root) or fault)
    if not compared:
        return
    cases = [case for case in cases if not is_extended(case.number)]
    clean = [case for case in cases if case.clean]
    found = {}
    for start in range(0, min(compared, len(clean)), BATCH):
        refused, planned = compare(clean[:compared][start:start + BATCH], root / f"terraform-{start}")
        found |= refused
        total.planned += planned
    for case in clean:
        if case.name in found:
            total.add(case, f"terraform refuses what `check` does not: {found[case.name]}")
    # Those with leaks tell whether a refusal of Terraform's would be noticed.
    leaking = [case for case in cases if case.errors][:max(5, compared // 10)]
    for case in leaking:
        case.configuration = configuration(case.seed, case.number)
    total.agreed += len(compare(leaking, root / "leaking")[0])


class Total:
    def __init__(self):
        self.workers = min(2, os.cpu_count() or 1)
        self.count = self.leaks = self.clean = self.run = self.applied = self.planned = self.agreed = 0
        self.faults = []

    def add(self, case, fault):
        self.faults.append(case.number)
        if len(self.faults) > SHOWN:
            return
        print(f"FAILED --seed {case.seed} --first {case.number} --count 1\n{fault}")
        for name, text in case.configuration.files()[0].items():
            if text:
                print(f"--- {name}\n{text}", end="")
        sys.stdout.flush()

    def report(self, seed, seconds):
        print(f"{self.count} configurations of seed {seed}: {self.leaks} leak, {self.clean} have no error; {self.run} ran, once "
              f"nothing was refused any more, and {self.applied} of {5 * self.run} assignments were applied; {self.planned} were "
              f"planned by terraform, which also refused {self.agreed} that leak; {len(self.faults)} faults; {seconds:.0f} s")
        enough = self.count < 50 or (self.leaks >= self.count * SHARE and self.clean >= self.count * SHARE
                                     and self.applied >= 5 * self.run * 0.5 and (not self.planned or self.agreed))
        enough = enough or soak.is_round()
        if not enough:
            print("FAILED: too few of a kind to say anything")
        return 1 if self.faults or not enough else 0
