"""Root directories that stand for other distributions, and what pravoc must do in each as an ordinary user."""
import base64
import contextlib
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import urllib.request
from unittest import mock

from installed import SOURCE, output

import peers
from harness import SYSTEM, Project, require
from lsp_client import Client

USER = 1000
AWS = """
terraform {
  backend "s3" {
    bucket         = "states"
    key            = "root"
    use_lockfile   = true
    use_path_style = true
  }
}
resource "aws_ssm_parameter" "p" {
  name  = "/portable"
  type  = "String"
  value = "one"
}
"""


def place(source, destination):
    destination.parent.mkdir(parents=True, exist_ok=True)
    shutil.copy(source, destination)


def add_busybox(root):
    place(peers.program("busybox"), root / "bin/busybox")
    for name in set(output(root / "bin/busybox", "--list").split()) - {"busybox"}:
        (root / "bin" / name).symlink_to("busybox")


def old_glibc():
    found = next(peers.DIRECTORY.glob("glibc-2.28/*/sysroot/lib64"), None)
    return found or peers.skip("glibc-2.28 is not installed (tools/dev peers)")


class Root:
    def __init__(self, path):
        self.path = path
        self.mounts = {"proc": "/proc", "dev": "/dev"}
        for folder in ("tmp", "etc"):
            (path / folder).mkdir(parents=True, exist_ok=True)
        (path / "tmp").chmod(0o1777)

    def program(self, name="pravoc"):
        """A script that runs the root's program. It sees nothing outside the root."""
        steps = []
        for folder, source in self.mounts.items():
            (self.path / folder).mkdir(parents=True, exist_ok=True)
            steps.append(shlex.join(["mount", "--rbind", str(source), str(self.path / folder)]))
        outer, user = "--map-root-user", f"--map-user={USER} --map-group={USER}"
        if os.geteuid() == 0:
            outer, user = "", f"--setuid={USER} --setgid={USER}"
        steps.append(f'exec unshare {user} --root={shlex.quote(str(self.path))} --wd=/work {name} "$@"')
        script = self.path.with_suffix(f".{name}")
        script.write_text(f'#!/bin/sh\nexec unshare {outer} --mount sh -c {shlex.quote(" && ".join(steps))} sh "$@"\n')
        script.chmod(0o755)
        return str(script)

    def project(self, files):
        shutil.rmtree(self.path / "work", ignore_errors=True)
        project = Project(self.path / "work", files, self.program(),
                          {"PATH": "/usr/local/bin:/bin:/usr/bin", "HOME": "/tmp", "PRAVO_CACHE_DIR": "/tmp/cache"})
        project.path.chmod(0o777)
        return project

    def add_aws(self):
        """Into /mirror. The maker's build is static; conda-forge's gets a glibc that nothing else finds."""
        mirror = peers.aws_5_mirror() or peers.skip("hashicorp/aws 5 is not installed (tools/dev peers)")
        real, = pathlib.Path(mirror).glob(f"registry.terraform.io/hashicorp/aws/5.100.0/{SYSTEM}/terraform-provider-*")
        self.mounts["aws/bin"], command = real.parent, f"/aws/bin/{real.name}"
        if subprocess.run(["ldd", real], capture_output=True).returncode == 0:
            self.mounts["aws/lib"], command = old_glibc(), f"/aws/lib/ld-2.28.so --library-path /aws/lib {command}"
        plugin = self.path / "mirror" / real.relative_to(mirror)
        plugin.parent.mkdir(parents=True)
        plugin.write_text(f"#!/bin/sh\nexec {command}\n")
        plugin.chmod(0o755)


def check_linting(root):
    leak = 'variable "t" { ephemeral = true }\nresource "terraform_data" "a" { input = var.t }\n'
    project = root.project(leak)
    require("the user is an ordinary one", project.run("-u", program=root.program("id")).stdout == f"{USER}\n")
    project.says("check", "ephemeral-in-resource", code=1)
    with mock.patch.dict(os.environ, PRAVOC=project.program), Client("/work", env=project.environment) as client:
        client.open("main.tf", leak)
        require("the server finds the leak", "ephemeral-in-resource" in client.codes()["main.tf"])


def check_encodings(root):
    project = root.project("")
    names = re.findall(r'\{\{"([^"]+)"', (SOURCE / "ir/functions/charsets.cpp").read_text())
    rows = "".join(f'textdecodebase64(textencodebase64("a", "{name}"), "{name}")\n' for name in names)
    answers = project.run("eval", "-lines", stdin=rows + 'textencodebase64("日本", "EUC-JP")\n')
    wanted = ["a"] * len(names) + [base64.b64encode("日本".encode("euc-jp")).decode()]
    require("every encoding works", len(names) > 40 and answers.stdout.replace('"', "").split() == wanted, answers)


def check_aws(root, moto):
    moto.reset()
    urllib.request.urlopen(urllib.request.Request(f"{moto.url}/states", method="PUT")).close()
    root.add_aws()
    project = root.project(AWS)
    project.environment |= {"AWS_ENDPOINT_URL": moto.url, "AWS_ACCESS_KEY_ID": "x", "AWS_SECRET_ACCESS_KEY": "y",
                            "AWS_REGION": "us-east-1", "AWS_EC2_METADATA_DISABLED": "true"}
    project.run("init", "-plugin-dir=/mirror")
    project.says("apply -auto-approve", "1 added")
    project.says("state pull", "parameter/portable")
    with contextlib.closing(urllib.request.urlopen(f"{moto.url}/states")) as listing:
        require("the state is in the bucket", b"<Key>root</Key>" in listing.read())


def check_daily_use(root, moto):
    check_linting(root)
    check_encodings(root)
    check_aws(root, moto)
