"""Applies random histories of a configuration, checks invariants, and compares schedules or Terraform's plans."""
import argparse
import collections
import concurrent.futures
import functools
import os
import pathlib
import random
import shutil
import tempfile

import edits
import invariants
import schedules
from invariants import hold
from workspace import Violation, Workspace

import peers
import soak


def actions(changes):
    summary = {key: ("+".join(c["change"]["actions"]), c.get("previous_address"), "importing" in c["change"])
               for key, c in changes.items()}
    return {key: value for key, value in summary.items() if value != ("no-op", None, False)}


class History:
    editor_type = edits.Editor
    compares_schedules = True

    def __init__(self, path, pravoc, terraform, schedule_seed):
        self.schedules = random.Random(schedule_seed)
        self.pravoc, self.terraform = pravoc, terraform
        self.workspace = self.make_workspace(path)
        self.converged, self.earlier_edges = True, set()
        self.counts = collections.Counter()

    def make_workspace(self, path):
        return Workspace(path)

    def compare(self, step, changes, warnings):
        """False where Terraform cannot plan the step."""
        try:
            theirs = actions(self.workspace.plan(self.terraform, "theirs.plan", step.options))
        except Violation as error:
            if "Error: Cycle:" not in str(error):
                raise
            self.counts["plans that Terraform refuses with a cycle"] += 1
            return False
        ours = actions(changes)
        if any(option.startswith("-target") for option in step.options):
            self.allow_inherited_order(step, ours, theirs)
            self.allow_postponed_destroys(ours, theirs, warnings)
            self.allow_untargeted_dependents(step, ours, theirs)
        hold(ours == theirs, "Terraform plans the same actions",
             [f"{key}: {ours.get(key)} for {theirs.get(key)}" for key in {*ours, *theirs}
              if ours.get(key) != theirs.get(key)][:4])
        self.counts["plans compared"] += 1
        return True

    def allow_inherited_order(self, step, ours, theirs):
        """With -target, Terraform forgets create_before_destroy of untargeted dependents (see deviations.md)."""
        inherited = {address for resource in step.configuration.resources if not resource.create_before_destroy
                     for address in resource.labels()}
        differing = [key for key, (action, *rest) in ours.items() if key[0] in inherited
                     and action == "create+delete" and theirs.get(key) == ("delete+create", *rest)]
        theirs.update({key: ours[key] for key in differing})
        self.counts["plans that differ in inherited create_before_destroy"] += bool(differing)

    def allow_postponed_destroys(self, ours, theirs, warnings):
        """With -target, Terraform also destroys orphans that untargeted objects still use (see deviations.md)."""
        if "[destroy-postponed]" in warnings:
            for key in [key for key, (action, *_) in theirs.items() if action == "delete"]:
                if "delete" not in ours.get(key, [""])[0]:
                    ours.pop(key, None)
                    del theirs[key]
            self.counts["plans that postpone a destroy"] += 1

    def allow_untargeted_dependents(self, step, ours, theirs):
        """With -target, Terraform also destroys the deposed dependents of what it destroys (see deviations.md)."""
        targets = tuple(option.removeprefix("-target=") for option in step.options if option.startswith("-target="))
        extra = [key for key in theirs.keys() - ours.keys() if key[1] and not key[0].startswith(targets)]
        if extra and any("delete" in action for action, *_ in ours.values()):
            for key in extra:
                del theirs[key]
            self.counts["plans that leave untargeted deposed objects"] += 1

    def next_schedule(self):
        return self.schedules.randrange(10**6)

    def check_converged(self, run):
        invariants.state_matches_configuration(run)

    def run_step(self, step, terraform_applies):
        workspace = self.workspace
        workspace.prepare(step)
        before = workspace.snapshot()
        if any(record.address == step.taint and not record.deposed for record in before.records.values()):
            workspace.run(self.pravoc, "taint", step.taint)
        rehearsed = None
        if self.compares_schedules:
            # Both runs of a step give an object the same id, and no two steps do.
            workspace.environment["LEDGER_IDS"] = str(self.counts["applies"])
        if self.compares_schedules and not self.terraform and self.schedules.random() < 0.5:
            rehearsed = schedules.rehearse(workspace, self.pravoc, step, self.next_schedule())
        workspace.use_schedule(self.next_schedule())
        changes = workspace.plan(self.pravoc, "ours.plan", step.options)
        planned = workspace.last_plan
        theirs = self.terraform and self.compare(step, changes, planned.stderr) and terraform_applies
        program, plan = (self.terraform, "theirs.plan") if theirs else (self.pravoc, "ours.plan")
        result = workspace.run(program, "apply", plan, check=not step.failure)
        succeeded = result.returncode == 0
        hold(succeeded or result.returncode == 1 and ("injected" in result.stderr or "local-exec" in result.stderr),
             "commands succeed", result.stderr)
        run = invariants.Apply(step, changes, before, workspace.snapshot(), workspace.events(), succeeded,
                               self.converged, self.earlier_edges)
        for invariant in [] if theirs else invariants.ALWAYS:
            invariant(run)
        if rehearsed:
            schedules.compare(rehearsed, schedules.Outcome(schedules.plan_lines(planned.stdout), result.returncode,
                                                           schedules.comparable_state(workspace), run.after.objects))
            self.counts["pairs of schedules compared"] += 1
        self.converged = succeeded and not any(option.startswith("-target") for option in step.options)
        self.earlier_edges = step.configuration.edges() | (set() if self.converged else self.earlier_edges)
        if self.converged:
            self.check_converged(run)
        if self.converged and "-destroy" not in step.options:
            again = workspace.run(self.pravoc, "plan", "-detailed-exitcode", check=False)
            hold(again.returncode == 0, "a second plan is empty", (again.stderr + again.stdout)[-1500:])
        for name in run.planned("forget"):
            (workspace.path / "objects" / name).unlink()
        self.counts.update({"applies": 1, "failed applies": not succeeded, "operations": len(run.events) // 2})


def run_history(options, history_type, seed):
    """(counts, the violation's report or None)"""
    # Each apply syncs its journal, which takes longer than all the rest on a disk.
    with tempfile.TemporaryDirectory(dir="/dev/shm" if os.access("/dev/shm", os.W_OK) else None) as directory:
        history = history_type(pathlib.Path(directory), os.path.abspath(options.pravoc), options.terraform,
                               f"{seed} {options.schedule}")
        history.workspace.time_limit = options.time_limit
        for number, step in enumerate(edits.generate(seed, history.editor_type)):
            try:
                history.run_step(step, terraform_applies=(seed + number) % 2 == 0)
            except Violation as violation:
                history.counts[f"violations of `{violation.invariant}`"] += 1
                words = " ".join([*step.edits, *step.options, step.failure])
                plain = " with --plain" if history_type is History else ""
                return history.counts, f"seed {seed}{plain}, step {number} ({words.strip()})\n  {violation}"
            finally:
                if options.keep:
                    shutil.copytree(directory, f"{options.keep}/{seed}/{number}", symlinks=True)
    return history.counts, None


def main(count, history_type, terraform=None, regressions=(), first=0):
    """`regressions` are further seeds, which once found a bug with --plain."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--first", type=int, default=first, help="the first seed")
    parser.add_argument("--count", type=int, default=count)
    parser.add_argument("--schedule", type=int, default=0, help="selects other orders of provider replies")
    parser.add_argument("--plain", action="store_true", help="only flat resources and the simplest expressions")
    parser.add_argument("--time-limit", type=float, default=Workspace.time_limit, help="seconds for each command")
    # The provider sleeps part of the time. Beside a round of a soak, other rounds use the other processors.
    parser.add_argument("--jobs", type=int, default=2 if soak.is_round() else os.cpu_count() + 1)
    parser.add_argument("--pravoc", default=os.environ.get("PRAVOC" if terraform else "PRAVOC_WITH_TEST_PROVIDER"))
    parser.add_argument("--terraform", default=terraform, type=peers.program, help="the program to take turns with")
    parser.add_argument("--keep", metavar="DIR", help="copy the directory there after each step")
    options = parser.parse_args()
    if not options.pravoc or "PRAVOC_PROVIDER" not in os.environ:
        parser.error("set PRAVOC, PRAVOC_WITH_TEST_PROVIDER and PRAVOC_PROVIDER, as CTest does")
    totals, failed = collections.Counter(), 0
    with concurrent.futures.ProcessPoolExecutor(options.jobs) as pool:
        seeds = [*range(options.first, options.first + options.count), *(regressions if options.first == 0 else ())]
        types = [History if options.plain or n >= options.count else history_type for n in range(len(seeds))]
        for counts, report in pool.map(functools.partial(run_history, options), types, seeds):
            totals.update(counts)
            if report:
                failed += 1
                print(report, flush=True)
    print("; ".join(f"{number} {what}" for what, number in sorted(totals.items())))
    print(f"{len(seeds) - failed} histories hold, {failed} do not")
    return 1 if failed else 0
