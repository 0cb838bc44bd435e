#!/usr/bin/env python3
"""Compares `pravoc fmt` with `terraform fmt` on copies of all files below the given directories, as they are and with
their white space scrambled. The exit status is 1 if any result differs.

    compare_fmt.py [--seed N] [--terraform PROGRAM] PRAVOC DIRECTORY...
"""
import argparse
import pathlib
import random
import re
import subprocess
import sys
import tempfile

SUFFIXES = (".tf", ".tfvars", ".tftest.hcl", ".tfmock.hcl")
# The opening line of a heredoc must end with its marker. Any other white space may change, also in strings.
PLACES = re.compile(rb"<<-?[\w-]+\r?\n|[ \t]+|(?=\r?\n)(?<!\r)|(?<=[\n(\[,])|(?=[)\],])")


def scramble(text: bytes, chance: random.Random) -> bytes:
    def replacement(place: re.Match[bytes]) -> bytes:
        if place[0].startswith(b"<<"):
            return place[0]
        beside_sign = b" = " in text[max(place.start() - 2, 0):place.end() + 2]
        return chance.choice([b" ", b"   ", b"\t"] + [b""] * (3 if beside_sign or not place[0] else 0))

    return PLACES.sub(replacement, text)


def formatted(program: str, texts: list[bytes], suffix: str = ".tf") -> tuple[int, bytes, list[bytes]]:
    """The exit status, the list of changed files and the resulting texts."""
    with tempfile.TemporaryDirectory() as directory:
        paths = [pathlib.Path(directory, f"{i:06}{suffix}") for i in range(len(texts))]
        for path, text in zip(paths, texts):
            path.write_bytes(text)
        run = subprocess.run([program, "fmt"], cwd=directory, capture_output=True, check=False)
        return run.returncode, run.stdout, [path.read_bytes() for path in paths]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--terraform", default="terraform")
    parser.add_argument("pravoc", type=pathlib.Path)
    parser.add_argument("directories", nargs="+", type=pathlib.Path)
    options = parser.parse_args()
    chance = random.Random(options.seed)
    failed = False
    for directory in options.directories:
        paths = sorted(path for path in directory.rglob("*") if path.name.endswith(SUFFIXES) and path.is_file())
        original = [path.read_bytes() for path in paths]
        for label, texts in (("original", original), ("scrambled", [scramble(text, chance) for text in original])):
            ours = formatted(str(options.pravoc.resolve()), texts)
            theirs = formatted(options.terraform, texts)
            different = [path for path, a, b in zip(paths, ours[2], theirs[2]) if a != b]
            print(f"{directory}, {label}: {len(paths)} files, {len(theirs[1].splitlines())} reformatted, "
                  f"{len(different)} differ; exit status {ours[0]} and {theirs[0]}", flush=True)
            for path in different:
                print(f"  {path}")
            failed |= ours != theirs or not paths
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
