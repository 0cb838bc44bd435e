#!/usr/bin/env python3
# ctest-labels: aws services
"""The second configuration of the proposal: a provider that is reached through an SSH tunnel. Its provider `consul` is that of AWS
here, and its server moto_server; the user, the password and the ports are as they are written there. So it runs in a network
of its own, where nobody else has these ports."""
import fcntl
import os
import pathlib
import shutil
import socket
import struct
import subprocess
import sys

import aws_server
import peers
import sshd
from expectations import PRAVOC, expect, main, plugin_mirror
from waiting import wait_until

HERE = pathlib.Path(__file__).resolve().parent
SSH_PORT, MOTO_PORT = 2222, 8500
INSIDE = "PRAVO_TEST_NETWORK"


def switch_on_loopback():
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as s:
        fcntl.ioctl(s, 0x8914, struct.pack("16sH14s", b"lo", 0x1 | 0x40, b""))  # SIOCSIFFLAGS, up and running


def body(directory):
    switch_on_loopback()
    root = pathlib.Path(directory)
    work = shutil.copytree(HERE / "tunnel", root / "work")
    settings = root / "settings.tfrc"
    settings.write_text(f'provider_installation {{\n  filesystem_mirror {{\n    path = "{plugin_mirror()}"\n  }}\n}}\n')
    server = sshd.Server(root, port=SSH_PORT)
    (root / "home/.ssh").mkdir(parents=True)
    (root / "home/.ssh/known_hosts").write_text(server.known_hosts())
    environment = {**{k: v for k, v in os.environ.items() if not k.startswith(("TF_", "AWS_", "SSH_"))},
                   "TF_CLI_CONFIG_FILE": str(settings), "CHECKPOINT_DISABLE": "1", "PRAVO_CACHE_DIR": str(root / "cache"),
                   "AWS_REGION": "eu-west-1", "AWS_ACCESS_KEY_ID": "x", "AWS_SECRET_ACCESS_KEY": "y",
                   "AWS_EC2_METADATA_DISABLED": "true", "HOME": str(root / "home")}

    def run(*arguments):
        return subprocess.run([PRAVOC, *arguments], cwd=work, capture_output=True, text=True, timeout=300,
                              stdin=subprocess.DEVNULL, env=environment)
    try:
        with aws_server.Server(MOTO_PORT) as moto:
            moto.run('ssm.put_parameter(Name="thingy", Value="found through the tunnel", Type="String")')
            answer = run("init")
            expect("init", answer.returncode == 0, answer)
            answer = run("apply", "-auto-approve")
            expect("apply", answer.returncode == 0, f"{answer}\n{server.said()}")
            expect("the value is not shown", "found through" not in answer.stdout, answer)
            answer = run("output", "-raw", "result")
            expect("the value came through the tunnel", answer.stdout == "found through the tunnel", answer)
            wait_until(lambda: "disconnected by user" in server.said().lower()
                       or "connection closed" in server.said().lower(), "the tunnel is closed")
            expect("the password is nowhere", not [f for f in work.rglob("*") if f.is_file() and f.suffix != ".tf"
                                                   and b"not really my password" in f.read_bytes()], "it is")
    finally:
        server.stop()


def missing():
    if plugin_mirror() is None:
        return "there is no mirror with hashicorp/aws (TF_PLUGIN_MIRROR)"
    if peers.find("moto_server") is None:
        return "there is no moto_server"
    if sshd.SSHD is None:
        return "there is no sshd (Debian: openssh-server)"
    if os.geteuid() != 0 or subprocess.run(["unshare", "--net", "--mount", "true"], stderr=subprocess.DEVNULL, check=False).returncode:
        return "a network and users of its own need root and namespaces"
    return ""


if __name__ == "__main__":
    if PRAVOC and INSIDE not in os.environ:
        if why := missing():
            print(f"skipped: {why}")
            raise SystemExit(77)
        raise SystemExit(subprocess.run(["unshare", "--net", sys.executable, __file__], env={**os.environ, INSIDE: "1"},
                                        check=False).returncode)
    raise SystemExit(main(body))
