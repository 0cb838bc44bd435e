#!/usr/bin/env python3
"""The options, output and exit codes of `fmt` against Terraform's, and how it treats files."""
import os
import subprocess
import sys

from projects import PRAVOC, contents, expect, main, peers, project

UNTIDY = "a=1\n" + "# same\n" * 7 + 'b="${c}"\n\nblock x {\nd=2\n}'
NAMES = ["a.tf", "b.tfvars", "c.tftest.hcl", "d.tfmock.hcl", "f.hcl", "g.tf.json", ".h.tf", "i.tf~", "#j.tf#", "k.tofu",
         "sub/a.tf", "sub/deep/a.tf", ".terraform/a.tf", "z.tf/a.tf"]


def fmt(directory, *arguments, program=PRAVOC, text=UNTIDY):
    return subprocess.run([program, "fmt", *arguments], cwd=directory, input=text, capture_output=True, text=True,
                          env=peers.environment())


def like_terraform(root):
    plain = {**dict.fromkeys(NAMES, UNTIDY), "tidy.tf": "a = 1\n", "empty.tf": ""}
    broken = {**plain, "aa.tf": "a={\n"}
    for files, options in [(plain, options) for options in (
        "", "-recursive", "-check", "-check -diff -recursive", "-check -list=false", "-check tidy.tf", "-diff",
        "-write=false", "-list=false", "-write=false -list=false", "-write=false -list=false -diff", "./sub/ a.tf",
        "link .h.tf", "f.hcl a.tf", "a.tf missing b.tfvars", "-", "-check -", "-diff -", "-write=true -", "-bogus",
    )] + [(broken, options) for options in ("", "-check")]:
        results = []
        for program in (PRAVOC, peers.program("terraform")):
            directory = project(root, files)
            (directory / "link").symlink_to("sub")
            answer = fmt(directory, *options.split(), program=program)
            results.append((answer.returncode, answer.stdout, bool(answer.stderr), contents(directory)))
        expect(f"fmt {options}", results[0] == results[1], f"{results[0]}\n  {results[1]}")


def files_are_kept(root):
    directory = project(root, {"real/a.tf": "a=1\n", "b.tfvars": "a=1\n", "tidy.tf": "a = 1\n", "q.tfquery.hcl": "a=1",
                               "bad.tfvars": "a = 'hunter2'\nb=1\n"})
    (directory / "a.tf").symlink_to("real/a.tf")
    (directory / "real/a.tf").chmod(0o751)
    (directory / "b.tfvars").chmod(0o600)
    before = contents(directory)
    tidy = (directory / "tidy.tf").stat()
    with open(directory / "b.tfvars") as reader:
        answer = fmt(directory)
        expect("a reader keeps the old file", reader.read() == "a=1\n", answer)
    expect("a link stays one", (directory / "a.tf").is_symlink(), answer)
    expect("modes stay", [(directory / name).stat().st_mode & 0o777 for name in ("a.tf", "b.tfvars")] == [0o751, 0o600],
           answer)
    expect("a formatted file is not written", (directory / "tidy.tf").stat().st_ino == tidy.st_ino, answer)
    expect("only valid files change, and none is added", contents(directory) == {
        **before, **dict.fromkeys(["a.tf", "real/a.tf", "b.tfvars"], "a = 1\n"), "q.tfquery.hcl": "a = 1"}, answer)
    expect("an error has its location, and no value",
           answer.returncode == 2 and "bad.tfvars:1:5" in answer.stderr and "hunter2" not in answer.stderr, answer)
    answer = fmt(directory, "-", text=before["bad.tfvars"])
    expect("so has one in standard input",
           answer.returncode == 2 and "<stdin>:1:5" in answer.stderr and "hunter2" not in answer.stderr, answer)
    if os.geteuid() != 0:
        directory = project(root, {"a.tf": "a=1\n"})
        (directory / "a.tf").chmod(0o444)
        answer = fmt(directory)
        expect("a read-only file stays", answer.returncode == 2 and contents(directory) == {"a.tf": "a=1\n"}, answer)


def nothing_is_broken(root):
    """Terraform loses a part of each of these, or leaves invalid syntax."""
    for text in ['b "a$b" "c%d" {}\n', "a = x[true]\n", 'a = "${x ? # c\ny : z}"\n', 'a = "${(x)\n+ (y)}"\n']:
        answer = fmt(root, "-", text=text)
        expect(f"{text!r} keeps its tokens", "".join(answer.stdout.split()) == "".join(text.split()), answer)


def body(root):
    files_are_kept(root)
    nothing_is_broken(root)
    like_terraform(root)


sys.exit(main(body))
