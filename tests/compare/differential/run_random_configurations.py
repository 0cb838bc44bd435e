#!/usr/bin/env python3
# ctest-labels: core terraform differential
# ctest-timeout: 900
"""Random configurations, planned and applied in two versions and destroyed by pravoc and by Terraform: plans, states and
outputs must be the same but for ids.

    run_random_configurations.py                 compares with Terraform's recorded answers
    run_random_configurations.py SEED [COUNT]    asks Terraform, and keeps the directories if something differs
"""
import pathlib
import shutil
import sys
import tempfile

from harness import PRAVOC, peers
from random_configurations import compare, configurations
from recordings import Recording

SEED, COUNT = 1, 12


def main():
    first = int(sys.argv[1]) if len(sys.argv) > 1 else SEED
    count = int(sys.argv[2]) if len(sys.argv) > 2 else COUNT
    recording = Recording(pathlib.Path(__file__).parent / "random_configurations/terraform.json", "terraform")
    root = tempfile.mkdtemp()

    def one(seed):
        versions = [configurations.configuration(seed, version) for version in (0, 1)]

        def ask(terraform):
            steps = compare.history(versions, terraform, f"{root}/{seed}/terraform")
            # The rest of the output has ids and times.
            return [[what, found, "Error: Cycle" * ("Error: Cycle" in said)] for what, found, said in steps]

        theirs = ask(peers.program("terraform")) if sys.argv[1:] else recording.answer(str(seed), versions, ask)
        return compare.verdict(seed, compare.history(versions, PRAVOC, f"{root}/{seed}/pravoc"), theirs)

    results = [one(seed) for seed in range(first, first + count)]
    failures = [r for r in results if r and r != compare.CYCLE]
    for failure in failures:
        print("FAILED " + failure)
    print(f"{count} configurations, {results.count(compare.CYCLE)} end at a cycle of Terraform's, {len(failures)} differ" +
          (f"; see {root}" if failures else ""))
    if not failures:
        shutil.rmtree(root)
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
