#!/usr/bin/env python3
"""A `#SecretEnv` and the constants of an ephemeral resource are never written, inherited or left in /proc.

tests/e2e/secrets/run_canary.py says how the writes are watched.
"""
# ctest-timeout: 900
import pathlib
import secrets
import shutil
import sys

from harness import SYSTEM, built, expect, main, peers
from run_canary import Watch, forms

VARIABLES = ("LOGIN", "ARGUMENT", "UNUSED")
SPECIFICATION = """package estate

import (
    "encoding/base64"
    "strconv"
    "pravo.dev/pravo"
    "pravo.dev/providers/pravo/safe"
)

login: pravo.#SecretEnv & {name: "LOGIN"}
argument: pravo.#SecretEnv & {name: "ARGUMENT"}
unused: pravo.#SecretEnv & {name: "UNUSED"}
trouble: *"none" | string @tag(trouble)
version: *1 | int @tag(version,type=int)

$safe: safe.#Provider & {password: login.value, refuses: trouble == "login"}
main: $safe.#Ephemeral.safe_secret & {
    name:     "@LITERAL@"
    renew_ms: 100
    if trouble == "open" {fails_at: "open"}
}
told: $safe.#Resource.safe_item & {
    takes_ms:          400
    secret_wo:         "\\(base64.Encode(null, argument.value)) \\(argument.value) \\(main.value)"
    secret_wo_version: version
    if trouble == "error" || trouble == "crash" {goes_wrong: trouble}
}
if trouble == "bound" {
    bound: $safe.#Resource.safe_item & {secret_wo: argument.value & =~"^-"}
}
if trouble == "function" {
    parsed: $safe.#Resource.safe_item & {secret_wo: "\\(strconv.Atoi(argument.value))"}
}
if trouble == "leak" {
    leak: pravo.#Output & {value: "\\(argument.value) \\(main.name)"}
}
"""
# The provider records what it inherits, and then what /proc shows of the environment of pravoc.
WRAPPER = """#!/bin/sh
env >> {root}/inherited
cat /proc/$PPID/environ > {root}/environ
exec {root}/terraform-provider-safe
"""


def body(directory: str) -> None:
    peers.program("strace")
    root = pathlib.Path(directory)
    work = root / "work"
    work.mkdir()
    doors = {door: secrets.token_urlsafe(24).replace("-", "x") for door in (*VARIABLES, "literal", "result")}
    (work / "main.cue").write_text(SPECIFICATION.replace("@LITERAL@", doors["literal"]))
    package = root / "mirror/registry.terraform.io/pravo/safe/1.0.0" / SYSTEM
    package.mkdir(parents=True)
    shutil.copy2(built("PRAVOC_PROVIDER"), root / "terraform-provider-safe")
    (package / "terraform-provider-safe_v1.0.0").write_text(WRAPPER.format(root=root))
    (package / "terraform-provider-safe_v1.0.0").chmod(0o755)
    (root / "settings.tfrc").write_text(
        f'provider_installation {{\n  filesystem_mirror {{\n    path = "{root}/mirror"\n  }}\n}}\n')
    environment = {"PRAVO_CACHE_DIR": str(root / "cache"), "TF_CLI_CONFIG_FILE": str(root / "settings.tfrc"),
                   "SAFE_SECRET": doors["result"], **{name: doors[name] for name in VARIABLES}}
    watch = Watch(work, {door: forms(secret) for door, secret in doors.items()})

    def run(command: str, words: str = "", status: int = 0, **variables: str) -> None:
        output = watch.run(command, *command.split(), environment={**environment, **variables}, status=status)
        expect(f"{command} says {words!r}", words in output, output)

    run("init")
    (root / "inherited").unlink()
    # Without a cache the provider is started for its schemas, before the specification is lowered.
    run("plan -out=saved", "1 to add", PRAVO_CACHE_DIR="")
    run("apply saved", "1 added")
    for name in ("inherited", "environ"):
        seen = (root / name).read_text(errors="replace")
        expect(f"{name}: no secret", "SAFE_SECRET" in seen and not any(doors[door] in seen for door in VARIABLES), "")
    for command in ("show -json saved", "plan -json -t version=2", "apply -auto-approve -json -t version=2",
                    "check -prove -json", "audit -json", "ir", "validate", "graph -type=apply"):
        run(command)
    run("plan -refresh-only", TF_LOG="trace")
    for trouble, words in (("login", "is wrong"), ("open", "the safe stays shut"), ("error", "does not fit"),
                           ("crash", "crashed"), ("bound", "main.cue"), ("function", "strconv.Atoi"),
                           ("leak", "ephemeral-in-root-output")):
        run(f"apply -auto-approve -t version=3 -t trouble={trouble}", words, status=1)
    run("destroy -auto-approve")
    mistyped = SPECIFICATION.replace("renew_ms: 100", 'renew_ms: "@LITERAL@"')
    (work / "main.cue").write_text(mistyped.replace("@LITERAL@", doors["literal"]))
    for command in ("check", "check -json", "validate", "plan"):
        run(command, "renew_ms", status=1)


if __name__ == "__main__":
    sys.exit(main(body))
