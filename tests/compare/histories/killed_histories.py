"""Histories whose applies are killed. Before the next one, somebody else writes the state or refactors."""
import dataclasses
import json
import os
import re
import shlex

import histories
from invariants import hold
from model import uid_of


class History(histories.History):
    def __init__(self, path, pravoc, terraform, schedule_seed):
        # The provider must die with the run, or it would still change objects afterwards.
        super().__init__(path, os.path.abspath(os.environ["PRAVOC_WITH_TEST_PROVIDER"]), terraform, schedule_seed)
        self.postponed_labels = {}  # by address, of the step that was killed last
        self.postponed = None  # a step that was to be killed; it is, once the next one is known

    def run_step(self, step, terraform_applies):
        destroys = "-destroy" in step.options
        if destroys and len(step.options) > 1:
            return
        step = dataclasses.replace(step, options=["-destroy"] if destroys else [], failure="")
        if self.postponed and step.refactoring:
            self.counts["refactorings after a kill"] += self.kill(self.postponed)
        elif self.postponed:
            self.kill(self.postponed)
            self.converge(self.postponed)
        self.postponed = None
        is_plain = not (step.refactoring or step.imports or step.forgets or "refactor" in step.edits or destroys)
        if is_plain:
            self.postponed = step
        else:
            self.converge(step)

    def kill(self, step):
        workspace = self.workspace
        workspace.prepare(step)
        self.postponed_labels = step.configuration.labels()
        workspace.use_schedule(self.next_schedule())
        killed = workspace.apply_and_kill(self.pravoc, [], self.schedules.randint(1, self.schedules.choice([4, 20])))
        self.counts["kills"] += killed
        if killed and workspace.state() and self.schedules.random() < 0.6:
            self.another_writer()
        return killed

    def another_writer(self):
        workspace = self.workspace
        if self.terraform:
            mode = self.schedules.choice(["-refresh=true", "-refresh-only"])
            self.counts["runs of Terraform after a kill"] += not workspace.run(
                self.terraform, "apply", "-auto-approve", mode, check=False).returncode
        else:
            state = workspace.state()
            (workspace.path / "terraform.tfstate").write_text(json.dumps(state | {"serial": state["serial"] + 50}))
            self.counts["foreign writes after a kill"] += 1

    def converge(self, step):
        workspace = self.workspace
        workspace.prepare(step)
        before = workspace.snapshot()
        result = workspace.run(self.pravoc, "apply", "-auto-approve", *step.options, check=False)
        warnings = result.stderr
        if advice := re.findall(r"`pravoc state dismiss ([^`]+)`", " ".join(warnings.split())):
            workspace.run(self.pravoc, "state", "dismiss", *shlex.split(" ".join(advice)))
            result = workspace.run(self.pravoc, "apply", "-auto-approve", *step.options, check=False)
            warnings += result.stderr
            self.counts["applies that stopped before a second create"] += 1
        hold(result.returncode == 0, "commands succeed", result.stderr[:1500])
        after = workspace.snapshot()
        self.nothing_is_lost_silently(step, before, after, warnings)
        if not step.options:
            self.nothing_live_is_destroyed(step, before, after)
        self.counts.update({"applies": 1, "applies with imports after a kill": "[create-recovered]" in warnings})

    def nothing_is_lost_silently(self, step, before, after, warnings):
        warned = set(re.findall(r"`([^`\n]+)`[^\n]*\[possibly-created\]", warnings))
        named = {self.postponed_labels.get(address) for address in warned}
        configured = {resource.uid for resource in step.configuration.resources}
        for name in set(after.objects) - set(after.records):
            label = after.objects[name]["label"]
            # The `removed` block of a module also forgets the resources that the same step takes out of it.
            if not step.forgets or uid_of(label) in configured:
                hold(name not in before.records and label in named, "nothing is lost or duplicated without a warning",
                     f"{label} ({name})\n{warnings[:1500]}")
                self.counts["objects reported as possibly created"] += 1
            (self.workspace.path / "objects" / name).unlink()
        if warned:
            self.workspace.run(self.pravoc, "state", "dismiss", *warned, check=False)

    def nothing_live_is_destroyed(self, step, before, after):
        gone = {before.objects[name]["label"]: name for name in set(before.objects) - set(after.objects)}
        kept = {before.objects[name]["label"] for name in set(before.objects) & set(after.records)}
        for resource in step.configuration.resources:
            replaceable = resource.provisioner or any(one.argument == "parents" for one in resource.references)
            for label in set(resource.labels().values()) & set(gone) - kept:
                old = before.objects[gone[label]]
                hold(replaceable or old["parents"] is not None or old["generation"] != resource.generation,
                     "nothing is destroyed without a reason", f"{label} ({gone[label]})")
