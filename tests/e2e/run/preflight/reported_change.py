"""The form of the changes that run_reported_soak.py measures."""
import dataclasses
import json
import typing

from harness import block

NO_REPORT = None
CREATE_FIRST = "lifecycle { create_before_destroy = true }"


@dataclasses.dataclass
class Change:
    """A module that goes from `before` to `after`. In both, @ stands for the name of the change."""
    name: str
    report: str | None  # a public account of the failure or the risk; some met it with another client than Terraform
    before: str = ""
    after: str = ""
    kept: str = ""  # in the module before and after
    outside: typing.Callable | None = None  # what someone else does in between, given the server and the name
    failure: str = ""  # a part of the apply's error; a valid change has none


def resource(address, /, *lines, **literals):
    """A block for TYPE or TYPE.NAME. The name is `this` unless it is given."""
    kind, _, name = address.partition(".")
    arguments = [f"{key} = {json.dumps(value)}" for key, value in literals.items()]
    return block(f'resource "{kind}" "{name or "this"}"', *arguments, *lines)
