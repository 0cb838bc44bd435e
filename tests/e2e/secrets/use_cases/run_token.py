#!/usr/bin/env python3
# ctest-labels: core terraform
"""The ephemeral resource of the second document, a token that is issued, renewed by its private data and revoked, in all the
places that it may go to, by pravoc and by Terraform. As it says there, what comes out of it is seen by way of an echo."""
import json
import pathlib

import peers
from expectations import PRAVOC, expect, main
from leases import PLUGIN, Place

HERE = pathlib.Path(__file__).resolve().parent
LEAK = '\nresource "terraform_data" "regular" {\n  input = ephemeral.lease_token.main.token\n}\n'


def run_with(tool, name, directory):
    place = Place(directory, name, "", tool, providers=("lease", "echo"))
    main_tf = place.path / "main.tf"
    main_tf.write_text((HERE / "token/main.tf").read_text())
    answer = place.run("init")
    expect(f"{name}: init", answer.returncode == 0, answer)
    answer = place.run("plan", "-out=saved")
    expect(f"{name}: plan", answer.returncode == 0, answer)
    expect(f"{name}: what a plan opens is closed", place.live_leases() == [], str(place.log()))
    place.forget_log()
    answer = place.run("apply", "saved")
    expect(f"{name}: apply", answer.returncode == 0, answer)
    words = place.words()
    expect(f"{name}: opened once, renewed, revoked", words.count("open") == 1 and words.count("renew") >= 3
           and words.count("revoke") == 1, str(place.log()))
    state = json.loads((place.path / "terraform.tfstate").read_text())
    echo = next(r for r in state["resources"] if r["type"] == "echo")["instances"][0]["attributes"]["data"]["value"]
    expect(f"{name}: the echo has the token", echo["token"] in place.tokens() and echo["lease_id"].startswith("lease-"), str(echo))
    others = json.dumps([r for r in state["resources"] if r["type"] != "echo"])
    expect(f"{name}: nothing else has", not any(token in others for token in place.tokens()), others)
    main_tf.write_text(main_tf.read_text() + LEAK)
    answer = place.run("validate")
    line = len(main_tf.read_text().splitlines()) - 1
    expect(f"{name}: a regular attribute refuses it", answer.returncode == 1 and
           (f"main.tf:{line}" in answer.stderr or f"main.tf line {line}" in answer.stderr), answer)
    return {key: type(value).__name__ for key, value in echo.items()}


def body(directory):
    ours = run_with(PRAVOC, "pravoc", directory)
    if terraform := peers.optional("terraform"):
        expect("both see the same result", ours == run_with(terraform, "terraform", directory), str(ours))


if __name__ == "__main__":
    if PRAVOC and not PLUGIN:
        print("skipped: pravoc-provider is not built (PRAVOC_PROVIDER is not set)")
        raise SystemExit(77)
    raise SystemExit(main(body))
