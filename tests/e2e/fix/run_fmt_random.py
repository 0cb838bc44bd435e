#!/usr/bin/env python3
# ctest-labels: core terraform
"""run_fmt_random.py [FIRST COUNT]: `fmt` equals Terraform's on random files and on scrambled ones."""
import hashlib
import pathlib
import random
import re
import subprocess
import sys

from harness import PRAVOC, SOURCE, expect, main, peers
from random_hcl import random_file
from recordings import Recording

sys.path.append(str(SOURCE / "tools/scripts"))
from compare_fmt import formatted, scramble  # noqa: E402


def first_difference(ours, theirs):
    return next((f"{a!r}\n  {b!r}" for a, b in zip(ours.split(b"\n"), theirs.split(b"\n")) if a != b), "the length")


def digests(texts):
    return [hashlib.sha256(text).hexdigest()[:8] for text in texts]


def compare(terraform, names, texts, results):
    code, _, theirs = formatted(terraform, texts)
    expect("all inputs are valid for Terraform", code == 0, f"exit {code}")
    for name, a, b in zip(names, results, theirs):
        # Where Terraform breaks a file, pravoc must not.
        if a != b and (formatted(terraform, [b])[0] == 0 or formatted(terraform, [a])[0] != 0):
            expect(f"{name} is formatted as by Terraform", False, first_difference(a, b))


def is_stable(names, results):
    for name, once, twice in zip(names, results, formatted(PRAVOC, results)[2]):
        # Each run removes one level of `"${"${x}"}"`, as in Terraform.
        if not re.search(rb'(?s)=\s*(/\*.*?\*/\s*)*"\$\{', once):
            expect(f"formatting {name} again changes nothing", once == twice, first_difference(once, twice))


def diffs_apply(directory, texts, results):
    files = [directory / f"{i}{' copy' * (i % 2)}.tf" for i in range(len(texts))]
    for file, text in zip(files, texts):
        file.write_bytes(text)
    diff = subprocess.run([PRAVOC, "fmt", "-diff", "-write=false", "-list=false"], cwd=directory, capture_output=True)
    subprocess.run([peers.program("patch"), "--binary", "-sp1", "-F0"], cwd=directory, input=diff.stdout, check=True)
    for file, result in zip(files, results):
        expect(f"the diff of {file.name} leads to the result", file.read_bytes() == result, "")


def body(directory):
    recording = Recording(pathlib.Path(__file__).with_name("fmt_random.json"), "terraform")
    first, count = map(int, sys.argv[1:] or (0, 400))
    seeds = range(first, first + count)
    texts = [random_file(seed) for seed in seeds]
    names = [f"seed {seed}" for seed in seeds]
    code, _, results = formatted(PRAVOC, texts)
    expect("all inputs are valid", code == 0, f"exit {code}")
    is_stable(names, results)
    expect("most files need formatting", sum(a != b for a, b in zip(texts, results)) > count * 0.8, "")
    diffs_apply(pathlib.Path(directory), texts, results)
    if not sys.argv[1:]:
        theirs = recording.answer("results", digests(texts), lambda program: digests(formatted(program, texts)[2]))
        for name, a, b in zip(names, digests(results), theirs):
            expect(f"{name} is formatted as recorded", a == b, "the tier `terraform` shows the difference")
    if not (terraform := recording.program):
        return
    compare(terraform, names, texts, results)

    chance = random.Random(first)
    paths = sorted([*(SOURCE / "tests").rglob("*.tf"), *(SOURCE / "tools/demo").rglob("*.tf")])
    scrambled = [scramble(path.read_bytes(), chance) for path in paths]
    expect("the scrambled files of this repository", formatted(PRAVOC, scrambled) == formatted(terraform, scrambled),
           "tools/scripts/compare_fmt.py names the files")


sys.exit(main(body))
