"""A proxy that can hold the replies to applies and data reads until they are released."""
import dataclasses
import traceback
from collections.abc import Callable, Mapping
from typing import Any

import grpc

import protocol
from calls import decode_call
from plugins import Provider
from proxy import Proxy
from values import Value


@dataclasses.dataclass(eq=False)
class Held:
    provider: str
    method: str
    payload: bytes
    send: Callable[[bytes | None], None]
    kind: tuple[str, str]  # the action and the type
    attributes: Value


class HoldingProxy(Proxy):
    def __init__(self, providers: Mapping[str, Provider]) -> None:
        self.holding = False
        self.held: list[Held] = []
        super().__init__(providers)

    def handler(self, address: str, method: str) -> Any:
        if method in ("GetProviderSchema", "GetResourceIdentitySchemas", "StopProvider"):
            return super().handler(address, method)
        if method not in ("ApplyResourceChange", "ReadDataSource"):
            return grpc.unary_unary_rpc_method_handler(lambda payload, _: self.reply(address, method, payload))

        def receive(payload: bytes, context: Any, send: Callable[[bytes | None], None]) -> None:
            if not self.holding:
                send(self.reply(address, method, payload))
                send(None)
                return
            call = decode_call(address, self.providers[address].schemas, method, payload)
            prior, planned = call.fields.get("prior_state"), call.fields.get("planned_state")
            action = "update" if prior and planned else "create" if planned else "delete" if prior else "read"
            self.held.append(Held(address, method, payload, send, (action, call.subject),
                                  planned or prior or call.fields["config"]))
        # gRPC then passes `send`, and a held call needs no thread.
        setattr(receive, "experimental_non_blocking", True)
        return grpc.unary_stream_rpc_method_handler(receive)

    def reply(self, address: str, method: str, payload: bytes) -> bytes:
        try:
            with self.lock:
                return self.providers[address].call("", method, payload)[0]
        except Exception:
            traceback.print_exc()
            raise

    def release(self, call: Held, fail: bool = False) -> None:
        self.held.remove(call)
        if fail:
            response = protocol.message(f"{call.method}.Response")()
            response.diagnostics.add(severity="ERROR", summary="simulated failure")
            if call.method == "ApplyResourceChange":
                request = protocol.message(f"{call.method}.Request").FromString(call.payload)
                response.new_state.CopyFrom(request.prior_state)
            call.send(response.SerializeToString())
        else:
            call.send(self.reply(call.provider, call.method, call.payload))
        call.send(None)
