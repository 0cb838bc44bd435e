#!/usr/bin/env python3
# ctest-labels: terraform
"""The tarball works in root directories with BusyBox and no glibc, an older one, and the one that it was built with."""
import contextlib
import hashlib
import pathlib
import shutil
import tempfile

from installed import BUILD, SOURCE, output, pack
from roots import Root, add_busybox, check_daily_use, check_encodings, old_glibc, place

import aws_server
import fixture_http
import peers
from commands import FAILING_PEER
from harness import Project, require
from site_of_packages import Site, zip_of

LATE = "libarchive.so.13 libcurl.so.4 libexpat.so.1 libidn2.so.0 libpq.so.5 librnp.so.0 libssh.so.4".split()
CA_BUNDLES = ["etc/ssl/certs/ca-certificates.crt", "etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
              "etc/pki/tls/certs/ca-bundle.crt", "etc/ssl/ca-bundle.pem", "etc/ssl/cert.pem"]
PREFIX = "opt/any name"
INSPECTION = """
resource "terraform_data" "a" {
  provisioner "local-exec" {
    command = "env >environment; cat /proc/$PPID/maps >maps; cat /proc/$PPID/comm >name"
  }
}
"""
NSS_MODULE = r"""
#include <netdb.h>
#include <nss.h>
int _nss_loopback_gethostbyname2_r(char* name, int family, struct hostent* host) {
  static char* addresses[] = {"\177\0\0\1", 0};
  *host = (struct hostent){name, addresses + 1, AF_INET, 4, addresses};
  return family == AF_INET ? NSS_STATUS_SUCCESS : NSS_STATUS_NOTFOUND;
}
"""


def make_root(path, release):
    """install.sh puts pravoc there, with BusyBox's tools."""
    root = Root(path)
    add_busybox(path)
    root.mounts["release"] = release
    (path / PREFIX).mkdir(parents=True)
    (path / PREFIX).chmod(0o777)
    root.project("").run("/release/install.sh", "--from=/release", f"--prefix=/{PREFIX}", program=root.program("sh"))
    for name in ("pravoc", "terraform"):
        (path / "bin" / name).symlink_to(f"/{PREFIX}/bin/pravoc")
    return root


def check_libraries(root):
    unpacked, = (root.path / PREFIX).glob("lib/*")
    notices, libraries = unpacked / "share/doc/pravoc/third-party", unpacked / "lib/pravoc"
    rows = (notices / "bundled-libraries.txt").read_text().partition("SOURCE=VERSION\n")[2].splitlines()
    packages = dict(row.split()[:2] for row in rows)
    for file in {path for path in libraries.rglob("*") if path.is_file()} - {libraries / "pravoc"}:
        package, = (package for name, package in packages.items() if file.is_relative_to(libraries / name))
        require(f"{file} has its notice", (notices / f"{package}.copyright").is_file())
    require("the licence texts are there", (notices / "common-licenses/LGPL-2.1").is_file())
    (root.path / "etc/ld.so.preload").write_text("\n".join(LATE))
    loaded = root.project("").run("version")
    require("every library that is loaded on demand loads", not loaded.stderr, loaded)
    (root.path / "etc/ld.so.preload").unlink()

    place(unpacked / "bin/pravoc", root.path / "bin/copy")
    root.project("").says("version", "instead of copying", program=root.program("copy"), code=1)
    # A shell would drop this variable.
    direct = Project(root.path.parent / "direct", 'variable "a-b" {}', unpacked / "bin/pravoc")
    direct.says("eval var.a-b", "kept", **{"TF_VAR_a-b": "kept"})


