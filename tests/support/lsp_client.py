"""A small LSP client for the tests of `pravoc lsp`.

    with Client(directory) as client:
        client.open("main.tf", text)                  # without a text: that on disk
        client.settle()                               # {"main.tf": [diagnostic, ...]}
        client.ask("hover", "main.tf", "var.|name")   # the cursor is at the `|`
        client.apply(client.ask("rename", "main.tf", "var.|name", newName="other"))

Files are named relative to `directory`. Offsets count characters of Python strings.
"""
import json
import os
import pathlib
import queue
import re
import shutil
import subprocess
import tempfile
import threading
import urllib.parse

TIMEOUT = 60
LANGUAGES = {".tf": "terraform", ".tfvars": "terraform-vars", ".cue": "cue"}
CAPABILITIES = {
    "textDocument": {
        "completion": {"completionItem": {"snippetSupport": True}},
        "documentSymbol": {"hierarchicalDocumentSymbolSupport": True},
        "publishDiagnostics": {"relatedInformation": True, "versionSupport": True},
        "rename": {"prepareSupport": True},
    },
    "workspace": {"workspaceEdit": {"documentChanges": True}, "workspaceFolders": True},
}
LINE_END = re.compile(r"\r\n|\r|\n")


class ResponseError(Exception):
    def __init__(self, error):
        super().__init__(error["message"])
        self.code = error["code"]


def frame(message):
    """A message, or bytes as they are, with a header."""
    body = message if isinstance(message, bytes) else json.dumps({"jsonrpc": "2.0", **message}).encode()
    return b"Content-Length: %d\r\n\r\n%s" % (len(body), body)


def units(text, encoding):
    if encoding == "utf-32":
        return len(text)
    return len(text.encode("utf-16-le", "surrogatepass")) // 2 if encoding == "utf-16" else len(text.encode())


def position_of(text, offset, encoding="utf-16"):
    before = text[:offset].replace("\r\n", "\n").replace("\r", "\n")
    return {"line": before.count("\n"), "character": units(before.rpartition("\n")[2], encoding)}


def offset_of(text, position, encoding="utf-16"):
    """Fails for a position that is not in the text."""
    offset = ([0] + [match.end() for match in LINE_END.finditer(text)])[position["line"]]
    left = position["character"]
    while left > 0:
        assert text[offset] not in "\r\n", f"{position} is beyond the end of its line"
        left -= units(text[offset], encoding)
        offset += 1
    assert left == 0, f"{position} is within a character"
    return offset


def write_files(directory, files):
    for name, text in files.items():
        path = pathlib.Path(directory, name)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(text.encode())


def server_command():
    """PRAVOC_LSP names the script of the WebAssembly server. A test may give that server a PATH without Node.js."""
    script = os.environ.get("PRAVOC_LSP")
    return [shutil.which("node"), script, "lsp"] if script else [os.environ["PRAVOC"], "lsp"]


