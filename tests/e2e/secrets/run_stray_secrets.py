#!/usr/bin/env python3
"""Secrets where no mark follows them: variables of loops, words and logs of providers that came upon them, literals, the
environment of children, freed memory."""
import contextlib
import os
import pathlib
import shutil
import time

from expectations import PRAVOC, expect, main
from leases import PLUGIN, Place

SECRET = "Zq8xK3vP9mW2tY7r"
PROVIDERS = """
terraform {
  required_providers {
    lease = { source = "pravo/lease" }
    safe  = { source = "pravo/safe" }
  }
}
"""
LOOPS = [
    "[for x in split(\",\", S) : tonumber(x)]",
    "[for k, x in { (S) = 1 } : file(k)]",
    "[for x in split(\",\", S) : { a = 1 }[upper(x)]]",
    "[for x in split(\",\", S) : { for y in [x, x] : y => 1 }]",
    "[for x in split(\",\", S) : [for y in [x] : try(parseint(y, 2), cidrhost(y, 1))]]",
    "\"%{for x in split(\",\", S)}${x + 1}%{endfor}\"",
    "templatefile(\"loop.tpl\", { list = split(\",\", S) })",
    "templatefile(\"loop.tpl\", jsondecode(jsonencode({ list = [S] })))",
]


def variable(mark):
    return f'variable "s" {{\n  type = string\n  {mark} = true\n}}\n'


def new_place(base, name, configuration):
    place = Place(base, name, "", PRAVOC, providers=("lease", "safe"))
    place.environment |= {"TF_VAR_s": SECRET, "PRAVO_OWN_PROVIDERS": "all"}
    (place.path / "main.tf").write_text(PROVIDERS + configuration)
    answer = place.run("init")
    expect(f"{name}: init", answer.returncode == 0, answer)
    return place


def expect_hidden(what, answer, *words):
    said = answer.stdout + answer.stderr
    expect(f"{what}: the secret is not shown", SECRET.lower() not in said.lower(), answer)
    for word in words:
        expect(f"{what}: says `{word}`", word in said, answer)


def check_loops(base):
    place = new_place(base, "loops", "")
    (place.path / "loop.tpl").write_text("%{for x in list}${tonumber(x)}%{endfor}")
    for loop in LOOPS:
        for mark in ("sensitive", "ephemeral"):
            (place.path / "loop.tf").write_text(variable(mark) + f"locals {{\n  l = {loop.replace('S', 'var.s')}\n}}\n")
            expect_hidden(f"{mark} {loop}", place.run("plan"), "[evaluation-failed]")
    constant = LOOPS[0].replace("S", f'sensitive(strrev("{SECRET[::-1]}"))')
    (place.path / "loop.tf").write_text(f"locals {{\n  l = {constant}\n}}\n")
    expect_hidden("a constant", place.run("check"), "[certain-failure]")


def check_other_calls(base):
    place = new_place(base, "calls", variable("sensitive") + """
resource "local_sensitive_file" "f" {
  filename = "f"
  content  = upper(var.s)
}
data "local_command" "reads" {
  command    = "sh"
  arguments  = ["-c", "cat f >&2; exit 1"]
  depends_on = [local_sensitive_file.f]
}
""")
    expect_hidden("what another call was told", place.run("apply", "-auto-approve"), "[provider-error]", "(sensitive value)")


def check_literals(base):
    place = new_place(base, "literals", f"""
provider "safe" {{
  password = "{SECRET}-1"
}}
variable "d" {{
  ephemeral = true
  default   = "{SECRET}-2"
}}
resource "safe_item" "i" {{
  label     = "harmless"
  secret_wo = "{SECRET}-3"
  secret_wo_version = 1
}}
""")
    place.run("plan", "-out=saved")
    for command in (("show", "-json", "saved"), ("ir",), ("ir", "-print-after=parse")):
        expect_hidden(" ".join(command), place.run(*command), "harmless")


