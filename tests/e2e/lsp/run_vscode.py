#!/usr/bin/env python3
# ctest-labels: services
"""The extension in VS Code, as code-server shows it to Chromium. PRAVOC_UPDATE=1 renews docs/images/editor.png."""
import contextlib
import json
import os
import pathlib
import secrets
import signal
import subprocess
import sys
import urllib.parse

import cases
from browser import CONTROL, DELETE, DIRECT, ENTER, ESCAPE, Browser
from harness import PRAVOC, SOURCE, Project, built, peers
from ports import reserved_port
from servers import HOST, Server
from waiting import wait_until

sys.path.insert(0, str(SOURCE / "tools/package"))
import vsix  # noqa: E402

FILES = {
    "main.tf": '''locals {
  name = "shop-${var.stage}"
}

resource "aws_instance" "web" {
  count = var.replicas

  ami           = var.image
  instance_type = var.instance_type
  tags          = { Service = "web", Name = "${local.name}-${count.index}" }
}

resource "aws_s3_bucket" "assets" {
  bucket = "${local.name}-assets"
}

output "addresses" {
  value = aws_instance.web[*].private_ip
}
''',
    "variables.tf": '''variable "stage" { type = string }
variable "replicas" { type = number }
variable "instance_type" { type = string }

variable "image" {
  type    = string
  default = "ami-0123456789abcdef0"
}
''',
    "versions.tf": '''terraform {
  required_version = ">= 1.5"
  required_providers {
    aws = { source = "hashicorp/aws", version = "~> 6.0" }
  }
}
''',
    "dev.tfvars": 'stage         = "dev"\nreplicas      = 1\ninstance_type = "t3.micro"\n',
    "prod.tfvars": 'stage         = "prod"\nreplicas      = 3\ninstance_type = "m7i.large"\n',
    "pravoc.hcl": '''roots "." {
  environments = ["dev", "prod"]
  var_files    = ["${environment}.tfvars"]
  workspace    = environment
}
''',
}
LEAK = '''terraform {
  required_providers {
    postgresql = { source = "cyrilgdn/postgresql" }
  }
}
variable "token" {
  type      = string
  ephemeral = true
}
locals {
  name = "shop-${40 + 2}"
}
resource "terraform_data" "probe" {
  input = "Bearer ${var.token}"
}
resource "postgresql_database" "shop" {
  name = local.name
  ownr = "app"
}
'''
SETTINGS = {
    "security.workspace.trust.startupPrompt": "never",
    # No connections but the browser's.
    "chat.disableAIFeatures": True,
    "extensions.autoCheckUpdates": False,
    "extensions.autoUpdate": False,
    "git.enabled": False,
    "json.schemaDownload.enable": False,
    "remote.autoForwardPorts": False,
    "telemetry.telemetryLevel": "off",
    "workbench.enableExperiments": False,
    # What is typed reaches the server only through the extension.
    "editor.quickSuggestions": {"other": "off"},
    "files.autoSave": "off",
    # For the screenshot.
    "breadcrumbs.enabled": False,
    "editor.hover.above": False,
    "editor.lightbulb.enabled": "off",
    "editor.lineHeight": 21,
    "editor.matchBrackets": "never",
    "editor.minimap.enabled": False,
    "editor.padding.top": 10,
    "editor.scrollBeyondLastLine": False,
    "workbench.activityBar.location": "hidden",
    "workbench.secondarySideBar.defaultVisibility": "hidden",
    "workbench.startupEditor": "none",
}
# The editor reuses the elements of lines, so only their positions give the order.
VISIBLE_TEXT = """
  return [...document.querySelectorAll(arguments[0])].filter((e) => e.offsetHeight)
    .sort((a, b) => a.offsetTop - b.offsetTop).map((e) => e.innerText).join('\\n')"""
# No input is known to trap the server. With this before worker.js, a `~` in a document does.
TRAP = """{
  const threads = require("worker_threads");
  const receive = threads.receiveMessageOnPort;
  // (func (export "f") unreachable)
  const code = Buffer.from("0061736d0100000001040160000003020100070501016600000a05010300000b", "hex");
  threads.receiveMessageOnPort = (port) => {
    const received = receive(port);
    if (received.message.input?.includes(0x7e)) new WebAssembly.Instance(new WebAssembly.Module(code)).exports.f();
    return received;
  };
}
"""
HOVER = ".part.editor .monaco-hover:not(.hidden) .hover-row:not(.status-bar)"


