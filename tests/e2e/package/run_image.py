#!/usr/bin/env python3
# ctest-labels: services
"""The OCI image loads in both of its formats, and its user can work in it."""
import json
import os
import pathlib
import re
import ssl
import tempfile

from installed import BUILD, SOURCE, output, pack
from roots import USER, Root, check_daily_use

import aws_server
from harness import peers, require

REPOSITORY = """git init -q /tmp/module && cd /tmp/module && echo 'output "o" { value = 7 }' >main.tf && git add . &&
git -c user.name=test -c user.email=test@example.test commit -qm first"""


def unpack(archive, directory):
    skopeo = peers.program("skopeo"), "--insecure-policy"
    container = re.search(r"```json\n(.*?)```", (SOURCE / "docs/guide/installing.md").read_text(), re.S)[1]
    reference = f"docker-archive:{archive}:{json.loads(container)['image']}"
    settings = json.loads(output(*skopeo, "inspect", "--config", reference))["config"]
    require("it runs as an ordinary user", settings["User"] == f"{USER}:{USER}", settings)
    output(*skopeo, "copy", f"oci-archive:{archive}", f"oci:{directory}/layout:image")
    output(peers.program("umoci"), "unpack", *["--rootless"] * (os.geteuid() != 0), f"--image={directory}/layout:image",
           directory / "bundle")
    return directory / "bundle/rootfs"


def check_tools(root):
    project = root.project('module "m" { source = "git::file:///tmp/module" }\noutput "o" { value = module.m.o }\n')
    for command in (REPOSITORY, "ssh -G localhost", "touch ~pravo/file", "awk 'BEGIN {}'", "which curl",
                    "/sbin/ldconfig -p | grep libstdc++", "test -z \"$(find /usr /etc /opt ! -type l -perm -o+w)\""):
        project.run("-c", command, program=root.program("bash"))
    project.run("init")
    project.says("plan", "o = 7")
    trusted = ssl.create_default_context(cafile=root.path / "etc/ssl/certs/ca-certificates.crt")
    require("it has the CA certificates", len(trusted.get_ca_certs()) > 100)


def main():
    with tempfile.TemporaryDirectory() as name, aws_server.Server() as moto:
        directory = pathlib.Path(name)
        path = unpack(pack("image.py", pack("tarball.py", BUILD, directory), directory), directory)
        require("everyone can write to /tmp", (path / "tmp").stat().st_mode & 0o7777 == 0o1777)
        check_tools(Root(path))
        check_daily_use(Root(path), moto)


if __name__ == "__main__":
    main()
