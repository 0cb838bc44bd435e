"""The table of backend changes, and what `init` of any program does in one row of it."""
import collections
import itertools
import json
import re
import shutil

from dialogue import converse
from harness import Project, peers
from working_directory import block


def state(lineage, serial, *names):
    resources = [{"mode": "managed", "type": "terraform_data", "name": name,
                  "provider": 'provider["terraform.io/builtin/terraform"]',
                  "instances": [{"schema_version": 0, "attributes": {"id": name}}]} for name in names]
    return json.dumps({"version": 4, "terraform_version": "1.5.7", "serial": serial, "lineage": lineage,
                       "outputs": {}, "resources": resources}).encode()


OURS, FOREIGN, SECOND = state("A", 5, "ours"), state("B", 3, "foreign"), state("C", 5, "second")
# The states of the old and of the new backend by workspace, and the selected workspace.
CONTENTS = {
    "to-nothing": ({"default": OURS}, {}, "default"),
    "to-empty": ({"default": OURS}, {"default": state("B", 9)}, "default"),
    "to-same": ({"default": OURS}, {"default": OURS}, "default"),
    "to-older": ({"default": OURS}, {"default": state("A", 2, "older")}, "default"),
    "to-newer": ({"default": OURS}, {"default": state("A", 9, "newer")}, "default"),
    "to-destroyed": ({"default": OURS}, {"default": state("A", 9)}, "default"),
    "to-foreign": ({"default": OURS}, {"default": FOREIGN}, "default"),
    "nothing-to-foreign": ({"default": b""}, {"default": FOREIGN}, "default"),
    "empty-to-foreign": ({"default": state("A", 5)}, {"default": FOREIGN}, "default"),
    "empty-to-older": ({"default": state("A", 9)}, {"default": OURS}, "default"),
    "two-to-nothing": ({"default": OURS, "w": SECOND}, {}, "w"),
    "two-to-foreign": ({"default": OURS, "w": SECOND}, {"w": FOREIGN}, "w"),
    "unknown-workspace": ({}, {"w": FOREIGN}, "typo"),
    "leftover": ({"default": OURS}, {}, "default"),  # and a terraform.tfstate that neither backend uses
}
KINDS = ("none", "local", "http", "gcs")
# The flags, and the answer at a terminal. A script has none.
CALLS = [*itertools.product(("", "-migrate-state", "-reconfigure"), ("script", "yes", "no")),
         ("-force-copy", "script"), ("-reconfigure -force-copy", "script")]
QUESTIONS = {"select": r"does not exist", "current": r"only \w+ current workspace", "all": r"all workspaces",
             "copy": r"existing state to the new backend"}

Row = collections.namedtuple("Row", "old new contents flags answer")
# `old` and `new` name the objects of each workspace that has some, and `record` the backend that is recorded.
Outcome = collections.namedtuple("Outcome", "code asked old new record selected")


def is_distinct(row):
    source, destination, _ = CONTENTS[row.contents]
    if row.old == row.new == "none" or (row.contents == "leftover" and "none" in (row.old, row.new)):
        return False
    if (row.old == "http" and "w" in source) or (row.new == "http" and "w" in destination):
        return False
    # The other calls do not read the states of a recorded backend, so a few contents stand for all.
    if row.old == "none" or row.flags in ("-migrate-state", "-force-copy"):
        return True
    return row.contents in (("to-foreign", "two-to-nothing", "leftover") if row.flags else ("to-nothing",))


ROWS = [row for *case, call in itertools.product(KINDS, KINDS, CONTENTS, CALLS)
        if is_distinct(row := Row(*case, *call))]


def objects_of(states):
    return " ".join(f"{workspace}={resource['name']}" for workspace, data in states.items() if data
                    for resource in json.loads(data)["resources"])


def untouched(row):
    """The outcome of an `init` that fails at once."""
    source, destination, selected = CONTENTS[row.contents]
    return Outcome(1, "", objects_of(source), objects_of(destination), "old", selected)


class Files:
    """The local backend, with the methods of a server's fixture."""

    def __init__(self, directory, has_block):
        self.directory, self.has_block = directory, has_block

    def settings(self, side):
        name = f"{side if self.has_block else 'terraform'}.tfstate"
        return {"path": name, "workspace_dir": name + ".d"}

    def file(self, side, workspace):
        name = self.settings(side)["path"]
        return self.directory / (name if workspace == "default" else f"{name}.d/{workspace}/terraform.tfstate")

    def store(self, side, data, workspace):
        self.file(side, workspace).parent.mkdir(parents=True, exist_ok=True)
        self.file(side, workspace).write_bytes(data)

    def stored(self, side, workspace):
        return self.file(side, workspace).read_bytes() if self.file(side, workspace).exists() else None


class Stage:
    """A working directory of one program, which is set up anew for each row."""

    def __init__(self, path, program, http, gcs):
        self.project = Project(path, {}, program, peers.environment() | gcs.environment() | {"HOME": str(path)})
        self.stores = {"none": Files(path, False), "local": Files(path, True), "http": http, "gcs": gcs}
        self.record = path / ".terraform/terraform.tfstate"
        self.output = ""
        self.records = {}
        for kind in KINDS[1:]:
            self.reset(kind, "old")
            self.project.run("init")
            self.records[kind] = self.record.read_text()

    def reset(self, kind, side):
        shutil.rmtree(self.project.path)
        self.stores["http"].states.clear()
        self.stores["gcs"].storage.objects.clear()
        backend = "" if kind == "none" else block(kind, self.stores[kind].settings(side))
        self.project.write(f"terraform {{\n{backend}}}\n")

    def prepare(self, row):
        source, destination, selected = CONTENTS[row.contents]
        self.reset(row.new, "new")
        self.project.write(".terraform/environment", selected)
        if row.old != "none":
            self.record.write_text(self.records[row.old])
        if row.contents == "leftover":
            self.stores["none"].store("", state("D", 1, "leftover"), "default")
        for kind, side, states in ((row.old, "old", source), (row.new, "new", destination)):
            for workspace, data in states.items():
                if data or kind in ("none", "local"):
                    self.stores[kind].store(side, data, workspace)

    def objects(self, kind, side):
        workspaces = ["default"] if kind == "http" else ["default", "w"]
        return objects_of({workspace: self.stores[kind].stored(side, workspace) for workspace in workspaces})

    def recorded(self, row):
        backend = json.loads(self.record.read_text() or "{}").get("backend") if self.record.exists() else None
        return "old" if backend == json.loads(self.records.get(row.old, "{}")).get("backend") else "new"

    def play(self, row):
        self.prepare(row)
        arguments, asked = ["init", "-no-color", *row.flags.split()], []

        def answer(text):
            asked.append(next(name for name, words in QUESTIONS.items() if re.search(words, text)))
            return "2" if (asked[-1], row.answer) == ("select", "yes") else row.answer

        if row.answer == "script":
            done = self.project.run(*arguments, code=None)
            code, self.output = done.returncode, done.stdout + done.stderr
        else:
            code, self.output = converse(self.project, arguments, answer)
        return Outcome(code, " ".join(asked), self.objects(row.old, "old"), self.objects(row.new, "new"),
                       self.recorded(row), self.project.read(".terraform/environment"))
