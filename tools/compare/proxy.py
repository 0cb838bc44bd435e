"""gRPC servers that stand in for providers, to which both programs attach through TF_REATTACH_PROVIDERS."""
import concurrent.futures
import functools
import json
import os
import threading
import traceback
from collections.abc import Iterator, Mapping
from typing import Any, Protocol

import grpc

import protocol
from calls import Call, decode_call
from plugins import UNLIMITED, Provider


class Listener(Protocol):
    def answer(self, connection: str, call: Call, payload: bytes) -> list[bytes]:
        """Each provider instance of the client has a connection of its own."""


class Proxy:
    def __init__(self, providers: Mapping[str, Provider]) -> None:
        self.providers = providers
        self.listener: Listener | None = None
        self.lock = threading.Lock()
        self.servers = []
        attachments = {}
        for address, provider in providers.items():
            server = grpc.server(concurrent.futures.ThreadPoolExecutor(4), options=UNLIMITED)
            for method, path in protocol.methods(provider.schemas.version).items():
                _, service, name = path.split("/")
                handler = self.handler(address, method)
                server.add_generic_rpc_handlers([grpc.method_handlers_generic_handler(service, {name: handler})])
            # Over a Unix socket, connections could not be told apart.
            port = server.add_insecure_port("127.0.0.1:0")
            server.start()
            self.servers.append(server)
            attachments[address] = {"Protocol": "grpc", "ProtocolVersion": provider.schemas.version, "Pid": os.getpid(),
                                    "Test": True, "Addr": {"Network": "tcp", "String": f"127.0.0.1:{port}"}}
        self.variables = {"TF_REATTACH_PROVIDERS": json.dumps(attachments)}

    def handler(self, address: str, method: str) -> Any:
        return grpc.unary_stream_rpc_method_handler(functools.partial(self.handle, address, method))

    def handle(self, address: str, method: str, payload: bytes, context: Any) -> Iterator[bytes]:
        schemas = self.providers[address].schemas
        if method == "GetProviderSchema":
            return iter([schemas.response.SerializeToString()])
        if method == "GetResourceIdentitySchemas":
            response = protocol.message(f"{method}.Response")(identity_schemas=schemas.identities)
            return iter([response.SerializeToString()])
        if method == "StopProvider":
            return iter([b""])
        assert self.listener is not None
        try:
            with self.lock:
                call = decode_call(address, schemas, method, payload)
                return iter(self.listener.answer(f"{address} {context.peer()}", call, payload))
        except grpc.RpcError as error:
            context.abort(error.code(), error.details())
            raise
        except Exception:
            traceback.print_exc()
            raise

    def close(self) -> None:
        for server in self.servers:
            server.stop(None).wait()
