#!/usr/bin/env python3
# ctest-timeout: 900
"""Ephemeral resources with leases that run out: each is renewed in time, and revoked in the end however the run ends."""
import contextlib
import itertools
import os
import signal
import time

from expectations import PRAVOC, expect, main
from leases import PLUGIN, Place

ONE = """
ephemeral "lease_token" "main" {
  ttl_ms = 600
}
resource "lease_object" "first" {
  name     = "first"
  takes_ms = 2000
  token_wo = ephemeral.lease_token.main.token
  token_wo_version = 1
}
"""
TWO = ONE + """
resource "lease_object" "second" {
  name       = "second"
  token_wo   = ephemeral.lease_token.main.token
  token_wo_version = 1
  depends_on = [lease_object.first]
}
"""
THROUGH_PROVIDER = """
provider "lease" {
  alias = "open"
}
ephemeral "lease_token" "main" {
  provider = lease.open
  ttl_ms   = 600
}
provider "lease" {
  token = ephemeral.lease_token.main.token
}
resource "lease_object" "first" {
  name     = "first"
  takes_ms = 1500
}
"""
EACH_ITS_OWN = """
ephemeral "lease_token" "each" {
  count  = 4
  ttl_ms = 60000
}
resource "lease_object" "each" {
  count    = 4
  name     = "n${count.index}"
  token_wo = ephemeral.lease_token.each[count.index].token
  token_wo_version = 1
}
"""
AFTER_A_SLOW_ONE = """
ephemeral "lease_token" "main" {
  ttl_ms = 60000
}
resource "terraform_data" "slow" {
  provisioner "local-exec" {
    command = "sleep 1; echo 0 slow >> $LEASE_DIR/log"
  }
}
resource "lease_object" "user" {
  name     = terraform_data.slow.id
  token_wo = ephemeral.lease_token.main.token
  token_wo_version = 1
}
"""


def expect_closed(what, place, answer):
    expect(f"{what}: every token is revoked", place.live_leases() == [], f"{place.live_leases()} {place.log()}")
    expect(f"{what}: no process is left behind", not place.plugins(), answer)


def check_long_apply(base):
    place = Place(base, "long", ONE, PRAVOC)
    answer = place.run("apply", "-auto-approve")
    expect("an apply that takes longer than three leases", answer.returncode == 0 and "1 added" in answer.stdout, answer)
    renewals = place.words().count("renew")
    expect("the token was renewed all the time", renewals >= 4, str(place.log()))
    expect("it was opened by the plan and by the apply", place.words().count("open") == 2, str(place.log()))
    expect_closed("long", place, answer)
    for token in place.tokens():
        for file in place.path.rglob("*"):
            if file.is_file() and ".terraform" not in file.parts:
                expect(f"the token is not in {file.name}", token.encode() not in file.read_bytes(), "")
        expect("the token is not shown", token not in answer.stdout + answer.stderr, "")
    place.forget_log()
    answer = place.run("apply", "-auto-approve")
    expect("an apply without changes opens nothing more than its plan", place.words().count("open") == 1,
           str(place.log()))


def check_provider(base):
    place = Place(base, "provider", THROUGH_PROVIDER, PRAVOC)
    answer = place.run("apply", "-auto-approve")
    expect("a provider that is configured from a token", answer.returncode == 0, answer)
    expect_closed("provider", place, answer)
    expect("the token is revoked after its last use", place.words()[-1] == "revoke", str(place.log()))
    place.forget_log()
    answer = place.run("destroy", "-auto-approve")
    expect("a destroy with it", answer.returncode == 0 and "1 destroyed" in answer.stdout, answer)
    expect_closed("destroy", place, answer)
    expect("the destroy used a token", "use" in place.words(), str(place.log()))


def check_lost_lease(base):
    place = Place(base, "lost", TWO, PRAVOC)
    expect("lost: plan", place.run("plan", "-out=saved").returncode == 0, "")
    place.forget_log()
    apply = place.start("apply", "saved")
    place.wait_for("use")
    place.refuse("renew")
    answer = place.wait(apply)
    expect("a token that cannot be renewed", answer.returncode == 1, answer)
    expect("lost: says so", "`ephemeral.lease_token.main` could not be renewed" in answer.stderr, answer)
    expect("lost: the provider's words are whole", "refuses to renew" in " ".join(answer.stderr.split()), answer)
    expect("lost: what depends on it does not start", "second: Creating" not in answer.stdout, answer)
    expect_closed("lost", place, answer)


def check_failure(base):
    place = Place(base, "failure", TWO, PRAVOC)
    place.run("plan", "-out=saved")
    (place.service / "objects/second").touch()
    answer = place.run("apply", "saved")
    expect("a change that fails", answer.returncode == 1 and "exists already" in answer.stderr, answer)
    expect_closed("failure", place, answer)


