#!/usr/bin/env python3
# ctest-labels: core terraform
"""Terraform 1.15 and pravoc drive `ledger_account`, an SDK resource with an identity, and must agree at each step."""
import json
import pathlib
import re

from harness import PRAVOC, built, expect, expect_equal, main, mirror_environment
from identities import Identities
from recordings import Recording

CONFIGURATION = """
variable "step" { default = 1 }
import {
  for_each = toset(["x", "y"])
  to       = ledger_account.found[each.key]
  identity = { id = each.key }
}
import {
  to = ledger_account.by_id
  id = "z"
}
resource "ledger_account" "found" {
  for_each = toset(["x", "y"])
  label    = each.key
}
resource "ledger_account" "by_id" { label = "z" }
resource "ledger_account" "updated" {
  label   = "updated"
  setting = var.step
}
resource "ledger_account" "replaced" { label = "replaced-${var.step}" }
resource "ledger_account" "deposed" {
  label = "deposed-${var.step}"
  lifecycle { create_before_destroy = true }
}
resource "ledger_account" "removed" {
  count = var.step == 1 ? 1 : 0
  label = "removed"
}
resource "ledger_object" "plain" { label = "plain" }
"""
LATER = {"LEDGER_IDENTITY_VERSION": "1"}


def history(place):
    """Yields what each step shows."""
    for name in "xyz":
        place.write(f"objects/{name}", json.dumps({"id": name, "label": name}))
    schemas = place.json("providers", "schema", "-json")["provider_schemas"]
    yield "schemas", schemas["registry.terraform.io/acme/ledger"]["resource_identity_schemas"]
    yield "first plan", place.planned()
    place.run("apply", "saved")
    yield "first state", place.recorded()
    yield "show", place.shown()
    for options in ("", "-id=x", "-id=none", "ledger_account.found ledger_object.plain"):
        yield f"state identities {options}", place.run("state", "identities", "-json", *options.split()).stdout
    place.run("state", "identities", code=1)
    place.run("state", "identities", "-json", "ledger_account.none", code=1)

    yield "second plan", place.planned("-var=step=2")
    place.run("apply", "saved", code=1, LEDGER_FAIL="delete deposed-1")
    yield "a deposed object", [row for row in place.recorded() if row[0].startswith("deposed")]
    place.apply("-var=step=2")
    yield "second state", place.recorded()
    place.apply("-var=step=3", code=1, LEDGER_FAIL="taint replaced-3")
    yield "a tainted object", [row for row in place.recorded() if row[0] == "replaced"]
    place.apply("-var=step=3")

    place.write("objects/x", json.dumps({"id": "x", "label": "x", "setting": 1}))
    place.remove("objects/z")
    yield "drift", place.planned("-var=step=3", "-refresh-only")["resource_drift"]
    place.apply("-var=step=3")

    # The schemas of one executable are cached, and here they depend on the environment.
    place.environment["PRAVO_CACHE_DIR"] = ""
    place.apply("-var=step=3", "-refresh=false", **LATER)
    upgraded = place.recorded()
    expect("identities are upgraded", all(row[1] == 1 and row[2]["volume"] == 1 for row in upgraded), str(upgraded))
    yield "upgraded", upgraded
    place.says("plan -var=step=3", "version", code=1)
    place.run("destroy", "-auto-approve", "-var=step=3", **LATER)
    yield "destroyed", place.recorded()


def without_ids(value):
    return json.loads(re.sub(r"[0-9a-f]{8}-[0-9a-f]{4}", "ID", json.dumps(value)))


def run(base):
    environment = mirror_environment(base, {"ledger": built("PRAVOC_PROVIDER")})

    def steps(name, program):
        place = Identities(f"{base}/{name}", CONFIGURATION, program, environment)
        return [[step, without_ids(shown)] for step, shown in history(place)]

    recording = Recording(pathlib.Path(__file__).with_name("sdk.json"), "terraform-1.15")
    theirs = recording.answer("history", CONFIGURATION, lambda terraform: steps("terraform", terraform))
    for actual, wanted in zip(steps("pravoc", PRAVOC), theirs, strict=True):
        expect_equal(actual[0], json.dumps(actual, sort_keys=True), json.dumps(wanted, sort_keys=True))


if __name__ == "__main__":
    raise SystemExit(main(run))
