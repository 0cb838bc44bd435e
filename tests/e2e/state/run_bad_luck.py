#!/usr/bin/env python3
# ctest-labels: core terraform
# ctest-timeout: 600
"""Full disks, read-only directories, states that are replaced, cut short or newer, dead locks, two runs at once, interrupts: each
ends with a message that says what to do, and nothing is lost.
"""
import contextlib
import functools
import json
import os
import pathlib
import re
import shutil
import signal
import stat
import subprocess
import sys
import tempfile
import time
import zlib

import peers
from expectations import ONE_RESOURCE, expect, failures, main
from unconfirmed import past_the_stop, stopped_creates
from waiting import read_until, wait_until_blocked

PROGRAM = os.environ.get("PRAVOC_WITH_TEST_PROVIDER")
MANY = """
resource "fake_object" "a" {
  count = var.n
  name  = "a-${count.index}"
}
variable "n" {
  default = 40
}
"""


def fresh(directory, name, text=MANY):
    path = pathlib.Path(directory) / name
    (path / "cloud").mkdir(parents=True)
    (path / "main.tf").write_text(text)
    return path


def environment(delay):
    return {**os.environ, "CLOUD": "cloud", "CLOUD_DELAY": str(delay), "TMPDIR": tempfile.gettempdir()}


def run(path, *arguments, delay=0, **more):
    return subprocess.run([PROGRAM, *arguments], cwd=path, env=environment(delay), capture_output=True, text=True,
                          **more)


def start(path, *arguments, delay=0, stdin=None):
    return subprocess.Popen([PROGRAM, *arguments], cwd=path, env=environment(delay), stdout=subprocess.PIPE,
                            stderr=subprocess.PIPE, text=True, stdin=stdin)


def end(process):
    out, err = process.communicate(timeout=120)
    return subprocess.CompletedProcess(process.args, process.returncode, out, err)


def wait_until(condition):
    limit = time.monotonic() + 60
    while not condition() and time.monotonic() < limit:
        time.sleep(0.01)
    return condition()


def existing(path):
    return {p.name for p in (path / "cloud").iterdir() if not p.name.startswith(".")}


def recorded(path, name="terraform.tfstate"):
    text = (path / name).read_text() if (path / name).exists() else ""
    state = json.loads(text) if text else {"resources": []}
    return {i["attributes"]["id"] for r in state["resources"] for i in r["instances"]}


def mode(path):
    return stat.S_IMODE(path.stat().st_mode) if path.exists() else 0


APPLY = ("apply", "-auto-approve", "-no-color")


