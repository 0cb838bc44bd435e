#!/usr/bin/env python3
"""A stand-in for the AWS Systems Manager parameter API that answers as slowly as a cloud does, and costs almost no CPU.

usage: slow_api.py PORT_FILE [DELAY_MS [REQUESTS_PER_SECOND]]
Listens on a free loopback port and writes it to PORT_FILE. Above the rate it answers ThrottlingException.
GET /counts returns the requests by operation since the last call. GET /delay/MS changes the delay, and /rate/N
the rate (0: any).
"""
import asyncio
import collections
import json
import os
import sys
import time
from typing import Any

delay = float(sys.argv[2]) / 1000 if len(sys.argv) > 2 else 0.0
rate = int(sys.argv[3]) if len(sys.argv) > 3 else 0
parameters: dict[str, dict[str, Any]] = {}
counts: collections.Counter[str] = collections.Counter()
recent: collections.deque[float] = collections.deque()


def throttled() -> bool:
    now = time.monotonic()
    while recent and recent[0] < now - 1:
        recent.popleft()
    if rate and len(recent) >= rate:
        return True
    recent.append(now)
    return False


def answer(operation: str, request: dict[str, Any]) -> tuple[int, dict[str, Any]]:
    name = request.get("Name") or request.get("ResourceId") or ""
    if operation == "PutParameter":
        if name in parameters and not request.get("Overwrite"):
            return 400, {"__type": "ParameterAlreadyExists"}
        version = parameters.get(name, {}).get("Version", 0) + 1
        parameters[name] = {
            "Name": name, "Type": request.get("Type", "String"), "Value": request["Value"], "Version": version,
            "DataType": "text", "Tier": "Standard", "Description": request.get("Description", ""),
            "ARN": f"arn:aws:ssm:us-east-1:123456789012:parameter{name}"}
        return 200, {"Version": version, "Tier": "Standard"}
    if operation == "DescribeParameters":
        names = [value for f in request.get("ParameterFilters", []) for value in f["Values"]]
        return 200, {"Parameters": [parameters[n] for n in names if n in parameters]}
    if name not in parameters:
        return 400, {"__type": "ParameterNotFound"}
    if operation == "GetParameter":
        return 200, {"Parameter": parameters[name]}
    if operation == "ListTagsForResource":
        return 200, {"TagList": []}
    if operation == "DeleteParameter":
        del parameters[name]
        return 200, {}
    return 400, {"__type": "UnknownOperationException"}


async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    global delay, rate
    try:
        while True:
            first, *lines = (await reader.readuntil(b"\r\n\r\n")).decode().split("\r\n")
            headers = {k.lower(): v.strip() for k, _, v in (line.partition(":") for line in lines)}
            body = await reader.readexactly(int(headers.get("content-length", 0)))
            path = first.split()[1]
            reply: dict[str, Any]
            if path == "/counts":
                status, reply = 200, dict(counts)
                counts.clear()
            elif path.startswith("/delay/"):
                delay, status, reply = float(path[7:]) / 1000, 200, {}
            elif path.startswith("/rate/"):
                rate, status, reply = int(path[6:]), 200, {}
            else:
                operation = headers.get("x-amz-target", "").rpartition(".")[2]
                refused = throttled()
                counts["throttled" if refused else operation] += 1
                await asyncio.sleep(delay)
                if refused:
                    status, reply = 400, {"__type": "ThrottlingException"}
                else:
                    status, reply = answer(operation, json.loads(body or "{}"))
            data = json.dumps(reply).encode()
            head = f"HTTP/1.1 {status} -\r\nContent-Type: application/x-amz-json-1.1\r\nContent-Length: {len(data)}"
            writer.write(head.encode() + b"\r\n\r\n" + data)
    except (asyncio.IncompleteReadError, ConnectionError):
        writer.close()


async def main() -> None:
    server = await asyncio.start_server(serve, "127.0.0.1", 0, backlog=1024)
    with open(sys.argv[1] + ".new", "w") as file:
        print(server.sockets[0].getsockname()[1], file=file)
    os.rename(sys.argv[1] + ".new", sys.argv[1])
    await server.serve_forever()


asyncio.run(main())
