#!/usr/bin/env python3
# ctest-labels: terraform
"""Secrets and ephemeral values in a specification (secrets/), with the output of each step.

The provider local is the released one. tls is the built-in one, because no release has `private_key_pem_wo`.
"""
import json
import os
import pathlib
import re
import sys

from harness import expect, main, peers
from spec_directory import Directory

HERE = pathlib.Path(__file__).resolve().parent
MARKER = "hunter2-marker"


def add(work: Directory, name: str) -> None:
    work.write(name, (HERE / "secrets" / name).read_text())


def apply(work: Directory, arguments: str, counts: str) -> str:
    text = work.says(f"apply {arguments}")
    line = rf"^Apply complete! Resources: {counts}\. \[txn \S+\]$"
    expect(f"the apply ends with {counts} and its transaction", re.search(line, text, re.M), text)
    return text


def ephemeral_values(work: Directory) -> None:
    add(work, "main.cue")
    text = work.run("init").stdout
    expect("the last line of init",
           text.endswith('\npravo has been initialised. Run "pravoc plan" to see what it would do.\n'), text)
    work.says("plan -out=first.plan", "\nPlan: 1 to add, 0 to change, 0 to destroy.\n"
              "Graph: planned 1 of 2, 1 ephemeral opened.\n", "private: (sensitive)\n")
    text = apply(work, "first.plan", "1 added, 0 changed, 0 destroyed")
    expect("the apply opens the token again", "token: Opening...\n" in text, text)
    expect("its summary hides the private key", "\nprivate: (sensitive)\n" in text and "PRIVATE KEY" not in text, text)
    holders = work.holders(MARKER, "pravo.state", "first.plan")
    expect("the marker is not recorded", not holders, str(holders))


def leaks(work: Directory) -> None:
    add(work, "leak.cue")
    work.says("validate",
              "Success! 2 resources, 0 data sources, 1 ephemeral, 0 function calls, 2 outputs across 2 providers.\n")
    work.says("plan", "leak.content: references token, but ephemeral values may only be used in write-only attributes, "
              "provider configuration and other ephemeral resources (anything else is recorded in state)", code=1)
    work.remove("leak.cue")
    add(work, "leaked.cue")
    work.says("plan", "output leaked references token; outputs are recorded in state, so ephemeral values cannot be "
              "used in them", code=1)
    work.remove("leaked.cue")


def environment_variables(work: Directory) -> None:
    add(work, "env.cue")
    work.says("plan", "api_key: the environment variable API_KEY is not set", code=1)
    work.environment["API_KEY"] = "key-of-the-environment"
    apply(work, "-auto-approve", "1 added, 0 changed, 0 destroyed")
    expect("the state holds the region", work.holders("region = eu-west-1", "pravo.state"), "it does not")
    expect("the state lacks the key", not work.holders("key-of-the-environment", "pravo.state"), "it has it")


def write_only_attributes(work: Directory) -> None:
    line = "\n\tprivate_key_pem_wo?: string @pravo(sensitive,write_only)\n"
    expect("the generated schema marks the attribute", work.holders(line, "cue.mod"), "it does not")
    add(work, "cert.cue")
    work.says("validate",
              "Success! 3 resources, 0 data sources, 3 ephemeral, 0 function calls, 2 outputs across 2 providers.\n")
    text = work.says("plan", "\n  +     private_key_pem_wo_version: 1\n", "Plan: 1 to add, 0 to change, 0 to destroy.")
    expect("the plan only names the key", "private_key_pem_wo: (write-only attribute)\n" in text, text)
    apply(work, "-auto-approve", "1 added, 0 changed, 0 destroyed")
    record = "\tprivate_key_pem:            null\n\tprivate_key_pem_wo:         null\n\tprivate_key_pem_wo_version: 1\n"
    records = work.holders(record, "pravo.state")
    expect("the state holds null for the attribute", records, "no record does")
    expect("and not the key", not work.holders("PRIVATE KEY", *records), str(records))
    work.remove("cert.cue")
    apply(work, "-auto-approve", "0 added, 0 changed, 1 destroyed")


def sensitive_attributes(work: Directory) -> None:
    records = [name for name in work.holders("BEGIN OPENSSH PRIVATE KEY", "pravo.state") if "deploy" in name]
    expect("the record of deploy holds its private key", records, "it does not")
    text = work.says("plan -destroy -out=destroy.plan", "\n  # deploy (tls_private_key) will be destroyed\n",
                     "\n  -     private_key_openssh:           (sensitive)\n"
                     "  -     private_key_pem:               (sensitive)\n"
                     "  -     private_key_pem_pkcs8:         (sensitive)\n")
    expect("the printed plan hides it", "PRIVATE KEY" not in text, text)
    document = work.json("plan", "-destroy", "--json")
    expect("the plan document does not", "PRIVATE KEY" in json.dumps(document["resource_changes"]), str(document))
    modes = {name: (work.path / name).stat().st_mode & 0o777 for name in [*records, "destroy.plan"]}
    expect("the modes of the files", set(modes.values()) == {0o600}, str(modes))


def outputs(work: Directory) -> None:
    work.says("output", "private: (sensitive)\n")
    expect("the state wraps the value", work.holders('"$sensitive"', "pravo.state/outputs.json"), "it does not")
    work.says("output private", "PRIVATE KEY")
    work.says("output --json", "PRIVATE KEY")


def body(directory: str) -> None:
    os.umask(0o022)
    environment = {k: v for k, v in peers.environment("local").items() if k not in ("REGION", "API_KEY")}
    work = Directory(pathlib.Path(directory) / "work", {**environment, "PRAVO_OWN_PROVIDERS": "tls"})
    for section in (ephemeral_values, leaks, environment_variables, write_only_attributes, sensitive_attributes,
                    outputs):
        section(work)


if __name__ == "__main__":
    sys.exit(main(body))
