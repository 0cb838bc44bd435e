#!/usr/bin/env python3
"""`pravoc lsp` as a protocol: lifecycle, synchronisation, positions, URIs, diagnostics, code actions and formatting."""
import json
import os
import random
import subprocess

import cases
from cases import same
from lsp_client import Client, ResponseError, frame, write_files, server_command
from waiting import wait_until_computing

LEAK = {
    "main.tf": 'variable "token" {\n  type      = string\n  ephemeral = true\n}\n\n'
               'module "app" {\n  source = "./app"\n  key    = "Bearer ${var.token}"\n}\n',
    "app/main.tf": 'variable "key" {\n  ephemeral = true\n}\n\nresource "terraform_data" "a" {\n  input = var.key\n}\n',
}
UNUSED = 'locals {\n  spare = 1\n}\n\noutput "a" {\n  value = 1\n}\n'
UNDECLARED = 'output "a" {\n  value = var.absent\n}\n'


def error_code(call, *arguments, **params):
    try:
        result = call(*arguments, **params)
    except ResponseError as error:
        return error.code
    raise AssertionError(f"expected an error, got {result!r}")


def lifecycle(directory):
    with Client(directory, initialize=False) as client:
        same(error_code(client.ask, "formatting", "main.tf"), -32002)
        client.open("early.tf", UNDECLARED)
        same(error_code(client.request, "initialize"), -32602)
        client.initialize()
        same(client.capabilities["textDocumentSync"]["change"], 2)
        same(client.settle(), {})
        same(error_code(client.initialize), -32600)
        same(error_code(client.request, "textDocument/unheardOf", {}), -32601)
        client.notify("$/unheardOf")
        same(client.request("shutdown"), None)
        same(error_code(client.ask, "formatting", "main.tf"), -32600)
        client.notify("exit")
        same(client.process.wait(10), 0)
    with Client(directory) as client:
        client.notify("exit")
        same(client.process.wait(10), 1)


def session_from_a_file(directory):
    """What was sent before the input ended is answered, and `--stdio` is accepted."""
    messages = [{"id": "first", "method": "initialize", "params": {"rootPath": str(directory)}},
                {"id": 2, "method": "shutdown"}, {"method": "exit"}]
    done = subprocess.run([*server_command(), "--stdio"], input=b"".join(map(frame, messages)),
                          capture_output=True, timeout=30, check=True)
    assert b'"id":"first"' in done.stdout and done.stdout.endswith(b'{"id":2,"jsonrpc":"2.0","result":null}'), done


def leak_in_unsaved_text(directory):
    write_files(directory, {**LEAK, "app/main.tf": LEAK["app/main.tf"].replace("= var.key", "= 1")})
    with Client(directory) as client:
        client.open("app/main.tf")
        client.replace("app/main.tf", "= 1", "= var.key")
        [leak] = client.wait_for_version("app/main.tf")
        same((leak["code"], leak["severity"], leak["source"]), ("ephemeral-in-resource", 1, "pravoc"))
        same(client.excerpt("app/main.tf", leak["range"]), "var.key")
        client.save("app/main.tf")
        checked = subprocess.run([os.environ["PRAVOC"], "check", "-json", directory], capture_output=True, check=False)
        [expected] = json.loads(checked.stdout)["diagnostics"]
        steps = [(one["message"], client.name(one["location"]["uri"]), one["location"]["range"]["start"]["line"] + 1)
                 for one in leak["relatedInformation"]]
        assert len(steps) >= 3 and {name for _, name, _ in steps} == set(LEAK), steps
        same(steps[:len(expected["trace"])],
             [(f"{number}. {step['message']}", os.path.relpath(step["range"]["filename"], directory),
               step["range"]["start"]["line"]) for number, step in enumerate(expected["trace"], 1)])
        # An edit of one file clears the diagnostic in another, and closing it without saving brings it back.
        client.open("main.tf")
        client.replace("main.tf", "${var.token}", "x")
        client.open("app/main.tf", 'variable "key" {}\n\nresource "terraform_data" "a" {\n  input = var.key\n}\n')
        same(client.codes(), {"main.tf": ["unused-variable"]})
        client.close("app/main.tf")
        client.close("main.tf")
        same(client.settle(), {})


