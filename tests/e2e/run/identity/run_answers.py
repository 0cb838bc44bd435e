#!/usr/bin/env python3
# ctest-labels: core terraform
"""What a provider is sent, and what becomes of identities that it should not return, against Terraform 1.15.

terraform-provider-fake returns the identities that FAKE_FAULT says (tests/support/plugins/fake_plugin.cpp).
"""
import json
import pathlib
import subprocess
import time

from harness import PRAVOC, built, expect, expect_equal, main, mirror_environment
from identities import Identities
from recordings import Recording

CONFIGURATION = """
variable "size" { default = 1 }
variable "name" { default = "a" }
resource "fake_object" "a" {
  name = var.name
  size = var.size
}
"""
GOOD = {"FAKE_FAULT": "identity:good"}
APPLY = "apply -auto-approve"
COMMANDS = {"read": APPLY, "plan": f"{APPLY} -var=size=2", "create": APPLY, "update": f"{APPLY} -var=size=2",
            "delete": "destroy -auto-approve", "import": APPLY}
IMPORT = 'import {\n  to = fake_object.a\n  identity = { key = "found" }\n}\n'
FAULTS = [f"{how}-{call}" for how in ("unknown", "other", "empty", "none")
          for call in ("read", "plan", "create", "update", "import")] + ["fails-update", "fails-delete"]
# Terraform drops the identity of an object that stays after these errors (docs/reference/deviations.md).
KEPT = ("unknown-update", "fails-update", "fails-delete")


def outcomes(place):
    """The exit status and the recorded identities after each fault."""
    place.apply(**GOOD)
    place.write("cloud/found", "a")
    created = json.dumps(place.state())
    for fault in FAULTS:
        call = fault.split("-")[1]
        place.write("terraform.tfstate", "" if call in ("create", "import") else created)
        place.write("import.tf", IMPORT if call == "import" else "")
        status = place.run(*COMMANDS[call].split(), code=None, FAKE_FAULT=f"identity:{fault}").returncode
        yield [status, [list(row) for row in place.recorded()]]


def sent(place, *options):
    (place.path / "terraform.tfstate").unlink(missing_ok=True)
    place.write("identity.log", "")
    for command in (APPLY, f"{APPLY} -var=size=2", f"{APPLY} -var=name=b"):
        place.run(*command.split(), *options, **GOOD)
    return place.read("identity.log").splitlines()


def check_recovery(place):
    """The identity of an object is in the journal before it is in the state."""
    place.write("stuck.tf", 'resource "fake_object" "b" {\n  name = "stuck"\n  parent = fake_object.a.id\n}\n')
    journal = place.path / "terraform.tfstate.journal"
    with subprocess.Popen([PRAVOC, *APPLY.split()], cwd=place.path, env=place.environment | GOOD,
                          stdout=subprocess.DEVNULL) as process:
        deadline = time.monotonic() + 60
        while time.monotonic() < deadline and not (journal.exists() and "fake_object.b" in journal.read_text()):
            time.sleep(0.01)
        process.kill()
    expect("the journal has the identity", '"identity":{"key":"a"}' in journal.read_text(), journal.read_text())
    place.remove("stuck.tf")
    place.apply("-refresh=false", **GOOD)
    expect_equal("recovered", place.recorded(), [("a", 0, {"key": "a"})])


def check_other_releases(place):
    """A record that does not fit is refused. A provider without identities leaves it alone."""
    state = place.state()
    state["resources"][0]["instances"][0]["identity"] = {"key": ["hidden"]}
    place.write("terraform.tfstate", json.dumps(state))
    said = place.says("plan", "does not match the provider's identity schema", code=1, **GOOD)
    expect("the identity is not quoted", "hidden" not in said, said)
    place.apply(PRAVO_CACHE_DIR="")
    expect_equal("without identities", place.recorded(), [("a", 0, {"key": ["hidden"]})])


def check_old_cache(place, base):
    """Release 0.1 cached no identities, so its files say nothing about them."""
    cache = {"PRAVO_CACHE_DIR": f"{base}/pravoc/old"}
    place.run("providers", "schema", "-json", **cache)
    for file in (place.path / "old/schemas").iterdir():
        file.write_bytes(b"pravosc2" + file.read_bytes()[8:])
    for fault in (GOOD, {"FAKE_FAULT": "crash:GetResourceIdentitySchemas"}):
        place.says("providers schema -json", "resource_identity_schemas", **cache, **fault)


def run(base):
    environment = mirror_environment(base, {"fake": built("FAKE_PLUGIN")})
    ours = Identities(f"{base}/pravoc", CONFIGURATION, PRAVOC, environment | GOOD)
    ours.environment |= {"FAKE_FAULT": ""}

    def ask(terraform):
        theirs = Identities(f"{base}/terraform", CONFIGURATION, terraform, environment)
        return list(outcomes(theirs)), sent(theirs)

    recording = Recording(pathlib.Path(__file__).with_name("answers.json"), "terraform-1.15")
    their_outcomes, their_requests = recording.answer("faults", [CONFIGURATION, IMPORT, COMMANDS, FAULTS], ask)
    for fault, actual, wanted in zip(FAULTS, outcomes(ours), their_outcomes, strict=True):
        expect_equal(fault, actual, [wanted[0], [["a", 0, {"key": "a"}]]] if fault in KEPT else wanted)
    # Terraform sends no identity with this destroy.
    expect_equal("what is sent", sent(ours, "-preflight=off"),
                 [row.replace("delete -", "delete a") for row in their_requests])
    ours.run("destroy", "-auto-approve", **GOOD)
    check_recovery(ours)
    check_other_releases(ours)
    check_old_cache(ours, base)


if __name__ == "__main__":
    raise SystemExit(main(run))