class CodeServer(Server):
    """Has the extension installed. Its terminal is a shell, hence the password."""

    account = {"process_group": 0}

    def __init__(self, settings=None, is_trusted=True):
        self.settings = SETTINGS | (settings or {})
        self.options = ["--disable-workspace-trust"] * is_trusted
        peers.program("npm")
        # The launcher of conda-forge takes any Node.js from PATH, and splits arguments at spaces.
        prefix = pathlib.Path(peers.program("code-server")).resolve().parents[1]
        self.program = [prefix / "bin/node", prefix / "share/code-server/out/node/entry.js"]
        if not all(path.exists() for path in self.program):
            peers.skip("code-server is not that of conda-forge (tools/dev peers)")
        self.password = secrets.token_hex(8)

    def command(self):
        self.environment |= {"EXTENSIONS_GALLERY": "{}", "PASSWORD": self.password}
        (self.path / "bin").mkdir()
        (self.path / "bin/terraform").symlink_to(peers.program("terraform"))
        self.environment["PATH"] = f"{self.path}/bin:/usr/bin:/bin"
        Project(self.path / "data", {f"{one}/settings.json": json.dumps(self.settings) for one in ("User", "Machine")})
        command = [*self.program, "--user-data-dir", self.path / "data", "--extensions-dir", self.path / "extensions",
                   "--disable-telemetry", "--disable-update-check", "--disable-proxy", *self.options]
        package = vsix.pack(pathlib.Path(built("PRAVOC_WASM")).parents[1], self.path / "work", self.path)
        subprocess.run([*command, "--install-extension", package], env=self.environment, check=True)
        self.address = f"{HOST}:{reserved_port()}"
        return [*command, "--bind-addr", self.address]

    def ready(self):
        with DIRECT.open(f"http://{self.address}/healthz", timeout=60):
            return True

    def bundled_servers(self):
        """The ids of their processes."""
        return subprocess.run(["pgrep", "-f", f"{self.path}/extensions/.*/server/pravoc.js lsp"],
                              capture_output=True, text=True).stdout.split()

    def exports(self):
        return list(self.path.glob(".cache/pravo/exported/*.json"))

    def stop(self):
        """The extension host would outlive the server, and write to the folder while that is removed."""
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()


class Editor:
    """A window that shows one file of a folder."""

    def __init__(self, browser, server, file):
        self.browser, self.source = browser, file.read_text()
        browser.resize(900, 537)
        browser.call("/url", {"url": f"http://{server.address}/login"})
        browser.run("return fetch('login', {method: 'POST', body: new URLSearchParams({password: arguments[0]})})"
                    ".then(() => null)", server.password)
        uri = f"vscode-remote://{server.address}{file}"
        query = {"folder": file.parent, "payload": json.dumps([["openFile", uri]])}
        browser.call("/url", {"url": f"http://{server.address}/?{urllib.parse.urlencode(query)}"})
        self.wait(lambda: self.source.splitlines()[0] in self.text(), "the file is open")
        browser.press("b", holding=CONTROL)  # closes the side bar

    def wait(self, condition, what):
        try:
            wait_until(condition, what, pause=0.5)
        except AssertionError as error:
            raise AssertionError(f"{error}; the window shows:\n{self.text('body')}") from None

    def text(self, selector=".part.editor .view-line"):
        """By default the lines of the file, with their inlay hints."""
        return self.browser.run(VISIBLE_TEXT, selector).replace("\xa0", " ")

    def go_to(self, text, offset):
        """Puts the cursor `offset` characters into the first `text` of the file on disk."""
        lines = self.source[:self.source.index(text) + offset].split("\n")
        self.browser.press(ESCAPE)
        self.browser.press("g", holding=CONTROL)
        self.browser.wait_for(".quick-input-box input:focus")
        self.browser.press(f"{len(lines)}:{len(lines[-1]) + 1}{ENTER}")
        self.wait(lambda: f"Ln {len(lines)}, Col {len(lines[-1]) + 1}" in self.text(".statusbar"), "the cursor moves")

    def hover(self, text):
        """The rendered hover on the last character of `text`. It stays open."""
        def is_open():
            if not (shown := self.text(HOVER)):  # nothing answers before the extension is active
                self.browser.press("ki", holding=CONTROL)
            return shown and "Loading..." not in shown

        self.go_to(text, len(text) - 1)
        self.wait(is_open, f"{text} has a hover")
        return self.text(HOVER)


