#!/usr/bin/env python3
# ctest-labels: terraform
# ctest-timeout: 300
"""`remote-exec` and `file` against a real sshd that listens on loopback, as the user who runs the test."""
import json
import os
import pathlib
import subprocess
import sys

from expectations import PRAVOC, expect, main
from ports import reserved_port
from sshd import PASSWORD, SSHD, USER, Agent, Server

APPLY = ("apply", "-auto-approve", "-no-color")


def apply(directory, name, connection, provisioners, **variables):
    path = pathlib.Path(directory) / name
    path.mkdir(exist_ok=True)
    (path / "main.tf").write_text(f"""
variable "secret" {{
  default   = "hunter2"
  sensitive = true
}}
resource "terraform_data" "a" {{
  input = "value"
  {connection}
  {provisioners}
}}
""")
    environment = {k: v for k, v in os.environ.items() if k != "SSH_AUTH_SOCK"}
    return path, subprocess.run([PRAVOC, *APPLY], cwd=path, env={**environment, **variables}, capture_output=True,
                                text=True, timeout=240)


def said(answer):
    return [line.split("-exec): ", 1)[1] for line in answer.stdout.splitlines() if "-exec): " in line]


def scripts(directory, server):
    path = pathlib.Path(directory) / "scripts"
    path.mkdir()
    (path / "one.sh").write_text("#!/bin/sh\necho one $0 | sed 's/[0-9]\\+/N/'\n")
    (path / "two.py").write_text("#!/usr/bin/env python3\nprint('two')\n")
    _, answer = apply(directory, "scripts", server.connection(), """
  provisioner "remote-exec" {
    inline = ["X='it is'", "echo \\"$X ${self.input}\\"", "echo err >&2"]
  }
  provisioner "remote-exec" {
    script = "one.sh"
  }
  provisioner "remote-exec" {
    scripts = ["one.sh", "two.py"]
  }
  provisioner "remote-exec" {
    inline = ["echo ${var.secret}"]
  }
""")
    lines = [line for line in said(answer) if line not in ("Connecting over SSH...", "Connected.")]
    expect("scripts", answer.returncode == 0 and sorted(lines[:2]) == ["err", "it is value"] and lines[2:] == [
        "one /tmp/pravoc_N.sh", "one /tmp/pravoc_N.sh", "two",
        "(output hidden because the provisioner's configuration contains sensitive or ephemeral values)"], answer)
    expect("no secret", "hunter2" not in answer.stdout + answer.stderr, answer)
    # Other tests run scripts there at the same time.
    left = subprocess.run("grep -lsE 'it is|hunter2' /tmp/pravoc_*.sh", shell=True, capture_output=True, text=True).stdout
    expect("no script is left", not left, left)


def uploads(directory, server):
    path = pathlib.Path(directory) / "uploads"
    target = pathlib.Path(directory) / "target dir's"
    target.mkdir()
    (path / "tree/inner").mkdir(parents=True)
    (path / "tree/a").write_text("a")
    (path / "tree/inner/b c").write_bytes(bytes(range(256)) * 5000)
    (path / "tree/a").chmod(0o755)
    _, answer = apply(directory, "uploads", server.connection(), f"""
  provisioner "file" {{
    content     = "text ${{self.input}}"
    destination = "{target}/text"
  }}
  provisioner "file" {{
    source      = "tree/a"
    destination = "{target}/file"
  }}
  provisioner "file" {{
    source      = "tree"
    destination = "{target}"
  }}
  provisioner "file" {{
    source      = "tree/"
    destination = "{target}/contents"
  }}
""")
    there = {str(p.relative_to(target)): p.read_bytes() for p in target.rglob("*") if p.is_file()}
    tree = {"a": b"a", "inner/b c": bytes(range(256)) * 5000}
    wanted = {"text": b"text value", "file": b"a", **{f"tree/{k}": v for k, v in tree.items()},
              **{f"contents/{k}": v for k, v in tree.items()}}
    expect("uploads", answer.returncode == 0 and there == wanted, f"{sorted(there)}\n{answer.stdout}{answer.stderr}")
    expect("modes", (target / "file").stat().st_mode & 0o777 == 0o755, answer)


def connections(directory, server):
    works = 'provisioner "remote-exec" {\n inline = ["echo works"]\n}\n'
    host_key = f'host_key = "{server.key("host.pub").strip()}"'
    _, answer = apply(directory, "host-key", server.connection(host_key), works)
    expect("a host key", answer.returncode == 0 and "works" in said(answer), answer)
    _, answer = apply(directory, "other-host-key", server.connection(host_key.replace(
        server.key("host.pub").split()[1], server.key("other.pub").split()[1])), works)
    expect("another host key", answer.returncode == 1 and "host key does not match" in answer.stderr, answer)
    bastion = f'bastion_host = "127.0.0.1"\nbastion_port = {server.port}'
    _, answer = apply(directory, "bastion", server.connection(bastion), works)
    expect("a bastion", answer.returncode == 0 and "works" in said(answer), answer)

    for key, port, words in (("other", None, "no configured key, agent identity or password"), ("user", reserved_port(), "onnection refused")):
        path, answer = apply(directory, f"fails-{key}", server.connection(key=key, port=port).replace("60s", "3s"), works)
        state = json.loads((path / "terraform.tfstate").read_text())
        expect(f"no connection ({words})", answer.returncode == 1 and "timed out while connecting" in answer.stderr
               and words in answer.stderr and state["resources"][0]["instances"][0]["status"] == "tainted", answer)
    _, answer = apply(directory, "status", server.connection(), 'provisioner "remote-exec" {\n inline = ["exit 7"]\n}\n')
    expect("an exit status", answer.returncode == 1 and "exited with status 7" in answer.stderr, answer)
    _, answer = apply(directory, "none", "", works)
    expect("no connection block", answer.returncode == 1 and "no `connection` block" in answer.stderr, answer)

    with Agent(server.path / "user") as variables:
        _, answer = apply(directory, "agent", server.connection(key=None), works, **variables)
        expect("an agent", answer.returncode == 0 and "works" in said(answer), answer)
    passwords(directory, server, works)


def passwords(directory, server, works):
    if not server.has_passwords:
        print("passwords are not tried: a server with users of its own needs root and mount namespaces")
        return
    asking = Server(directory, asks=True)
    try:
        for name, one in (("password", server), ("answers", asking)):
            by_password = one.connection(f'password = "{PASSWORD}"', key=None, user=USER)
            _, answer = apply(directory, name, by_password, works)
            expect(f"a login by {name}", answer.returncode == 0 and "works" in said(answer), f"{answer}\n{one.said()}")
            wrong = by_password.replace(PASSWORD, "a wrong one").replace("60s", "3s")
            _, answer = apply(directory, f"wrong-{name}", wrong, works)
            expect(f"a wrong {name}", answer.returncode == 1 and "a wrong one" not in answer.stdout + answer.stderr
                   and "no configured key, agent identity or password" in answer.stderr, answer)
    finally:
        asking.stop()


def body(directory):
    server = Server(directory)
    try:
        expect("sshd runs", server.process.poll() is None, server.said())
        scripts(directory, server)
        uploads(directory, server)
        connections(directory, server)
    finally:
        server.stop()


if __name__ == "__main__":
    if SSHD is None:
        print("skipped: there is no sshd (Debian: openssh-server)")
        sys.exit(77)
    sys.exit(main(body))