def states_that_cannot_be_read(directory):
    path = fresh(directory, "states", ONE_RESOURCE)
    run(path, *APPLY)
    good = (path / "terraform.tfstate").read_text()
    for what, text, identifier in (("cut short", good[:len(good) // 2], "state-damaged"),
                                   ("newer", good.replace('"version": 4', '"version": 5'), "state-version")):
        (path / "terraform.tfstate").write_text(text)
        for command in (("plan",), APPLY, ("show",), ("output",)):
            answer = run(path, *command)
            expect(f"{command} with a state that is {what}",
                   answer.returncode == 1 and identifier in answer.stderr
                   and (path / "terraform.tfstate").read_text() == text, answer)
    expect("nothing else was made", sorted(p.name for p in path.iterdir()) == ["cloud", "main.tf", "terraform.tfstate"],
           str(sorted(path.iterdir())))


def a_long_operation(directory):
    """What is done is in the state itself while the next one takes long: Terraform reads no journal."""
    path = fresh(directory, "long", MANY + """
resource "terraform_data" "slow" {
  depends_on = [fake_object.a]
  provisioner "local-exec" {
    command = "until [ -e end ]; do sleep 0.05; done"
  }
}
""")
    process = start(path, *APPLY, "-var=n=2")

    def has_both():
        # The state is written in place, so a read without the lock may get half of a write.
        with contextlib.suppress(json.JSONDecodeError):
            return len(existing(path) & recorded(path)) == 2
    written = wait_until(has_both)
    (path / "end").touch()
    expect("the state is written meanwhile", written, end(process))


def a_link_to_nothing(directory):
    """The state may be a link to a file that the first apply makes."""
    for options in ((), ("-lock=false",)):
        path = fresh(directory, f"link{len(options)}", ONE_RESOURCE)
        (path / "real").mkdir()
        (path / "terraform.tfstate").symlink_to("real/new.tfstate")
        answer = run(path, "plan", *options)
        expect("a plan leaves nothing", answer.returncode == 0 and not (path / "real/new.tfstate").exists()
               and (path / "terraform.tfstate").is_symlink(), answer)
        answer = run(path, *APPLY, *options)
        expect(f"an apply makes the file {options}", answer.returncode == 0 and (path / "terraform.tfstate").is_symlink()
               and len(recorded(path, "real/new.tfstate")) == 1, answer)


def a_plan_applied_twice(directory):
    path = fresh(directory, "twice", ONE_RESOURCE)
    run(path, "plan", "-out=p")
    first, second = run(path, "apply", "p"), run(path, "apply", "p")
    expect("a plan applied twice", first.returncode == 0 and second.returncode == 1 and "plan-stale" in second.stderr,
           second)


def two_at_once(directory):
    path = fresh(directory, "two")
    first = start(path, *APPLY, delay=300)
    wait_until(lambda: (path / "terraform.tfstate.journal").exists())
    for command in (("plan",), APPLY):
        answer = run(path, *command)
        expect(f"{command} while an apply runs",
               answer.returncode == 1 and "state-locked" in answer.stderr and "held by" in answer.stderr
               and "OperationTypeApply" in answer.stderr, answer)
    answer = run(path, *APPLY, "-lock=false")
    expect("an apply past the lock leaves the other's journal alone",
           answer.returncode == 1 and "state-locked" in answer.stderr and "-lock=false" not in answer.stderr, answer)
    answer = run(path, "show")
    expect("show while an apply runs", answer.returncode == 0 and "journal-left" not in answer.stderr, answer)
    answer = run(path, *APPLY, "-lock-timeout=60s")
    expect("an apply that waits for the lock", answer.returncode == 0, answer)
    answer = end(first)
    expect("the first apply", answer.returncode == 0 and existing(path) == recorded(path), answer)
    expect("files of a run that ended", sorted(p.name for p in path.iterdir()) == ["cloud", "main.tf", "terraform.tfstate"],
           str(sorted(path.iterdir())))
    expect("a new state is private", mode(path / "terraform.tfstate") == 0o600, oct(mode(path / "terraform.tfstate")))


def killed_after_a_result(directory):
    """A directory whose journal has a result that the state lacks. The state follows soon, so a kill may be too late."""
    for attempt in range(20):
        path = fresh(directory, f"dead{attempt}")
        (path / "terraform.tfstate").write_text("")
        process = start(path, *APPLY, delay=300)
        journal = path / "terraform.tfstate.journal"
        wait_until(lambda: journal.exists() and '{"result"' in journal.read_text())
        process.kill()
        end(process)
        is_whole = not (path / "terraform.tfstate.writing").exists()
        if is_whole and journal.read_text().count('{"result"') > len(recorded(path)):
            return path
    raise AssertionError("each kill came after the state had all results")


def a_dead_lock(directory):
    path = killed_after_a_result(directory)
    journal = path / "terraform.tfstate.journal"
    expect("a journal is private", mode(journal) == 0o600, oct(mode(journal)))
    answer = run(path, "show")
    expect("show after a kill", answer.returncode == 0 and "journal-left" in answer.stderr and journal.exists(), answer)
    answer = run(path, "plan")
    expect("plan after a kill",
           answer.returncode == 1 and all(word in answer.stderr for word in (
               "lock-left-behind", "state-recovered", "recovered: created `fake_object.a[", "possibly-created"))
           and journal.exists(), answer)
    stopped = stopped_creates(answer.stderr)
    answer = run(path, "plan", "-out=p", *(f"-exclude={address}" for address in stopped))
    applied = run(path, "apply", "p")
    expect("a plan from recovered changes", answer.returncode == 0 and applied.returncode == 0
           and not journal.exists() and len(recorded(path)) == 40 - len(stopped), applied)
    again = run(path, *APPLY)
    expect("what may exist is told again", stopped_creates(again.stderr) == stopped and "possibly-created" in again.stderr
           and "state-recovered" not in again.stderr, again)
    (path / "terraform.tfstate.unconfirmed").unlink()
    again = run(path, *APPLY)
    expect("nothing is left to tell", again.returncode == 0 and again.stderr == "", again)


def of_another_state(path):
    """A journal of objects that exist, beside a state that has nothing to do with them."""
    path = shutil.copytree(path, path.with_name("another"))
    state = path / "terraform.tfstate"
    other = json.loads(state.read_text()) | {"lineage": "00000000-0000-0000-0000-000000000000", "resources": []}
    state.write_text(json.dumps(other))
    before = state.read_bytes()
    answer = run(path, *APPLY, "-var=n=120")
    expect("a journal of another state stops an apply",
           answer.returncode == 1 and "journal-of-other-state" in answer.stderr and "not in the state: created" in answer.stderr
           and state.read_bytes() == before, answer)
    away = "mv terraform.tfstate.journal terraform.tfstate.journal.old"
    expect("and says the way out", away in " ".join(answer.stderr.split()), answer)
    subprocess.run(away.split(), cwd=path, check=True)
    expect("which works", run(path, "plan").returncode == 0, answer)


def with_another_object(path):
    """Somebody went on with the state, and made an object where the journal has one, too."""
    path = shutil.copytree(path, path.with_name("twofold"))
    state = path / "terraform.tfstate"
    made = json.loads(next(p for p in path.iterdir() if p.name == "errored-2.tfstate").read_text())
    made["outputs"] = {"o": {"value": "y", "type": "string"}}
    first = next(i for i in made["resources"][0]["instances"] if i["index_key"] != 0)
    lost, first["attributes"]["id"] = first["attributes"]["id"], "another"
    (path / "cloud/another").write_text("")
    state.write_text(json.dumps(made))
    for command in (("plan", "-var=n=120"), (*APPLY, "-var=n=120"), ("plan", "-var=n=120")):
        answer = run(path, *command)
        words = " ".join(answer.stderr.split())
        expect(f"{command}: the one that no state has is told", answer.returncode == 0 and "possibly-created" in words
               and f"identifies it as {lost}" in words and "a different object at this address [id=another]" in words, answer)
    expect("and the state has all others", recorded(path) == existing(path) - {lost}, str(existing(path) - recorded(path)))


def what_was_taken_out(directory):
    """Who went on with the state has seen what the run had written to it: what they took out on purpose stays out."""
    path = fresh(directory, "taken-out")
    run(path, *APPLY, "-var=n=3")
    state = path / "terraform.tfstate"
    document = json.loads(state.read_text())
    objects = document["resources"][0]

    def result(key):
        instance = next(i for i in objects["instances"] if i["index_key"] == key)
        return {"result": f"fake_object.a[{key}]", "action": "create", "resource": objects | {"instances": [instance]}}

    records = [{"journal": 1, "lineage": document["lineage"], "serial": 0, "digest": "0", "who": "ci@runner",
                "begun": "2025-01-31T12:00:00Z"}]
    for key in (0, 1, 2):
        if key == 2:
            checkpoint = {"state": "1", "serial": document["serial"]}
            records += [checkpoint, checkpoint | {"stored": 1}]
        records += [{"intent": f"fake_object.a[{key}]", "action": "create", "time": "2025-01-31T12:00:01Z"}, result(key)]
    lines = [json.dumps(record, separators=(",", ":")) for record in records]
    (path / "terraform.tfstate.journal").write_text(
        "".join(f"{zlib.crc32(line.encode()):08x} {len(line)} {line}\n" for line in lines))
    lost = next(i["attributes"]["id"] for i in objects["instances"] if i["index_key"] == 2)
    objects["instances"] = [i for i in objects["instances"] if i["index_key"] == 0]
    document["serial"] += 1
    state.write_text(json.dumps(document))
    answer = run(path, *APPLY, "-exclude=fake_object.a[1]", "-var=n=3")
    expect("what was taken out is not offered", "fake_object.a[1]` may exist" not in answer.stderr, answer)
    now = json.loads(state.read_text())["resources"][0]["instances"]
    expect("only what nobody had seen comes back", answer.returncode == 0 and "create-recovered" in answer.stderr
           and [i["index_key"] for i in now] == [0, 2] and now[1]["attributes"]["id"] == lost, answer)


def a_replaced_state(directory):
    path = fresh(directory, "replaced")
    run(path, *APPLY, "-var=n=1")
    (path / "terraform.tfstate").chmod(0o640)
    other = (path / "terraform.tfstate").read_text().replace('"outputs": {}', '"outputs": {"o": {"value": "x", "type": "string"}}')
    (path / "errored.tfstate").write_text("an older one")
    process = start(path, *APPLY, "-var=n=120", delay=200)
    # Before the first result, which the run writes to the state at once.
    journal = path / "terraform.tfstate.journal"
    wait_until(lambda: journal.exists() and journal.read_text().count('{"intent"') > 4)
    (path / "terraform.tfstate").write_text(other)
    answer = end(process)
    saved = path / "errored-2.tfstate"
    expect("a state that is replaced under the run",
           answer.returncode == 1 and "state-replaced" in answer.stderr and "state-saved-elsewhere" in answer.stderr
           and "pravoc state push errored-2.tfstate" in " ".join(answer.stderr.split())
           and (path / "terraform.tfstate").read_text() == other
           and (path / "errored.tfstate").read_text() == "an older one", answer)
    expect("the emergency file", mode(saved) == 0o600 and recorded(path, saved.name) == existing(path),
           f"{oct(mode(saved))} {recorded(path, saved.name) ^ existing(path)}")
    before = existing(path)
    expect("nothing more is started", len(before) < 120, str(len(before)))
    pushed = path.with_name("pushed")
    shutil.copytree(path, pushed)
    answer = run(pushed, "state", "push", saved.name)
    expect("the emergency file can be pushed", answer.returncode == 0 and recorded(pushed) == existing(pushed)
           and not (pushed / "terraform.tfstate.journal").exists(), answer)
    emergency = path.with_name("emergency")
    shutil.copytree(path, emergency)
    (emergency / "terraform.tfstate").write_bytes(saved.read_bytes())
    answer = run(emergency, *APPLY, "-var=n=120")
    expect("with the emergency file in its place", answer.returncode == 0 and existing(emergency) == recorded(emergency)
           and len(existing(emergency)) == 120 and not (emergency / "terraform.tfstate.journal").exists(), answer)
    of_another_state(path)
    with_another_object(path)
    answer = run(path, *APPLY, "-var=n=120")
    expect("the next apply takes what was created into the state", answer.returncode == 0
           and "create-recovered" in answer.stderr and before <= recorded(path) == existing(path)
           and len(existing(path)) == 120 and not (path / "terraform.tfstate.journal").exists(), answer)
    expect("the state keeps its mode, and the backup is private",
           (mode(path / "terraform.tfstate"), mode(path / "terraform.tfstate.backup")) == (0o640, 0o600),
           oct(mode(path / "terraform.tfstate.backup")))


STUCK = MANY + """
resource "fake_object" "stuck" {
  name = "stuck"
}
"""


def interrupts(directory):
    # With a terminal no call is cancelled, and there are too many objects to finish before the signal arrives.
    path = fresh(directory, "interrupts")
    process = start(path, *APPLY, "-parallelism=4", "-var=n=2000", delay=200, stdin=os.openpty()[1])
    read_until(process.stdout, ": Creating")
    wait_until(lambda: existing(path))
    process.send_signal(signal.SIGINT)
    answer = end(process)
    expect("one interrupt", answer.returncode == 1 and "run-interrupted" in answer.stderr
           and existing(path) == recorded(path) and 0 < len(existing(path)) < 2000
           and not (path / "terraform.tfstate.journal").exists(), answer)

    path = fresh(directory, "stuck", STUCK)
    # Without a terminal, the first SIGINT already stops the providers.
    process = start(path, *APPLY, stdin=os.openpty()[1])
    read_until(process.stdout, "fake_object.stuck: Creating")
    wait_until(lambda: len(existing(path)) == 40)
    process.send_signal(signal.SIGINT)
    read_until(process.stderr, "Interrupted:")
    wait_until_blocked(process.pid)
    time.sleep(0.05)  # two signals within 30 ms count as one
    expect("one interrupt waits", process.poll() is None, "the program has ended")
    process.send_signal(signal.SIGINT)
    answer = end(process)
    expect("two interrupts", answer.returncode == 1 and "the call was cancelled" in answer.stderr
           and existing(path) == recorded(path) and len(existing(path)) == 40, answer)

    answer = run(path, "state", "dismiss", "fake_object.stuck")
    expect("the cancelled create is unconfirmed", answer.returncode == 0, answer)
    process = start(path, *APPLY)
    wait_until(lambda: (path / "terraform.tfstate.journal").exists()
               and "intent" in (path / "terraform.tfstate.journal").read_text())
    process.kill()
    answer = end(process)
    expect("the apply is killed", answer.returncode == -signal.SIGKILL, answer)
    answer = run(path, "plan")
    expect("the kill of a creation", stopped_creates(answer.stderr) == ["fake_object.stuck"], answer)


def a_limited_file(directory):
    import resource
    path = fresh(directory, "limited")

    def limit():
        resource.setrlimit(resource.RLIMIT_FSIZE, (6000, 6000))

    answer = run(path, *APPLY, delay=5, preexec_fn=limit)
    expect("files that may not grow", answer.returncode == 1 and "journal-write-failed" in answer.stderr
           and 0 < len(existing(path)) < 40, answer)
    made = existing(path)
    after = past_the_stop(functools.partial(run, path), *APPLY)
    named = after.stderr.count("may exist without")
    expect("an apply with room again", after.returncode == 0 and len(made - recorded(path)) <= named
           and len(recorded(path)) == 40, after)


def disks(directory):
    """Runs in a namespace of its own, where it may mount."""
    def mount(*arguments):
        subprocess.run(["mount", *arguments], check=True)

    # What goes elsewhere goes there.
    tempfile.tempdir = directory
    for size in ("64k", "96k", "128k"):
        path = pathlib.Path(directory) / f"full-{size}"
        path.mkdir()
        mount("-t", "tmpfs", "-o", f"size={size}", "none", str(path))
        (path / "cloud").mkdir()
        elsewhere = pathlib.Path(directory) / f"cloud-{size}"
        elsewhere.mkdir()
        mount("--bind", str(elsewhere), str(path / "cloud"))
        (path / "main.tf").write_text(MANY)
        (path / "ballast").write_bytes(bytes(30000))
        answer = run(path, *APPLY, "-var=n=300", delay=2)
        made = existing(path)
        expect(f"a disk of {size} that fills up", answer.returncode == 1 and len(made) < 300
               and ("journal-write-failed" in answer.stderr or "state-saved-elsewhere" in answer.stderr), answer)
        mount("-o", "remount,size=16m", str(path))
        # The command that the message gives.
        advice = re.search(r"`pravoc (state push) (\S+)`", " ".join(answer.stderr.split()))
        if advice:
            pushed = run(path, *advice[1].split(), advice[2])
            expect(f"the advised command, after {size}", pushed.returncode == 0 and recorded(path, advice[2]) == recorded(path)
                   and not (path / "terraform.tfstate.journal").exists() and "was killed" not in pushed.stderr, pushed)
        after = past_the_stop(functools.partial(run, path), *APPLY, "-var=n=300")
        lost = made - recorded(path)
        expect(f"an apply with room again, after {size}", after.returncode == 0 and len(recorded(path)) == 300
               and len(lost) <= after.stderr.count("may exist without"), after)
        print(f"disk of {size}: {len(made)} objects were made, {len(lost)} only named")

    path = fresh(directory, "read-only")
    run(path, *APPLY, "-var=n=1")
    mount("--bind", str(path), str(path))
    mount("-o", "remount,ro,bind", str(path))
    before = (path / "terraform.tfstate").read_text()
    for arguments, identifier in ((APPLY, "state-lock-failed"), ((*APPLY, "-lock=false"), "journal-write-failed")):
        answer = run(path, *arguments)
        expect(f"{arguments} in a read-only directory", answer.returncode == 1 and identifier in answer.stderr
               and "read-only" in answer.stderr.lower() and len(existing(path)) == 1
               and (path / "terraform.tfstate").read_text() == before, answer)
    answer = run(path, "plan")
    expect("a plan in a read-only directory", answer.returncode == 1 and "`pravoc plan -lock=false`" in answer.stderr, answer)
    answer = run(path, "plan", "-lock=false")
    expect("as it is told to be made", answer.returncode == 0, answer)


def beside_terraform(directory):
    if not peers.optional("terraform"):
        return
    path = fresh(directory, "terraform", ONE_RESOURCE)
    terraform_environment = {**os.environ, "TF_CLI_CONFIG_FILE": "/dev/null", "CHECKPOINT_DISABLE": "1"}

    def terraform(*arguments):
        return subprocess.run(["terraform", *arguments], cwd=path, env=terraform_environment, capture_output=True,
                              text=True)

    expect("terraform init", terraform("init").returncode == 0, "failed")
    # A run of ours that is killed while it waits for somebody to read on.
    (path / "main.tf").write_text(ONE_RESOURCE.replace("{\n  input", "{\n  count = 800\n  input"))
    process = start(path, *APPLY)
    journal = path / "terraform.tfstate.journal"
    while "Creating" not in process.stdout.readline():
        pass
    wait_until(lambda: journal.read_text().count('{"result"') > 100)
    process.kill()
    process.communicate()
    shutil.copytree(path, path.with_name("alone"))
    answer = run(path.with_name("alone"), *APPLY)
    expect("recovery without Terraform", answer.returncode == 0 and "state-recovered" in answer.stderr, answer)
    answer = terraform("apply", "-auto-approve", "-no-color", "-parallelism=50")
    expect("Terraform goes on with our state", answer.returncode == 0 and journal.exists(), answer)
    # What was lost exists nowhere else, and Terraform has made others.
    before = recorded(path)
    for command in (("plan",), ("state", "rm", "terraform_data.a[0]"), APPLY):
        answer = run(path, *command)
        expect(f"{command} after Terraform", answer.returncode == 0 and "journal-of-other-state" not in answer.stderr
               and len(before & recorded(path)) >= len(before) - 1, answer)
    expect("the journal is settled", not journal.exists(), answer)
    answer = run(path, "plan", "-detailed-exitcode")
    expect("and we with Terraform's", answer.returncode == 0, answer)

    # Each respects the other's lock. Terraform takes long to plan hundreds of objects, and one is enough here.
    path = fresh(directory, "locks", ONE_RESOURCE)
    expect("terraform init of another directory", terraform("init").returncode == 0, "failed")
    holder = subprocess.Popen(["terraform", "apply", "-no-color", "-var=v=2"], cwd=path, env=terraform_environment,
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    wait_until(lambda: (path / ".terraform.tfstate.lock.info").exists())
    answer = run(path, "plan")
    expect("Terraform's lock", answer.returncode == 1 and "state-locked" in answer.stderr
           and "OperationTypeApply" in answer.stderr, answer)
    holder.communicate("no\n", timeout=60)
    holder = subprocess.Popen([PROGRAM, "apply", "-no-color", "-var=v=2"], cwd=path, stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    wait_until(lambda: (path / ".terraform.tfstate.lock.info").exists())
    answer = terraform("plan", "-no-color")
    expect("our lock", answer.returncode == 1 and "Error acquiring the state lock" in answer.stderr
           and "OperationTypeApply" in answer.stderr, answer)
    holder.communicate("no\n", timeout=60)


def body(directory):
    a_link_to_nothing(directory)
    states_that_cannot_be_read(directory)
    a_plan_applied_twice(directory)
    two_at_once(directory)
    a_dead_lock(directory)
    what_was_taken_out(directory)
    a_long_operation(directory)
    a_replaced_state(directory)
    interrupts(directory)
    a_limited_file(directory)
    beside_terraform(directory)
    probe = subprocess.run(["unshare", "-rm", "mount", "-t", "tmpfs", "none", directory], capture_output=True, text=True)
    if probe.returncode:
        # A chroot or a container may forbid user namespaces, and the core tier must pass there.
        word = "skipped" if peers.enabled("terraform") else "not in the core tier"
        print(f"{word}: full and read-only disks: nothing can be mounted here ({probe.stderr.strip()})")
        return
    inside = subprocess.run(["unshare", "-rm", sys.executable, __file__, "disks", directory], capture_output=True,
                            text=True)
    print(inside.stdout, end="")
    expect("full and read-only disks", inside.returncode == 0, inside)


if __name__ == "__main__":
    if not PROGRAM or not os.path.exists(PROGRAM):
        print("skipped: pravoc_with_test_provider is not built")
        sys.exit(77)
    if sys.argv[1:2] == ["disks"]:
        disks(sys.argv[2])
        sys.exit(1 if failures else 0)
    sys.exit(main(body))
