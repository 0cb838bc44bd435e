"""The directory of one history: runs programs in it, and reads the state and the `ledger` provider's objects."""
import collections
import json
import os
import signal
import subprocess
import time

import render
from harness import Project
from model import index

Record = collections.namedtuple("Record", "address deposed tainted")
Snapshot = collections.namedtuple("Snapshot", "objects records")  # what exists and what the state holds, by id


class Violation(Exception):
    def __init__(self, invariant, detail):
        super().__init__(f"{invariant}: {detail}")
        self.invariant = invariant


def errors_first(text):
    """A part of the diagnostics that is short enough for a report, in which no warning pushes out an error."""
    return "\n\n".join(sorted(text.split("\n\n"), key=lambda one: not one.lower().startswith("error")))[:1500]


class Workspace(Project):
    time_limit = 120  # seconds for a command

    def __init__(self, path, renderer_type=render.Renderer):
        super().__init__(path)
        self.renderer_type = renderer_type
        self.parallelism = 10
        self.last_plan = None  # the finished process
        (path / "objects").mkdir()
        (path / "plugins").mkdir()
        (path / "plugins/terraform-provider-ledger").symlink_to(os.path.abspath(os.environ["PRAVOC_PROVIDER"]))
        (path / "cli.tfrc").write_text(
            f'provider_installation {{\n  dev_overrides {{\n    "acme/ledger" = "{path}/plugins"\n  }}\n}}\n')
        self.environment.update(TF_CLI_CONFIG_FILE=str(path / "cli.tfrc"), TF_INPUT="0",
                                TF_DISABLE_PLUGIN_TLS="1", PRAVO_CACHE_DIR=str(path / "cache"), GOGC="800")

    def files(self, step):
        return render.files(step.configuration, self.renderer_type)

    def prepare(self, step):
        for name, text in self.files(step).items():
            (self.path / name).parent.mkdir(parents=True, exist_ok=True)
            (self.path / name).write_text(text)
        for found in step.imports:
            (self.path / "objects" / found["id"]).write_text(json.dumps(found))
        (self.path / "ledger.log").write_text("")
        self.environment.pop("LEDGER_FAIL", None)
        if step.failure:
            self.environment["LEDGER_FAIL"] = step.failure

    def use_schedule(self, seed):
        """Selects the order in which the provider replies, and how many calls run at once."""
        self.environment["REPLY_SCHEDULE"] = str(seed)
        self.parallelism = [10, 10, 10, 1, 2, 3, 50][seed % 7]

    def changing_files(self):
        return [*self.path.glob("terraform.tfstate*"), *(self.path / "objects").iterdir(), self.path / "ledger.log"]

    def save(self):
        return {file: file.read_bytes() for file in self.changing_files()}

    def restore(self, saved):
        for file in self.changing_files():
            if file not in saved:
                file.unlink()
        for file, contents in saved.items():
            file.write_bytes(contents)

    def run(self, program, command, *arguments, check=True):
        options = [f"-parallelism={self.parallelism}"] if command in ("plan", "apply") else []
        try:
            result = super().run(command, "-no-color", *options, *arguments, program=program, code=None,
                                 timeout=self.time_limit)
        except subprocess.TimeoutExpired as error:
            raise Violation("every run ends", " ".join(error.cmd)) from None
        if check and result.returncode:
            raise Violation("commands succeed", f"{os.path.basename(program)} {command}\n{errors_first(result.stderr)}")
        return result

    def apply_and_kill(self, program, options, lines):
        """Kills it when the ledger's log has so many lines. False if the apply ended first."""
        with subprocess.Popen([program, "apply", "-auto-approve", *options], cwd=self.path, env=self.environment,
                              stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                              stderr=subprocess.DEVNULL) as process:
            deadline = time.monotonic() + 300
            while process.poll() is None and len(self.events()) < lines and time.monotonic() < deadline:
                time.sleep(0.001)
            process.kill()
        if process.returncode not in (0, 1, -signal.SIGKILL):
            raise Violation("commands succeed", f"apply exits with {process.returncode}")
        self.drop_half_written()
        return process.returncode == -signal.SIGKILL

    def drop_half_written(self):
        for file in (self.path / "objects").iterdir():
            if not file.stat().st_size:  # the ledger was writing it, and reports it as gone
                file.unlink()

    def plan(self, program, file, options):
        """The changes, by address and deposed key."""
        self.last_plan = self.run(program, "plan", f"-out={file}", *options)
        changes = json.loads(self.run(program, "show", "-json", file).stdout).get("resource_changes", [])
        by_object = {(change["address"], change.get("deposed")): change for change in changes}
        if len(by_object) != len(changes):
            raise Violation("one change per object", f"{len(changes)} changes for {len(by_object)} objects")
        return by_object

    def state(self):
        file = self.path / "terraform.tfstate"
        return json.loads(file.read_text() or "{}") if file.exists() else {}

    def records(self):
        """(id, Record) pairs."""
        for resource in self.state().get("resources", []):
            name = f"{resource.get('module', '')}.{resource['type']}.{resource['name']}".lstrip(".")
            for instance in resource["instances"]:
                yield instance["attributes"]["id"], Record(name + index(instance.get("index_key")),
                                                           instance.get("deposed"), instance.get("status") == "tainted")

    def snapshot(self):
        records = {}
        for name, record in self.records():
            if records.setdefault(name, record) is not record:
                raise Violation("the state holds what exists", f"{record.address} is recorded twice")
        return Snapshot({f.name: json.loads(f.read_text()) for f in (self.path / "objects").iterdir()}, records)

    def events(self):
        """The position in the log, by ("begin" or "end", action, id)."""
        return {tuple(line.split()): n for n, line in enumerate((self.path / "ledger.log").read_text().splitlines())}
