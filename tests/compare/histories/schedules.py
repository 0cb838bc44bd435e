"""Runs a step under a second schedule of provider replies, and compares the results of the two."""
import dataclasses
import difflib
import json
import re

from invariants import hold

# The plan that `plan` and `apply` print, without the progress lines before and after it.
PLAN_TEXT = re.compile(r"^(?:  .*|Plan: .*|No changes.*)$", re.M)
AFTER_PLAN = re.compile(r"^(?:Saved the plan|Apply complete|Destroy complete)", re.M)


@dataclasses.dataclass
class Outcome:
    plan: list  # lines
    status: int
    state: dict
    objects: dict


def plan_lines(output):
    return PLAN_TEXT.findall(AFTER_PLAN.split(output)[0])


def comparable_state(workspace):
    state = workspace.state()
    return {part: state.get(part) or None for part in ("resources", "outputs", "check_results")}


def rehearse(workspace, pravoc, step, schedule):
    """Plans and applies the step in one command, and then restores the state and the objects."""
    saved = workspace.save()
    workspace.use_schedule(schedule)
    result = workspace.run(pravoc, "apply", "-auto-approve", *step.options, check=not step.failure)
    after = workspace.snapshot()
    hold(set(after.records) <= set(after.objects), "the state holds what exists", f"under schedule {schedule}")
    outcome = Outcome(plan_lines(result.stdout), result.returncode, comparable_state(workspace), after.objects)
    workspace.restore(saved)
    return outcome


def hold_equal(what, first, second):
    if first != second:
        texts = [json.dumps(value, indent=1, sort_keys=True).splitlines() for value in (first, second)]
        hold(False, f"schedules agree on {what}", "\n".join(list(difflib.unified_diff(*texts, lineterm=""))[2:30]))


def compare(first, second):
    hold_equal("the plan", first.plan, second.plan)
    hold_equal("the exit code", first.status, second.status)
    # After a failure, the schedule decides which unrelated instances of a dependent resource had already started.
    if first.status == 0:
        hold_equal("the state", first.state, second.state)
        hold_equal("the objects", first.objects, second.objects)
