#!/usr/bin/env python3
# ctest-labels: core terraform
# ctest-timeout: 900
"""Providers that are programs of their own, good ones and bad ones: terraform-provider-fake speaks the real protocol and
misbehaves as FAKE_FAULT says (tests/support/plugins/fake_plugin.cpp).

Each run has to end with an error that says what happened, a state that can be read, and no process left behind.
"""
import json
import os
import shutil
import signal
import subprocess
import threading
import time

import peers
from expectations import expect, main
from place_of_plugin import CONFIGURATION, PLUGIN, Place
from processes import processes_below
from waiting import read_until, wait_until

def check_good(base):
    place = Place(base, "good")
    answer = place.run("apply", "-auto-approve")
    expect("apply", answer.returncode == 0 and "2 added" in answer.stdout, answer)
    expect("objects were made", place.objects() == ["first", "second"] == place.recorded(), str(place.objects()))
    answer = place.run("plan", "-detailed-exitcode")
    expect("nothing to do after an apply", answer.returncode == 0, answer)
    answer = place.run("apply", "-auto-approve", "-var=size=2")
    expect("a change", answer.returncode == 0 and "1 changed" in answer.stdout, answer)
    answer = place.run("destroy", "-auto-approve")
    expect("destroy", answer.returncode == 0 and place.objects() == [], answer)
    place.expect_no_plugin("good")


def check_without_configuration(base):
    """What the state says is enough to read and to destroy."""
    place = Place(base, "without-configuration")
    answer = place.run("apply", "-auto-approve")
    expect("without configuration: apply", answer.returncode == 0, answer)
    (place.path / "main.tf").unlink()
    answer = place.run("refresh")
    expect("without configuration: refresh", answer.returncode == 0 and place.recorded() == ["first", "second"], answer)
    answer = place.run("destroy", "-auto-approve")
    expect("without configuration: destroy", answer.returncode == 0 and "warning" not in answer.stderr and place.objects() == [] == place.recorded(), answer)
    place.expect_no_plugin("without configuration")


def check_schema_of_environment(base):
    """An argument that was required when the schemas were cached may have a default from the environment now."""
    place = Place(base, "environment", configuration='provider "fake" {}\nresource "fake_object" "a" {}')
    for usage, code in (("required", 1), ("optional", 0)):
        schemas = {"provider": {"block": {"attributes": {"name": {"type": "string", usage: True}}}},
                   "resource_schemas": {"fake_object": {"block": {}}}}
        file = place.path / f"{usage}.json"
        file.write_text(json.dumps({"format_version": "1.0",
                                    "provider_schemas": {"registry.terraform.io/hashicorp/fake": schemas}}))
        answer = place.run("validate", FAKE_SCHEMAS=str(file))
        expect(f"the argument is {usage}", answer.returncode == code == answer.stderr.count("[missing-argument]"), answer)


def check_collector(base):
    """Go's collector runs less often in a provider, unless the user has tuned it."""
    place = Place(base, "collector")
    place.release("2.0.0")
    program, = place.path.glob("mirror/**/terraform-provider-fake_v2.0.0")
    program.write_text(f'#!/bin/sh\nprintf %s "$GOGC" >{place.path}/seen\nexec {PLUGIN}\n')
    place.run("init", "-upgrade")
    for variables, wanted in (({}, "200"), ({"GOGC": "50"}, "50"), ({"GOMEMLIMIT": "1GiB"}, "")):
        answer = place.run("plan", **{"GOGC": ""} | variables)
        expect(f"GOGC with {variables}", answer.returncode == 0 and (place.path / "seen").read_text() == wanted, answer)


def check_block_of_other_name(base):
    """Terraform ignores a block whose name is not the required one, so its settings may be for another account."""
    place = Place(base, "other-name", configuration=CONFIGURATION.replace("fake = {", "cloud = {"))
    for name, code in (("fake", 1), ("cloud", 0)):
        (place.path / "provider.tf").write_text(f'provider "{name}" {{ name = "east" }}')
        answer = place.run("plan")
        expect(f"a block named {name}", answer.returncode == code == answer.stderr.count("[duplicate-declaration]"), answer)


def expect_lost(place, what, said, lost):
    """What may have been left behind is told, now and by the next runs, until somebody has looked."""
    expect(f"{what}: what it may have left behind", said.count("[possibly-created]") == int(lost)
           and (not lost or "`fake_object.first` may exist" in said), said)
    unconfirmed = place.path / "terraform.tfstate.unconfirmed"
    expect(f"{what}: and that is kept", unconfirmed.exists() == lost, str(unconfirmed))
    expect(f"{what}: nothing is open", not (place.path / "terraform.tfstate.journal").exists(), "there is a journal")
    if lost:
        for command in (["plan"], ["apply", "-auto-approve"], ["plan"]):
            answer = place.run(*command)
            expect(f"{what}: {command} after it", answer.returncode == 1 and answer.stderr.count("[possibly-created]") == 1
                   and answer.stderr.count("[create-unconfirmed]") == 1, answer)
        unconfirmed.unlink()
        answer = place.run("destroy", "-auto-approve")
        expect(f"{what}: until it was looked for", answer.returncode == 0 and "[possibly-created]" not in answer.stderr, answer)


