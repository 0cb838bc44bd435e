"""The edits that a specification can express, a changed type at one path, and kills."""
import dataclasses

import cue_model
import edits


@dataclasses.dataclass
class Step(edits.Step):
    earlier_labels: dict = dataclasses.field(default_factory=dict)  # of the step before, by address
    kill: int = 0  # a first apply is killed when the ledger's log has this many lines

    def moves(self):
        """Earlier addresses, by label."""
        now = {label: address for address, label in self.configuration.labels().items()}
        return {label: address for address, label in self.earlier_labels.items() if now.get(label, address) != address}


class Editor(edits.Editor):
    configuration_type, module_type, resource_type = cue_model.Configuration, cue_model.Module, cue_model.Resource
    step_type = Step
    changes = [*edits.Editor.changes, "change_type", "change_type"]
    declarations = ["refactor", "import_objects"]
    failures = ["create", "taint", "update", "delete"]

    def __init__(self, rng, configuration):
        super().__init__(rng, configuration)
        self.step.earlier_labels = configuration.labels()

    def declare(self, module, kind, *lines):
        """`$from` and `$import` belong to single objects, so they are written from the step's moves and imports."""

    def change_type(self):
        retyped = [resource for resource in self.config.resources if resource.retyped]
        self.pick(retyped * 4 + self.config.resources).retyped ^= True

    def target(self):
        block = self.any_block()
        self.step.options.append(f"-target={self.pick(self.pick([block.instances(), block.paths()]))}")
        # An empty group matches nothing, which is an error.
        edits.require(any(one.instances() for one in self.config.resources if block in [one, *one.ancestors()]))

    def kill(self):
        self.step.kill = self.rng.randint(1, self.pick([4, 30]))

    def sometimes_kill(self):
        if not self.step.imports and self.rng.random() < 0.25:
            self.do("kill")

    def initial_step(self):
        super().initial_step()
        self.sometimes_kill()

    def changing_step(self):
        super().changing_step()
        self.sometimes_kill()

    def mixed_step(self):
        super().mixed_step()
        self.sometimes_kill()
