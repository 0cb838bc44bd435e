#!/usr/bin/env python3
# ctest-labels: services
"""The VS Code extension is packed with all that it loads, and VS Code's own tokenizer colours HCL with its grammar."""
import json
import os
import pathlib
import shutil
import subprocess
import sys
from xml.etree import ElementTree

from installed import pack

from harness import PRAVOC, built, expect, main, peers
from lsp_client import Client

TOKENIZE = pathlib.Path(__file__).with_name("tokenize.js")
CHOOSE = 'JSON.stringify(require("./server.js").chooseServer(...JSON.parse(process.argv[1])))'
# Some text, one of its tokens, and how the innermost scope of that token starts.
CASES = [
    ('resource "a_b" "c" {\n}', "resource", "entity.name.type"),
    ('resource "a_b" "c" {\n}', '"a_b"', "variable.other.enummember"),
    ("a {\n  dynamic b { c = 1 }\n}", "c", "variable.other.readwrite"),
    ("a = 1 # b", "# b", "comment.line"),
    ("a = 1 // b", "// b", "comment.line"),
    ("/* a\nb = 1\n*/", "b = 1", "comment.block"),
    ('a = "http://b#c"', "http://b#c", "string.quoted"),
    ('a = "b\\"c"', '\\"', "constant.character.escape"),
    ('a = "$${b}"', "b}", "string.quoted"),
    ('a = "${upper("}")}"', "upper", "entity.name.function"),
    ('a = "${{ b = 1 }.b} c"', " c", "string.quoted"),
    ('a = "%{ if b ~}c%{ endif }"', "endif", "keyword.control"),
    ('a = "unclosed\nb = true', "true", "constant.language"),
    ('a = <<-EOT\n  # "b\n  EOT2 {\n  EOT', '  # "b', "string.unquoted.heredoc"),
    ("a = <<EOT\n${var.b}\nEOT", "var", "support.variable"),
    ("a = f(<<EOT\nb\nEOT\n, null)", "null", "constant.language"),
    ("a = [for b in c : b if b]", "in", "keyword.control"),
    ("a = { for b in c : b => b... }", "=>", "keyword.operator"),
    ("a = { b = c == 1 }", "c", "variable.other.hcl"),
    ("a = b.for", "for", "variable.other.member"),
    ("a = format-2", "format-2", "variable.other.hcl"),
    ("a = 1.5e-3", "1.5e-3", "constant.numeric"),
    ("a = provider::aws::arn_parse(b)", "provider::aws::arn_parse", "entity.name.function"),
    ('variable "a" {\n  type = object({\n    b = optional(number, 1)\n  })\n}', "number", "storage.type"),
    ('variable "a" { type = object({ set = bool }) }', "set", "variable.other.readwrite"),
    ("a = [for string in b : 1]", "string", "variable.other.hcl"),
]


def run(*command, **options):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True, **options).stdout


def unpack(directory):
    vsix = pack("vsix.py", pathlib.Path(built("PRAVOC_WASM")).parents[1], directory)
    run(peers.program("unzip"), "-q", vsix, "-d", directory)
    extension = directory / "extension"
    package = json.loads((extension / "package.json").read_text())
    manifest = ElementTree.parse(directory / "extension.vsixmanifest")
    version = manifest.find(".//{*}Identity").get("Version")
    expect("the version of pravoc", version == package["version"] and version in run(PRAVOC, "--version"), version)
    expect("it is for every system", manifest.find(".//{*}Identity").get("TargetPlatform") is None, "")
    typed = {row.get("Extension") for row in ElementTree.parse(directory / "[Content_Types].xml").getroot()}
    expect("content types", {".js", ".json", ".vsixmanifest"} <= typed, str(typed))
    contributes = package["contributes"]
    named = [directory / asset.get("Path") for asset in manifest.findall(".//{*}Asset")]
    named += [extension / name for name in (package["main"], *(row["path"] for row in contributes["grammars"]),
                                            *(row["configuration"] for row in contributes["languages"]))]
    expect("the files that the manifests name", all(path.is_file() for path in named), str(named))
    plain = {row["id"] for row in contributes["languages"]} - {row["language"] for row in contributes["grammars"]}
    expect("every language of HCL has the grammar", plain == {"cue"}, str(plain))
    return extension, package


def test_loading(directory, extension):
    """Only the editor has the module `vscode`. Each of its names is a class here, which is enough to load."""
    (directory / "editor").mkdir()
    (directory / "editor/vscode.js").write_text("module.exports = new Proxy({}, {get: () => class {}});")
    exported = run(peers.program("node"), "-p", "typeof require('./').activate", cwd=extension,
                   env={**os.environ, "NODE_PATH": str(directory / "editor")})
    expect("the extension loads", exported.strip() == "function", exported)


def test_server(directory, extension):
    node = shutil.which("node")
    (directory / "bin").mkdir()
    (directory / "bin/pravoc").symlink_to(PRAVOC)

    def choose(setting, is_trusted, path):
        return json.loads(run(node, "-p", CHOOSE, json.dumps([setting, is_trusted]), cwd=extension, env={"PATH": path}))

    installed = f"/none:{directory}/bin"
    expect("the setting comes first", choose("/opt/pravoc", True, installed)["command"] == "/opt/pravoc", "")
    expect("then PATH", choose("", True, installed)["command"] == f"{directory}/bin/pravoc", "")
    for setting, is_trusted, path in (("", True, "/none:../bin"), ("/opt/pravoc", False, installed)):
        server = choose(setting, is_trusted, path)
        environment = server["options"]["env"]
        expect("only trust lets it start programs", (not environment["PRAVO_UNTRUSTED_WORKSPACE"]) == is_trusted, "")
        with Client(directory / "bin", command=[server["command"], *server["args"]], env=environment) as client:
            client.open("main.tf", 'output "o" { value = var.missing }\n')
            expect("the bundled server checks",
                   server["args"][0].startswith(str(extension)) and "main.tf" in client.codes(), str(server))


def test_grammar(directory, extension, package):
    tools = directory / "tools"
    run(peers.program("npm"), "install", "--prefix", tools, "--ignore-scripts", "--no-audit", "--no-fund",
        *(f"{name}@{version}" for name, version in package["devDependencies"].items()))

    def tokenize(texts):
        """The tokens of each text. None may leave anything open that colours the next."""
        tokens = json.loads(run(peers.program("node"), TOKENIZE, extension / "hcl.tmLanguage.json",
                                input="".join(f"{text}\n#next\n" for text in texts),
                                env={**os.environ, "NODE_PATH": str(tools / "node_modules")}))
        ends = [at for at, token in enumerate(tokens) if token == ["#next", ["comment.line.number-sign.hcl"]]]
        expect("each text ends at the top level", len(ends) == len(texts), f"{len(ends)} of {len(texts)} do")
        return [tokens[begin:end] for begin, end in zip([0, *ends], ends)]

    for (text, token, scope), tokens in zip(CASES, tokenize([case[0] for case in CASES])):
        scopes = next((scopes for spelling, scopes in tokens if spelling == token), [])
        expect(f"{token} in {text!r}", bool(scopes) and scopes[-1].startswith(scope), str(tokens))
    tokenize([path.read_text() for path in sorted((peers.SOURCE / "tools/demo").rglob("*.tf"))])


def test(directory):
    peers.program("npm")
    directory = pathlib.Path(directory)
    extension, package = unpack(directory)
    test_loading(directory, extension)
    test_server(directory, extension)
    test_grammar(directory, extension, package)


if __name__ == "__main__":
    sys.exit(main(test))
