"""Asks a provider whether it accepts one value for one argument. The provider is never configured."""
import collections
import pathlib
import sys
from collections.abc import Iterator
from typing import Any, NamedTuple

import grpc
import msgpack

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "compare"))
import plugins  # noqa: E402
import protocol  # noqa: E402

KINDS = {"d": ("data_source_schemas", "ValidateDataResourceConfig"),
         "e": ("ephemeral_resource_schemas", "ValidateEphemeralResourceConfig"),
         "r": ("resource_schemas", "ValidateResourceConfig")}
UNKNOWN = msgpack.ExtType(0, b"\0")
# Some types unroll a recursive schema into thousands of arguments, and take 100 times as long for a request.
# Of a type with more than LARGE_TYPE arguments, only the outer levels are asked, up to OUTER_ARGUMENTS.
LARGE_TYPE = 600
OUTER_ARGUMENTS = 60
# In these types, blocks with one name and equal members are copies, so the outermost answers for all.
RECURSIVE_TYPES = {"aws_wafv2_rule_group", "aws_wafv2_web_acl", "aws_wafv2_web_acl_rule"}
SLOW_TYPES = {"aws_lexv2models_slot"}  # seconds for each request
# These concern the presence of arguments, and not their values.
RELATIONS = ("Invalid Attribute Combination\n", "Invalid Block\n", "Missing Attribute Configuration\n",
             "Missing Configuration for Required Attribute\n")

Scalar = str | int | float


class Argument(NamedTuple):
    kind: str
    type_name: str
    path: tuple[str, ...]
    is_number: bool
    is_collection: bool  # a list or a set, whose one element gets the value
    original: tuple[str, ...]  # the path of the argument that it is a copy of, or its own


class Crashed(Exception):
    pass


def is_settable(name: str, member: Any, is_top: bool) -> bool:
    return bool(member.required or member.optional) and not (is_top and name in ("id", "timeouts"))


def nested_members(member: Any) -> tuple[str, dict[str, Any]]:
    """The nesting mode and the members of a block, of a nested attribute, or of an attribute that may be a block."""
    if member.nesting:
        return member.nesting, member.inside
    if member.type[0] in ("list", "set") and member.type[1][0] == "object":
        return member.type[0], {name: protocol.Member(part) for name, part in sorted(member.type[1][1].items())}
    return "", {}


def configuration(members: dict[str, Any], path: tuple[str, ...], value: Any, is_top: bool = True) -> dict[str, Any]:
    """Unknown arguments satisfy the rules between arguments. But a nested block that has one is not validated."""
    body = {name: UNKNOWN if is_top and is_settable(name, member, True)
            else [] if member.is_block and member.nesting in ("list", "set") else None
            for name, member in members.items()}
    if len(path) > 1:
        nesting, inside = nested_members(members[path[0]])
        value = configuration(inside, path[1:], value, False)
        value = [value] if nesting in ("list", "set") else value
    return body | {path[0]: value}


class Validation:
    def __init__(self, program: pathlib.Path) -> None:
        self.program = program
        self.start()
        self.background: dict[tuple[str, str, tuple[str, ...]], set[str]] = {}

    def start(self) -> None:
        self.plugin = plugins.Plugin(self.program, self.program.parent, {"GOGC": "400"})

    def close(self) -> None:
        self.plugin.close()

    def types(self) -> Iterator[tuple[str, str]]:
        for kind, (table, _) in KINDS.items():
            yield from ((kind, name) for name in sorted({*getattr(self.plugin.schemas.response, table)} - SLOW_TYPES))

    def arguments(self, kind: str, type_name: str) -> list[Argument]:
        """Of strings and numbers, and of lists and sets of them, the outer ones first."""
        found: list[Argument] = []
        bodies: collections.deque[tuple[tuple[str, ...], dict[str, Any]]] = collections.deque()
        bodies.append(((), self.plugin.schemas.block(KINDS[kind][0], type_name)))
        first_paths: dict[tuple[str, ...], tuple[str, ...]] = {}
        while bodies:
            path, members = bodies.popleft()
            original = path
            if type_name in RECURSIVE_TYPES:
                original = first_paths.setdefault((*path[-1:], *members), path)
            elif len(found) > LARGE_TYPE:
                depth = max(len(found[OUTER_ARGUMENTS].path), 2)
                return [argument for argument in found if len(argument.path) < depth]
            for name, member in members.items():
                if not is_settable(name, member, not path) or member.type == "dynamic":
                    continue
                nesting, inside = nested_members(member)
                is_collection = member.type[0] in ("list", "set")
                element = member.type[1] if is_collection else member.type
                if nesting and nesting != "map":
                    bodies.append(((*path, name), inside))
                elif element in ("string", "number"):
                    found.append(Argument(kind, type_name, (*path, name), element == "number", is_collection,
                                          (*original, name)))
        return found

    def request(self, argument: Argument, value: Any) -> set[str]:
        table, method = KINDS[argument.kind]
        request = protocol.message(f"{method}.Request")(type_name=argument.type_name)
        if argument.kind == "r":
            request.client_capabilities.write_only_attributes_allowed = True
        members = self.plugin.schemas.block(table, argument.type_name)
        request.config.msgpack = msgpack.packb(configuration(members, argument.path, value))
        process = self.plugin.first
        try:
            answer = process.channel.unary_unary(protocol.methods(process.version)[method])(request.SerializeToString())
        except grpc.RpcError as error:
            self.close()
            self.start()
            raise Crashed(argument.type_name) from error
        diagnostics = protocol.message(f"{method}.Response").FromString(answer).diagnostics
        return {f"{one.summary}\n{one.detail}".strip() for one in diagnostics if one.severity == one.ERROR}

    def errors(self, argument: Argument, value: Scalar) -> list[str]:
        """Those that the value causes, each a summary and perhaps further lines. Warnings are no rejections."""
        errors = self.request(argument, [value] if argument.is_collection else value)
        block = (argument.kind, argument.type_name, argument.path[:-1])
        if errors and block not in self.background:
            self.background[block] = self.request(argument, UNKNOWN if len(argument.path) == 1 else None)
        return sorted(one for one in errors - self.background.get(block, set()) if not one.startswith(RELATIONS))