def check_process(root, uses_bundled_glibc):
    project = root.project(INSPECTION)
    project.says("version", "Terraform v", program=root.program("terraform"))
    project.apply(program=root.program("terraform"), LOCPATH="/own")
    require("the process has the link's name", project.read("name") == "terraform\n")
    require("the right glibc is used", ("glibc/libc.so.6" in project.read("maps")) == uses_bundled_glibc)
    inherited = project.read("environment")
    require("a child process is not pointed to the bundle",
            "LOCPATH=/own" in inherited and "LD_" not in inherited and PREFIX not in inherited, inherited)
    place(FAILING_PEER, root.path / "bin/peer")
    project.says("compare -with=peer", "pravoc's plan succeeded", code=1)


def check_name_resolution(root):
    """Through /etc/hosts, and through a module of the host."""
    (root.path / "lib").mkdir(exist_ok=True)
    output("gcc", "-xc", "-shared", "-fPIC", "-o", root.path / "lib/libnss_loopback.so.2", "-", input=NSS_MODULE)
    (root.path / "etc/hosts").write_text("127.0.0.1 files.test\n")
    with fixture_http.Fixture() as server:
        for source in ("files", "loopback"):
            (root.path / "etc/nsswitch.conf").write_text(f"hosts: {source}\n")
            project = root.project('terraform {\n  backend "http" {}\n}\n')
            project.run("init", TF_HTTP_ADDRESS=f"http://{source}.test:{server.port}/{source}", TF_HTTP_USERNAME="ci",
                        TF_HTTP_PASSWORD=server.password)
            require("the server is reached", server.requests[-1].path == f"/{source}")


def check_names_in_archives(root):
    project = root.project('module "m" { source = "/work/m.zip" }\n')
    (project.path / "m.zip").write_bytes(zip_of({"main.tf": "", "größe.txt": ""}))
    project.run("init")
    require("a name that is not ASCII is kept", (project.path / ".terraform/modules/m/größe.txt").exists())


def check_authorities(root, site):
    """`init` downloads a signed archive over TLS."""
    site.provider("acme", "thing", ["1.0.0"])
    source = f"{site.host.replace('localhost', '127.0.0.1')}/acme/thing"
    text = f'terraform {{\n  required_providers {{\n    thing = {{ source = "{source}" }}\n  }}\n}}\n'
    root.project(text).says("init", "certificate", code=1)
    place(site.authority, root.path / "own/authority.pem")
    root.project(text).run("init", SSL_CERT_FILE="/own/authority.pem")
    output("openssl", "rehash", root.path / "own")
    root.project(text).run("init", SSL_CERT_DIR="/own")
    for bundle in reversed(CA_BUNDLES):
        place(site.authority, root.path / bundle)
        root.project(text).run("init")
        (root.path / bundle).unlink()
    place(site.authority, root.path / CA_BUNDLES[-1])
    root.project(text).says("init", "certificate", code=1, SSL_CERT_FILE="/dev/null")


def main():
    peers.program("patchelf")
    with tempfile.TemporaryDirectory() as name, aws_server.Server() as moto:
        directory = pathlib.Path(name)
        release = directory / "release"
        tarball = pack("tarball.py", BUILD, release)
        (release / "SHA256SUMS").write_text(f"{hashlib.sha256(tarball.read_bytes()).hexdigest()}  {tarball.name}\n")
        shutil.copy(SOURCE / "tools/package/install.sh", release)
        bare, old, same = (make_root(directory / name, release) for name in ("bare", "old", "same"))
        shutil.copytree(old_glibc(), old.path / "lib64", symlinks=True)
        for path in map(pathlib.Path, output("dpkg-query", "--listfiles", "libc6").splitlines()):
            if path.is_file():
                place(path, same.path / path.relative_to("/"))
                if path.name.startswith("ld-linux"):
                    place(path, same.path / str(path).removeprefix("/usr")[1:])
        for root in (bare, old, same):
            check_process(root, uses_bundled_glibc=root is not same)
            check_name_resolution(root)
        check_libraries(bare)
        check_names_in_archives(bare)
        check_encodings(same)
        check_daily_use(bare, moto)
        check_daily_use(old, moto)
        with contextlib.closing(Site(directory / "site")) as site:
            check_authorities(bare, site)


if __name__ == "__main__":
    main()
