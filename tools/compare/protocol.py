"""The messages of the plugin protocol, loaded from the .proto files of the runtime, and the schemas of a provider."""
import dataclasses
import functools
import json
import pathlib
import subprocess
from typing import Any

from google.protobuf import descriptor_pb2, descriptor_pool, message_factory  # type: ignore[import]

Message = Any  # its class is made at run time
Type = Any  # cty's JSON form: "string", ["list", "number"]...

PROTO_DIRECTORY = pathlib.Path(__file__).resolve().parents[2] / "runtime/provider/protocol"
NESTING = ("invalid", "single", "list", "set", "map", "group")


@functools.cache
def factory() -> Any:
    compiled = subprocess.run(["protoc", "--include_imports", "-o/dev/stdout", "tfplugin5.proto"], cwd=PROTO_DIRECTORY,
                              check=True, stdout=subprocess.PIPE).stdout
    pool = descriptor_pool.DescriptorPool()
    for file in descriptor_pb2.FileDescriptorSet.FromString(compiled).file:
        pool.Add(file)
    return message_factory.MessageFactory(pool)


@functools.cache
def message(name: str, version: int = 6) -> Any:
    """The class of a message, such as `ReadResource.Request`."""
    return factory().GetPrototype(factory().pool.FindMessageTypeByName(f"tfplugin{version}.{name}"))


@functools.cache
def methods(version: int) -> dict[str, str]:
    """The gRPC path of each method, by its name in protocol 6."""
    service = factory().pool.FindServiceByName(f"tfplugin{version}.Provider")
    return {method.input_type.containing_type.name: f"/{service.full_name}/{method.name}" for method in service.methods}


@dataclasses.dataclass
class Member:
    """An attribute or a type of nested block."""
    type: Type
    is_block: bool = False
    nesting: str = ""  # of blocks and of nested attributes, whose members are `inside`
    inside: dict[str, "Member"] = dataclasses.field(default_factory=dict)
    required: bool = False
    optional: bool = True
    computed: bool = False
    write_only: bool = False
    min_items: int = 0
    max_items: int = 0


Block = dict[str, Member]


def object_type(block: Block) -> Type:
    return ["object", {name: member.type for name, member in block.items()}]


def has_dynamic(type: Type) -> bool:
    if isinstance(type, str):
        return type == "dynamic"
    parts = type[1].values() if type[0] == "object" else type[1] if type[0] == "tuple" else [type[1]]
    return any(map(has_dynamic, parts))


def read_attribute(attribute: Message) -> Member:
    member = Member(None, required=attribute.required, optional=attribute.optional, computed=attribute.computed,
                    write_only=attribute.write_only)
    if attribute.type:
        member.type = json.loads(attribute.type)
        return member
    member.nesting = NESTING[attribute.nested_type.nesting]
    member.inside = {inner.name: read_attribute(inner) for inner in attribute.nested_type.attributes}
    element = object_type(member.inside)
    member.type = element if member.nesting == "single" else [member.nesting, element]
    return member


def read_block(block: Message) -> Block:
    members = {attribute.name: read_attribute(attribute) for attribute in block.attributes}
    for nested in block.block_types:
        inside, nesting = read_block(nested.block), NESTING[nested.nesting]
        type = object_type(inside)
        if nesting not in ("single", "group"):
            type = "dynamic" if has_dynamic(type) else [nesting, type]
        members[nested.type_name] = Member(type, True, nesting, inside, min_items=nested.min_items,
                                           max_items=nested.max_items)
    return dict(sorted(members.items()))


class Schemas:
    """What a provider answered to GetProviderSchema and GetResourceIdentitySchemas. Each schema is read on demand."""

    def __init__(self, version: int, schemas: bytes, identities: bytes) -> None:
        self.version = version
        self.response = message("GetProviderSchema.Response").FromString(schemas)
        self.identities = message("GetResourceIdentitySchemas.Response").FromString(identities).identity_schemas
        self.blocks: dict[tuple[str, str], Block] = {}

    def block(self, kind: str, name: str = "") -> Block:
        """`kind` is a field of the response, such as `provider` or `resource_schemas`."""
        if (kind, name) not in self.blocks:
            encoded = getattr(self.response, kind)
            if name:
                encoded = encoded[name].schema if kind == "action_schemas" else encoded[name]
            self.blocks[kind, name] = read_block(message("Schema", self.version).FromString(encoded).block)
        return self.blocks[kind, name]

    def identity_type(self, name: str) -> Type:
        schema = message("ResourceIdentitySchema").FromString(self.identities.get(name, b""))
        return ["object", {attribute.name: json.loads(attribute.type) for attribute in schema.identity_attributes}]

    def parameter_type(self, function: str, index: int) -> Type:
        schema = message("Function").FromString(self.response.functions[function])
        parameter = schema.parameters[index] if index < len(schema.parameters) else schema.variadic_parameter
        return json.loads(parameter.type)
