"""Runs a plan, and optionally its apply, with Terraform and with pravoc, and lists the differences."""
import dataclasses
import json
import pathlib
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from pairing import Recorder, Replayer
from plugins import Provider
from proxy import Proxy
from values import Set, differences

COMMON = ("-input=false", "-no-color", "-lock=false", "-json")


class NotCompared(Exception):
    pass


@dataclasses.dataclass
class Settings:
    pravoc: str
    terraform: str
    environment: Mapping[str, str]
    show_values: bool = False
    timeout: float = 1800


@dataclasses.dataclass
class Outcome:
    equal: int = 0
    findings: list[str] = dataclasses.field(default_factory=list)


def unordered(document: Any) -> Any:
    """JSON does not tell sets from lists. The order of lists is compared in the requests."""
    if isinstance(document, list):
        return Set(map(unordered, document))
    return {key: unordered(document[key]) for key in sorted(document)} if isinstance(document, dict) else document


def planned_changes(plan: Any) -> dict[str, Any]:
    changes = {f"{change['address']} {change.get('deposed', '')}".strip(): change["change"]
               for change in plan.get("resource_changes", [])}
    changes |= {f"output.{name}": change for name, change in plan.get("output_changes", {}).items()
                if change.get("after") is not None}
    return {address: {"actions": "+".join(change["actions"]), "after": unordered(change.get("after"))}
            for address, change in changes.items()}


def path_text(steps: Any) -> str:
    return "".join(f"{step['value'] if step['type'] == 'get_attr' else step['value']['value']}." for step in steps)


def recorded_objects(file: pathlib.Path) -> dict[str, Any]:
    objects = {}
    for resource in json.loads(file.exists() and file.read_text() or "{}").get("resources", []):
        # These do not pass the proxy, so their ids are random.
        if "terraform.io/builtin/" in resource["provider"]:
            continue
        prefix = [resource.get("module"), "data" * (resource["mode"] == "data"), resource["type"], resource["name"]]
        for instance in resource["instances"]:
            key = f"[{json.dumps(instance['index_key'])}]" if "index_key" in instance else ""
            objects[".".join(filter(None, prefix)) + key + " (deposed)" * ("deposed" in instance)] = {
                name: unordered(instance.get(name)) for name in ("attributes", "private", "identity", "status")} | {
                "sensitive": list(map(path_text, instance.get("sensitive_attributes") or []))}
    return objects


