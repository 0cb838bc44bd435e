#!/usr/bin/env python3
"""run_fmt_random.py [FIRST COUNT]: `fmt` equals Terraform's on random files and on scrambled ones."""
import pathlib
import random
import re
import subprocess
import sys

from projects import PRAVOC, expect, main, peers
from random_hcl import random_file

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.append(str(ROOT / "tools/scripts"))
from compare_fmt import formatted, scramble  # noqa: E402


def first_difference(ours, theirs):
    return next((f"{a!r}\n  {b!r}" for a, b in zip(ours.split(b"\n"), theirs.split(b"\n")) if a != b), "the length")


def compare(terraform, names, texts):
    ours, theirs = formatted(PRAVOC, texts), formatted(terraform, texts)
    expect("all inputs are valid", ours[0] == theirs[0] == 0, f"exit {ours[0]} and {theirs[0]}")
    for name, a, b in zip(names, ours[2], theirs[2]):
        # Where Terraform breaks a file, pravoc must not.
        if a != b and (formatted(terraform, [b])[0] == 0 or formatted(terraform, [a])[0] != 0):
            expect(f"{name} is formatted as by Terraform", False, first_difference(a, b))
    for name, once, twice in zip(names, ours[2], formatted(PRAVOC, ours[2])[2]):
        # Each run removes one level of `"${"${x}"}"`, as in Terraform.
        if not re.search(rb'(?s)=\s*(/\*.*?\*/\s*)*"\$\{', once):
            expect(f"formatting {name} again changes nothing", once == twice, first_difference(once, twice))
    return ours[2]


def diffs_apply(directory, texts, results):
    for i, text in enumerate(texts):
        (directory / f"{i}.tf").write_bytes(text)
    diff = subprocess.run([PRAVOC, "fmt", "-diff", "-write=false", "-list=false"], cwd=directory, capture_output=True)
    subprocess.run([peers.program("patch"), "--binary", "-sp1", "-F0"], cwd=directory, input=diff.stdout, check=True)
    for i, result in enumerate(results):
        expect(f"the diff of file {i} leads to the result", (directory / f"{i}.tf").read_bytes() == result, "")


def body(directory):
    terraform = peers.program("terraform")
    first, count = map(int, sys.argv[1:] or (0, 400))
    seeds = range(first, first + count)
    texts = [random_file(seed) for seed in seeds]
    results = compare(terraform, [f"seed {seed}" for seed in seeds], texts)
    expect("most files need formatting", sum(a != b for a, b in zip(texts, results)) > count * 0.8, "")
    diffs_apply(pathlib.Path(directory), texts, results)

    chance = random.Random(first)
    paths = sorted([*(ROOT / "tests").rglob("*.tf"), *(ROOT / "tools/demo").rglob("*.tf")])
    scrambled = [scramble(path.read_bytes(), chance) for path in paths]
    expect("the scrambled files of this repository", formatted(PRAVOC, scrambled) == formatted(terraform, scrambled),
           "tools/scripts/compare_fmt.py names the files")


sys.exit(main(body))
