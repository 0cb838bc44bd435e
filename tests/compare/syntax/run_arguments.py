#!/usr/bin/env python3
# ctest-labels: core terraform
"""Every argument that the loader accepts changes the outcome: in native syntax, in JSON and from an override file.

The peers confirm what override files do. `--all-forms` has them confirm the whole table, and PATTERN selects rows.
"""
import argparse
import re

import connection_table
from accepted import ACCEPTED, covered
from argument_table import ROWS
from effects import FORMS, check, plugin_environment
from harness import PRAVOC, expect_equal, main, peers
from notation import subject_path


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
    programs = {name: peers.optional(name) for name in ("terraform-1.15", "tofu")}
    for row in rows:
        for form in FORMS if re.search(options.pattern, row.text) else ():
            check(row, form, PRAVOC, base, environment)
            if programs.get(row.peer) and (options.all_forms or form == "override"):
                check(row, form, programs[row.peer], base, environment)


if __name__ == "__main__":
    raise SystemExit(main(test))
