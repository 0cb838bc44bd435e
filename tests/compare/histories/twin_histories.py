"""Applies each history in the Terraform language and as a specification, and compares what the provider sees."""
import collections
import dataclasses
import json

import twin_edits
import twin_render
from invariants import hold
from model import uid_of
from workspace import Workspace


class Twin(Workspace):
    def __init__(self, path, files):
        path.mkdir()
        super().__init__(path)
        self.files = files
        self.labels = {}  # by id, also of destroyed objects

    def apply(self, pravoc, step, options):
        """What happened, as a dictionary without ids and addresses."""
        self.prepare(step)
        result = self.run(pravoc, "apply", "-auto-approve", *options, check=not step.protected)
        hold(result.returncode == 0 or "[prevent-destroy]" in result.stderr, "commands succeed", result.stderr)
        objects = [json.loads(file.read_bytes()) for file in (self.path / "objects").iterdir()]
        self.labels |= {found["id"]: found["label"] for found in objects + step.imports}
        outcome = {"exit code": result.returncode, "objects": len(objects)}
        for found in objects:
            outcome[found["label"]] = {name: sorted(self.labels.get(word, word) for word in str(value).split())
                                       for name, value in found.items()}
        outcome |= {f"operations on {label}": actions for label, actions in self.operations(step).items()}
        if "-refresh-only" in options:
            outcome |= json.loads(self.run(pravoc, "output", "-json").stdout)
        return outcome

    def operations(self, step):
        """Where `create_before_destroy` may be inherited, by a resource or by one object, the order is left out."""
        actions = collections.defaultdict(list)
        for event, action, name in self.events():
            if event == "end":
                actions[self.labels[name]].append(action)
        ordered = {resource.uid for resource in step.configuration.resources if resource.create_before_destroy}
        return {label: own if not ordered or uid_of(label) in ordered else sorted(own)
                for label, own in actions.items()}


def path_option(configuration, option):
    if not option.startswith("-replace="):
        return option
    uid, tags = configuration.labels()[option.removeprefix("-replace=")].split(":")
    return "-replace=" + next(twin_edits.paths(r)[tags] for r in configuration.resources if r.uid == uid)


class History:
    editor_type = twin_edits.Editor

    def __init__(self, path, pravoc, terraform, schedule_seed):
        self.pravoc = pravoc
        self.workspace = Twin(path / "cue", twin_render.specification_files)
        self.oracle = Twin(path / "hcl", lambda step: twin_render.terraform_files(step, self.moves(step)))
        self.applied = {}  # addresses by label
        self.counts = collections.Counter()

    def moves(self, step):
        wanted = step.configuration.labels() | step.dropped
        return [(self.applied[label], new) for new, label in wanted.items() if self.applied.get(label, new) != new]

    def run_step(self, step, terraform_applies):
        self.counts["missed steps"] += step.missed
        if step.missed:
            return
        expected = self.oracle.apply(self.pravoc, step, step.options)
        found = self.workspace.apply(self.pravoc, step, [path_option(step.configuration, o) for o in step.options])
        hold(found == expected, "both languages give the same operations",
             [f"{key}: {found.get(key)} for {expected.get(key)}" for key in expected | found
              if found.get(key) != expected.get(key)][:4])
        self.counts["refusals"] += found["exit code"]
        # Also after a success, since the state has recorded the protection.
        if step.protected:
            return self.run_step(dataclasses.replace(step, protected=None), terraform_applies)
        self.counts.update({"applies": 1, "moves": len(self.moves(step)), "ignored edits": step.edits.count("ignore"),
                            "operations": len(self.workspace.events()) // 2})
        self.applied = {label: address for address, label in step.configuration.labels().items()}
