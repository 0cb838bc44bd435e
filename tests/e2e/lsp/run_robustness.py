#!/usr/bin/env python3
"""Malformed input does not end `pravoc lsp`, and a dead client does."""
import copy
import json
import os
import random
import subprocess
import sys

import cases
from cases import same
from lsp_client import Client, ResponseError, frame, write_files, server_command

SECRET = "hunter2-do-not-log"
MAIN = 'variable "a" {\n  sensitive = true\n}\n\noutput "b" {\n  value = upper(var.absent)\n}\n'
ODD_VALUES = [None, True, -1, 0, 1.5, 2 ** 31, 2 ** 64, 1e300, "", SECRET, "\0", "file:", [], [None], {}, {"uri": 1}]


def responses_until_alive(client):
    """The ids and error codes of the responses to what was written, once the server has answered a valid request."""
    request = client.send("textDocument/formatting", client.document("absent.txt"))
    found = []
    while (message := client.receive()).get("id") != request or "method" in message:
        assert SECRET not in json.dumps(message), message
        if "method" not in message:
            found.append((message["id"], message.get("error", {}).get("code")))
    return found


def malformed_messages(directory):
    parse, invalid, params = -32700, -32600, -32602
    request = {"jsonrpc": "2.0", "id": "x", "method": "textDocument/formatting"}
    valid = json.dumps({**request, "params": {"textDocument": {"uri": "untitled:a"}}}).encode()
    with Client(directory) as client:
        for data, expected in [
            (frame(b'{"text": "%s' % SECRET.encode()), [(None, parse)]),
            (frame(b""), [(None, parse)]),
            (frame(b"[" * 200000), [(None, parse)]),
            (frame(b"[" * 200000 + b"]" * 200000), [(None, invalid)]),
            (frame(valid[:-2] + b', "deep": ' + b"[" * 200000 + b"]" * 200000 + b"}}"), [("x", None)]),
            (frame(b"17"), [(None, invalid)]),
            (frame({"id": "x"}), [("x", invalid)]),
            (frame({**request, "id": [1]}), [(None, invalid)]),
            (frame({**request, "method": 1}), [("x", invalid)]),
            (frame({**request, "jsonrpc": "1.0"}), [("x", invalid)]),
            (frame(request), [("x", params)]),
            (frame({"id": "never asked", "result": 1}), []),
            (b"Content-Length: -1\r\n\r\n{}", [(None, parse)]),
            (b"Content-Length: 99999999999999999999999\r\n\r\n{}", [(None, parse)]),
            (b"Content-Length: 999999999999\r\n\r\n{}", [(None, parse)]),
            (b"Content-Length: 2\r\n", [(None, parse)]),
            (b"Content-Type: text\r\n\r\n{}\0\xff", []),
            # A length that is too large or too small costs that message, and not the next.
            (b"Content-Length: 100000\r\n\r\n{", [(None, parse)]),
            (b"Content-Length: 5\r\n\r\n" + valid, [(None, parse)]),
            (b"Content-Type: a\r\ncontent-length:%d\r\nOther: b\r\n\r\n%s" % (len(valid), valid), [("x", None)]),
            (b"Content-Length: %d\n\n%s" % (len(valid), valid), [("x", None)]),
        ]:
            client.write(data)
            same((data[:60], responses_until_alive(client)), (data[:60], expected))
        for byte in frame(valid):
            client.write(bytes([byte]))
        same(responses_until_alive(client), [("x", None)])


def text_that_is_not_unicode(directory):
    """The document stays in step, and formatting does not overwrite what the server could not read."""
    with Client(directory) as client:
        client.open("main.tf", 'output "a" { /*\ud83d 😀 \udc00 \\ud83d*/ value = var.absent }\n')
        same([client.excerpt("main.tf", one["range"]) for one in client.settle()["main.tf"]], ["var.absent"])
        client.change("main.tf", 'a="\ud83d"   # b\nc=1\n')
        client.apply_edits("main.tf", client.ask("formatting", "main.tf"))
        assert "\ud83d" in client.texts["main.tf"] and "c = 1" in client.texts["main.tf"]
        document = {"uri": client.uri("main.tf"), "version": 9, "text": "# @\n" + MAIN}
        opened = {"jsonrpc": "2.0", "method": "textDocument/didOpen", "params": {"textDocument": document}}
        client.write(frame(json.dumps(opened).encode().replace(b"# @", b"# \xe9")))
        client.texts["main.tf"] = document["text"]
        assert "var.absent" in [client.excerpt("main.tf", one["range"]) for one in client.settle()["main.tf"]]


