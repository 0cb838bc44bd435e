#!/usr/bin/env python3
"""run_queries_anywhere.py [SEED ROUNDS [DIRECTORY]]: asks every query about truncated and mutated files of the sample
workspace or of a directory: at every offset of a short file, and around the change in a long one. There must be no
internal error, no range outside its file, and no secret in an answer."""
import json
import pathlib
import random
import sys
import tempfile

from lsp_client import Client, ResponseError, position_of, write_files
from sample_workspace import FILES, SECRET
from sampling import few_in_core

REQUEST_FAILED = -32803
SHORT = 400
QUERIES = {"hover": {}, "completion": {}, "signatureHelp": {}, "definition": {}, "prepareRename": {},
           "references": {"context": {"includeDeclaration": True}}, "rename": {"newName": "other"}}
FRAGMENTS = ['"', "${", "}", "{", "[", "]", "(", ")", ".", "[*]", "\n", "\r\n", "<<EOT\n", "%{ for x in ", "::", "=",
             "/*", "😀", "\\", " for ", "?", "...", "dynamic {\n", '"" ', "module.db", "\0"]


def mutate(generator, text):
    """Returns the text, and an offset near the last change."""
    for _ in range(generator.randint(1, 3)):
        at = generator.randrange(len(text) + 1)
        text = generator.choice([text[:at], text[:at] + text[at + generator.randint(1, 12):],
                                 text[:at] + generator.choice(FRAGMENTS) + text[at:]])
    return text, at


def check_ranges(client, name, answer):
    if isinstance(answer, dict):
        uri = answer.get("uri") or answer.get("textDocument", {}).get("uri")
        name = client.name(uri) if uri else name
        if "start" in answer:
            begin, end = client.span(name, answer)
            assert begin <= end
        answer = answer["items"][:1] if "items" in answer else list(answer.values())
    for part in answer if isinstance(answer, list) else []:
        check_ranges(client, name, part)


def ask_everything(client, name, offsets):
    """Returns the number of requests."""
    document = client.document(name)
    requests = [client.send("textDocument/documentSymbol", document),
                client.send("textDocument/inlayHint", {**document, "range": client.range(name)})]
    for offset in offsets:
        position = position_of(client.text(name), offset)
        requests += [client.send(f"textDocument/{method}", {**document, "position": position, **params})
                     for method, params in QUERIES.items()]
    for request in requests:
        try:
            answer = client.result(request)
            check_ranges(client, name, answer)
        except ResponseError as error:
            assert error.code == REQUEST_FAILED, f"{error} in {name}:\n{client.text(name)}"
            answer = str(error)
        assert SECRET not in json.dumps(answer), answer
    return len(requests)


def main(seed="0", rounds=few_in_core(12), corpus=None):
    generator, asked = random.Random(seed), 0
    with tempfile.TemporaryDirectory() as directory, Client(corpus or directory) as client:
        if corpus:
            names = sorted(str(path.relative_to(corpus)) for path in pathlib.Path(corpus).rglob("*.tf"))
        else:
            write_files(directory, FILES)
            names = ["prod/main.tf"] * 5 + list(FILES)
        for _ in range(int(rounds)):
            name = generator.choice(names)
            client.open(name)
            asked += ask_everything(client, name, [generator.randrange(len(client.text(name)) + 1) for _ in range(8)])
            text, at = mutate(generator, client.text(name))
            client.change(name, text)
            radius = len(text) if len(text) < SHORT else 12
            asked += ask_everything(client, name, range(max(at - radius, 0), min(at + radius, len(text)) + 1))
            client.close(name)
    print(f"{asked} requests")


if __name__ == "__main__":
    main(*sys.argv[1:])
