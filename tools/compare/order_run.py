"""Runs the commands of one program, and releases the replies of its providers as a schedule says."""
import collections
import dataclasses
import json
import pathlib
import subprocess
import tempfile
import time
from collections.abc import Mapping
from typing import IO, Any

from comparison import COMMON, NotCompared, Settings, errors_in
from holding import Held, HoldingProxy
from idle import is_idle
from order_graph import address_of
from order_schedule import Schedule

PARALLELISM = "-parallelism=1000"  # held operations must not use up the slots
PATIENCE = 2.0  # seconds for which the events of an idle run may disagree with its requests


class Run:
    """What a command has announced with `-json`."""

    def __init__(self) -> None:
        self.events: list[tuple[str, str]] = []
        self.running: list[tuple[str, tuple[str, str]]] = []  # operations, with the `kind` of their request
        self.started: set[str] = set()
        self.succeeded: set[str] = set()
        self.unannounced: set[tuple[str, str]] = set()
        self.errors: list[str] = []
        self.warnings: list[str] = []
        self.crashes: list[str] = []  # the errors that are no diagnostics
        self.partial_line = b""

    def read(self, output: IO[bytes]) -> None:
        *lines, self.partial_line = (self.partial_line + output.read()).split(b"\n")
        for line in lines:
            event = json.loads(line) if line.startswith(b"{") else {}
            if event.get("type") == "diagnostic":
                self.errors += errors_in(line.decode())
                if event["diagnostic"]["severity"] == "warning":
                    self.warnings.append(event["diagnostic"]["summary"])
            if event.get("type") not in ("apply_start", "apply_complete", "apply_errored"):
                continue
            action, resource = event["hook"]["action"], event["hook"]["resource"]
            if action == "noop":
                continue
            operation = f"{action} {resource['addr']}"
            self.events.append((event["type"], operation))
            entry = operation, (action, resource["resource_type"])
            if event["type"] == "apply_start":
                self.started.add(operation)
                self.running.append(entry)
            elif entry in self.running:
                self.running.remove(entry)
            if event["type"] == "apply_complete":
                self.succeeded.add(operation)


def identify(calls: list[Held], run: Run, changes: Mapping[str, Any]) -> dict[str, Held]:
    """Requests have no address, so they are matched by their strings. A wrong match only makes a weaker schedule."""
    index = collections.defaultdict(list)
    for operation, kind in run.running:
        planned = changes.get(address_of(operation), {}).get("before" if kind[0] == "delete" else "after") or {}
        for item in planned.items():
            if isinstance(item[1], str):
                index[kind, item].append(operation)
    likeness = collections.Counter((operation, call) for call in calls for item in call.attributes.items()
                                   if isinstance(item[1], str) for operation in index[call.kind, item])
    matched: dict[str, Held] = {}
    rest = dict.fromkeys(calls)
    for (operation, call), _ in likeness.most_common():
        if operation not in matched and call in rest:
            matched[operation] = call
            del rest[call]
    for operation, kind in run.running:
        if operation not in matched and (other := next((call for call in rest if call.kind == kind), None)):
            matched[operation] = other
            del rest[other]
    return matched


@dataclasses.dataclass
class Runner:
    """Both programs share a scratch directory, so each command starts by writing `state` there."""
    program: str
    directory: pathlib.Path
    proxy: HoldingProxy
    settings: Settings
    state: str = ""
    changes: Mapping[str, Any] = dataclasses.field(default_factory=dict)  # of the last plan, by address

    def prepare(self) -> dict[str, Any]:
        for file in self.directory.glob("terraform.tfstate*"):
            file.unlink()
        if self.state:
            (self.directory / "terraform.tfstate").write_text(self.state)
        return {"cwd": self.directory, "stdin": subprocess.DEVNULL,
                "env": {**self.settings.environment, **self.proxy.variables}}

    def new_state(self) -> str:
        file = self.directory / "terraform.tfstate"
        return file.read_text() if file.exists() else ""

    def output(self, *arguments: str) -> str:
        result = subprocess.run([self.program, *arguments], capture_output=True, text=True, **self.prepare())
        if result.returncode != 0:
            raise NotCompared(f"{self.program} {arguments[0]} fails: {result.stderr.strip()[:2000]}")
        return str(result.stdout)

    def run(self, verb: str, *arguments: str, schedule: Schedule | None = None) -> Run:
        run = Run()
        self.proxy.holding = schedule is not None
        command = [self.program, verb, *COMMON, *([PARALLELISM] if schedule else []), *arguments]
        with (tempfile.NamedTemporaryFile() as events, open(events.name, "rb") as output,
              tempfile.TemporaryFile() as errors,
              subprocess.Popen(command, stdout=events, stderr=errors, **self.prepare()) as process):
            try:
                if schedule:
                    self.drive(process, output, run, schedule)
                process.wait(self.settings.timeout)
            except subprocess.TimeoutExpired:
                run.crashes.append(f"it did not end within {self.settings.timeout:g} seconds")
            finally:
                process.kill()
                self.proxy.holding = False
                self.proxy.held.clear()
            run.read(output)
            if process.wait() != 0 and not (process.returncode == 1 and run.errors):
                errors.seek(0)
                run.crashes.append(f"exit code {process.returncode}: {errors.read(2000).decode(errors='replace')}")
        run.errors += run.crashes
        return run

    def drive(self, process: "subprocess.Popen[Any]", output: IO[bytes], run: Run, schedule: Schedule) -> None:
        start = changed = time.monotonic()
        seen = 0, 0
        while process.poll() is None:
            if time.monotonic() - start > self.settings.timeout:
                raise subprocess.TimeoutExpired(self.program, self.settings.timeout)
            if not is_idle(process.pid) or not (calls := list(self.proxy.held)):
                continue
            run.read(output)
            if seen != (len(run.events), len(calls)):
                seen, changed = (len(run.events), len(calls)), time.monotonic()
            requested = collections.Counter(call.kind for call in calls)
            announced = collections.Counter(kind for _, kind in run.running)
            if requested != announced and time.monotonic() - changed < PATIENCE:
                continue
            # The verdict rests on the events, so they must cover the whole time of each request.
            run.unannounced.update(requested - announced)
            matched = identify(calls, run, self.changes)
            for call in set(calls) - set(matched.values()):
                self.proxy.release(call)
            for operation in sorted(schedule.release(set(matched), run.succeeded)):
                self.proxy.release(matched[operation], operation in schedule.failing)