class Comparison:
    def __init__(self, directory: pathlib.Path, providers: Mapping[str, Provider], settings: Settings) -> None:
        self.directory, self.providers, self.settings = directory, providers, settings

    def run(self, options: Sequence[str] = (), apply: bool = False) -> Outcome:
        """With `apply`, Terraform changes the infrastructure and terraform.tfstate. pravoc uses a copy of the state."""
        self.outcome = Outcome()
        self.destroying = "-destroy" in options
        self.proxy = Proxy(self.providers)
        try:
            with tempfile.TemporaryDirectory() as scratch:
                self.scratch = pathlib.Path(scratch)
                self.run_phases(options, apply)
        finally:
            self.proxy.close()
        return self.outcome

    def run_phases(self, options: Sequence[str], apply: bool) -> None:
        state, copy = self.directory / "terraform.tfstate", self.scratch / "pravoc.tfstate"
        their_plan, our_plan = str(self.scratch / "terraform.plan"), str(self.scratch / "pravoc.plan")
        on_copy = [f"-state={copy}"] if apply else []
        if apply and state.exists():
            shutil.copyfile(state, copy)
        # Terraform has no safeguards, and its plan is applied whatever it loses.
        losses = [f"-allow-destroy={address}" for address in recorded_objects(copy)
                  if not re.search(r"(^|\.)data\.| \(deposed\)$", address)]
        # Pre-flight checks make calls of their own.
        if not self.phase("plan", [f"-out={their_plan}", *options],
                          [f"-out={our_plan}", "-preflight=off", *on_copy, *losses, *options]):
            return
        self.outcome.findings += self.compare_by_address(
            "planned", planned_changes(self.show(self.settings.terraform, their_plan)),
            planned_changes(self.show(self.settings.pravoc, our_plan)))
        # A serial apply tells which of several equal requests is whose.
        if apply and self.phase("apply", [their_plan], ["-parallelism=1", *on_copy, our_plan]):
            theirs, ours = recorded_objects(state), recorded_objects(copy)
            # pravoc marks more than Terraform in some cases, but must never mark less.
            for address in theirs.keys() & ours.keys():
                marked = tuple(ours[address].pop("sensitive"))
                self.outcome.findings += [f"state: {address} {path[:-1]}: only Terraform records it as sensitive"
                                          for path in theirs[address].pop("sensitive") if not path.startswith(marked)]
            self.outcome.findings += self.compare_by_address("state", theirs, ours)

    def phase(self, verb: str, theirs: list[str], ours: list[str]) -> bool:
        trace, events = self.scratch / "trace", self.scratch / "events"
        recorder = self.proxy.listener = Recorder(self.providers, trace)
        failure = self.execute([self.settings.terraform, verb, *COMMON, "-parallelism=1", *theirs], events,
                               {"TF_LOG_CORE": "trace", "TF_LOG_PATH": str(trace)})
        if failure:
            raise NotCompared(f"Terraform's {verb} fails: {failure}")
        replayer = self.proxy.listener = Replayer(recorder.calls, events, self.destroying)
        failure = self.execute([self.settings.pravoc, verb, *COMMON, *ours], events, {})
        findings = list(replayer.findings(self.settings.show_values))
        if verb == "apply":
            # The journal records the account of a create, so that recovery adopts no object of another account.
            account_read = "aws_caller_identity ReadDataSource: only pravoc makes this call"
            findings = [line for line in findings if line != account_read]
        if failure:
            findings = [line for line in findings if not line.endswith("only Terraform makes this call")]
            findings.append(f"pravoc fails: {failure}")
        self.outcome.equal += replayer.equal
        self.outcome.findings += [f"{verb}: {line}" for line in dict.fromkeys(findings)]
        return not failure

    def execute(self, command: list[str], events: pathlib.Path, variables: dict[str, str]) -> str:
        """What went wrong, or nothing."""
        with events.open("wb") as output:
            try:
                result = subprocess.run(command, cwd=self.directory, stdin=subprocess.DEVNULL, stdout=output,
                                        stderr=subprocess.PIPE, text=True, timeout=self.settings.timeout,
                                        env={**self.settings.environment, **self.proxy.variables, **variables})
            except subprocess.TimeoutExpired:
                return f"it did not end within {self.settings.timeout:g} seconds"
        if result.returncode == 0 or (result.returncode == 2 and "-detailed-exitcode" in command):
            return ""
        return "; ".join(list(errors_in(events.read_text()))[:5]) or result.stderr.strip()[:2000] or "no message"

    def show(self, program: str, plan: str) -> Any:
        result = subprocess.run([program, "show", "-json", plan], cwd=self.directory, capture_output=True, text=True,
                                env={**self.settings.environment, **self.proxy.variables})
        if result.returncode != 0 or not result.stdout.startswith("{"):
            raise NotCompared(f"{program} show fails: {result.stderr.strip() or 'it prints no JSON'}")
        return json.loads(result.stdout)

    def compare_by_address(self, what: str, theirs: dict[str, Any], ours: dict[str, Any]) -> Iterator[str]:
        """Equal requests prove nothing if they were sent for different resources, which shows in the results."""
        for address in sorted(theirs.keys() | ours.keys()):
            for difference in differences(theirs.get(address), ours.get(address)):
                show_values = self.settings.show_values or difference.path == "actions"
                yield f"{what}: {address} {difference.text(show_values)}"


def errors_in(events: str) -> Iterator[str]:
    for line in events.split("\n"):
        error = json.loads(line).get("diagnostic", {}) if line.startswith("{") else {}
        if error.get("severity") == "error":
            where = error.get("range")
            text = re.sub(r"\s+", " ", f"{error['summary']}: {error.get('detail', '')}")[:500]
            yield f"{where['filename']}:{where['start']['line']}: {text}" if where else text
