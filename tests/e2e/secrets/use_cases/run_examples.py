#!/usr/bin/env python3
# ctest-labels: terraform
"""Each example in docs/examples that has a run.sh works for an ordinary user, and shows what it promises."""
import os
import pathlib
import pwd
import re
import shutil
import subprocess

from harness import PRAVOC, SOURCE, expect, expect_equal, main, peers
from provider_sources import source

OUTPUTS = {
    "tunnel": "bastion: Closing complete.*Found the database orders.*No file contains the private key.*1 destroyed",
    "separate-credentials": r"\[ephemeral-variable-missing\].*1 added.*secret/data/app.*No file contains the token",
    "renewed-token": r"403.*generic_endpoint.token`, which was opened \d+s ago.*Apply complete.*# release 2",
    "taken-name": r"\[already-exists\].*Roles created: 0.*1 imported.*The database belongs to orders",
}
PROVIDERS = ("vault", "postgresql")


def body(directory):
    # The checkout may be in a directory that only root can enter.
    top = pathlib.Path(directory)
    top.chmod(0o755)
    peers.program("sshd")
    peers.environment(*PROVIDERS)
    shutil.copytree(SOURCE / "docs/examples", top / "examples")
    for package in (f"mirror/registry.terraform.io/{source(name)}" for name in PROVIDERS):
        shutil.copytree(peers.DIRECTORY / package, top / package)
    (top / "bin").mkdir()
    shutil.copy(peers.program("vault"), top / "bin")
    environment = {"PATH": os.defpath, "PRAVOC": shutil.copy(PRAVOC, top / "bin"), "PEERS": directory}
    subprocess.run(["chmod", "-R", "a+rX", top], check=True)
    user = pwd.getpwnam("daemon")  # sshd takes the account of `nobody` for locked
    account = {"user": user.pw_uid, "group": user.pw_gid, "extra_groups": []} if os.geteuid() == 0 else {}

    expect_equal("each example is tested", {file.parent.name for file in top.glob("examples/*/run.sh")}, set(OUTPUTS))
    for name, pattern in OUTPUTS.items():
        done = subprocess.run([top / "examples" / name / "run.sh"], cwd=top, env=environment, text=True, timeout=300,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, **account)
        expect(name, done.returncode == 0 and re.search(pattern, " ".join(done.stdout.split())), done.stdout[-4000:])


if __name__ == "__main__":
    raise SystemExit(main(body))