def positions(directory):
    """Random edits of text with wide characters and every line ending leave both sides with the same text."""
    pieces = ["a", " ", "é", "€", "😀", "e\u0301", "\n# ", "\r\n# ", "\t"]
    for encoding in ("utf-16", "utf-8", "utf-32"):
        rng = random.Random(encoding)
        with Client(directory, capabilities={"general": {"positionEncodings": ["ebcdic", encoding]}}) as client:
            same(client.encoding, encoding)
            head, tail = 'output "a" { /*', '*/ value = var.absent }\n'
            client.open("main.tf", head + tail)
            for _ in range(150):
                text = client.texts["main.tf"]
                places = [at for at in range(len(head), len(text) - len(tail) + 1) if text[at - 1:at + 1] != "\r\n"]
                first = rng.randrange(len(places))
                last = min(first + rng.choice([0, 0, 1, 5]), len(places) - 1)
                client.edit("main.tf", places[first], places[last], "".join(rng.choices(pieces, k=rng.randrange(4))))
                [found] = client.wait_for_version("main.tf")
                same(client.excerpt("main.tf", found["range"]), "var.absent")


def several_changes_in_one_message(directory):
    def change(line, begin, end_line, end, text):
        return {"range": {"start": {"line": line, "character": begin}, "end": {"line": end_line, "character": end}},
                "text": text}

    with Client(directory) as client:
        client.open("main.tf", "a\rb\r\nc")
        # A lone CR ends a line, and a position beyond an end stands for that end.
        changes = [change(0, 0, 1, 99, 'output "a" {'), change(1, 0, 1, 2 ** 31, "  value = var.absent"),
                   change(7, 0, 9, 0, "\n}\n")]
        client.notify("textDocument/didChange", {"textDocument": {"uri": client.uri("main.tf"), "version": 2},
                                                 "contentChanges": changes})
        client.texts["main.tf"] = UNDECLARED
        same([client.excerpt("main.tf", one["range"]) for one in client.settle()["main.tf"]], ["var.absent"])


def byte_order_marks(directory):
    line = 'output "😀" { value = var.absent }\r\n'.replace('"😀"', '/*😀*/ "a"')
    write_files(directory, {"closed.tf": "\ufeff" + line, "open.tf": ""})
    with Client(directory) as client:
        client.open("open.tf", "\ufeff" + line.replace('"a"', '"b"'))
        for name in ("closed.tf", "open.tf"):
            same([client.excerpt(name, one["range"]) for one in client.settle()[name]], ["var.absent"])
        client.open("closed.tf")
        same([client.excerpt("closed.tf", one["range"]) for one in client.settle()["closed.tf"]], ["var.absent"])


def uris(directory):
    name = "a b#%41?é@+/main.tf"
    write_files(directory, {name: "", name.replace("main", "other"): UNDECLARED})
    with Client(directory) as client:
        # The server answers in the client's spelling.
        spelled = client.uri(name).replace("%40", "@").replace("%C3%A9", "%c3%a9").replace("//", "//localhost", 1)
        client.notify("textDocument/didOpen", {"textDocument": {"uri": spelled, "version": 1, "text": "}"}})
        published = {}
        while spelled not in published:
            params = client.receive()["params"]
            published[params["uri"]] = params["diagnostics"]
        assert published[spelled]
        client.notify("textDocument/didChange", {"textDocument": {"uri": client.uri(name), "version": 2},
                                                 "contentChanges": [{"text": ""}]})
        same(list(client.settle()), [name.replace("main", "other")])
        untitled = {"uri": "untitled:Untitled-1", "languageId": "terraform", "version": 1, "text": "a=1\n"}
        client.notify("textDocument/didOpen", {"textDocument": untitled})
        [edit] = client.request("textDocument/formatting", {"textDocument": untitled})
        same(edit["newText"], " = ")
        same(client.request("textDocument/documentSymbol", {"textDocument": untitled}), None)


