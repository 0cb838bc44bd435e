"""Records Terraform's provider calls, and answers pravoc's calls from that recording.

Both programs thus get the same replies, and only Terraform reaches the infrastructure.
"""
import collections
import hashlib
import json
import pathlib
import re
from collections.abc import Iterator, Mapping

import protocol
from calls import Call
from plugins import Provider
from values import Difference, differences

# pravoc must make exactly Terraform's calls of these methods. It may omit or repeat the others, which have no effect
# on objects, but must not send a request that Terraform did not send.
COUNTED = {"ReadResource", "PlanResourceChange", "ApplyResourceChange", "ImportResourceState", "MoveResourceState",
           "ReadDataSource", "PlanAction", "InvokeAction"}
NAMES_RESOURCE = re.compile(
    r'\] (?:readResourceInstanceState\w*: reading state for (?P<a>.+?)(?: deposed object \w+)?'
    r'|readDataSource: Re-validating config for (?P<b>.+)|Re-validating config for (?P<quoted>".+")'
    r'|(?P<c>.+): applying the planned \w+ change|(?P<done>writeChange: recorded .*))$')


class GrowingFile:
    def __init__(self, path: pathlib.Path) -> None:
        self.path, self.position = path, 0
        path.write_bytes(b"")

    def new_lines(self) -> list[str]:
        with self.path.open("rb") as file:
            file.seek(self.position)
            complete, newline, _ = file.read().rpartition(b"\n")
        self.position += len(complete) + len(newline)
        return complete.decode(errors="replace").split("\n") if newline else []


class Recorder:
    """Requests do not name their resource. Terraform's trace log does, just before each call, if it runs serially."""

    def __init__(self, providers: Mapping[str, Provider], trace: pathlib.Path) -> None:
        self.providers = providers
        self.trace = GrowingFile(trace)
        self.address = ""
        self.configurations: dict[str, str] = {}  # by connection
        self.calls: list[Call] = []

    def answer(self, connection: str, call: Call, payload: bytes) -> list[bytes]:
        for found in filter(None, map(NAMES_RESOURCE.search, self.trace.new_lines())):
            self.address = json.loads(found["quoted"]) if found["quoted"] else found["a"] or found["b"] or found["c"]
        if call.subject and self.address and re.search(rf"(^|\.){re.escape(call.subject)}\.", self.address):
            call.address = self.address
        if call.method == "ConfigureProvider":
            self.configurations[connection] = configuration_of(call)
        configuration = self.configurations.get(connection, "")
        if call.method in COUNTED:
            call.fields["provider configuration"] = configuration
        call.replies = self.providers[call.provider].call(configuration, call.method, payload)
        self.calls.append(call)
        return call.replies


def configuration_of(call: Call) -> str:
    return hashlib.sha256(repr(call.fields["config"]).encode()).hexdigest()[:12]


def nearest(call: Call, recorded: list[Call]) -> tuple[Call, list[Difference]]:
    return min(((other, list(differences(other.fields, call.fields))) for other in recorded), key=lambda p: len(p[1]))


class Replayer:
    def __init__(self, recorded: list[Call], events: pathlib.Path, destroying: bool) -> None:
        self.destroying = destroying
        self.events = GrowingFile(events)
        self.started: list[str] = []  # addresses, in the order in which pravoc began to apply them
        self.configurations: dict[str, str] = {}
        self.by_kind = collections.defaultdict(list)
        self.by_request = collections.defaultdict(list)
        for call in recorded:
            self.by_kind[call.kind].append(call)
            self.by_request[call.kind, repr(call.fields)].append(call)
        self.unpaired = {call: None for call in recorded if call.method in COUNTED}
        self.strays: list[Call] = []
        self.equal = 0

    def answer(self, connection: str, call: Call, payload: bytes) -> list[bytes]:
        if call.method in COUNTED:
            call.fields["provider configuration"] = self.configurations.get(connection, "")
        if equal := self.available(self.by_request[call.kind, repr(call.fields)]):
            paired = self.of_current_instance(equal)
            self.unpaired.pop(paired, None)
            self.equal += 1
        else:
            self.strays.append(call)
            if not self.by_kind[call.kind]:
                return refusal(call.method)
            # The reply to the most similar request lets the run go on and show further differences.
            paired, _ = nearest(call, self.by_kind[call.kind])
        if call.method == "ConfigureProvider":
            self.configurations[connection] = configuration_of(paired)
        return paired.replies

    def available(self, calls: list[Call]) -> list[Call]:
        return [call for call in calls if call in self.unpaired or call.method not in COUNTED]

    def of_current_instance(self, calls: list[Call]) -> Call:
        """Instances with equal arguments send equal requests, but each must get its own object."""
        if len(calls) == 1 or calls[0].method != "ApplyResourceChange":
            return calls[0]
        events = (json.loads(line) for line in self.events.new_lines() if '"apply_start"' in line)
        self.started += [event["hook"]["resource"]["addr"] for event in events]
        by_address = {call.address: call for call in calls}
        return next((by_address[address] for address in reversed(self.started) if address in by_address), calls[0])

    def findings(self, show_values: bool) -> Iterator[str]:
        for call in self.strays:
            others = self.available(self.by_kind[call.kind])
            if not others:
                yield f"{call.label}: only pravoc makes this call"
                continue
            paired, found = nearest(call, others)
            self.unpaired.pop(paired, None)
            yield from (f"{paired.label} {difference.text(show_values)}" for difference in found)
        for call in self.unpaired:
            # Terraform makes a whole normal plan before a destroy plan, and discards it.
            discarded = call.method in ("ReadDataSource", "PlanResourceChange") and call.fields["config"] is not None
            if not (self.destroying and discarded):
                yield f"{call.label}: only Terraform makes this call"


def refusal(method: str) -> list[bytes]:
    if method == "InvokeAction":
        return []
    response = protocol.message(f"{method}.Response")()
    if method == "CallFunction":
        response.error.text = "Terraform did not make this call"
    elif method in COUNTED or not method.startswith("Validate"):
        response.diagnostics.add(severity=1, summary="Terraform did not make this call")
    return [response.SerializeToString()]
