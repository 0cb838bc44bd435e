"""Applies random histories of a specification, against the state directory pravo.state."""
import json

import cue_edits
import cue_render
import histories
from invariants import hold
from workspace import Record, Workspace

LEDGER_TYPE = "ledger_object"


class SpecificationWorkspace(Workspace):
    """Shows only the ledger's resources. An empty second plan covers those of the other type."""

    def __init__(self, path, pravoc):
        super().__init__(path)
        self.pravoc = pravoc

    def files(self, step):
        return cue_render.files(step)

    def plan(self, program, file, options):
        changes = super().plan(program, file, options)
        return {key: change for key, change in changes.items() if change["type"] == LEDGER_TYPE}

    def records(self):
        if not (self.path / "pravo.state").exists():
            return
        state = json.loads(self.run(self.pravoc, "show", "-json").stdout)
        for found in state.get("values", {}).get("root_module", {}).get("resources", []):
            if found["type"] == LEDGER_TYPE:
                yield found["values"]["id"], Record(found["address"], found.get("deposed_key"), "tainted" in found)


class History(histories.History):
    editor_type = cue_edits.Editor
    compares_schedules = False

    def make_workspace(self, path):
        return SpecificationWorkspace(path, self.pravoc)

    def run_step(self, step, terraform_applies):
        if step.kill:
            self.kill_and_recover(step)
        super().run_step(step, terraform_applies)
        self.counts.update({"moves": len(step.moves()), "imports": len(step.imports),
                            "changed types": step.edits.count("change_type")})

    def kill_and_recover(self, step):
        workspace = self.workspace
        workspace.prepare(step)
        earlier = workspace.snapshot().objects
        self.counts["kills"] += workspace.apply_and_kill(self.pravoc, step.options, step.kill)
        recovery = workspace.run(self.pravoc, "apply", "-refresh-only", "-auto-approve")
        warnings = [line for line in recovery.stderr.splitlines() if "[possibly-created]" in line]
        addresses = {label: address for address, label in step.configuration.labels().items()}
        after = workspace.snapshot()
        for name in set(after.objects) - set(after.records):
            address = addresses.get(after.objects[name]["label"])
            hold(name not in earlier and any(f"`{address}`" in warning for warning in warnings),
                 "a kill loses no object", f"{name} at {address}\n{recovery.stderr[:1500]}")
            (workspace.path / "objects" / name).unlink()
            self.counts["objects reported as possibly created"] += 1
        if warnings:
            workspace.run(self.pravoc, "state", "dismiss", *{warning.split("`")[1] for warning in warnings})
        self.converged = False
        self.earlier_edges |= step.configuration.edges()
