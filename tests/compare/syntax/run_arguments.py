#!/usr/bin/env python3
# ctest-labels: core terraform
"""Every argument that the loader accepts changes the outcome: in native syntax, in JSON and from an override file.

Recorded answers of the peers confirm what override files do. `--all-forms` has them confirm the whole table, and
PATTERN selects rows.
"""
import argparse
import functools
import pathlib
import re

import connection_table
from accepted import ACCEPTED, covered
from argument_table import ROWS
from effects import FORMS, check, fault, files_of, has_form, plugin_environment
from harness import PRAVOC, expect_equal, main, peers
from notation import subject_path
from recordings import Recording


def test(base):
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("pattern", nargs="?", default="")
    parser.add_argument("--all-forms", action="store_true")
    options = parser.parse_args()
    rows = ROWS + connection_table.WARNINGS
    tested = {member for row in rows + connection_table.rows("keys", 1, 2)
              for member in covered(row.kind, subject_path(row.items))}
    expect_equal("accepted by the loader, but without a row", sorted(ACCEPTED - tested), [])

    environment = plugin_environment(base)
    recordings = {peer: Recording(pathlib.Path(__file__).with_name(f"overrides_{name}.json"), peer)
                  for name, peer in (("terraform", "terraform-1.15"), ("opentofu", "tofu"))}
    for row in (row for row in rows if re.search(options.pattern, row.text)):
        for form in FORMS:
            check(row, form, PRAVOC, base, environment)
            if row.peer and options.all_forms:
                check(row, form, peers.program(row.peer), base, environment)
        if row.peer and has_form(row, "override"):
            question = [files_of(row, "override"), row.commands, row.override]
            ask = functools.partial(fault, row, "override", base=base, environment=environment)
            answer = recordings[row.peer].answer(f"{row.text} /{row.sign}/", question, ask)
            expect_equal(f"{row.peer}, override: {row.text}", answer, "")


if __name__ == "__main__":
    raise SystemExit(main(test))
