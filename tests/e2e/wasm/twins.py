"""Runs a command with the WebAssembly program and the native one, and compares what they print."""
import difflib
import os
import re
import subprocess

from harness import PRAVOC, built, expect, peers

WASM = built("PRAVOC_WASM")
if not os.path.exists(WASM):
    peers.skip("the WebAssembly program is not built (tools/dev wasm)")

# The intended differences, which docs/reference/installation.md lists. Each pattern is replaced on both sides.
INTENDED = [
    # It has no `init`, and advises that of Terraform or OpenTofu.
    (r"`terraform init` or `tofu init` beside the .tf files, and then this check with `-load-schemas`",
     "`pravoc init`"),
    (r"Only pravoc for Linux installs the providers of a specification", "Run `pravoc init`"),
    (r"`terraform get` or `tofu get`", "`pravoc get`"),
    (r"`(terraform|tofu) init`", "`pravoc init`"),
    (r"Only pravoc for Linux fetches remote sources\.|(Run )?`pravoc init DIR/\.\.\.` [^.]*\.", "FETCH"),
    (r" in [\d.]+ m?s\b", " in TIME"),
]


def output(program, directory, arguments, stdin=b""):
    environment = peers.environment() | {"PRAVO_CACHE_DIR": ""}
    done = subprocess.run([program, *arguments], cwd=directory, input=stdin, capture_output=True, env=environment)
    text = f"exit {done.returncode}\n" + (done.stdout + done.stderr).decode(errors="backslashreplace")
    # Longer advice wraps elsewhere.
    text = re.sub(r"\n {11}(?=\S)", " ", text)
    for pattern, replacement in INTENDED:
        text = re.sub(pattern, replacement, text)
    return text


def expect_same(directory, *arguments, stdin=b""):
    """Returns the native output."""
    native, wasm = (output(program, directory, arguments, stdin) for program in (PRAVOC, WASM))
    lines = [] if native == wasm else difflib.unified_diff(
        native.split("\n"), wasm.split("\n"), "native", "wasm", n=0, lineterm="")
    expect(f"{os.path.basename(directory)}: {' '.join(arguments)}", native == wasm, "\n".join(lines)[:20000])
    return native
