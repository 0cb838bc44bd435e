"""A provider with the schemas of a real one, which accepts any configuration and needs no cloud.

Real providers refuse random arguments. But for new ids, this one answers as a function of the request alone: it
computes attributes, requires replacements, drifts, and chains its private data. For protocol 5, two thirds of the types
have the habits of the legacy SDK: defaults that the configuration lacks, and empty values in place of null.
"""
import copy
import itertools
import zlib
from collections.abc import Callable, Iterable

import protocol
from calls import SCHEMA_KINDS, decode_call
from protocol import Block, Member, Message, Schemas, Type
from values import Number, Set, Typed, Unknown, Value, encode

Change = Callable[[str, Member, Value], Value]


def chance(percent: int, *key: str) -> bool:
    return zlib.crc32(repr(key).encode()) % 100 < percent


def empty_value(type: Type) -> Value:
    if isinstance(type, str):
        return {"string": "", "number": Number.of(0), "bool": False}.get(type)
    return {"list": [], "set": Set([]), "map": {}}.get(type[0])


def computed_value(type: Type) -> Value:
    if isinstance(type, str):
        return {"string": "computed", "number": Number.of(7), "bool": True, "dynamic": Typed("string", "any")}[type]
    kind, inner = type[:2]
    if kind == "object":
        return {name: computed_value(attribute) for name, attribute in inner.items()}
    if kind == "tuple":
        return [computed_value(element) for element in inner]
    return {"key": computed_value(inner)} if kind == "map" else [computed_value(inner)]


def without_unknowns(value: Value, type: Type) -> Value:
    if isinstance(value, Unknown):
        return computed_value(type)
    if isinstance(value, Typed):
        return Typed(value.type, without_unknowns(value.value, value.type))
    if isinstance(value, dict):
        return {key: without_unknowns(part, type[1][key] if type[0] == "object" else type[1])
                for key, part in value.items()}
    if isinstance(value, list):
        return [without_unknowns(part, type[1][index] if type[0] == "tuple" else type[1])
                for index, part in enumerate(value)]
    return value


def rewrite(block: Block, value: Value, change: Change) -> Value:
    """`value` with `change(name, member, part)` applied to each member at any depth, innermost first."""
    if not isinstance(value, dict):
        return value
    out = {}
    for name, member in block.items():
        out[name] = change(name, member, rewrite_nested(member, value[name], change) if member.nesting else value[name])
    return out


def rewrite_nested(member: Member, value: Value, change: Change) -> Value:
    if isinstance(value, Typed):
        return Typed(value.type, rewrite_nested(member, value.value, change))
    if member.nesting in ("single", "group"):
        return rewrite(member.inside, value, change)
    if isinstance(value, dict):
        return {key: rewrite(member.inside, element, change) for key, element in value.items()}
    return [rewrite(member.inside, element, change) for element in value] if isinstance(value, list) else value


def absent(member: Member) -> Value:
    if not member.is_block or member.nesting == "single":
        return None
    if member.nesting == "group":
        return {name: absent(inner) for name, inner in member.inside.items()}
    empty: Value = {} if member.nesting == "map" else []
    type = ["object" if member.nesting == "map" else "tuple", empty]
    return Typed(type, empty) if member.type == "dynamic" else empty


def only(schemas: Schemas, types: Iterable[tuple[str, str]]) -> Schemas:
    """The same schemas with these types alone, which Terraform loads much faster."""
    trimmed = copy.copy(schemas)
    trimmed.response = type(schemas.response)(provider=schemas.response.provider, functions=schemas.response.functions,
                                              provider_meta=schemas.response.provider_meta)
    trimmed.response.server_capabilities.plan_destroy = True
    trimmed.response.server_capabilities.get_provider_schema_optional = True
    trimmed.identities = {}
    for kind, name in types:
        trimmed.response.MergeFrom(type(schemas.response)(**{kind: {name: getattr(schemas.response, kind)[name]}}))
    return trimmed


