"""Histories whose applies are killed or cancelled. Before the next one, somebody else writes the state, refactors, or
takes the name of an object. `--pravoc` may be a release, for which the provider runs as a plugin."""
import dataclasses
import json
import os
import re
import shlex
import signal
import subprocess
import time

import histories
import render
from invariants import hold
from model import uid_of
from workspace import Workspace, errors_first

# The objects of about half of the resources have a name. The ledger does not refuse a second object of a name.
NAMES = """must_not_exist "object" {
  targets   = ["ledger_object.label"]
  when      = can(regex("[02468]:", value))
  severity  = "warning"
  data      = "ledger_objects"
  arguments = { label = value, generation = new.generation, parents = new.parents }
  exists    = length(found.ids) > 0
  import_id = found.ids[0]
}
"""
STRANGER = "stranger"  # the id of somebody else's object


def addresses_in(warnings, diagnostic):
    return set(re.findall(rf"`([^`\n]+)`[^\n]*\[{diagnostic}\]", warnings))


class Renderer(render.Renderer):
    def joined(self, lists):
        # In a name, pravoc takes "" for null. The ledger replaces the object for that change, so a replacement with
        # `create_before_destroy` would make two objects of one name, which an API with unique names refuses.
        return f'coalesce({super().joined(lists)}, " ")'