class Client:
    def __init__(self, directory, folders=(".",), capabilities=None, initialize=True, env=None, command=None,
                 **options):
        self.directory = pathlib.Path(directory)
        self.texts = {}  # of the open documents
        self.versions = {}
        self.diagnostics = {}  # of the files that have any
        self.received = []  # notifications, and requests of the server, except for diagnostics
        self.encoding = "utf-16"
        self.capabilities = None  # of the server
        self._last_id = 0
        self._responses = {}
        self._incoming = queue.Queue()
        self._stderr = tempfile.TemporaryFile()
        self.process = subprocess.Popen(command or server_command(), stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                        stderr=self._stderr, env=env)
        threading.Thread(target=self._read, daemon=True).start()
        if initialize:
            self.initialize(folders, capabilities, initializationOptions=options)

    def __enter__(self):
        return self

    def __exit__(self, error, *_):
        """Unless the test has failed or has ended the server: it must shut down, and have had no internal error."""
        try:
            if error is None and self.process.poll() is None:
                assert self.request("shutdown") is None
                self.notify("exit")
                assert self.process.wait(TIMEOUT) == 0
                assert self.stderr() == "", self.stderr()
                assert not self.logged(1), self.logged(1)
        finally:
            self.process.kill()
            self.process.wait()

    # The protocol

    def _read(self):
        try:
            while header := self.process.stdout.readline():
                length = re.fullmatch(rb"Content-Length: (\d+)\r\n", header)
                assert length and self.process.stdout.readline() == b"\r\n", f"not a header: {header!r}"
                self._incoming.put(json.loads(self.process.stdout.read(int(length[1])).decode()))
            self._incoming.put(EOFError(f"the server has ended: {self.stderr()}"))
        except (AssertionError, ValueError) as error:
            self._incoming.put(error)

    def stderr(self):
        return os.pread(self._stderr.fileno(), 1 << 20, 0).decode(errors="replace")

    def logged(self, level):
        return [message["params"]["message"] for message in self.received
                if message["method"] == "window/logMessage" and message["params"]["type"] == level]

    def write(self, data):
        self.process.stdin.write(data)
        self.process.stdin.flush()

    def receive(self):
        """Waits for one message, records it and returns it."""
        message = self._incoming.get(timeout=TIMEOUT)
        if isinstance(message, Exception):
            raise message
        assert message["jsonrpc"] == "2.0"
        if "method" not in message:
            assert ("result" in message) != ("error" in message), message
            self._responses[message["id"]] = message
        elif message["method"] == "textDocument/publishDiagnostics":
            name = self.name(message["params"]["uri"])
            self.diagnostics[name] = message["params"]["diagnostics"]
            if not self.diagnostics[name]:
                del self.diagnostics[name]
        else:
            self.received.append(message)
            if "id" in message:
                self.write(frame({"id": message["id"], "result": None}))
        return message

    def notify(self, method, params=None):
        self.write(frame({"method": method} if params is None else {"method": method, "params": params}))

    def send(self, method, params=None):
        """Sends a request, and returns its id."""
        self._last_id += 1
        self.write(frame({"id": self._last_id, "method": method, **({} if params is None else {"params": params})}))
        return self._last_id

    def result(self, request_id):
        while request_id not in self._responses:
            self.receive()
        response = self._responses.pop(request_id)
        if "error" in response:
            raise ResponseError(response["error"])
        return response["result"]

    def request(self, method, params=None):
        return self.result(self.send(method, params))

    def initialize(self, folders=(".",), capabilities=None, **params):
        result = self.request("initialize", {
            "processId": os.getpid(), "rootUri": None,
            "capabilities": CAPABILITIES if capabilities is None else capabilities,
            "workspaceFolders": [{"uri": self.uri(name), "name": name} for name in folders], **params})
        self.capabilities = result["capabilities"]
        self.encoding = self.capabilities["positionEncoding"]
        self.notify("initialized", {})

    # Documents

    def uri(self, name):
        return (self.directory / name).as_uri()

    def name(self, uri):
        if not uri.startswith("file:"):
            return uri
        return os.path.relpath(urllib.parse.unquote(urllib.parse.urlsplit(uri).path), self.directory)

    def text(self, name):
        return self.texts[name] if name in self.texts else (self.directory / name).read_bytes().decode("utf-8-sig")

    def document(self, name):
        return {"textDocument": {"uri": self.uri(name)}}

    def open(self, name, text=None):
        self.texts[name] = self.text(name) if text is None else text
        self.versions[name] = 1
        self.notify("textDocument/didOpen", {"textDocument": {
            "uri": self.uri(name), "languageId": LANGUAGES.get(os.path.splitext(name)[1], "plaintext"), "version": 1,
            "text": self.texts[name]}})

    def _send_change(self, name, text, change):
        self.texts[name] = text
        self.versions[name] += 1
        self.notify("textDocument/didChange", {
            "textDocument": {"uri": self.uri(name), "version": self.versions[name]}, "contentChanges": [change]})

    def change(self, name, text):
        """Replaces the whole text."""
        self._send_change(name, text, {"text": text})

    def edit(self, name, begin, end, text):
        """Replaces the characters [begin, end), as an incremental change."""
        old = self.texts[name]
        self._send_change(name, old[:begin] + text + old[end:], {"range": self.range(name, begin, end), "text": text})

    def replace(self, name, old, new):
        """Replaces the first occurrence."""
        begin = self.texts[name].index(old)
        self.edit(name, begin, begin + len(old), new)

    def save(self, name):
        write_files(self.directory, {name: self.texts[name]})
        self.notify("textDocument/didSave", self.document(name))

    def close(self, name):
        del self.texts[name]
        self.notify("textDocument/didClose", self.document(name))

    def changed_on_disk(self, *names):
        self.notify("workspace/didChangeWatchedFiles", {"changes": [
            {"uri": self.uri(name), "type": 2 if (self.directory / name).exists() else 3} for name in names]})

    def range(self, name, begin=0, end=None):
        text = self.text(name)
        return {"start": position_of(text, begin, self.encoding),
                "end": position_of(text, len(text) if end is None else end, self.encoding)}

    def span(self, name, range_):
        return tuple(offset_of(self.text(name), range_[side], self.encoding) for side in ("start", "end"))

    def excerpt(self, name, range_):
        begin, end = self.span(name, range_)
        return self.text(name)[begin:end]

    # Questions

    def settle(self):
        """Waits until all edits are analysed, and returns the diagnostics by file."""
        start = {"line": 0, "character": 0}
        self.request("textDocument/codeAction", {
            "textDocument": {"uri": "untitled:settle"}, "range": {"start": start, "end": start}, "context": {}})
        return self.diagnostics

    def wait_for_version(self, name):
        """Waits for the diagnostics of the edit that was just sent, without a request."""
        while True:
            params = self.receive().get("params") or {}
            if params.get("uri") == self.uri(name) and params.get("version") == self.versions[name]:
                return params["diagnostics"]

    def codes(self):
        """The sorted ids of the diagnostics by file, after `settle`."""
        return {name: sorted(one["code"] for one in found) for name, found in self.settle().items()}

    def cursor(self, name, where):
        """`where` is an offset, or a part of the text with a `|` for the cursor; without one, at its start."""
        if isinstance(where, int):
            return where
        return self.text(name).index(where.replace("|", "", 1)) + max(where.find("|"), 0)

    def ask(self, method, name, where=None, **params):
        """Requests `textDocument/METHOD`."""
        if where is not None:
            params["position"] = position_of(self.text(name), self.cursor(name, where), self.encoding)
        return self.request(f"textDocument/{method}", {**self.document(name), **params})

    def actions(self, name, where, **context):
        offset = self.cursor(name, where)
        return self.ask("codeAction", name, range=self.range(name, offset, offset),
                        context={"diagnostics": [], **context})

    def apply_edits(self, name, edits):
        """Applies a list of TextEdit, and opens the file for that if necessary."""
        if name not in self.texts:
            self.open(name)
        text, done = self.texts[name], None
        spans = sorted((*self.span(name, edit["range"]), index) for index, edit in enumerate(edits))
        for begin, end, index in reversed(spans):
            assert begin <= end and (done is None or end <= done), f"edits overlap: {edits}"
            text, done = text[:begin] + edits[index]["newText"] + text[end:], begin
        self.change(name, text)

    def apply(self, workspace_edit):
        for change in workspace_edit.get("documentChanges", []):
            name = self.name(change["textDocument"]["uri"])
            assert change["textDocument"]["version"] == (self.versions[name] if name in self.texts else None)
            self.apply_edits(name, change["edits"])
        for uri, edits in workspace_edit.get("changes", {}).items():
            self.apply_edits(self.name(uri), edits)