def check_fault(base, fault, *words, command="apply", objects=None, recorded=None, lost=False):
    """One run with a provider that misbehaves, and one with a good one after it. `lost`: nobody knows whether it made the first
    object."""
    place = Place(base, fault.replace(":", "-"))
    arguments = [command] if command == "plan" else [command, "-auto-approve"]
    answer = place.run(*arguments, fault=fault)
    expect(f"{fault}: fails", answer.returncode == 1, answer)
    expect_lost(place, fault, answer.stderr, lost)
    for word in words:
        expect(f"{fault}: says `{word}`", word in " ".join(answer.stderr.split()), answer)
    place.expect_no_plugin(fault)
    if objects is not None:
        expect(f"{fault}: objects", place.objects() == objects, str(place.objects()))
    if recorded is not None:
        expect(f"{fault}: state", place.recorded() == recorded, str(place.recorded()))
    answer = place.run("plan")
    expect(f"{fault}: the next run can go on", answer.returncode == 0, answer)


def check_warnings(base):
    """A provider is asked when its plan is made, and again when it is carried out: what it says is told once."""
    place = Place(base, "warnings")
    for flags in ((), ("-json",)):
        answer = place.run("apply", "-auto-approve", "-replace=fake_object.first", *flags, fault="warns")
        told = sum("clouds are deprecated" in line for line in (answer.stdout + answer.stderr).splitlines())
        expect(f"warnings {flags}: told once of each object", answer.returncode == 0 and told == 2, answer)


def check_known_arguments(base):
    """What `check` finds with the provider's schema, `plan` finds before it asks anybody for anything."""
    place = Place(base, "arguments")
    (place.path / "main.tf").write_text(CONFIGURATION.replace("size = var.size", "sise = var.size"))
    answer = place.run("plan", fault="crash:ValidateProviderConfig")
    expect("arguments: plan knows them", answer.returncode == 1 and "[unknown-argument]" in answer.stderr
           and "crashed" not in answer.stderr, answer)


def check_meta(base):
    """Providers to which modules may introduce themselves expect something in that place of each call."""
    place = Place(base, "meta")
    answer = place.run("apply", "-auto-approve", fault="needs-meta")
    expect("needs-meta: apply", answer.returncode == 0 and "2 added" in answer.stdout, answer)

    # Each module's own block goes with the calls for its objects, and no module inherits one.
    meta = 'terraform {\n  provider_meta "fake" {\n    %s\n  }\n}\n'
    thing = 'resource "fake_object" "o" {}\n'
    place = Place(base, "meta-sent", configuration=thing)
    (place.path / "main.tf").write_text(meta % 'agent = "agent-r"' + thing + "".join(
        f'module "{name}" {{\n  source = "./{name}"\n  count = 1\n}}\n' for name in ("own", "plain")))
    for name, text in (("own", meta % 'agent = "agent-m"' + thing), ("plain", thing)):
        (place.path / name).mkdir()
        (place.path / name / "main.tf").write_text(text)
    log = place.path / "meta.log"
    for command, calls in (("apply", ["ApplyResourceChange", "PlanResourceChange", "PlanResourceChange"]),
                           ("destroy", ["ApplyResourceChange", "ReadResource"])):
        log.write_text("")
        answer = place.run(command, "-auto-approve", fault="logs-meta")
        found = sorted(log.read_text().splitlines())
        expect(f"provider_meta: {command}", answer.returncode == 0, answer)
        expect(f"provider_meta is sent: {command}",
               found == sorted(f"{call} agent-{module}" for call in calls for module in "mr"), str(found))
    for argument in ('other = "x"', "agent = path.module", "agent = []"):
        (place.path / "main.tf").write_text(meta % argument + thing)
        answer = place.run("apply", "-auto-approve", fault="logs-meta")
        expect(f"provider_meta with {argument} is refused",
               "[invalid-provider-meta]" in answer.stderr and not place.objects(), answer)


def check_reattach(base):
    """Whoever starts a provider by hand wants that one to be used."""
    place = Place(base, "reattach")
    for value, words in (("{", "is not a JSON object"), ('{"fake": {"Protocol": "grpc"}}', "does not specify how to connect to"),
                         ('{"fake": {"Protocol": "grpc", "ProtocolVersion": 4, "Addr": {"Network": "unix", "String": "/s"}}}',
                          "does not specify how to connect to")):
        answer = place.run("plan", TF_REATTACH_PROVIDERS=value)
        expect(f"reattach {value}: fails", answer.returncode == 1 and words in answer.stderr, answer)
    nobody = json.dumps({"fake": {"Protocol": "grpc", "ProtocolVersion": 6, "Pid": 1, "Test": True,
                                  "Addr": {"Network": "unix", "String": str(place.path / "nobody")}}})
    answer = place.run("plan", TF_REATTACH_PROVIDERS=nobody)
    expect("reattach: nobody is there", answer.returncode == 1 and "was unreachable" in answer.stderr, answer)


