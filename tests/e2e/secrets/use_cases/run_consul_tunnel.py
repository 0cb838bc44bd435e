#!/usr/bin/env python3
# ctest-labels: terraform
"""The real consul provider reaches a Consul through a real sshd.

The configuration names its ports, so the test runs in a network namespace of its own.
"""
import os
import pathlib
import subprocess
import sys

import peers
import servers
import sshd
from harness import require
from real_project import RealProject
from run_tunnel import switch_on_loopback

HERE = pathlib.Path(__file__).resolve().parent
SSH_PORT, CONSUL_PORT = 2222, 8500
VALUE = "found through the tunnel"


def through_the_tunnel(project, server):
    (project.root / "home/.ssh").mkdir()
    (project.root / "home/.ssh/known_hosts").write_text(server.known_hosts())
    # The provider's default address is Consul's own: it must not work without the tunnel.
    project.environment["CONSUL_HTTP_ADDR"] = f"{servers.HOST}:1"
    project.run("init")
    project.run("plan", "-out=saved.plan")
    shown = project.run("apply", "saved.plan").stdout
    require("the sensitive value is redacted", VALUE not in shown, shown)
    require("the value came through the tunnel", project.run("output", "-raw", "result").stdout == VALUE)
    project.run("plan", "-detailed-exitcode")
    project.run("destroy", "-auto-approve")
    require("the login is the one that is written", f"Accepted password for {sshd.USER}" in server.said(),
            server.said())
    require("the password is nowhere", not project.places_of(sshd.PASSWORD), project.places_of(sshd.PASSWORD))


def inside():
    switch_on_loopback()
    with servers.Consul(CONSUL_PORT) as consul:
        consul.call("PUT", "kv/thingy", VALUE.encode())
        # Outside the project's folder, which is searched for the password.
        server = sshd.Server(consul.path, port=SSH_PORT)
        try:
            for name in ("consul_tunnel", "consul_tunnel_specification"):
                with RealProject(HERE / name, "consul") as project:
                    project.environment["SSH_PASSWORD"] = sshd.PASSWORD
                    through_the_tunnel(project, server)
        finally:
            server.stop()


def main():
    if sys.argv[1:] == ["--inside"]:
        return inside()
    if sshd.SSHD is None:
        peers.skip("there is no sshd (Debian: openssh-server)")
    if os.geteuid() != 0 or subprocess.run(["unshare", "--net", "--mount", "true"]).returncode:
        peers.skip("a network and a user of its own need root and namespaces")
    return subprocess.run(["unshare", "--net", sys.executable, __file__, "--inside"]).returncode


if __name__ == "__main__":
    sys.exit(main())
