#!/usr/bin/env python3
"""A mistyped option is an error that suggests the right one, and never repeats its value."""
import re
import sys

from harness import Project, expect, main


def body(directory):
    run = Project(f"{directory}/work").run

    def suggests(arguments, option):
        answer = run(*arguments, code=1)
        shown = answer.stdout + answer.stderr
        expect(f"{arguments} suggests {option}", "hunter2" not in shown
               and set(re.findall(r"did you mean `(.*?)`", " ".join(shown.split()))) == {option} - {None}, answer)

    suggests(["apply", "-auto-aprove"], "-auto-approve")
    suggests(["apply", "--auto"], "-auto-approve")
    suggests(["plan", "-vars=password=hunter2"], "-var")
    suggests(["plan", "-vars", "password=hunter2"], "-var")
    suggests(["plan", "-json", "-no-colour"], "-no-color")
    suggests(["state", "mv", "-dryrun", "a.b", "a.c"], "-dry-run")
    suggests(["plan", "-zzzzzz"], None)
    suggests(["output", "-auto-approve"], None)
    suggests(["-verison"], "-version")
    suggests(["help", "state", "lst"], "state list")
    suggests(["graph", "-type=aply"], "apply")
    suggests(["ir", "-print-after=ordr"], "order")
    for arguments, message in [
        (["plan", "-out"], "option `-out` requires a value"),
        (["plan", "-input=maybe"], "invalid value `maybe` for `-input`; expected `true` or `false`"),
        (["plan", "-parallelism=x"],
         "invalid value `x` for `-parallelism`; expected a whole number from 0 to 10000, or `auto`"),
        (["graph", "-type=zzz"], "invalid value `zzz` for `-type`; expected one of configuration, plan"),
        (["plan", "-auto-approve"], "unknown option `-auto-approve`"),
    ]:
        answer = run(*arguments, code=1)
        expect(message, message in " ".join(answer.stderr.split()), answer)
    # Every long option of these commands, with its last letter doubled.
    for command in (["init"], ["check"], ["plan"], ["graph"], ["providers", "lock"], ["state", "rm"]):
        for option in re.findall(r"^  (-[a-z-]{5,})", run(*command, "-help").stdout, re.M):
            suggests([*command, option + option[-1]], option)


if __name__ == "__main__":
    sys.exit(main(body))
