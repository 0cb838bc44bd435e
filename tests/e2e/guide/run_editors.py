#!/usr/bin/env python3
"""Takes the tour of docs/guide/editors.md. lsp/run_neovim.py tests the set-up on that page."""
import pathlib
import re
import sys

from harness import SOURCE, expect, main
from lsp_client import Client, write_files

PAGE = (SOURCE / "docs/guide/editors.md").read_text()


def shows(what, wanted, answer):
    expect(f"the page has the {what}", " ".join(wanted.split()) in " ".join(answer.split()), answer)


def body(directory):
    root = pathlib.Path(directory).resolve()
    write_files(root, dict(re.findall(r"Save this as `(\S+)`:\s+```hcl\n(.*?)```", PAGE, re.S)))
    hint, hover, fix, move = re.findall(r"```text\n(.*?)```", PAGE, re.S)
    with Client(root) as client:
        client.open("main.tf")
        shows("hint", hint, client.ask("inlayHint", "main.tf", range=client.range("main.tf"))[0]["label"])
        shows("hover", hover, re.sub("[*`]", "", client.ask("hover", "main.tf", "value")["contents"]["value"]))
        client.replace("main.tf", "length(var.sizes)", "length(var.sizse)")
        action = client.actions("main.tf", "sizse")[0]
        shows("quick fix", fix, action["title"])
        client.apply(action["edit"])
        client.apply(client.ask("rename", "main.tf", "node", newName="server"))
        shows("move", move, client.text("main.tf"))


if __name__ == "__main__":
    sys.exit(main(body))
