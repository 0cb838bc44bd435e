#!/usr/bin/env python3
"""Secrets are never written. Random strings go in by every door; every byte that pravoc writes, to files, pipes and terminals, is
searched for them: as they are, in base64, in hex, escaped, and for any eight bytes of one in a row. strace watches, so this is
skipped without it. The provider `safe` is a plugin that tells its secrets to everybody when something goes wrong."""
# ctest-timeout: 900
import base64
import os
import pathlib
import re
import secrets
import shutil
import signal
import subprocess
import sys
import time

from commands import command_lines
from harness import PRAVOC, Project, expect, main, mirror_environment
from leases import PLUGIN

WINDOW = 8

DOORS = ("option", "file", "environment", "literal", "result", "private", "argument", "login", "plain")
CONFIGURATION = """
terraform {
  required_providers {
    safe = { source = "pravo/safe" }
  }
}
variable "option" {
  type      = string
  ephemeral = true
  validation {
    condition     = !endswith(var.option, "refused")
    error_message = "this is refused: ${var.option}"
  }
}
variable "file" {
  type      = object({ password = string })
  ephemeral = true
}
variable "environment" {
  type      = string
  ephemeral = true
}
variable "argument" {
  type      = string
  ephemeral = true
}
variable "login" {
  type      = string
  ephemeral = true
}
variable "steps" {
  type    = string
  default = "true"
}
variable "refuses" {
  type    = bool
  default = false
}
variable "fails_at" {
  type    = string
  default = null
}
variable "goes_wrong" {
  type    = string
  default = null
}
variable "version_of_it" {
  type    = number
  default = 1
}
provider "safe" {
  password = var.login
  refuses  = var.refuses
}
ephemeral "safe_secret" "main" {
  name     = "@LITERAL@"
  renew_ms = 100
  fails_at = var.fails_at
}
ephemeral "local_command" "fed" {
  command   = "printf"
  arguments = ["%s", ephemeral.safe_secret.main.value]
}
provider "tls" {
  proxy {
    url      = "http://127.0.0.1:1"
    username = "pravo"
    password = var.file.password
  }
}
resource "tls_private_key" "plain" {
  algorithm = "ED25519"
}
resource "terraform_data" "told" {
  triggers_replace = var.steps
  provisioner "local-exec" {
    command     = var.steps
    environment = {
      FIRST  = var.environment
      SECOND = "${var.option} ${ephemeral.local_command.fed.stdout}"
    }
  }
}
resource "safe_item" "told" { # a renewal fails only if its retries end while the secret is in use
  takes_ms          = var.fails_at == "renew" ? 5000 : 400
  secret_wo         = "${var.argument} ${ephemeral.safe_secret.main.value}"
  secret_wo_version = var.version_of_it
  goes_wrong        = var.goes_wrong
}
resource "safe_item" "plain" { # nothing marks what it is given
  takes_ms          = 400
  secret_wo         = strrev(file("plain.tfvars"))
  secret_wo_version = var.version_of_it
  goes_wrong        = var.goes_wrong
}
resource "safe_item" "beside_it" { # its calls break off, too, where the other one breaks the provider down
  takes_ms          = 2000
  secret_wo_version = var.version_of_it
}
"""
WRITE = re.compile(r'^(\d+) +(write|writev|pwrite64|pwritev|pwritev2|sendto|sendmsg)\((-?\d+)(<[^>]*>)?')
EXEC = re.compile(r'^(\d+) +execve\("((?:\\x..)*)"')
CLONE = re.compile(r"^(\d+) +(?:<\.\.\. )?(?:clone3?|v?fork)\b.*\) += (\d+)")
BYTES = re.compile(r'"((?:\\x[0-9a-f]{2})*)"')


def decoded(text):
    return bytes.fromhex(text.replace("\\x", ""))


def forms(secret):
    """All pieces of a secret that must not be found, in each form that it can take."""
    plain = secret.encode()
    pieces = {plain[i:i + WINDOW] for i in range(len(plain) - WINDOW + 1)}
    found = set(pieces)
    for piece in pieces:
        found |= {piece.hex().encode(), piece.hex().upper().encode()}
    for shift in range(3):
        text = base64.b64encode(b"\0" * shift + plain).rstrip(b"=")
        # The first and the last letters also depend on what stands beside the secret.
        text = text[4:-2]
        found |= {text[i:i + 11] for i in range(len(text) - 10)}
    return found