class History(histories.History):
    def __init__(self, path, pravoc, terraform, schedule_seed):
        # The provider must die with the run, or it would still change objects afterwards.
        super().__init__(path, os.path.abspath(os.environ["PRAVOC_WITH_TEST_PROVIDER"]) if terraform else pravoc,
                         terraform, schedule_seed)
        if not terraform:
            (path / "pravoc.hcl").write_text(NAMES)
        self.stranger = None  # the text of that object
        self.postponed_labels = {}  # by address, of the step that was killed last
        self.postponed = None  # a step that was to be killed; it is, once the next one is known

    def make_workspace(self, path):
        return Workspace(path, Renderer)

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
        moment = self.schedules.randint(1, self.schedules.choice([4, 20]))
        how = self.schedules.choice([None, signal.SIGKILL, signal.SIGTERM])
        killed = self.interrupt_create(how, moment) if how else workspace.apply_and_kill(self.pravoc, [], moment)
        self.counts["cancellations" if how == signal.SIGTERM else "kills"] += killed
        if killed and self.schedules.random() < 0.4:
            self.stranger_takes_a_name()
        if killed and workspace.state() and self.schedules.random() < 0.6:
            self.another_writer()
        return killed

    def interrupt_create(self, how, step_number):
        """Signals the apply in one of the steps of its creates. False if it has fewer."""
        workspace = self.workspace
        environment = workspace.environment | {"LEDGER_STALL": str(step_number)}
        del environment["REPLY_SCHEDULE"]  # it makes some calls on the thread that would cancel them
        with subprocess.Popen([self.pravoc, "apply", "-auto-approve"], cwd=workspace.path, stdin=subprocess.DEVNULL,
                              env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
            while process.poll() is None and ("stall", "create", "-") not in workspace.events():
                time.sleep(0.002)
            process.send_signal(how)
            try:
                process.wait(workspace.time_limit)
            finally:
                process.kill()
        hold(process.returncode in (0, 1, -signal.SIGKILL), "commands succeed", f"exit code {process.returncode}")
        workspace.drop_half_written()
        return ("stall", "create", "-") in workspace.events()

    def unfinished(self):
        """The ids of the objects whose create has not taken its last step."""
        path = self.workspace.path
        return sorted(file.name for file in path.glob("objects/*") if (path / f"unfinished-{file.name}").exists())

    def stranger_takes_a_name(self):
        """As if the request had never arrived, and somebody had made the object with another setting."""
        objects = self.workspace.path / "objects"
        for name in self.unfinished()[:1]:
            self.stranger = json.dumps(json.loads((objects / name).read_text()) | {"id": STRANGER, "setting": -1})
            (objects / name).unlink()
            (objects / STRANGER).write_text(self.stranger)
            self.counts["strangers"] += 1

    def recover(self):
        """Decides from what `recover` prints. Only the stranger's setting is -1, and a hidden value may be that."""
        options = {}
        for create in json.loads(self.workspace.run(self.pravoc, "recover", "-json").stdout)["creates"]:
            ours = [one["id"] for one in create["candidates"] if "obstacle" not in one and not any(
                difference["forces_replacement"] or difference["found"] in ("-1", "(sensitive value)")
                for difference in one["differences"])]
            if create["status"] == "open" and ours:
                action = self.schedules.choice(["adopt", "replace"])
                options[ours[0]] = f"-{action}={create['address']}={ours[0]}"
        result = self.workspace.run(self.pravoc, "recover", *options.values(), check=False)
        if "`create_before_destroy`" in result.stderr:
            options = {name: option.replace("-replace=", "-adopt=", 1) for name, option in options.items()}
            result = self.workspace.run(self.pravoc, "recover", *options.values())
        hold(result.returncode == 0, "commands succeed", errors_first(result.stderr))
        for name, option in options.items():
            self.counts[f"decisions {option.split('=')[0]}"] += 1
            if option.startswith("-adopt"):
                (self.workspace.path / f"unfinished-{name}").unlink(missing_ok=True)
        records = self.workspace.snapshot().records
        hold(set(options) <= set(records), "recover records its decisions", options)
        return {self.workspace.snapshot().objects[name]["label"] for name in options}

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
        decided = set()
        if "[create-unconfirmed]" in warnings and "`pravoc recover`" in warnings and self.schedules.random() < 0.7:
            decided = self.recover()
            result = workspace.run(self.pravoc, "apply", "-auto-approve", check=False)
            warnings = result.stderr
        if advice := re.findall(r"`pravoc state dismiss ([^`]+)`", " ".join(warnings.split())):
            workspace.run(self.pravoc, "state", "dismiss", *shlex.split(" ".join(advice)))
            result = workspace.run(self.pravoc, "apply", "-auto-approve", *step.options, check=False)
            warnings += result.stderr
            self.counts["applies that stopped before a second create"] += 1
        errors = set(re.findall(r"^error: .*\[(.*)\]$", result.stderr, re.M))
        hold(result.returncode == 0 or errors == {"destroy-unconfirmed"}, "commands succeed",
             errors_first(result.stderr))
        self.the_stranger_is_untouched(before)
        after = workspace.snapshot()
        hold(not (step.options and after.objects and not errors), "a destroy that leaves an object fails", warnings)
        self.unfinished_objects_are_reported(after, warnings)
        self.nothing_is_lost_silently(step, before, after, warnings)
        if not step.options:
            self.nothing_live_is_destroyed(step, before, after, decided)
        self.counts.update({"applies": 1, "applies with imports after a kill": "[create-recovered]" in warnings})

    def the_stranger_is_untouched(self, before):
        if self.stranger:
            file = self.workspace.path / "objects" / STRANGER
            hold(file.exists() and file.read_text() == self.stranger and STRANGER not in dict(self.workspace.records()),
                 "a stranger's object is left alone", self.stranger)
            file.unlink()
            del before.objects[STRANGER]
            self.stranger = None

    def unfinished_objects_are_reported(self, after, warnings):
        workspace, names = self.workspace, set(self.unfinished()) & set(after.records)
        if not names and "[possibly-unfinished]" not in warnings:
            return
        reported = addresses_in(workspace.run(self.pravoc, "plan").stderr, "possibly-unfinished")
        for name in names:
            hold(after.records[name].address in reported, "plans report an unfinished object", after.records[name])
            (workspace.path / f"unfinished-{name}").unlink()
            self.counts["objects reported as unfinished"] += 1
        workspace.run(self.pravoc, "recover", *(f"-adopt={address}" for address in reported))

    def nothing_is_lost_silently(self, step, before, after, warnings):
        warned = addresses_in(warnings, "possibly-created")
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
        for address in warned:
            self.workspace.run(self.pravoc, "state", "dismiss", address, check=False)

    def nothing_live_is_destroyed(self, step, before, after, decided):
        gone = {before.objects[name]["label"]: name for name in set(before.objects) - set(after.objects)}
        kept = {before.objects[name]["label"] for name in set(before.objects) & set(after.records)}
        for resource in step.configuration.resources:
            replaceable = resource.provisioner or any(one.argument == "parents" for one in resource.references)
            for label in set(resource.labels().values()) & set(gone) - kept - decided:
                old = before.objects[gone[label]]
                hold(replaceable or old["parents"] is not None or old["generation"] != resource.generation,
                     "nothing is destroyed without a reason", f"{label} ({gone[label]})")
