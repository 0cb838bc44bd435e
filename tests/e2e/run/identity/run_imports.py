#!/usr/bin/env python3
"""Imports by identity in both languages: what is refused and where, what is shown, and generated configuration."""
import json

from harness import PRAVOC, built, expect, expect_equal, main, mirror_environment
from identities import Identities

REST = """
variable "secret" {
  default   = "hunter2-secret"
  sensitive = true
}
variable "token" {
  default   = "hunter2-token"
  ephemeral = true
}
resource "ledger_object" "plain" { label = "plain" }
"""
DECLARED = 'resource "ledger_account" "a" {\n  label   = "found"\n  setting = 1\n}\n'
INVALID = "[import-identity-invalid]"
REFUSED = [
    ('identity = { id = "x", name = "n" }', INVALID, "cannot have `name`"),
    ('identity = { label = "found" }', INVALID, "lacks the required attribute `id`"),
    ("identity = { id = null }", INVALID, "lacks the required attribute `id`"),
    ('identity = { id = "x", book = "many" }', INVALID, "has an invalid `book`"),
    ('identity = "x"', INVALID, "is not an object"),
    ("identity = null", INVALID, "is null"),
    ("identity = { id = ledger_object.plain.id }", INVALID, "is known only after apply"),
    ("identity = { id = var.secret }", INVALID, "is sensitive"),
    ("identity = { id = var.token }", "[ephemeral-in-import]", "`identity`"),
    ('id = { id = "x" }', "`id`", "string"),
    ('identity = { id = "x" }\n  id = "x"', "[unknown-argument]", "that has `id`"),
]
SPECIFICATION = """package estate
import "pravo.dev/providers/acme/ledger"
$ledger: ledger.#Provider
a: $ledger.#Resource.ledger_account & {label: "found", setting: %d, $import: %s}
"""
FOUND = {"id": "x", "label": "found", "book": 1}


def importing(arguments, to="ledger_account.a"):
    return f"import {{\n  to = {to}\n  {arguments}\n}}\n"


def check_refusals(place):
    for arguments, *words in REFUSED:
        place.write(importing(arguments) + DECLARED + REST)
        said = place.says("plan", "main.tf:3:", *words, code=1)
        expect(f"{arguments}: no secret is shown", "hunter2" not in said, said)
    place.write(importing("identity = { id = var.secret }") + DECLARED + REST)
    place.says("check", "[sensitive-in-import]", "`identity`", code=1)
    place.write(importing("") + DECLARED)
    place.says("plan", "[missing-argument]", "identity = ", code=1)
    place.write(importing('identity = { id = "x" }', "ledger_object.plain") + REST)
    place.says("plan", "main.tf:3:", INVALID, "declares none for `ledger_object`", code=1)
    place.write(importing('identity = { id = "absent" }') + DECLARED)
    place.says("plan", "no remote object exists with this identity", code=1)


def check_output(place):
    place.write(importing('identity = tomap({ id = "x" })') + DECLARED)
    place.says("plan -out=saved", '# (imported by identity {"id":"x"})', "1 to import, 0 to add, 1 to change")
    place.says("show saved", '# (imported by identity {"id":"x"})')
    lines = [json.loads(line) for line in place.run("plan", "-json").stdout.splitlines()]
    expect_equal("the stream", [line["change"]["importing"] for line in lines if line["type"] == "planned_change"],
                 [{"identity": {"id": "x"}}])
    place.write(importing('identity = { id = "x" }'))
    place.says("plan -generate-config-out=generated.tf -out=saved", "1 to import, 0 to add, 0 to change")
    generated = place.read("generated.tf")
    expect("generated", '# __generated__ by Terraform\nresource "ledger_account" "a"' in generated, generated)
    place.says("apply saved", "1 imported")
    expect_equal("imported", place.recorded(), [("a", 0, FOUND)])


def check_secrets(place):
    """An identity may repeat a sensitive argument."""
    place.write("more.tf", REST + 'resource "ledger_account" "b" { label = var.secret }\n')
    for command in ("apply -auto-approve", "plan -replace=ledger_account.b -out=saved", "show saved", "show",
                    "plan -json -replace=ledger_account.b", "state show ledger_account.b"):
        said = place.says(command, "ledger_account")
        expect(f"`{command}` shows no secret", "hunter2" not in said, said)
    place.says("state identities -json ledger_account.b", "hunter2-secret")


def check_specification(base, environment):
    place = Identities(f"{base}/cue", {"main.cue": SPECIFICATION % (1, '{name: "x"}')}, PRAVOC, environment)
    place.write("objects/x", '{"id": "x", "label": "found"}')
    place.says("plan", "main.cue:4:", INVALID, "cannot have `name`", code=1)
    for setting, summary in ((1, "1 to import, 0 to add, 1 to change"), (2, "0 to add, 1 to change")):
        place.write("main.cue", SPECIFICATION % (setting, '{id: "x"}'))
        place.says("plan -out=saved", summary)
        place.run("apply", "saved")
        expect_equal("pravo.state", place.json("state", "identities", "-json"), {"a": FOUND})
    place.run("plan", "-detailed-exitcode")


def check_move(base, environment):
    """An object that moves to another type has the identity that its new provider gives it: here, none."""
    place = Identities(f"{base}/move", 'resource "null_resource" "a" {}\n', PRAVOC,
                       environment | {"PRAVO_OWN_PROVIDERS": "null"})
    place.apply()
    state = place.state()
    state["resources"][0]["instances"][0] |= {"identity_schema_version": 2, "identity": {"id": "old"}}
    place.write("terraform.tfstate", json.dumps(state))
    place.write("main.tf", 'resource "terraform_data" "a" {}\n'
                           "moved {\n  from = null_resource.a\n  to = terraform_data.a\n}\n")
    place.says("apply -auto-approve", "has moved to terraform_data.a")
    expect_equal("after the move", place.recorded(), [])


def run(base):
    environment = mirror_environment(base, {"ledger": built("PRAVOC_PROVIDER")})
    place = Identities(f"{base}/terraform", DECLARED, PRAVOC, environment)
    place.write("objects/x", '{"id": "x", "label": "found"}')
    check_refusals(place)
    check_output(place)
    check_secrets(place)
    check_specification(base, environment)
    check_move(base, environment)


if __name__ == "__main__":
    raise SystemExit(main(run))
