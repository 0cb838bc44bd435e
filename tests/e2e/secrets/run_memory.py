#!/usr/bin/env python3
"""CUE's functions copy an ephemeral value into plain strings. None of the copies stays in memory after it is closed."""
import pathlib
import sys
import time

from harness import PRAVOC, built, expect, main
from leases import Place
from run_stray_secrets import copies_in_memory

SPECIFICATION = """package estate

import (
    "encoding/json"
    "strings"
    "pravo.dev/providers/hashicorp/local"
    "pravo.dev/providers/pravo/lease"
    "pravo.dev/providers/pravo/safe"
)

$lease: lease.#Provider
$local: local.#Provider
$safe: safe.#Provider
t: $lease.#Ephemeral.lease_token & {ttl_ms: 60000}
_user: $safe.#Resource.safe_item & {
    secret_wo: json.Marshal({for part in strings.Split(t.token, ",") {(part): "Bearer \\(part)"}})
    secret_wo_version: 1
}
gates: [Name=string]: $local.#Data.local_command & {
    command: "sh"
    arguments: ["-c", "touch \\(Name); until [ -e \\(Name).go ]; do sleep 0.05; done"]
}
first: _user
gates: open: $depends_on: [first]
second: _user & {$depends_on: [gates.open]}
gates: closed: $depends_on: [second]
"""


def wait_until(condition):
    deadline = time.monotonic() + 60
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.05)
    return True


def body(base):
    if b"__asan_init" in pathlib.Path(PRAVOC).read_bytes():
        print("not applicable: the allocator of AddressSanitizer overwrites nothing")
        return
    place = Place(base, "memory", "", PRAVOC, providers=("lease", "safe"))
    place.environment["PRAVO_OWN_PROVIDERS"] = "all"
    (place.path / "main.tf").unlink(missing_ok=True)
    (place.path / "main.cue").write_text(SPECIFICATION)
    initialised = place.run("init")
    expect("init", initialised.returncode == 0, initialised)
    apply = place.start("apply", "-auto-approve")

    def copies():
        return sum(copies_in_memory(apply.pid, token) for token in place.tokens())
    try:
        expect("the search finds a token that is open", wait_until((place.path / "open").exists) and copies() > 0, "")
        (place.path / "open.go").touch()
        expect("the run goes on", wait_until((place.path / "closed").exists), "")
        expect("no token is in memory after it was closed", wait_until(lambda: copies() == 0), f"{copies()} copies")
    finally:
        for gate in ("open", "closed"):
            (place.path / f"{gate}.go").touch()
        answer = place.wait(apply)
    expect("apply", answer.returncode == 0, answer)


if __name__ == "__main__":
    built("PRAVOC_PROVIDER")
    sys.exit(main(body))