def folders(directory):
    """The caller of an open module is found in another folder, for as long as that is part of the workspace."""
    write_files(directory, {"live/main.tf": 'module "app" {\n  source = "../shared/app"\n  other  = 1\n}\n',
                            "shared/app/main.tf": 'output "a" {\n  value = 1\n}\n', "third/main.tf": UNDECLARED})
    with Client(directory, folders=("shared", "third")) as client:
        def change(added, removed):
            client.notify("workspace/didChangeWorkspaceFolders", {"event": {
                "added": [{"uri": client.uri(name), "name": name} for name in added],
                "removed": [{"uri": client.uri(name), "name": name} for name in removed]}})

        client.open("shared/app/main.tf")
        client.open("third/main.tf")
        same(list(client.settle()), ["third/main.tf"])
        change(["live"], [])
        same(sorted(client.settle()), ["live/main.tf", "third/main.tf"])
        change([], ["live"])
        same(list(client.settle()), ["third/main.tf"])


def watched_files(directory):
    write_files(directory, {"main.tf": UNDECLARED})
    capabilities = {"workspace": {"didChangeWatchedFiles": {"dynamicRegistration": True}}}
    with Client(directory, capabilities=capabilities) as client:
        client.open("main.tf")
        same(list(client.settle()), ["main.tf"])
        [registration] = client.received[0]["params"]["registrations"]
        same(registration["method"], "workspace/didChangeWatchedFiles")
        write_files(directory, {"variables.tf": 'variable "absent" {}\n'})
        client.changed_on_disk("variables.tf")
        same(client.settle(), {})
        (directory / "variables.tf").unlink()
        client.changed_on_disk("variables.tf")
        same(list(client.settle()), ["main.tf"])


def cancellation(directory):
    """The evaluation of this specification takes long and ends with an error, which must never be published."""
    slow = ('package a\n\nimport ("list", "pravo.dev/pravo")\n\n_n: list.Range(0, 900, 1)\n'
            "_m: [for a in _n for b in _n for c in _n if c < 0 {a}]\no: pravo.#Output & {value: _m}\n")
    write_files(directory, {"main.cue": slow})
    with Client(directory) as client:
        client.open("main.cue")
        wait_until_computing(client.process.pid)
        # A request does not wait for the analysis that has started meanwhile.
        same(client.ask("signatureHelp", "main.cue", "0, 900")["activeParameter"], 0)
        same(client.diagnostics, {})
        client.replace("main.cue", "_m:", "_m: ")
        wait_until_computing(client.process.pid)
        params = {**client.document("main.cue"), "range": client.range("main.cue"), "context": {}}
        running, waiting = [client.send("textDocument/codeAction", params) for _ in range(2)]
        for request in (waiting, 12345, running):
            client.notify("$/cancelRequest", {"id": request})
        same([error_code(client.result, request) for request in (running, waiting)], [-32800] * 2)
        same(client.diagnostics, {})
        client.replace("main.cue", "900", "901")
        client.replace("main.cue", "901", "absent")
        same([one["code"] for one in client.wait_for_version("main.cue")], ["cue-undeclared"])
        client.replace("main.cue", "absent", "900")


def fixes(directory):
    write_files(directory, {"main.tf": UNUSED.replace("spare = 1", "spare = 1\n  other = 2")})
    with Client(directory) as client:
        client.open("main.tf")
        same([one["tags"] for one in client.settle()["main.tf"]], [[1], [1]])
        same(client.actions("main.tf", "value"), [])
        fix, ignore = client.actions("main.tf", "spare")
        same([fix["isPreferred"], ignore["isPreferred"], fix["diagnostics"][0]["code"]], [True, False, "unused-local"])
        same(client.actions("main.tf", "spare", only=["refactor"]), [])
        client.apply(fix["edit"])
        assert "spare" not in client.texts["main.tf"] and "other" in client.texts["main.tf"]


def fixes_on_save(directory):
    quoted = 'resource "terraform_data" "a" {}\nresource "terraform_data" "b" {\n  depends_on = [%s]\n}\n'
    write_files(directory, {"main.tf": UNUSED + quoted % '"terraform_data.a"'})
    with Client(directory) as client:
        client.open("main.tf")
        client.settle()
        [everything] = client.actions("main.tf", 0, only=["source.fixAll"])
        client.apply(everything["edit"])
        same(client.texts["main.tf"], UNUSED + quoted % "terraform_data.a")


