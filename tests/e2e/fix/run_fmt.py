#!/usr/bin/env python3
# ctest-labels: core terraform
"""The options, output and exit codes of `fmt` against Terraform's, and how it treats files."""
import os
import pathlib
import shutil
import sys

from harness import PRAVOC, expect, expect_equal, main
from projects import Sources
from recordings import Recording

NOBODY = 65534
UNTIDY = "a=1\n" + "# same\n" * 7 + 'b="${c}"\n\nblock x {\nd=2\n}'
NAMES = ["a.tf", "b.tfvars", "c.tftest.hcl", "d.tfmock.hcl", "f.hcl", "g.tf.json", ".h.tf", "i.tf~", "#j.tf#", "k.tofu",
         "sub/a.tf", "sub/deep/a.tf", ".terraform/a.tf", "z.tf/a.tf"]


def fmt(project, *arguments, text=UNTIDY):
    return project.run("fmt", *arguments, stdin=text, code=None)


def outcome(root, files, options, program):
    project = Sources(root, files, program=program)
    (project.path / "link").symlink_to("sub")
    answer, after = fmt(project, *options.split()), project.contents()
    changed = {name: after.get(name) for name in files | after if after.get(name) != files.get(name)}
    return [answer.returncode, answer.stdout, bool(answer.stderr), changed]


def like_terraform(root):
    recording = Recording(pathlib.Path(__file__).with_name("fmt.json"), "terraform")
    plain = {**dict.fromkeys(NAMES, UNTIDY), "tidy.tf": "a = 1\n", "empty.tf": ""}
    broken = {**plain, "aa.tf": "a={\n"}
    for files, options in [(plain, options) for options in (
        "", "-recursive", "-check", "-check -diff -recursive", "-check -list=false", "-check tidy.tf", "-diff",
        "-write=false", "-list=false", "-write=false -list=false", "-write=false -list=false -diff", "./sub/ a.tf",
        "link .h.tf", "f.hcl a.tf", "a.tf missing b.tfvars", "-", "-check -", "-diff -", "-write=true -", "-bogus",
    )] + [(broken, options) for options in ("", "-check")]:
        name = f"{'broken' if files is broken else 'plain'}: fmt {options}"
        theirs = recording.answer(name, [files, UNTIDY], lambda terraform: outcome(root, files, options, terraform))
        expect_equal(name, outcome(root, files, options, PRAVOC), theirs)


def files_are_kept(root):
    project = Sources(root, {"real/a.tf": "a=1\n", "b.tfvars": "a=1\n", "tidy.tf": "a = 1\n", "q.tfquery.hcl": "a=1",
                             "bad.tfvars": "a = 'hunter2'\nb=1\n"})
    (project.path / "a.tf").symlink_to("real/a.tf")
    (project.path / "real/a.tf").chmod(0o751)
    (project.path / "b.tfvars").chmod(0o600)
    before = project.contents()
    tidy = (project.path / "tidy.tf").stat()
    with open(project.path / "b.tfvars") as reader:
        answer = fmt(project)
        expect("a reader keeps the old file", reader.read() == "a=1\n", answer)
    expect("a link stays one", (project.path / "a.tf").is_symlink(), answer)
    expect("modes stay",
           [(project.path / name).stat().st_mode & 0o777 for name in ("a.tf", "b.tfvars")] == [0o751, 0o600], answer)
    expect("a formatted file is not written", (project.path / "tidy.tf").stat().st_ino == tidy.st_ino, answer)
    expect("only valid files change, and none is added", project.contents() == {
        **before, **dict.fromkeys(["a.tf", "real/a.tf", "b.tfvars"], "a = 1\n"), "q.tfquery.hcl": "a = 1"}, answer)
    expect("an error has its location, and no value",
           answer.returncode == 2 and "bad.tfvars:1:5" in answer.stderr and "hunter2" not in answer.stderr, answer)
    answer = fmt(project, "-", text=before["bad.tfvars"])
    expect("so has one in standard input",
           answer.returncode == 2 and "<stdin>:1:5" in answer.stderr and "hunter2" not in answer.stderr, answer)


def read_only_file(root):
    project, command = Sources(root, {"a.tf": "a=1\n", "b.tf": "a=1\n"}), [PRAVOC]
    (project.path / "a.tf").chmod(0o444)
    if os.geteuid() == 0:
        # Root may write any file. The other user may be unable to read the build folder, so it runs a copy.
        command = ["setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups", shutil.copy(PRAVOC, root)]
        for path in (root, command[-1], project.path, *project.path.iterdir()):
            os.chown(path, NOBODY, NOBODY)
    answer = project.run(*command[1:], "fmt", program=command[0], code=2)
    expect("only the read-only file stays", project.contents() == {"a.tf": "a=1\n", "b.tf": "a = 1\n"}, answer)


def nothing_is_broken(root):
    """Terraform loses a part of each of these, or leaves invalid syntax."""
    for text in ['b "a$b" "c%d" {}\n', "a = x[true]\n", 'a = "${x ? # c\ny : z}"\n', 'a = "${(x)\n+ (y)}"\n']:
        answer = fmt(Sources(root, {}), "-", text=text)
        expect(f"{text!r} keeps its tokens", "".join(answer.stdout.split()) == "".join(text.split()), answer)


def body(root):
    files_are_kept(root)
    read_only_file(root)
    nothing_is_broken(root)
    like_terraform(root)


sys.exit(main(body))