class Simulated:
    def __init__(self, schemas: Schemas) -> None:
        self.schemas = schemas
        self.ids = itertools.count()

    def call(self, configuration: str, method: str, payload: bytes) -> list[bytes]:
        response = protocol.message(f"{method}.Response")()
        answer = getattr(self, method, None)
        if answer:
            call = decode_call("", self.schemas, method, payload)
            block = self.schemas.block(SCHEMA_KINDS.get(method, "resource_schemas"), call.subject)
            answer(call.subject, block, call.fields, response)
        return [response.SerializeToString()]

    def is_legacy(self, name: str) -> bool:
        return self.schemas.version == 5 and chance(67, name)

    @staticmethod
    def UpgradeResourceState(name: str, block: Block, request: Value, response: Message) -> None:
        response.upgraded_state.msgpack = encode(from_json(request["raw_state"], protocol.object_type(block)))

    @staticmethod
    def ImportResourceState(name: str, block: Block, request: Value, response: Message) -> None:
        state = {attribute: request["id"] if member.type == "string" and member.required else absent(member)
                 for attribute, member in block.items()}
        state = rewrite(block, state, lambda _, member, part: None if member.write_only else part)
        response.imported_resources.add(type_name=name, private=b"import").state.msgpack = encode(state)

    def ReadResource(self, name: str, block: Block, request: Value, response: Message) -> None:
        def drift(attribute: str, member: Member, part: Value) -> Value:
            if member.is_block:
                loses = self.is_legacy(name) and part == [] and chance(10, "null", name, attribute)
                return None if loses else part
            if not chance(10, "drift", name, attribute) or part is None or not (member.optional or member.computed):
                return part
            if member.type == ["map", "string"]:
                return {**part, "added": "outside"}
            return "drifted" if member.type == "string" else part
        response.new_state.msgpack = encode(rewrite(block, request["current_state"], drift))
        response.private = chained(request["private"], "read")

    def PlanResourceChange(self, name: str, block: Block, request: Value, response: Message) -> None:
        prior, proposed = request["prior_state"], request["proposed_new_state"]
        legacy = response.legacy_type_system = self.is_legacy(name)

        def plan(attribute: str, member: Member, part: Value) -> Value:
            if member.write_only:
                return None
            if part is not None or member.is_block:
                return part
            if member.computed:
                return Unknown()
            return False if legacy and member.type == "bool" and chance(30, "default", attribute) else None
        planned = rewrite(block, proposed, plan)
        response.planned_state.msgpack = encode(planned)
        response.planned_private = chained(request["prior_private"], "plan" if proposed else "plan destroy")
        for attribute in block if prior and planned else ():
            if chance(8, "replace", name, attribute) and not block[attribute].write_only:
                response.requires_replace.add().steps.add(attribute_name=attribute)

    def ApplyResourceChange(self, name: str, block: Block, request: Value, response: Message) -> None:
        legacy = response.legacy_type_system = self.is_legacy(name)

        def normalize(attribute: str, member: Member, part: Value) -> Value:
            sloppy = legacy and part is None and not member.write_only and chance(30, "empty", attribute)
            return empty_value(member.type) if sloppy else part
        state = without_unknowns(request["planned_state"], protocol.object_type(block))
        # pravoc does not delete an object whose id another address has.
        if state is not None and state.get("id") == "computed":
            state["id"] = f"id-{next(self.ids)}"
        state = rewrite(block, state, lambda _, member, part: None if member.write_only else part)
        response.new_state.msgpack = encode(rewrite(block, state, normalize))
        response.private = chained(request["planned_private"], "apply")

    def ReadDataSource(self, name: str, block: Block, request: Value, response: Message) -> None:
        def compute(attribute: str, member: Member, part: Value) -> Value:
            return computed_value(member.type) if part is None and member.computed else part
        response.state.msgpack = encode(rewrite(block, request["config"], compute))


def chained(private: bytes, step: str) -> bytes:
    """The last calls that this object has been through."""
    return b",".join([*private.split(b","), step.encode()][-4:])


def from_json(value: Value, type: Type) -> Value:
    if value is None:
        return None
    if type == "dynamic":
        return Typed(value["type"], from_json(value["value"], value["type"]))
    if isinstance(type, str):
        return value
    kind, inner = type[:2]
    if kind == "object":
        return {name: from_json(value.get(name), attribute) for name, attribute in inner.items()}
    if kind == "map":
        return {key: from_json(element, inner) for key, element in value.items()}
    return [from_json(element, inner[index] if kind == "tuple" else inner) for index, element in enumerate(value)]