def fixes_of_secrets(directory):
    store = 'resource "vault_kv_secret_v2" "s" {\n  data_json = jsonencode({ key = %s })\n}\n'
    variable = 'variable "key" {\n  sensitive = true\n}\n'
    generator = 'resource "random_password" "key" {\n  length = 20\n}\n'
    call = 'module "m" {\n  source = "../shared"\n  key = %s\n}\n'
    given, generated = "var.key", "random_password.key.result"
    write_files(directory, {"given/main.tf": variable + store % given, "shared/main.tf": variable + store % given,
                            "generated/main.tf": generator + store % generated,
                            "a/main.tf": variable + call % given, "b/main.tf": generator + call % generated})
    with Client(directory) as client:
        def offered(name):
            client.open(name)
            found = [one for one in client.settle()[name] if one["code"] == "secret-in-state"]
            return client.ask("codeAction", name, range=found[0]["range"], context={"diagnostics": found})

        for name in ("generated/main.tf", "shared/main.tf"):
            same([action["title"] for action in offered(name)], ["Ignore `secret-in-state` here"])
        fix = offered("given/main.tf")[0]
        assert "_wo_version" in fix["title"] and not fix["isPreferred"], fix
        same(client.actions("given/main.tf", 0, only=["source.fixAll"]), [])
        client.apply(fix["edit"])
        assert "data_json_wo" in client.texts["given/main.tf"]
        assert "secret-in-state" not in client.codes().get("given/main.tf", [])


def ignore_comments(directory):
    heredoc = 'locals {\n  spare = <<-T\n    text\n    ${try(absent(), 1)}\n  T\n}\n'
    for text, where, code, line in [(UNUSED, "spare", "unused-local", "  spare"),
                                    (UNUSED.replace("\n", "\r\n"), "spare", "unused-local", "  spare"),
                                    (heredoc, "absent", "caught-unknown-function", "  spare")]:
        with Client(directory) as client:
            client.open("main.tf", text)
            [ignore] = [one for one in client.actions("main.tf", where) if one["title"] == f"Ignore `{code}` here"]
            client.apply(ignore["edit"])
            ending = "\r\n" if "\r" in text else "\n"
            same(client.texts["main.tf"], text.replace(line, f"  # pravoc:ignore {code}{ending}{line}"))
            assert code not in client.codes().get("main.tf", [])
    with Client(directory) as client:
        client.open("main.tf", UNDECLARED)
        same([one["title"] for one in client.actions("main.tf", "var.absent")],
             ["Declare variable `absent` in main.tf"])


def formatting(directory):
    with Client(directory) as client:
        for number, text in enumerate([
            'locals {\na="é😀"\n      long   = "${var.x}" # ü\n}', "a=1\r\n  bb   =2\r\n",
            'x = "${\n  y\n}"\n', "a = 1\n", "",
        ]):
            name = f"{number}.tfvars"
            client.open(name, text)
            write_files(directory, {name: text})
            subprocess.run([os.environ["PRAVOC"], "fmt", directory / name], capture_output=True, check=True)
            client.apply_edits(name, client.ask("formatting", name, options={"tabSize": 8, "insertSpaces": False}))
            same(client.texts[name], (directory / name).read_bytes().decode())
        for name, text in [("broken.tf", "a   = {\n"), ("a.cue", "a:   1\n"), ("a.tf.json", "{}")]:
            client.open(name, text)
            same(client.ask("formatting", name), None)


def client_without_capabilities(directory):
    text = 'package a\n\nimport "strings"\n\na: b: strings.Join(["x"], "")\n'
    with Client(directory, capabilities={}) as client:
        client.open("main.cue", text)
        same(client.capabilities["renameProvider"], True)
        same([(one["name"], one["containerName"]) for one in client.ask("documentSymbol", "main.cue")],
             [("a", ""), ("b", "a")])
        items = client.ask("completion", "main.cue", "strings.|Join")["items"]
        assert items and all(item["textEdit"]["newText"] == item["label"] for item in items)
        same(list(client.ask("rename", "main.cue", "b:", newName="c")), ["changes"])


if __name__ == "__main__":
    cases.run([lifecycle, session_from_a_file, leak_in_unsaved_text, positions, several_changes_in_one_message,
               byte_order_marks, uris, folders, watched_files, cancellation, fixes, fixes_on_save, fixes_of_secrets,
               ignore_comments, formatting, client_without_capabilities])
