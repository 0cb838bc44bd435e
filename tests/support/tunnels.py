"""Applies in the background, among them one that holds an SSH tunnel open for the test's own clients."""
import contextlib
import getpass
import json
import os
import pathlib
import socket
import subprocess
import tempfile

import peers
from waiting import PATIENCE, wait_until

HOLDER = """
resource "terraform_data" "holder" {
  provisioner "local-exec" {
    command     = "printenv ENDS >ends.new; mv ends.new ends; while [ -e hold ]; do sleep 0.1; done"
    environment = { ENDS = jsonencode(ephemeral.terraform_ssh_tunnels.main.tcp_to_remote) }
  }
}
"""


def tunnel_block(sshd, port, targets, **arguments):
    """`targets` are ports by name. `arguments` are expressions."""
    arguments = {"server": f'"127.0.0.1:{port}"', "username": f'"{getpass.getuser()}"',
                 "host_key": f'file("{sshd.path}/host.pub")',
                 "auth_methods": f'[{{ private_key = file("{sshd.path}/user") }}]'} | arguments
    lines = [f"{name} = {value}" for name, value in arguments.items()]
    lines += [f'tcp_local_to_remote "{name}" {{ remote = "127.0.0.1:{to}" }}' for name, to in targets.items()]
    return 'ephemeral "terraform_ssh_tunnels" "main" {\n' + "".join(f"  {line}\n" for line in lines) + "}\n"


class Apply:
    """`pravoc apply` in a new directory, which is also its home."""

    def __init__(self, configuration, *options, files=None, program=None, **variables):
        self.scratch = tempfile.TemporaryDirectory()
        self.path = pathlib.Path(self.scratch.name)
        for name, text in {"main.tf": configuration, "hold": "", **(files or {})}.items():
            (self.path / name).parent.mkdir(exist_ok=True)
            (self.path / name).write_text(text)
        environment = peers.environment() | {"HOME": str(self.path), "SSH_AUTH_SOCK": ""} | variables
        with open(self.path / "output", "w") as output:
            self.process = subprocess.Popen([program or os.environ["PRAVOC"], "apply", "-auto-approve", *options],
                                            cwd=self.path, env=environment, stdin=subprocess.DEVNULL, stdout=output,
                                            stderr=output)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()
        self.scratch.cleanup()

    def output(self):
        return " ".join((self.path / "output").read_text().split())

    def wait_until(self, condition, what):
        wait_until(lambda: condition() or self.process.poll() is not None, what)
        assert condition(), f"the apply ended before {what}: {self.output()}"

    def wait_for(self, text, count=1):
        self.wait_until(lambda: self.output().count(text) >= count, f"it said {text!r}")

    def address(self, name):
        self.wait_until((self.path / "ends").exists, "the tunnel was open")
        end = json.loads((self.path / "ends").read_text())[name]
        assert end["local"] == f"{end['local_host']}:{end['local_port']:d}", end
        return end["local_host"], end["local_port"]

    def connect(self, name):
        return socket.create_connection(self.address(name), PATIENCE)

    def sockets(self):
        count = 0
        for file in pathlib.Path(f"/proc/{self.process.pid}/fd").iterdir():
            with contextlib.suppress(FileNotFoundError):
                count += os.readlink(file).startswith("socket:")
        return count

    def finish(self, code=0):
        """Lets it end, requires the exit code, and returns the output."""
        (self.path / "hold").unlink()
        assert self.process.wait(PATIENCE) == code, self.output()
        return self.output()
