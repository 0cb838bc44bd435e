"""Values of the plugin protocol in a form in which equal values compare equal, and their differences.

Null, empty and unknown are distinct, and lists keep their order. Only the order of sets and keys, and the encoding of
numbers, are normalized.
"""
import dataclasses
import fractions
import json
import math
from collections.abc import Iterator
from typing import Any

import msgpack

from protocol import Type

Value = Any
REFINED_UNKNOWN = 12
REFINEMENTS = {1: "null", 2: "prefix", 3: "lower", 4: "upper", 5: "min_length", 6: "max_length"}


@dataclasses.dataclass(frozen=True)
class Number:
    exact: fractions.Fraction | float
    encoded: int | float | str = dataclasses.field(compare=False, repr=False)

    @staticmethod
    def of(encoded: int | float | str) -> "Number":
        infinite = isinstance(encoded, float) and math.isinf(encoded)
        return Number(float(encoded) if infinite else fractions.Fraction(encoded), encoded)


@dataclasses.dataclass(frozen=True)
class Unknown:
    refinements: tuple[tuple[str, Value], ...] = ()
    encoded: bytes = dataclasses.field(default=b"", compare=False, repr=False)


@dataclasses.dataclass(frozen=True)
class Typed:
    """A value where the schema allows any type, so that the type is part of it."""
    type: Type
    value: Value


class Set(list[Value]):
    def __init__(self, elements: Any) -> None:
        super().__init__(sorted(elements, key=repr))


def read_unknown(extension: Any) -> Unknown:
    if extension.code != REFINED_UNKNOWN:
        return Unknown()
    known = sorted(msgpack.unpackb(extension.data, strict_map_key=False).items())
    return Unknown(tuple((REFINEMENTS.get(key, key), (Number.of(value[0]), value[1]) if key in (3, 4) else value)
                         for key, value in known), extension.data)


def read(raw: Any, type: Type) -> Value:
    if raw is None:
        return None
    if isinstance(raw, msgpack.ExtType):
        return read_unknown(raw)
    if type == "dynamic":
        actual = json.loads(json.dumps(json.loads(raw[0]), sort_keys=True))
        return Typed(actual, read(raw[1], actual))
    if isinstance(type, str):
        return Number.of(raw) if type == "number" else raw
    kind, inner = type[:2]
    if kind in ("object", "map"):
        return {key: read(raw[key], inner[key] if kind == "object" else inner) for key in sorted(raw)}
    if kind == "tuple":
        return [read(element, element_type) for element, element_type in zip(raw, inner, strict=True)]
    elements = [read(element, inner) for element in raw]
    return Set(elements) if kind == "set" else elements


def decode(encoded: bytes, type: Type) -> Value:
    return read(msgpack.unpackb(encoded), type) if encoded else None


def encode(value: Value) -> bytes:
    def plain(part: Value) -> Any:
        if isinstance(part, Unknown):
            return msgpack.ExtType(REFINED_UNKNOWN, part.encoded) if part.encoded else msgpack.ExtType(0, b"\0")
        return part.encoded if isinstance(part, Number) else [json.dumps(part.type).encode(), part.value]
    return bytes(msgpack.packb(value, default=plain))


@dataclasses.dataclass(frozen=True)
class Difference:
    path: str
    terraform: Value
    pravoc: Value

    def text(self, show_values: bool) -> str:
        theirs, ours = describe(self.terraform, show_values), describe(self.pravoc, show_values)
        return f"{self.path}: Terraform {theirs}, pravoc {'another one' if ours == theirs else ours}"


def differences(theirs: Value, ours: Value, path: str = "") -> Iterator[Difference]:
    if theirs == ours:
        return
    if isinstance(theirs, Typed) and isinstance(ours, Typed) and theirs.type == ours.type:
        yield from differences(theirs.value, ours.value, path)
    elif isinstance(theirs, dict) and isinstance(ours, dict) and theirs.keys() == ours.keys():
        for key in theirs:
            yield from differences(theirs[key], ours[key], f"{path}.{key}" if path else key)
    elif isinstance(theirs, Set) and isinstance(ours, Set) and len(theirs) == len(ours):
        others = [element for element in ours if element not in theirs] or ours
        for element in theirs:
            if element not in ours:
                yield from min((list(differences(element, other, f"{path}[*]")) for other in others), key=len)
        if all(element in ours for element in theirs):
            yield Difference(path, theirs, ours)
    elif isinstance(theirs, list) and isinstance(ours, list) and len(theirs) == len(ours):
        for index, pair in enumerate(zip(theirs, ours)):
            yield from differences(*pair, f"{path}[{index}]")
    else:
        yield Difference(path, theirs, ours)


def describe(value: Value, show_values: bool) -> str:
    """Providers get no marks, so any value may be a secret: only its shape is shown unless the user asks."""
    if value is None:
        return "null"
    if isinstance(value, Unknown):
        known = [f"{name}={bound!r}" if show_values else name for name, bound in value.refinements]
        return f"unknown ({', '.join(known)})" if known else "unknown"
    if isinstance(value, Typed):
        kind = value.type if isinstance(value.type, str) else value.type[0]
        return f"{describe(value.value, show_values)} of type {json.dumps(value.type)[:300] if show_values else kind}"
    if isinstance(value, (list, dict, str, bytes)) and not value:
        return "empty"
    if show_values:
        return repr(value.encoded if isinstance(value, Number) else value)[:300]
    if isinstance(value, (list, dict)):
        return f"{len(value)} element{'' if len(value) == 1 else 's'}"
    return "a value"
