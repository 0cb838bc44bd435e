"""A simulated provider without drift or surprises, on which real modules apply and then plan no change."""
import json
import zlib
from collections.abc import Mapping

import protocol
from protocol import Block, Member, Message, Schemas
from simulated import Simulated, computed_value, from_json, rewrite, without_unknowns
from values import Unknown, Value, encode


class Steady(Simulated):
    def __init__(self, schemas: Schemas, values: Mapping[str, Value]) -> None:
        """docs/internals/comparing.md lists the keys of `values`."""
        super().__init__(schemas)
        self.values = values

    def call(self, configuration: str, method: str, payload: bytes) -> list[bytes]:
        if method == "InvokeAction":
            return [protocol.message("InvokeAction.Event")(completed={}).SerializeToString()]
        if method != "CallFunction":
            return super().call(configuration, method, payload)
        name = protocol.message("CallFunction.Request").FromString(payload).name
        function = protocol.message("Function").FromString(self.schemas.response.functions[name])
        type, given = json.loads(getattr(function, "return").type), self.values.get(f"function.{name}")
        result = computed_value(type) if given is None else from_json(given, type)
        return [protocol.message("CallFunction.Response")(result={"msgpack": encode(result)}).SerializeToString()]

    def given(self, key: str, block: Block) -> dict[str, Value]:
        values = self.values.get(key, {})
        return {name: from_json(values[name], member.type) for name, member in block.items() if name in values}

    def planned(self, key: str, block: Block, proposed: Value) -> Value:
        def plan(attribute: str, member: Member, part: Value) -> Value:
            return None if member.write_only else Unknown() if part is None and member.computed else part
        if proposed is None:
            return None
        # The legacy SDK also computes blocks, which cannot be unknown.
        known = {name: value for name, value in self.given(key, block).items() if block[name].is_block}
        known |= self.given(f"plan.{key}", block)
        return rewrite(block, proposed, plan) | {name: known[name] for name in known if proposed[name] in (None, [])}

    def completed(self, key: str, block: Block, planned: Value) -> Value:
        if planned is None:
            return None
        # Equal ids would merge in sets.
        strings = {"id": f"id-{zlib.crc32(key.encode() + encode(planned)):08x}", **self.values.get("*", {})}
        known = {name: value for name, value in strings.items() if name in block and block[name].type == "string"}
        known |= self.given(key, block)
        return without_unknowns(planned | {name: known[name] for name in known if isinstance(planned[name], Unknown)},
                                protocol.object_type(block))

    def read(self, key: str, block: Block, config: Value) -> bytes:
        return encode(self.completed(key, block, self.planned(key, block, config)))

    def ReadResource(self, name: str, block: Block, request: Value, response: Message) -> None:
        response.new_state.msgpack = encode(request["current_state"])

    def PlanResourceChange(self, name: str, block: Block, request: Value, response: Message) -> None:
        response.legacy_type_system = self.schemas.version == 5
        response.planned_state.msgpack = encode(self.planned(name, block, request["proposed_new_state"]))

    def ApplyResourceChange(self, name: str, block: Block, request: Value, response: Message) -> None:
        response.legacy_type_system = self.schemas.version == 5
        response.new_state.msgpack = encode(self.completed(name, block, request["planned_state"]))

    def ReadDataSource(self, name: str, block: Block, request: Value, response: Message) -> None:
        response.state.msgpack = self.read(f"data.{name}", block, request["config"])

    def OpenEphemeralResource(self, name: str, block: Block, request: Value, response: Message) -> None:
        response.result.msgpack = self.read(f"ephemeral.{name}", block, request["config"])
