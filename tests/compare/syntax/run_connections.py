#!/usr/bin/env python3
# ctest-labels: services
"""Each argument of a connection changes the outcome, and a provisioner inherits the others from its resource."""
import subprocess

from connection_table import rows
from effects import check
from harness import PRAVOC, main, peers
from ports import reserved_port
from sshd import PASSWORD, Agent, Server


def test(base):
    server = Server(base)
    try:
        subprocess.run(["ssh-keygen", "-q", "-s", "user", "-I", "test", "-n", "tester", "other.pub"], cwd=server.path,
                       check=True)
        public = server.key("user.pub")
        (server.path / "authorized").write_text(f'{public}cert-authority,principals="tester" {public}')
        with Agent(server.path / "user") as variables:
            for row in rows(server.path, server.port, reserved_port()):
                if server.has_passwords or PASSWORD not in row.text:
                    for form in ("baseline", "native", "json"):
                        check(row, form, PRAVOC, base, peers.environment() | variables)
    finally:
        server.stop()


if __name__ == "__main__":
    peers.program("sshd")
    raise SystemExit(main(test))
