"""Histories of shapes.Configuration."""
import histories
import shaped_invariants
import shaped_render
import shapes
from workspace import Workspace


class History(histories.History):
    editor_type = shapes.Editor

    def make_workspace(self, path):
        return Workspace(path, shaped_render.TerraformRenderer if self.terraform else shaped_render.Renderer)

    def check_converged(self, run):
        super().check_converged(run)
        if "-destroy" not in run.step.options:
            state = self.workspace.state()
            recorded = {name: run.after.objects[name] for name in run.after.records}
            shaped_invariants.nested_values_match_configuration(run.step.configuration, state)
            shaped_invariants.outputs_match_objects(run.step.configuration, state, recorded)