def damage(rng, value):
    """Replaces or removes one member at any depth."""
    if not isinstance(value, (dict, list)) or not value or rng.random() < 0.15:
        return copy.deepcopy(rng.choice(ODD_VALUES))
    key = rng.choice(list(value) if isinstance(value, dict) else range(len(value)))
    if rng.random() < 0.15:
        del value[key]
    else:
        value[key] = damage(rng, value[key])
    return value


def seeded_garbage(directory):
    write_files(directory, {"main.tf": MAIN, "secret.auto.tfvars": f'a = "{SECRET}"\n',
                            "spec/a.cue": "package a\nb: 1\nc: b\n"})
    rng = random.Random(22)
    with Client(directory) as client:
        client.open("secret.auto.tfvars")
        for number in range(1500):
            uri = client.uri(rng.choice(["main.tf", "main.tf", "spec/a.cue", "absent/a.tf", "spec", "main.tf/a.cue"]))
            place = {"line": rng.randrange(9), "character": rng.randrange(30)}
            span = {"start": place, "end": {"line": rng.randrange(9), "character": rng.randrange(30)}}
            folder = [{"uri": client.uri("spec"), "name": "a"}]
            params = {"textDocument": {"uri": uri, "version": number, "text": MAIN}, "position": place, "range": span,
                      "contentChanges": [{"range": span, "text": rng.choice(['"', "{", "${", "\r", "é", "<<T\n"])}],
                      "context": {"only": ["quickfix", "source"]}, "newName": "other", "query": "a", "id": number,
                      "changes": [{"uri": uri, "type": 2}], "event": {"added": folder, "removed": folder}}
            method = rng.choice([f"textDocument/{name}" for name in (
                "didOpen", "didChange", "didChange", "didSave", "didClose", "hover", "completion", "signatureHelp",
                "definition", "references", "documentSymbol", "inlayHint", "prepareRename", "rename", "codeAction",
                "formatting")] + ["workspace/symbol", "workspace/didChangeWatchedFiles", "initialized",
                                  "workspace/didChangeWorkspaceFolders"])
            params = json.loads(json.dumps(params))
            for _ in range(rng.randrange(3)):
                params = damage(rng, params)
            if "/did" in method or method == "initialized":
                data = bytearray(frame({"method": method, "params": params}))
                if rng.random() < 0.2:
                    at = rng.randrange(len(data))
                    data[at:at + rng.randrange(40)] = rng.randbytes(rng.randrange(8))
                client.write(data)
                continue
            try:
                client.request(method, params)
            except ResponseError as error:
                assert error.code in (-32602, -32803), (method, params, error)
        assert client.logged(2) and not any(SECRET in line for line in client.logged(2))
        client.open("fresh/main.tf", MAIN)
        assert "undeclared-variable" in client.codes()["fresh/main.tf"], client.codes()


def ends(process):
    try:
        return process.wait(10)
    finally:
        process.kill()


def start(**params):
    server = subprocess.Popen(server_command(), stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL, bufsize=0)
    server.stdin.write(frame({"id": 1, "method": "initialize", "params": params}))
    assert server.stdout.readline().startswith(b"Content-Length")
    return server


def dead_clients(directory):
    # A long analysis must not keep the server alive.
    text = ('package a\nimport ("list", "pravo.dev/pravo")\n_n: list.Range(0, 900, 1)\n'
            "o: pravo.#Output & {value: [for a in _n for b in _n for c in _n if c < 0 {a}]}\n")
    busy = frame({"method": "textDocument/didOpen",
                  "params": {"textDocument": {"uri": (directory / "a.cue").as_uri(), "version": 1, "text": text}}})
    for last in (b"", b"Content-Length: 100\r\n\r\n{", busy):
        server = start()
        server.stdin.write(last)
        server.stdin.close()
        same(ends(server), 1)
    server = start()
    server.stdout.close()
    # Node.js can notice that only by writing, and cannot tell a zombie from a running process.
    is_wasm = "PRAVOC_LSP" in os.environ
    if is_wasm:
        server.stdin.write(frame({"id": 2, "method": "shutdown"}))
    same(ends(server), 1)
    with subprocess.Popen([sys.executable, "-c", "input()"], stdin=subprocess.PIPE) as editor:
        server = start(processId=editor.pid)
        server.stdin.write(busy)
        try:
            server.wait(0.7)
        except subprocess.TimeoutExpired:
            editor.kill()
            if is_wasm:
                editor.wait()
        # The editor stays a zombie until the end of this block.
        same((server.poll(), ends(server)), (None, 1))


if __name__ == "__main__":
    cases.run([malformed_messages, text_that_is_not_unicode, seeded_garbage, dead_clients])