def start_hanging(place):
    """Returns an apply once its provider hangs in a create. The provider starts a child just before that."""
    helper = shutil.copy(shutil.which("sleep"), place.path / "helper")
    process = place.start("apply", "-auto-approve", fault="hang:ApplyResourceChange", FAKE_CHILD=str(helper))
    wait_until(lambda: processes_below(helper), "the provider hangs")
    return process


def check_provider_killed(base):
    """Somebody, or the kernel for want of memory, ends the provider while it makes something. What it had started goes, too."""
    place = Place(base, "provider-killed")
    process = start_hanging(place)
    plugins = [plugin for plugin in place.plugins() if not os.readlink(f"/proc/{plugin}/exe").endswith("helper")]
    expect("provider killed: it has a child", 0 < len(plugins) < len(place.plugins()), str(place.plugins()))
    for plugin in plugins:
        os.kill(plugin, signal.SIGKILL)
    out, err = process.communicate(timeout=60)
    said = " ".join(err.split())
    expect("provider killed: says so", process.returncode == 1 and "crashed when asked to apply a change" in said
           and "signal 9" in said, out + err)
    place.expect_no_plugin("provider killed")
    expect("provider killed: the state can be read", place.recorded() == [], str(place.recorded()))
    expect_lost(place, "provider killed", err, True)
    answer = place.run("apply", "-auto-approve")
    expect("provider killed: the next run goes on", answer.returncode == 0 and place.recorded() == ["first", "second"], answer)


def check_silent(base):
    """One that starts and says nothing is given up after a minute."""
    check_fault(base, "silent", "could not be started", "did not respond within 60 seconds", objects=[], recorded=[])


def check_frozen(base):
    """One that stands still in the middle of a call is given up after a minute."""
    check_fault(base, "freeze:ApplyResourceChange", "unresponsive for a minute", objects=[], recorded=[], lost=True)


def check_killed(base):
    """The program is killed while its provider works: the provider goes, too, and what it had started."""
    place = Place(base, "killed")
    process = start_hanging(place)
    expect("killed: the provider runs, and its child", len(place.plugins()) >= 2, str(place.plugins()))
    process.send_signal(signal.SIGKILL)
    process.communicate(timeout=60)
    place.expect_no_plugin("killed")


def check_interrupted(base):
    """A provider that never answers, and a user who has had enough."""
    place = Place(base, "interrupted")
    process = start_hanging(place)
    process.send_signal(signal.SIGINT)
    read_until(process.stderr, "Interrupted:")
    time.sleep(0.05)  # two signals within 30 ms count as one
    process.send_signal(signal.SIGINT)
    try:
        out, err = process.communicate(timeout=60)
    except subprocess.TimeoutExpired:
        process.kill()
        out, err = process.communicate()
        expect("interrupted: ends", False, out + err)
    expect("interrupted: fails", process.returncode == 1, out + err)
    expect("interrupted: says so", "was stopped when asked to apply a change" in " ".join(err.split()), out + err)
    place.expect_no_plugin("interrupted")


def body(base):
    if not PLUGIN or not os.path.exists(PLUGIN):
        expect("terraform-provider-fake is built", False, str(PLUGIN))
        return
    # They take their minute beside the others, which is too long for the core tier.
    timeouts = (check_silent, check_frozen) if peers.enabled("terraform") else ()
    slow = [threading.Thread(target=check, args=(base,)) for check in timeouts]
    for thread in slow:
        thread.start()
    check_good(base)
    check_without_configuration(base)
    check_fault(base, "no-handshake", "could not be started", "exited with code 3", "no license for this machine", objects=[])
    check_fault(base, "other-handshake", "its first line of output is not a plugin handshake: `Hello! I am a program of another kind.`")
    check_fault(base, "crash:GetProviderSchema", "crashed when asked for its schemas")
    check_fault(base, "crash:PlanResourceChange", "crashed when asked to plan a change",
                "the fake cloud fell down", "signal 9", command="plan")
    check_fault(base, "crash:ApplyResourceChange", "crashed when asked to apply a change",
                "the fake cloud fell down", objects=[], recorded=[], lost=True)
    check_fault(base, "garbage:GetProviderSchema", "returned a malformed response")
    check_fault(base, "garbage:ApplyResourceChange", "returned a malformed response", recorded=[], lost=True)
    check_fault(base, "wrong-type:PlanResourceChange", "does not match its schema", "an object is required")
    check_fault(base, "wrong-type:ApplyResourceChange", "does not match its schema", "an object is required", recorded=[], lost=True)
    check_fault(base, "other-plan", "bug in the provider", objects=[])
    check_fault(base, "other-result", "bug in the provider", recorded=["another"])
    check_fault(base, "unknown-result", "still contains unknown values")
    check_schema_of_environment(base)
    check_collector(base)
    check_block_of_other_name(base)
    check_meta(base)
    check_warnings(base)
    check_known_arguments(base)
    check_reattach(base)
    check_provider_killed(base)
    check_killed(base)
    check_interrupted(base)
    for thread in slow:
        thread.join()


if __name__ == "__main__":
    raise SystemExit(main(body))