class Watch:
    def __init__(self, directory, canaries):
        self.directory = directory
        self.canaries = canaries
        self.runs = 0
        self.searched = set()

    def new_leaks(self, data):
        # Each run writes and leaves mostly the same megabytes. No secret has a line break.
        lines = set(data.split(b"\n")) - self.searched
        self.searched |= lines
        data = b"\n".join(lines)
        return [door for door, pieces in self.canaries.items() if any(piece in data for piece in pieces)]

    def search(self, what, data):
        doors = self.new_leaks(data)
        expect(f"{what} holds nothing of a secret", not doors, f"it holds those that came by {doors}")

    def run(self, what, *arguments, environment=(), stop=None, status=None):
        self.runs += 1
        log = self.directory.parent / f"strace.{self.runs}"
        command = ["strace", "-f", "--seccomp-bpf", "-q", "-xx", "-y", "-s", "100000000", "-e", "trace=execve,clone,clone3,fork,vfork,"
                   "write,writev,pwrite64,pwritev,pwritev2,sendto,sendmsg", "-e", "signal=none", "-o", str(log), PRAVOC, *arguments]
        with subprocess.Popen(command, cwd=self.directory, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, env={**os.environ, **dict(environment)}) as process:
            if stop is not None:
                marker = self.directory / "runs"
                for _ in range(600):
                    if marker.exists():
                        break
                    time.sleep(0.1)
                expect(f"{what}: it came to the provisioner", marker.exists(), "it did not")
                children = pathlib.Path(f"/proc/{process.pid}/task/{process.pid}/children").read_text().split()
                if children:
                    os.kill(int(children[0]), stop)
                marker.unlink(missing_ok=True)
            output, _ = process.communicate(timeout=240)
        if status is not None:
            expect(f"{what}: exit {status}", process.returncode == status, output.decode(errors="replace"))
        self.search(f"{what}: the terminal", output)
        self.search(f"{what}: what was written", self.written(log))
        log.unlink()
        for file in [*self.directory.rglob("*"), *(self.directory.parent / "cache").rglob("*")]:
            if file.is_file() and file.suffix not in (".tf", ".tfvars") and file.name != "main.cue":
                self.search(f"{what}: {file.name}", file.read_bytes())
        return output.decode(errors="replace")

    def written(self, log):
        """What pravoc itself wrote: not what the programs did that it started."""
        others = set()
        data = []
        # A thread may write before the call has returned that made it.
        for last in (False, True):
            for line in open(log, encoding="ascii", errors="replace"):
                if started := EXEC.match(line):
                    if os.path.basename(decoded(started[2])) != os.path.basename(PRAVOC).encode():
                        others.add(started[1])
                    continue
                if made := CLONE.match(line):
                    if made[1] in others:
                        others.add(made[2])
                    continue
                if not last:
                    continue
                call = WRITE.match(line)
                if call and call[1] not in others and "socket:" not in (call[4] or ""):
                    data += [decoded(text) for text in BYTES.findall(line[call.end():])]
                    data.append(b"\n")
        return b"".join(data)


class Place(Project):
    """A directory with the configuration, what the secrets are, and how they go in."""

    def __init__(self, name):
        super().__init__(f"{name}/root", environment=mirror_environment(name, {"pravo/safe": PLUGIN}))
        self.doors = {door: "".join(secrets.choice("abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789") for _ in range(32))
                      for door in DOORS}
        self.configure()
        (self.path / "secret.tfvars").write_text(f'file = {{ password = "{self.doors["file"]}" }}\n')
        (self.path / "plain.tfvars").write_text(self.doors["plain"][::-1])
        self.environment |= {"SAFE_SECRET": self.doors["result"], "SAFE_PRIVATE": self.doors["private"],
                             **{f"TF_VAR_{door}": self.doors[door] for door in ("environment", "argument", "login")}}
        self.given = ["-var-file=secret.tfvars", "-var", f"option={self.doors['option']}"]
        self.watch = Watch(self.path, {door: forms(secret) for door, secret in self.doors.items()})

    def configure(self, change=lambda text: text):
        (self.path / "main.tf").write_text(change(CONFIGURATION).replace("@LITERAL@", self.doors["literal"]))

    def run(self, what, *arguments, status=0, stop=None, **variables):
        return self.watch.run(what, *arguments, environment={**self.environment, **variables}, status=status, stop=stop)

    def apply(self, what, *arguments, **options):
        return self.run(what, "apply", "-auto-approve", *self.given, *arguments, **options)


def good_runs(place):
    place.run("init", "init")
    output = place.run("plan", "plan", "-out=saved", *place.given)
    expect("the plan is about something", "5 to add" in output, output)
    place.run("show -json", "show", "-json", "saved")
    output = place.run("apply", "apply", *place.given, "saved")
    expect("all of it was made", "5 added" in output, output)
    place.run("plan -json", "plan", "-json", *place.given, "-var=version_of_it=2")
    place.apply("apply -json", "-json", "-var=version_of_it=2")
    place.run("the most verbose logs", "plan", "-refresh-only", *place.given, TF_LOG="trace")
    place.run("check -prove", "check", "-prove", "-json", "-fail-on=error")
    place.run("audit", "audit", "-json")


