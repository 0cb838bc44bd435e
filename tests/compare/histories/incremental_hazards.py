"""Events after which an incremental plan must equal the full one, although objects differ from their records."""
import contextlib
import json
import re
import shutil
import tempfile

from invariants import hold

RELEASE = """variable "release" { default = 1 }
resource "ledger_object" "release" {
  provider = books
  label    = "release"
  setting  = var.release
}
resource "ledger_object" "flag" {
  provider = books
  label    = "flag"
  lifecycle {
    ignore_changes = [links]
    %s
  }
}
locals { open = ledger_object.flag.links != "frozen" }
"""


def condition(kind, expression="local.open"):
    return f'{kind} {{\ncondition = {expression}\nerror_message = "Frozen."\n}}\n'


# (lifecycle of the flag, other blocks)
GUARDS = [
    (condition("postcondition", 'self.links != "frozen"'), ""),
    ("", 'resource "ledger_object" "guard" {\nprovider = books\nlabel = "guard"\nlifecycle {\n' +
     condition("precondition") + "}\n}\n"),
    ("", 'resource "terraform_data" "guard" {\ncount = local.open ? 0 : 1\nlifecycle {\n' +
     condition("precondition", "var.release < 0") + "}\n}\n"),
    ("", f'output "guard" {{\nvalue = 1\n{condition("precondition")}}}\n'),
    ("", f'variable "guard" {{\ndefault = true\n{condition("validation", "var.guard && local.open")}}}\n'),
    ("", f'check "guard" {{\n{condition("assert")}}}\n'),
]


@contextlib.contextmanager
def restored(directory):
    with tempfile.TemporaryDirectory(dir=directory.parent) as copy:
        shutil.copytree(directory, copy, symlinks=True, dirs_exist_ok=True)
        yield
        shutil.rmtree(directory)
        shutil.copytree(copy, directory, symlinks=True)


class Hazards:
    def __init__(self, workspace, program):
        self.workspace, self.program, self.chooser = workspace, program, workspace.chooser

    def try_one(self, hazards, *arguments):
        hazard = self.chooser.choice(hazards)
        with restored(self.workspace.path):
            hazard(*arguments)
        self.workspace.counts[f"of `{hazard.__name__}`"] += 1

    def run(self, *arguments, check=True):
        return self.workspace.run(self.program, *arguments, check=check)

    def outcome(self, *options):
        result = self.run("plan", "-detailed-exitcode", *options, check=False)
        changes = re.findall(r"^  # (.* (?:will|must) be .*)", result.stdout, re.M)
        # How far a failed plan gets depends on the schedule.
        return result.returncode, "Frozen." in result.stderr, [] if result.returncode == 1 else changes

    def hold_same(self, invariant, *options):
        incremental, full = self.outcome("-incremental", *options), self.outcome(*options)
        hold(incremental == full, invariant, f"\n{incremental}\n{full}")
        return full

    def objects(self):
        files = {file: json.loads(file.read_text()) for file in (self.workspace.path / "objects").iterdir()}
        return dict(sorted(files.items(), key=lambda one: one[1]["label"]))

    def on_any_machine(self):
        """Another machine leaves our cache as it was, and so does a CI job that does not save it."""
        return restored(self.workspace.path / "cache") if self.chooser.random() < 0.5 else contextlib.nullcontext()

    def cascade(self):
        """Each delete that has begun takes effect, also on the objects that refer to it and on an unrelated twin."""
        deleted = {event[2] for event in self.workspace.events() if event[:2] == ("begin", "delete")}
        objects = self.objects()
        twin = self.chooser.choice([None, *objects]) if deleted else None
        for file, record in objects.items():
            if file == twin or deleted & {file.name, *f"{record.get('links')} {record.get('parents')}".split()}:
                file.unlink()

    def cascading_delete(self, options):
        self.run("plan", "-incremental", "-out=hazard.plan", *options)
        with self.on_any_machine():
            self.run("apply", "hazard.plan", check=False)
        self.cascade()
        self.hold_same("what an apply removes is planned")

    def interruption(self, options):
        with self.on_any_machine():
            self.workspace.apply_and_kill(self.program, self.chooser.choice([options, ["-destroy"]]),
                                          self.chooser.choice([1, 1, 2, 5]))
        self.cascade()
        self.hold_same("what an interrupted apply has begun is planned")

    def reported_drift(self):
        objects = self.objects()
        for file in self.chooser.sample(list(objects), min(len(objects), 2)):
            self.workspace.drift(file)
        self.run("plan", *self.chooser.choice([[], ["-refresh-only"], ["-destroy"]]))
        self.hold_same("drift that a plan has read stays visible")

    def add(self, text):
        (self.workspace.path / "hazard.tf").write_text(text)
        self.run("apply", "-auto-approve")
        self.run("plan", "-incremental")

    def guard(self):
        lifecycle, blocks = self.chooser.choice(GUARDS)
        self.add(RELEASE % lifecycle + blocks)
        for file, record in self.objects().items():
            if record["label"] == "flag":
                file.write_text(json.dumps(record | {"links": "frozen"}))
        hold(self.outcome("-incremental")[:2] == (0, False), "a plan without changes skips a guard", blocks)
        _, is_frozen, _ = self.hold_same("no change passes a false condition", "-var=release=2")
        hold(is_frozen, "the full plan reports the guard", lifecycle + blocks)
        self.hold_same("a false condition stays visible")

    def fresh_checkout(self):
        kind = self.chooser.choice(["local_file", "local_sensitive_file"])
        self.add(f'resource "{kind}" "generated" {{\nfilename = "generated.txt"\ncontent = "text"\n}}\n')
        (self.workspace.path / "generated.txt").unlink()
        self.hold_same("a fresh checkout gets its generated files")