def hover_and_diagnostic(directory):
    project = Project(directory / "shop", FILES)
    with CodeServer({"pravoc.path": str(PRAVOC)}) as server, contextlib.closing(Browser()) as browser:
        editor = Editor(browser, server, project.path / "main.tf")
        hover = editor.hover("local.name")
        assert all(part in hover for part in ('dev: "shop-dev"', 'prod: "shop-prod"', "prod.tfvars")), hover
        editor.wait(lambda: "dev 1, prod 3" in editor.text(), "the count is shown")
        cases.same(browser.count(".squiggly-error, .squiggly-warning"), 0)
        if os.environ.get("PRAVOC_UPDATE") == "1":
            browser.screenshot(SOURCE / "docs/images/editor.png", ".part.editor")

        editor.go_to("var.image", len("var.image"))
        browser.press("s")
        editor.wait(lambda: browser.count(".squiggly-error"), "the mistake is marked")
        problem = editor.hover("var.image")
        assert "`images`" in problem and "undeclared-variable" in problem, problem
        browser.press("z", holding=CONTROL)
        editor.wait(lambda: not browser.count(".squiggly-error"), "the mark is gone")
        cases.same(server.bundled_servers(), [])


def initialized_by_terraform(directory):
    project = Project(directory / "shop", {"main.tf": LEAK}, environment=peers.environment("postgresql"))
    project.run("init", program=peers.program("terraform"))
    return project.path / "main.tf"


def without_a_native_program(directory):
    file = initialized_by_terraform(directory)
    with CodeServer() as server, contextlib.closing(Browser()) as browser:
        editor = Editor(browser, server, file)
        assert '"shop-42"' in (hover := editor.hover("local.name")), hover
        editor.wait(lambda: browser.count(".squiggly-error") == 2, "the leak and the misspelt argument are marked")
        assert "ephemeral-in-resource" in (leak := editor.hover("Bearer")), leak

        editor.go_to("ownr", 1)
        browser.press(".", holding=CONTROL)
        editor.wait(lambda: "Write `owner`" in editor.text(".action-widget"), "the fix is offered")
        browser.press(ENTER)
        editor.wait(lambda: "owner =" in editor.text() and browser.count(".squiggly-error") == 1, "it is fixed")
        cases.same(len(server.exports()), 1)


def restart_after_a_trap(directory):
    file = Project(directory / "shop", {"main.tf": "locals {\n  name = var.missing # note\n}\n"}).path / "main.tf"
    with CodeServer() as server, contextlib.closing(Browser()) as browser:
        [worker] = server.path.glob("extensions/*/server/worker.js")
        worker.write_text(worker.read_text().replace('"use strict";', '"use strict";' + TRAP))
        editor = Editor(browser, server, file)
        editor.wait(lambda: browser.count(".squiggly-error") == 1, "the mistake is marked")

        editor.go_to("note", 0)
        browser.press("~")
        editor.wait(lambda: "crashed 5 times" in editor.text(".notifications-toasts"), "each new server has trapped")
        cases.same(server.bundled_servers(), [])

        editor.go_to("note", 0)
        browser.press(f"{DELETE}mended ")
        browser.press("s", holding=CONTROL)
        editor.wait(server.bundled_servers, "saving starts a server")
        assert "undeclared-variable" in (problem := editor.hover("var.missing")), problem


def untrusted_workspace(directory):
    file = initialized_by_terraform(directory)
    with CodeServer({"pravoc.path": str(PRAVOC)}, is_trusted=False) as server, contextlib.closing(Browser()) as browser:
        editor = Editor(browser, server, file)
        editor.wait(lambda: browser.count(".squiggly-error") == 1, "the leak is marked")
        editor.wait(lambda: browser.count(".squiggly-info"), "the missing schema is noted")
        assert '"shop-42"' in editor.hover("local.name")
        cases.same((len(server.bundled_servers()), server.exports()), (1, []))


if __name__ == "__main__":
    cases.run([hover_and_diagnostic, without_a_native_program, restart_after_a_trap, untrusted_workspace])
