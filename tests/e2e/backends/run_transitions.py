#!/usr/bin/env python3
# ctest-labels: core terraform
"""`init` does what Terraform does in each row of transitions.py, apart from the differences in `intended`.

Terraform's outcomes are recorded. This plays each situation with one pair of backends, and checks a sample of the
recording live. run_transitions_soak.py plays every row with both programs.
"""
import itertools
import pathlib
import random

import fixture_gcs
import fixture_http
from harness import PRAVOC, expect, main
from recordings import Recording
from transitions import CONTENTS, ROWS, Outcome, Stage, untouched

GROUPS = {case: list(rows) for case, rows in itertools.groupby(ROWS, lambda row: row[:3])}


def intended(row, terraform):
    """pravoc's outcome, and the diagnostic that must explain its difference from Terraform's."""
    theirs, refused = terraform[row], untouched(row)
    # One question covers the choice of a workspace and its copy.
    theirs = theirs._replace(asked=theirs.asked.replace("current copy", "current"))
    switched = refused._replace(code=0, record="new")
    is_first, is_script = row.old == "none", row.answer == "script"
    reconfigures, forces = "-reconfigure" in row.flags, "-force-copy" in row.flags
    is_newer = row.contents in ("to-newer", "to-destroyed")
    is_occupied = is_newer or row.contents in ("to-older", "to-foreign", "two-to-foreign")
    drops_workspaces = row.contents == "two-to-nothing" and row.new == "http"
    # Scripts create workspaces by selecting them.
    if row.contents == "unknown-workspace":
        return (switched, "new-workspace") if is_script else (theirs, None)
    if row.contents.startswith(("nothing-", "empty-")):
        return theirs, None
    if reconfigures and not is_first:
        # Terraform selects `default` unasked, or keeps the record of a removed block.
        if row.contents != "leftover":
            return switched, "new-workspace" if refused.selected == "w" and row.new != "http" else None
        return (switched, "state-left-behind") if is_script else (theirs, None)
    if is_script and not row.flags:
        return refused, "backend-changed"
    # Without a terminal, `-reconfigure` overwrites nothing, and copies only with `-force-copy`.
    if is_script and reconfigures and forces and row.contents == "two-to-foreign":
        return switched._replace(old="w=second", new="default=ours w=foreign"), "state-left-behind"
    if is_script and reconfigures and (not forces or is_occupied or drops_workspaces):
        return switched, "state-left-behind"
    if is_script and drops_workspaces:
        return refused, "workspaces-not-supported"
    # Where Terraform fails for lack of an answer, `-migrate-state` fills empty destinations.
    if is_script and not forces and row.contents != "to-same":
        if row.contents == "two-to-foreign":
            return refused._replace(new="default=ours w=foreign"), "state-in-the-way"
        if is_occupied:
            return refused, "state-in-the-way"
        return terraform[row._replace(flags="-force-copy")], None if is_first else "state-duplicated"
    # A stray local file never replaces its successor, and only a state that was copied is retired.
    if is_first and is_newer:
        return switched, "state-left-behind"
    if is_first and (theirs.asked, row.answer) == ("copy", "no"):
        return theirs._replace(old=refused.old), "state-left-behind"
    if is_first and drops_workspaces and row.answer == "yes":
        return theirs._replace(old="default=ours"), "state-left-behind"
    if is_newer and theirs.new != refused.new:
        return theirs, "state-rolled-back"
    return theirs, "migration-cancelled" if theirs.asked and theirs.code else None


def each_situation(generator):
    rows = generator.sample(ROWS, len(ROWS))
    return {(row.old == "none", row.contents == "two-to-nothing" and row.new, *row[2:]): row for row in rows}.values()


def compare(directory, played, live):
    recording = Recording(pathlib.Path(__file__).with_name("transitions.json"), "terraform-1.15")
    program, equal = recording.program, 0
    with fixture_http.Fixture() as http, fixture_gcs.Fixture() as gcs:
        ours = Stage(pathlib.Path(directory, "pravoc"), PRAVOC, http, gcs)
        peer = program and Stage(pathlib.Path(directory, "peer"), program, http, gcs)
        for case, rows in GROUPS.items():
            recording.program = program if case in live else None
            answers = recording.answer(" ".join(case), [rows, repr(CONTENTS[case[2]])],
                                       lambda _: [peer.play(row) for row in rows])
            terraform = {row: Outcome(*answer) for row, answer in zip(rows, answers)}
            for row in sorted(played.intersection(rows)):
                outcome, (wanted, diagnostic) = ours.play(row), intended(row, terraform)
                expect(" ".join(row), outcome == wanted and (not diagnostic or f"[{diagnostic}]" in ours.output),
                       f"{outcome}\nis not\n{wanted} with {diagnostic}\n{ours.output}")
                equal += outcome == terraform[row]
    print(f"{equal} of {len(played)} outcomes are Terraform's")


def test(directory):
    generator = random.Random(1)
    compare(directory, set(each_situation(generator)), generator.sample(list(GROUPS), 16))


if __name__ == "__main__":
    raise SystemExit(main(test))
