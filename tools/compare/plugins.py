"""The providers behind the proxy."""
import functools
import os
import pathlib
import subprocess
import tempfile
from collections.abc import Mapping
from typing import Protocol

import grpc

import protocol

COOKIE = "d602bf8f470bc67ca7faa0386276bbdd4330efaf76d1a219cb4d6991ca9872b2"
UNLIMITED = [("grpc.max_receive_message_length", -1), ("grpc.max_send_message_length", -1)]


class Provider(Protocol):
    schemas: protocol.Schemas

    def call(self, configuration: str, method: str, payload: bytes) -> list[bytes]:
        """`configuration` identifies what the caller's instance was configured with; empty if it was not."""


class Process:
    def __init__(self, program: pathlib.Path, directory: pathlib.Path, environment: Mapping[str, str]) -> None:
        self.sockets = tempfile.TemporaryDirectory()
        self.process = subprocess.Popen(
            [program], cwd=directory, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
            env={**environment, "TF_PLUGIN_MAGIC_COOKIE": COOKIE, "PLUGIN_PROTOCOL_VERSIONS": "5,6",
                 "PLUGIN_UNIX_SOCKET_DIR": self.sockets.name, "TF_LOG_SDK": "off", "TF_LOG_PROVIDER": "off"})
        assert self.process.stdout is not None
        handshake = self.process.stdout.readline().decode(errors="replace").split("|")
        if len(handshake) < 5 or handshake[2] != "unix":
            self.close()
            raise OSError(f"{program} did not start as a provider")
        self.version = int(handshake[1])
        self.channel = grpc.insecure_channel(f"unix:{handshake[3]}", [*UNLIMITED, ("grpc.enable_http_proxy", 0),
                                                                      ("grpc.default_authority", "localhost")])

    def call(self, method: str, payload: bytes = b"") -> list[bytes]:
        return list(self.channel.unary_stream(protocol.methods(self.version)[method])(payload))

    def close(self) -> None:
        self.process.kill()
        self.process.communicate()
        self.sockets.cleanup()


class Plugin:
    """A provider program, with one process for each of its configurations."""

    def __init__(self, program: pathlib.Path, directory: pathlib.Path, environment: Mapping[str, str]) -> None:
        self.start = functools.partial(Process, program, directory, environment)
        self.first = self.start()
        self.configured: dict[str, Process] = {}
        schemas = self.first.call("GetProviderSchema")[0]
        try:
            identities = self.first.call("GetResourceIdentitySchemas")[0]
        except grpc.RpcError:  # it is older than identities
            identities = b""
        self.schemas = protocol.Schemas(self.first.version, schemas, identities)

    def call(self, configuration: str, method: str, payload: bytes) -> list[bytes]:
        if configuration and configuration not in self.configured:
            process = self.configured[configuration] = self.start() if self.configured else self.first
            if not self.schemas.response.server_capabilities.get_provider_schema_optional:
                process.call("GetProviderSchema")
        return self.configured.get(configuration, self.first).call(method, payload)

    def close(self) -> None:
        for process in {self.first, *self.configured.values()}:
            process.close()


def installed(data_directory: pathlib.Path) -> dict[str, pathlib.Path]:
    """The programs that `init` installed, by provider address. Of several versions, the one installed last."""
    root = data_directory / "providers"
    programs = [path for path in root.glob("*/*/*/*/*/terraform-provider-*") if os.access(path, os.X_OK)]
    programs.sort(key=lambda path: path.parent.lstat().st_mtime)
    return {"/".join(path.relative_to(root).parts[:3]): path for path in programs}