def check_environment_and_log(base):
    """The provider is started for its schemas, before variables are read."""
    place = new_place(base, "children", variable("ephemeral") + 'resource "safe_item" "i" {\n  secret_wo = var.s\n  secret_wo_version = 1\n}\n')
    program = next(place.home.glob("mirror/registry.terraform.io/*/safe/*/*/terraform-provider-*"))
    real = program.rename(place.home / "terraform-provider-safe")
    program.write_text(f"""#!/bin/sh
env >> {place.home}/environment
echo '{{"@level":"info","@message":"logs in","http.response.body":"of an earlier run","with":"{SECRET}"}}' >&2
echo '2026/01/01 00:00:00 [TRACE] too fine' >&2
exec {real}
""")
    program.chmod(0o755)
    shutil.rmtree(place.path / ".terraform")
    (place.path / ".terraform.lock.hcl").unlink()
    place.run("init")
    (place.home / "environment").unlink()
    place.environment |= {"PRAVO_CACHE_DIR": "", "TF_CLI_ARGS_plan": f"-var s={SECRET}"}
    answer = place.run("plan")
    expect("no log unless it is asked for", answer.returncode == 0 and "logs in" not in answer.stderr, answer)
    expect("providers do not inherit ephemeral inputs", SECRET not in (place.home / "environment").read_text(), "")
    line = "[INFO] safe: logs in http.response.body=(not shown) with=(sensitive value)\n"
    place.environment["TF_LOG"] = "debug"
    answer = place.run("plan")
    expect_hidden("TF_LOG", answer, line)
    expect("lower levels are left out", "too fine" not in answer.stderr, answer)
    log = place.home / "log"
    place.environment |= {"TF_LOG_PROVIDER": "trace", "TF_LOG_PATH": str(log)}
    answer = place.run("plan")
    expect("TF_LOG_PATH", line in log.read_text() and "too fine" in log.read_text() and line not in answer.stderr, answer)
    expect("the log is its owner's", log.stat().st_mode & 0o777 == 0o600, "")


def copies_in_memory(pid, text):
    count = 0
    with open(f"/proc/{pid}/mem", "rb", buffering=0) as memory:
        for line in pathlib.Path(f"/proc/{pid}/maps").read_text().splitlines():
            if " rw" in line:
                begin, end = (int(number, 16) for number in line.split()[0].split("-"))
                with contextlib.suppress(OSError):  # given back since the list was read
                    count += os.pread(memory.fileno(), end - begin, begin).count(text.encode())
    return count


def check_memory(base):
    if b"__asan_init" in pathlib.Path(PRAVOC).read_bytes():
        return print("not applicable: memory is not searched under AddressSanitizer, whose allocator overwrites nothing")
    place = new_place(base, "memory", """
ephemeral "lease_token" "t" {
  ttl_ms = 60000
}
locals {
  header = join("", [for part in split(",", ephemeral.lease_token.t.token) : "Bearer ${part}"])
}
resource "safe_item" "user" {
  secret_wo = local.header
  secret_wo_version = 1
  provisioner "local-exec" {
    command = "echo 0 during >> $LEASE_DIR/log; until [ -e close ]; do sleep 0.05; done"
  }
}
resource "terraform_data" "later" {
  depends_on = [safe_item.user]
  provisioner "local-exec" {
    command = "until [ -e end ]; do sleep 0.05; done"
  }
}
""")
    apply = place.start("apply", "-auto-approve")

    def copies():
        return sum(copies_in_memory(apply.pid, token) for token in place.tokens())
    try:
        place.wait_for("during")
        expect("the search finds a token that is open", copies() > 0, "")
        (place.path / "close").touch()
        place.wait_for("revoke", 2)
        deadline = time.monotonic() + 20
        while (place.plugins() or copies()) and time.monotonic() < deadline:
            time.sleep(0.2)
        expect("no token is in memory after it was closed", copies() == 0, f"{copies()} copies")
    finally:
        for name in ("close", "end"):
            (place.path / name).touch()
        answer = place.wait(apply)
    return expect("memory: apply", answer.returncode == 0, answer)


def body(base):
    for check in (check_loops, check_other_calls, check_literals, check_environment_and_log, check_memory):
        check(base)


if __name__ == "__main__":
    if PRAVOC and not PLUGIN:
        print("skipped: pravoc-provider is not built (PRAVOC_PROVIDER is not set)")
        raise SystemExit(77)
    raise SystemExit(main(body))