def every_command(place):
    (place.path / "a.tftest.hcl").write_text('run "a" {\n  command = plan\n}\n')
    (place.path / "a.auto.tfvars").write_text(f'option = "{place.doors["option"]}"\n' +
                                              (place.path / "secret.tfvars").read_text())
    for line in command_lines("safe_item.told", "[var.option, var.file, var.environment]"):
        place.run(" ".join(line), *line, status=None)
    expect("the commands came to the end", place.run("state list", "state", "list") == "", "the state is not empty")
    (place.path / "a.tftest.hcl").unlink()
    (place.path / "a.auto.tfvars").unlink()


def errors(place):
    """Each names what its message has to say, so that it is the error that was meant."""
    def fails(what, words, *arguments, command=("apply", "-auto-approve"), **variables):
        output = place.run(what, *command, *arguments, status=1, **variables)
        expect(f"{what}: that is the error", words in output, output)
    option = place.doors["option"]
    fails("a refused value", "the error message contains an ephemeral value and is not shown", "-var-file=secret.tfvars", "-var", f"option={option}refused")
    fails("a value of another type", "var.file", "-var", f"option={option}", "-var", f"file={place.doors['file']}")
    fails("a value that cannot be read", "error", "-var", f"option={option}", "-var",
          f'file={{ password = "{place.doors["file"]}"')
    (place.path / "broken.tfvars").write_text(f'file = {{ password = "{place.doors["file"]}" ] }}\n')
    fails("a variable file that cannot be read", "broken.tfvars", "-var-file=broken.tfvars", "-var", f"option={option}")
    (place.path / "broken.tfvars").unlink()
    fails("a failing command", "exited with status 1", *place.given, "-var", "steps=echo \"$FIRST$SECOND\"; exit 1")
    fails("a provider that refuses its configuration", "is wrong", *place.given, "-var=refuses=true")
    change = [*place.given, "-var=version_of_it=3"]
    fails("an ephemeral resource that is not opened", "the safe stays shut", *change, "-var=fails_at=open")
    fails("one that is not renewed", "could not be renewed", *change, "-var=fails_at=renew")
    fails("one that is not closed", "could not be closed", *change, "-var=fails_at=close")
    fails("an object that is not made", "does not fit", *change, "-var=goes_wrong=error")
    fails("a provider that breaks down", "crashed", *change, "-var=goes_wrong=crash")
    (place.path / "terraform.tfstate.unconfirmed").unlink(missing_ok=True)
    fails("a provider that breaks down, for programs", "crashed", "-json", *change, "-var=goes_wrong=crash")
    (place.path / "terraform.tfstate.unconfirmed").unlink(missing_ok=True)


def ends(place):
    slow = ["-var", "steps=touch runs; while [ -e runs ]; do sleep 0.1; done"]
    # The provisioner may end before the interrupt takes effect, so the second run needs a change of its own.
    place.apply("an interrupted run", *slow, "-var=version_of_it=4", stop=signal.SIGINT, status=None)
    place.apply("a killed run", slow[0], slow[1] + "; true", "-var=version_of_it=40", stop=signal.SIGKILL, status=None)
    place.run("the recovery", "apply", "-auto-approve", "-refresh-only", *place.given)
    (place.path / "terraform.tfstate.unconfirmed").unlink(missing_ok=True)
    place.apply("the run after it")
    place.run("destroy", "destroy", "-auto-approve", *place.given)


def faulty_configurations(place):
    def fails(what, change):
        place.configure(change)
        for command in (["check"], ["check", "-json"], ["validate"], ["plan", *place.given], ["plan", "-json", *place.given]):
            place.run(f"{what}: {command[0]}", *command, status=1)
    fails("a leak", lambda text: text + 'resource "terraform_data" "leak" {\n  input = ephemeral.local_command.fed.stdout\n}\n')
    fails("a fault beside a literal", lambda text: text.replace('"@LITERAL@"', '"@LITERAL@${var.missing}"'))
    fails("a literal of another type", lambda text: text.replace("renew_ms = 100", 'renew_ms = "@LITERAL@"'))
    place.configure(lambda text: text + "locals {\n  number = tonumber(var.option)\n}\n")
    place.run("a function that fails", "plan", *place.given, status=1)


def planted_secrets(place):
    """The search finds each form of a secret, also in a line that was clean before."""
    watch, secret = Watch(place.path, place.watch.canaries), place.doors["file"].encode()
    expect("a clean text has no leak", watch.new_leaks(b"one\ntwo\n") == [], "it has")
    for form in (secret, secret.hex().encode(), base64.b64encode(secret)):
        expect("a planted secret is found", watch.new_leaks(b"one\ntwo" + form + b"\n") == ["file"], "it is not")


def everything(name):
    if not shutil.which("strace"):
        print("skipped: strace is not here to watch")
        return
    place = Place(name)
    planted_secrets(place)
    good_runs(place)
    errors(place)
    ends(place)
    place.apply("objects for every command")
    every_command(place)
    faulty_configurations(place)


if __name__ == "__main__":
    if PRAVOC and not PLUGIN:
        print("skipped: pravoc-provider is not built (PRAVOC_PROVIDER is not set)")
        raise SystemExit(77)
    sys.exit(main(everything))
