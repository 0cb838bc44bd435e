#!/usr/bin/env python3
# ctest-labels: soak
# ctest-timeout: 3600
"""The arm64 tarball, under qemu, computes the values of this build and shares states and saved plans with it.

`tools/dev soak` builds it. The test registers qemu in a user namespace of its own, which needs Linux 6.7.
"""
import json
import os
import pathlib
import random
import subprocess
import sys

from installed import BUILD, SOURCE, output, pack

from harness import PRAVOC, Project, expect, expect_equal, main, peers

ARM64 = BUILD.parent / "arm64"
# The field `e_machine` of an ELF header.
FORMAT = r":arm64:M:18:\xb7\x00::{}:P"
# The released cases ask for the same pages thousands of times, and a start under qemu takes half a second.
REMEMBERING = r"""#!/bin/bash
here=$(dirname "$(realpath "$0")")
[[ $1 == help || $1 == explain || ${!#} == -help ]] || exec -a "$0" "$here/bin/pravoc" "$@"
page="$here/page $*"
[[ -e $page ]] || "$here/bin/pravoc" "$@" >"$page" || { rm "$page"; exit 1; }
cat "$page"
"""
CONFIGURATION = """
variable "n" {}
resource "random_password" "p" { length = 10 + var.n }
resource "terraform_data" "d" {
  for_each = toset(["é", "z", "日本"])
  input    = { secret = random_password.p.result, number = pow(var.n, 0.3) / 7, set = toset([-1, 1e30, 0.1]) }
}
"""


def check_numbers(project, arm64):
    choose = random.Random(1)
    forms = ["pow({}, {})", "log({}, {})", "{} / {}", "{} % {}", 'format("%g %.30e", {}, {})', "floor({} * {})",
             'substr("abc", {}, {})', 'format("%d %x", {}, {})', 'timeadd("2020-01-01T00:00:00Z", "${{{}}}h${{{}}}s")']

    def number():
        return choose.choice([choose.uniform(0, 50), choose.randint(-9, 99), 10.0 ** choose.randint(-30, 30)])

    rows = [choose.choice(forms).format(number(), number()) for _ in range(5000)]
    ours, theirs = (project.run("eval", "-lines", stdin="\n".join(rows), program=program).stdout.splitlines()
                    for program in (PRAVOC, arm64))
    expect_equal("the same numbers", [row for row in zip(rows, ours, theirs, strict=True) if row[1] != row[2]], [])


def check_exchange(project, arm64):
    project.write(CONFIGURATION)
    for number, (planner, applier) in enumerate(((PRAVOC, arm64), (arm64, PRAVOC)), 2):
        plans = []
        for program in (applier, planner):
            project.run("plan", f"-var=n={number}", "-out=saved", program=program)
            plans.append(project.json("show", "-json", "saved", program=applier) | {"timestamp": None})
        expect_equal("the same plan", *plans)
        project.run("apply", "saved", program=applier)
        project.run("plan", f"-var=n={number}", "-detailed-exitcode", program=planner)
        expect_equal("the same state", *(project.run("state", "pull", program=each).stdout for each in (PRAVOC, arm64)))


def check_plugin(project):
    """With a host's glibc too, which the provider needs."""
    project.environment["QEMU_LD_PREFIX"] = str(ARM64 / "sysroot")
    project.write(CONFIGURATION)
    project.run("mirror", "mirror", program=ARM64 / "bin/pravoc-provider")
    project.run("init", "-plugin-dir=mirror")
    plugin, = project.path.glob(".terraform/providers/*/*/random/*/linux_arm64/*")
    real = plugin.resolve().rename(project.path / plugin.name)
    plugin.write_text(f'#!/bin/sh\ntouch started\nexec "{real}"\n')
    plugin.chmod(0o755)
    project.remove(".terraform.lock.hcl")
    project.run("init", "-plugin-dir=mirror")
    (project.path / "started").unlink(missing_ok=True)
    project.says("apply -auto-approve -var=n=2", "4 added")
    expect("the plugin has run", (project.path / "started").exists(), "")


def body(directory):
    directory = pathlib.Path(directory)
    output("tar", "--extract", "--strip-components=1", "--file", pack("tarball.py", ARM64, directory), cwd=directory)
    arm64 = str(directory / "bin/pravoc")
    expect_equal("the platform", json.loads(output(arm64, "version", "-json"))["platform"], "linux_arm64")
    check_numbers(Project(directory / "numbers"), arm64)
    check_exchange(Project(directory / "exchange"), arm64)
    check_plugin(Project(directory / "plugin", program=arm64))
    (directory / "pravoc").write_text(REMEMBERING)
    (directory / "pravoc").chmod(0o755)
    for script in ("compare/expressions/run_tables.py", "e2e/released/run_releases.py"):
        done = subprocess.run([sys.executable, SOURCE / "tests" / script],
                              env=os.environ | {"PRAVOC": str(directory / "pravoc"), "PRAVO_TIER": "core"})
        expect_equal(script, done.returncode, 0)


if __name__ == "__main__":
    if not (ARM64 / "bin/pravoc").exists():
        peers.skip("there is no build for arm64 (tools/dev soak)")
    if sys.argv[1:] != ["inside"]:
        os.execvp("unshare", ["unshare", "--map-root-user", "--mount", sys.executable, __file__, "inside"])
    output("mount", "-t", "binfmt_misc", "none", "/proc/sys/fs/binfmt_misc")
    pathlib.Path("/proc/sys/fs/binfmt_misc/register").write_text(FORMAT.format(peers.program("qemu-aarch64")))
    sys.exit(main(body))
