"""Histories in which every applied plan is incremental, and is compared with a full one, also under drift."""
import json
import random
import re
import unittest.mock

import cue_histories
import shaped_histories
import shaped_render
from incremental_hazards import Hazards
from invariants import hold
from workspace import Workspace

COMPARED = ("resource_changes", "output_changes", "planned_values", "prior_state", "checks")


def hold_equal(incremental, full, invariant):
    ours = {**incremental, "resource_changes": [{key: value for key, value in change.items() if key != "unread"}
                                                for change in incremental.get("resource_changes", [])]}
    for part in COMPARED:
        hold((ours.get(part) or None) == full.get(part), invariant, f"{part}:\n{ours.get(part)}\n{full.get(part)}")


def hold_dependencies_read(configuration, changes):
    """A dependency within a module counts only for the same instance of that module."""
    by_address = {address: change for (address, deposed), change in changes.items() if not deposed}
    for resource in configuration.resources:
        changing = [address for address in resource.instances()
                    if address in by_address and by_address[address]["change"]["actions"] != ["no-op"]]
        for dependency in resource.dependencies():
            shared = next(module for module in resource.ancestors() if module in dependency.ancestors())
            scopes = tuple(scope for scope in shared.instances() if any(one.startswith(scope) for one in changing))
            unread = [address for address in dependency.instances()
                      if address.startswith(scopes) and by_address.get(address, {}).get("unread")]
            hold(not unread, "the dependencies of a change are read", f"{changing} after {unread}")


class ComparingPlans:
    """For a workspace. The history sets `counts` and `chooser`."""

    # The provider's variables are part of each key, so all plans of a history must see the same ones.
    def run(self, program, command, *arguments, **options):
        with unittest.mock.patch.dict(self.environment):
            if command == "plan":
                self.environment.pop("LEDGER_FAIL", None)
            return super().run(program, command, *arguments, **options)

    def document(self, program, file, *options):
        self.run(program, "plan", f"-out={file}", *options)
        return json.loads(self.run(program, "show", "-json", file).stdout)

    def plan(self, program, file, options):
        if self.chooser.random() < 0.6:
            self.compare_under_drift(program, options)
        if any(self.path.glob("cache/no-ops/*")) and self.chooser.random() < 0.5:
            hazards = Hazards(self, program)
            hazards.try_one([hazards.cascading_delete, hazards.interruption], options)
        changes = super().plan(program, file, ["-incremental", *options])
        incremental = json.loads(self.run(program, "show", "-json", file).stdout)
        hold_equal(incremental, self.document(program, "full.plan", *options), "without drift, the plans are equal")
        self.counts["objects not read"] += incremental.get("graph", {}).get("unread", 0)
        return changes

    def drift(self, file):
        record = json.loads(file.read_text())
        kind = self.chooser.choice(["setting", "generation", "id", "id", "gone"])
        if kind == "gone":
            return file.unlink()
        file.write_text(json.dumps(record | {kind: file.name + "x" if kind == "id" else 99}))

    def compare_under_drift(self, program, options):
        saved = self.save()
        cache = {file: file.read_bytes() for file in self.path.glob("cache/no-ops/*")}
        objects = sorted({self.path / "objects" / name for name, _ in self.records()} & saved.keys())
        drifted = self.chooser.sample(objects, min(len(objects), self.chooser.choice([1, 2, 8])))
        if not cache or "-destroy" in options:
            return
        for file in drifted:
            self.drift(file)
        incremental = self.document(program, "drift.plan", "-incremental", *options)
        changes = incremental.get("resource_changes", [])
        unread = {change["change"]["before"]["id"] for change in changes
                  if change.get("unread") and change["type"].startswith("ledger_")}
        changing = [change for change in changes if change["change"]["actions"] != ["no-op"]]
        outputs = [output for output in incremental.get("output_changes", {}).values()
                   if output["actions"] != ["no-op"]]
        used = json.dumps([[change["change"]["after"] for change in changing], [change["after"] for change in outputs]])
        # An optional and computed attribute keeps the id that it was once derived from, and belongs to its own object.
        read = json.dumps([change["change"]["before"] for change in changes if not change.get("unread")])
        used = re.sub(r'"chosen for [^"]*"', lambda kept: "" if kept[0] in read else kept[0], used)
        hold(not any(change.get("unread") for change in changing) and not unread & set(re.findall(r"[-\w]+", used)),
             "no change uses an unread object", f"{unread}\n{used}")
        for file in drifted:
            if file.name in unread:
                file.write_bytes(saved[file])
            self.counts["drifts not seen" if file.name in unread else "drifts seen"] += 1
        hold_equal(incremental, self.document(program, "full.plan", *options), "all drift that is read is planned")
        self.restore(saved | cache)


class TerraformWorkspace(ComparingPlans, Workspace):
    pass


class SpecificationWorkspace(ComparingPlans, cue_histories.SpecificationWorkspace):
    pass


def with_chooser(history, workspace):
    workspace.chooser = random.Random(history.schedules.random())
    return workspace


class History(shaped_histories.History):
    compares_schedules = False

    def make_workspace(self, path):
        return with_chooser(self, TerraformWorkspace(path, shaped_render.Renderer))

    def run_step(self, step, terraform_applies):
        self.workspace.counts = self.counts
        super().run_step(step, terraform_applies)

    def check_converged(self, run):
        super().check_converged(run)
        if "-destroy" in run.step.options:
            return
        hold_dependencies_read(run.step.configuration, run.changes)
        # Without a cache, the first step would leave nothing for the second to reuse.
        self.workspace.run(self.pravoc, "plan", "-incremental")
        if self.workspace.chooser.random() < 0.4:
            hazards = Hazards(self.workspace, self.pravoc)
            hazards.try_one([hazards.reported_drift, hazards.guard, hazards.guard, hazards.fresh_checkout])


class SpecificationHistory(cue_histories.History):
    def make_workspace(self, path):
        return with_chooser(self, SpecificationWorkspace(path, self.pravoc))

    def run_step(self, step, terraform_applies):
        self.workspace.counts = self.counts
        super().run_step(step, terraform_applies)
