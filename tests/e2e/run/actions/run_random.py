#!/usr/bin/env python3
"""Generated configurations, applied twice: each planned invocation runs once and in its place, unless one fails.

    run_random.py [FIRST COUNT]
"""
import sys
import tempfile

from configurations import generate, histories, lines
from harness import Project


def expected_history(planned, operations):
    """Ends with the first failure. `planned` has a trigger's place and whether its action fails."""
    out = []
    for phase in ("Before", None, "After"):
        if phase is None:
            out += operations
        for place, fails in sorted(row for row in planned if phase and row[0][0].startswith(phase)):
            out += [("action_start", *place), ("action_errored" if fails else "action_complete", *place)]
            if fails:
                return out
    return out


def check(seed, directory):
    """The number of invocations, or None for a refused cycle."""
    text = generate(seed, failures=seed % 3 == 0)
    project = Project(f"{directory}/work", text)
    invoked = 0
    for step in (0, 1):
        result = project.apply("-json", f"-var=step={step}", code=None)
        said = lines(result.stdout)
        errors = {line["diagnostic"]["code"] for line in said if line["@level"] == "error"}
        done = histories(result.stdout)
        if errors == {"action-cycle"} and not done:
            return None
        planned = {}
        for line in said:
            if invocation := line.get("invocation"):
                at = invocation["lifecycle_trigger"]
                script = text.split(f'"{invocation["action_addr"]["action_name"]}"')[1].split('"-c", "')[1]
                planned.setdefault(at["triggering_resource"]["addr"], []).append(
                    ((at["triggering_event"], at["action_trigger_block_index"], at["actions_list_index"]),
                     script.startswith("false")))
        fails = any(fails for rows in planned.values() for _, fails in rows)
        assert errors == ({"provider-error"} if fails else set()), f"seed {seed}: {errors}"
        for address, rows in planned.items():
            history = done.get(address, [])
            operations = [event for event in history if event[0].startswith("apply_")]
            # The old object of create_before_destroy may go while the actions run.
            if operations[:1] == [("apply_start", "create")]:
                history, operations = [event for event in history if event[1] != "delete"], operations[:2]
            wanted = expected_history(rows, operations)
            # A failure elsewhere may keep the change, or an action that refers to it, from starting.
            assert history == (wanted[:len(history)] if fails else wanted), f"seed {seed}: {address}: {history}"
            assert fails or operations, f"seed {seed}: {address} did not change"
            invoked += sum(event[0] == "action_start" for event in history)
    return invoked


def main():
    first, count = map(int, sys.argv[1:] or (0, 24))
    results = []
    for seed in range(first, first + count):
        with tempfile.TemporaryDirectory() as directory:
            results.append(check(seed, directory))
    applied = [result for result in results if result is not None]
    print(f"{len(applied)} of {count} configurations applied, with {sum(applied)} invocations")
    assert len(applied) >= count // 4 and sum(applied) >= count


if __name__ == "__main__":
    main()
