"""A provider call with its request decoded by the provider's schemas."""
import dataclasses
import json

import protocol
import values

SCHEMA_KINDS = {
    "ValidateProviderConfig": "provider", "ConfigureProvider": "provider",
    "ValidateDataResourceConfig": "data_source_schemas", "ReadDataSource": "data_source_schemas",
    "ValidateEphemeralResourceConfig": "ephemeral_resource_schemas",
    "OpenEphemeralResource": "ephemeral_resource_schemas",
    "ValidateActionConfig": "action_schemas", "PlanAction": "action_schemas", "InvokeAction": "action_schemas",
}
TYPE_FIELDS = ("type_name", "target_type_name", "name")


@dataclasses.dataclass(eq=False)
class Call:
    provider: str
    method: str
    subject: str  # a resource type or a function
    fields: dict[str, values.Value]
    address: str = ""  # of the resource instance; known only for Terraform's calls
    replies: list[bytes] = dataclasses.field(default_factory=list)

    @property
    def kind(self) -> tuple[str, str, str]:
        return self.provider, self.method, self.subject

    @property
    def label(self) -> str:
        return f"{self.address or self.subject or self.provider} {self.method}"


def decode_call(provider: str, schemas: protocol.Schemas, method: str, payload: bytes) -> Call:
    request = protocol.message(f"{method}.Request").FromString(payload)
    subject = next((getattr(request, name) for name in TYPE_FIELDS if hasattr(request, name)), "")
    fields: dict[str, values.Value] = {}
    for field in request.DESCRIPTOR.fields:
        given = getattr(request, field.name)
        kind = field.message_type.name if field.message_type else ""
        if field.name == "arguments":
            fields[field.name] = [values.decode(argument.msgpack, schemas.parameter_type(subject, index))
                                  for index, argument in enumerate(given)]
        elif kind == "DynamicValue":
            block = (schemas.block("provider_meta") if field.name == "provider_meta" else
                     schemas.block(SCHEMA_KINDS.get(method, "resource_schemas"), subject))
            fields[field.name] = values.decode(given.msgpack, protocol.object_type(block))
        elif kind == "ResourceIdentityData":
            fields[field.name] = values.decode(given.identity_data.msgpack, schemas.identity_type(subject))
        elif kind == "RawState":
            fields[field.name] = json.loads(given.json or "null", object_pairs_hook=lambda pairs: dict(sorted(pairs)),
                                            parse_float=values.Number.of, parse_int=values.Number.of)
        elif kind == "ClientCapabilities":
            # Without `deferral_allowed`, a documented deviation: Terraform sets it during an apply.
            fields[field.name] = {"write_only_attributes_allowed": given.write_only_attributes_allowed}
        else:
            fields[field.name] = given
    # Protocol 6.11 adds it to this request, and the Terraform that is compared is older.
    if method == "PlanResourceChange":
        del fields["planned_private"]
    # What a later version of the protocol adds, and pravoc's copy of it lacks.
    for field in request.DESCRIPTOR.fields:
        request.ClearField(field.name)
    fields["other fields"] = request.SerializeToString()
    return Call(provider, method, subject, fields)