def start_applying(base, name, configuration):
    """A place, and an apply in it that has come to using the token."""
    place = Place(base, name, configuration, PRAVOC)
    place.run("plan", "-out=saved")
    place.forget_log()
    apply = place.start("apply", "saved")
    place.wait_for("use")
    return place, apply


def check_interrupts(base):
    for times in (1, 2):
        place, apply = start_applying(base, f"interrupt-{times}", TWO)
        for number in range(times):
            place.wait_for("renew", number + 1)
            apply.send_signal(signal.SIGINT)
        answer = place.wait(apply)
        expect(f"{times} interrupts", answer.returncode == 1 and "second: Creating" not in answer.stdout, answer)
        expect_closed(f"{times} interrupts", place, answer)


def check_third_interrupt(base):
    """It ends the run at once: nothing can be closed any more, so that has to be said."""
    place, apply = start_applying(base, "interrupt-3", TWO)
    plugins = place.plugins()
    for plugin in plugins:
        os.kill(plugin, signal.SIGSTOP)  # so that it is open whenever the third comes
    while apply.poll() is None:  # those that come too close together are one
        apply.send_signal(signal.SIGINT)
        time.sleep(0.3)
    answer = place.wait(apply)
    for plugin in plugins:
        with contextlib.suppress(ProcessLookupError):
            os.kill(plugin, signal.SIGKILL)
    expect("the third interrupt ends the run", answer.returncode == -signal.SIGINT, answer)
    expect("it says what stays open", "revoke them manually:\n  ephemeral.lease_token.main\n" in answer.stderr, answer)


def check_crash(base):
    place, apply = start_applying(base, "crash", THROUGH_PROVIDER)
    for process in place.plugins():
        os.kill(process, signal.SIGKILL)
    answer = place.wait(apply)
    expect("providers that break down", answer.returncode == 1 and "crashed" in answer.stderr, answer)
    expect_closed("crash", place, answer)


def check_cancelled(base):
    """CI ends a job by a signal to all its processes: another provider has to start although the run is interrupted."""
    place, apply = start_applying(base, "cancelled", TWO)
    # A real one takes its time to start.
    for program in place.path.glob(".terraform/providers/*/*/*/*/*/terraform-provider-*"):
        real = program.resolve().rename(place.home / "terraform-provider-lease")
        program.write_text(f"#!/bin/sh\nsleep 0.5\nexec {real}\n")
        program.chmod(0o755)
    for process in (apply.pid, *place.plugins()):
        os.kill(process, signal.SIGTERM)
    answer = place.wait(apply)
    expect("cancelled: the provider is named", answer.returncode == 1 and "pravo/lease` crashed" in answer.stderr, answer)
    expect_closed("cancelled", place, answer)


def apply_log(base, name, configuration, *options):
    """The words of the service's log for the apply of a saved plan."""
    place = Place(base, name, configuration, PRAVOC)
    place.run("plan", "-out=saved")
    place.forget_log()
    answer = place.run("apply", *options, "saved")
    expect(f"{name}: apply", answer.returncode == 0, answer)
    expect_closed(name, place, answer)
    return place.words()


def check_opened_late(base):
    words = apply_log(base, "in-turn", EACH_ITS_OWN, "-parallelism=1")
    turns = [word for word, _ in itertools.groupby(word for word in words if word in ("open", "use"))]
    expect("each is opened when its user's turn has come", turns == ["open", "use"] * 4, str(words))
    by_provider = (AFTER_A_SLOW_ONE.replace("token_wo = ephemeral.lease_token.main.token", "provider = lease.inner")
                   + 'provider "lease" {\n  alias = "inner"\n  token = ephemeral.lease_token.main.token\n}\n')
    for name, configuration in (("argument-late", AFTER_A_SLOW_ONE), ("provider-late", by_provider)):
        words = apply_log(base, name, configuration)
        expect(f"{name}: it is opened when nothing else is missing", words.index("slow") < words.index("open"), str(words))


def check_not_closed(base):
    place = Place(base, "not-closed", ONE, PRAVOC)
    place.refuse("revoke")
    answer = place.run("plan")
    expect("a token that cannot be revoked", answer.returncode == 1, answer)
    expect("it is said to be open", "`ephemeral.lease_token.main` could not be closed" in answer.stderr, answer)


def body(directory):
    check_long_apply(directory)
    check_provider(directory)
    check_lost_lease(directory)
    check_failure(directory)
    check_interrupts(directory)
    check_third_interrupt(directory)
    check_crash(directory)
    check_cancelled(directory)
    check_opened_late(directory)
    check_not_closed(directory)


if __name__ == "__main__":
    if PRAVOC and not PLUGIN:
        print("skipped: pravoc-provider is not built (PRAVOC_PROVIDER is not set)")
        raise SystemExit(77)
    raise SystemExit(main(body))
