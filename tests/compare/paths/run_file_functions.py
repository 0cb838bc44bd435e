#!/usr/bin/env python3
# ctest-labels: core terraform
"""The file and path functions agree with Terraform and OpenTofu on generated directory trees and spellings.

`run_file_functions.py FIRST COUNT` compares other seeds with the installed peers, without the recordings.
"""
import hashlib
import json
import os
import pathlib
import random
import sys

from harness import PRAVOC, Project, expect, main
from recordings import Recording

FILES = ["a", "ab", "a.txt", "b.txt", ".hid", "x.htm", "x.html", "!a", "é.txt", "éa.txt", "日本1.txt", "a b", "[a]",
         "a,b", "*", "B-1", "a\\b", "~"]
FOLDERS = ["d", "e", "dd", ".git", "f.txt", "ü"]
NAME_PATTERNS = ["*", "*", "**", "**", "*.txt", "**.txt", "?", "??*", "a*", "a**", "a***", "*a*", ".*", "*.*", "[ab]*",
                 "[!a]*", "[^a]*", "[a-c].txt", "[b-a]*", "[A-Z][\\-]?", "[é]*", "*.{txt,htm}", "*.htm{,l}",
                 "*.htm{l,}", "{,.}*", "{a,b}{.txt,b}", "{a,{b,x}}*", "*{,b}", "{*.txt,a}", "{**,a}", "{a\\,b,a}",
                 "\\*", "\\[a\\]", "[[]*", "a\\.txt", "a\\\\b", "a.txt", "a b", "link", "broken", ""]
FOLDER_PATTERNS = ["**", "**", "**", "*", "*", "d", "e", "d*", "?", "{d,e}", "[d-e]", "link", "l*", ".", "", "*/.."]
# Terraform ignores a malformed pattern until a name leads it to the fault, so pravoc alone may refuse these.
MALFORMED = ["[", "*[", "[]", "{a", "a}", "*\\", "[a-]*", "{d/a,e/*}", "{**/a,ab}"]
FUNCTIONS = ["file", "file", "fileexists", "fileexists", "filemd5", "filebase64", "templatefile", "abspath", "dirname",
             "basename", "pathexpand"]
TREE = "top/tree"  # one `..` leaves it, and still does not reach the files of the run


def make_tree(rng):
    """The regular files, and the links with their targets. Only the link `loop` makes a cycle."""
    folders = [TREE, f"{TREE}/d"]
    for _ in range(4):
        folders.append(f"{rng.choice(folders)}/{rng.choice(FOLDERS)}")
    files = [f"{folder}/{name}" for folder in [*folders, "top/out", "top/out/d"] for name in rng.sample(FILES, 8)]
    links = {f"{TREE}/link": "top/out/d", f"{rng.choice(folders)}/far": "top/out",
             f"{rng.choice(folders)}/l.txt": rng.choice(files)}
    if rng.random() < 0.4:
        links[f"{folders[-1]}/broken"] = "nowhere"
    if rng.random() < 0.3:
        links[f"{folders[-1]}/loop"] = folders[-1]
    return files, {name: os.path.relpath(target, os.path.dirname(name)) for name, target in links.items()}


def respell(rng, path):
    first, *rest = path.split("/")
    start = rng.choice(["", "", "./", "${path.module}/", "${path.cwd}/", "../root/", "missing/../", "~/"])
    separators = ["/"] * 8 + ["//", "/./", "/missing/../", "/link/../"]
    return start + first + "".join(rng.choice(separators) + part for part in rest) + rng.choice(["", "", "", "/", "/."])


def call(function, *texts):
    arguments = [json.dumps(text, ensure_ascii=False) for text in texts] + ["{}"] * (function == "templatefile")
    return f"{function}({', '.join(arguments)})"


def make_call(rng, paths):
    """An expression, and whether pravoc may refuse it where the peer does not."""
    if rng.random() < 0.3:
        path = respell(rng, rng.choice(paths) + rng.choice([""] * 6 + ["/a", "/..", "x", "\0"]))
        odd = rng.choice(["", ".", "/", "//", "/..", "~", "~/", "~x", "~\\a"])
        return call(rng.choice(FUNCTIONS), path if rng.random() < 0.9 else odd), False
    name = rng.choice(MALFORMED if rng.random() < 0.07 else NAME_PATTERNS)
    pattern = "/".join(rng.choices(FOLDER_PATTERNS, k=rng.choice([0, 0, 1, 1, 2])) + [name])
    pattern = rng.choice(["", "", "", "", "/", "./", "../"]) + pattern + rng.choice([""] * 9 + ["/"])
    directory = respell(rng, TREE + rng.choice([""] * 6 + ["/d", "/link", "/*", "/{d,e}", "/a.txt"]))
    if rng.random() < 0.1:
        directory, pattern = rng.choice(["", "."]), f"{TREE}/{pattern}"
    # OpenTofu skips a broken link that braces name in full.
    return call("fileset", directory, pattern), name in MALFORMED or (name == "broken" and "{" in directory + pattern)


def summary(value, base):
    if value is None:
        return None
    text = ("|".join(value) if isinstance(value, list) else str(value)).replace(str(base), "")
    return text if len(text) <= 24 else f"{text[:12]}#{hashlib.sha256(text.encode()).hexdigest()[:8]}"


def compare(base, seed, dialect, recording):
    rng = random.Random(seed)
    files, links = make_tree(rng)
    calls = [make_call(rng, files + list(links) * 4) for _ in range(200)]
    source = 'output "o" {\nvalue = [\n' + "".join(f"try({text}, null),\n" for text, _ in calls) + "]\n}\n"
    project = Project(base / "root", {name: name for name in files} | {"main.tf": source})
    os.mkfifo(project.path / TREE / "pipe.txt")
    for name, target in links.items():
        (project.path / name).symlink_to(target)

    def ask(program):
        project.apply(program=program, HOME=f"{project.path}/", PRAVO_DIALECT=dialect)
        values = project.state()["outputs"]["o"]["value"]
        project.remove("terraform.tfstate")
        return [summary(value, base) for value in values]

    def agree(live, recorded):
        """Terraform refuses some malformed patterns on ext4, and matches nothing with them on tmpfs."""
        return all(one == other or (may_refuse and not one and not other)
                   for (_, may_refuse), one, other in zip(calls, live, recorded, strict=True))

    wanted = ask(recording.program) if sys.argv[1:] else recording.answer(str(seed), [files, links, source], ask, agree)
    expect(f"seed {seed}: a third of the calls find something", sum(map(bool, wanted)) > len(calls) / 3, wanted)
    for (text, may_refuse), ours, theirs in zip(calls, ask(PRAVOC), wanted, strict=True):
        expect(f"{dialect}, seed {seed}: {text}", ours == theirs or (may_refuse and ours is None),
               f"{ours!r} is not {theirs!r}")


def test(directory):
    first, count = map(int, sys.argv[1:] or (0, 8))
    for dialect, peer in (("terraform", "terraform"), ("opentofu", "tofu")):
        recording = Recording(pathlib.Path(__file__).with_name(f"file_functions_{dialect}.json"), peer)
        for seed in range(first, first + count):
            compare(pathlib.Path(directory).resolve() / f"{dialect}{seed}", seed, dialect, recording)


if __name__ == "__main__":
    raise SystemExit(main(test))
