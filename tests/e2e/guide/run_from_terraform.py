#!/usr/bin/env python3
# ctest-labels: terraform
"""Follows docs/guide/from-terraform.md against moto_server, with Terraform 1.15 and OpenTofu.

A command "in a second terminal" is left at its question, until a block after "answer `WORD`" shows how it ends.
"""
import os
import pathlib
import re
import select
import subprocess
import sys

import pages
from fixture_s3 import Moto
from harness import SOURCE, expect, failures, main, peers

PAGE = SOURCE / "docs/guide/from-terraform.md"
SECONDS_TO_QUESTION = 120


class Reader(pages.Reader):
    waiting = None  # the command in the second terminal, and its process
    answers = 0

    def enter(self, before, block):
        if "in a second terminal" in before:
            self.ask(*block.removeprefix("$ ").split("\n", 1))
        elif answer := re.search(r"answer `(\w+)`", before):
            self.finish(*self.waiting, block, answer[1] + "\n")
            self.waiting = None
            self.answers += 1
        else:
            super().enter(before, block)

    def run_workflow(self):
        init, compare = re.findall("- run: (.*)", (self.directory / ".github/workflows/compare.yml").read_text())
        download = "pravoc -chdir=app state pull"
        before = self.run(download, "...serial...")
        self.run(f"rm -r app/.terraform && {init} && {compare}", "...app: equal...")
        expect("compare leaves the state as it is", self.run(download, "...") == before, before)

    def hold_the_lock_with_terraform(self):
        """The page shows only the other direction."""
        self.enter("in a second terminal", "$ terraform -chdir=app apply\n...Enter a value:")
        self.run("pravoc -chdir=app plan", "error: ... [state-locked] = note: held by ... for OperationTypeApply...")
        self.enter("answer `yes`", "...1 changed...")

    def ask(self, command, shown):
        process = self.start(command, subprocess.PIPE)
        self.waiting = command, process
        printed = b""
        while not pages.matches(shown, printed.decode(errors="replace")):
            ready = select.select([process.stdout], [], [], SECONDS_TO_QUESTION)[0]
            more = os.read(process.stdout.fileno(), 1 << 16) if ready else b""
            if not more:
                expect(f"`{command}` asks what the page shows", False, printed.decode(errors="replace"))
                return
            printed += more


def body(directory):
    terraform = peers.program("terraform-1.15")
    peers.program("curl")
    with Moto() as server:
        url = f"http://127.0.0.1:{server.port}"
        # A request that ignored AWS_ENDPOINT_URL would end at moto as well.
        environment = {**peers.environment(), "HTTPS_PROXY": url, "https_proxy": url, "TF_CLI_ARGS": "-no-color"}
        reader = Reader(pathlib.Path(directory), url, environment, terraform=terraform, tofu=peers.program("tofu"))
        try:
            reader.follow(PAGE)
            if not failures:
                reader.run_workflow()
                reader.hold_the_lock_with_terraform()
        finally:
            if reader.waiting:
                reader.waiting[1].kill()
                reader.waiting[1].wait()
    if not failures:
        expect("each program has held the lock against the other", reader.answers == 2, str(reader.answers))


if __name__ == "__main__":
    sys.exit(main(body))
