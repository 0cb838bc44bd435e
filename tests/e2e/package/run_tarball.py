#!/usr/bin/env python3
# ctest-labels: services
"""The tarball works in a root directory that holds only glibc and a shell, and uses that root's CA certificates."""
import contextlib
import pathlib
import shutil
import sys
import tempfile

from installed import BUILD, SOURCE, output

import peers
from harness import Project, require
from site_of_packages import Site

GLIBC = "libc.so.6 libm.so.6 libresolv.so.2 libdl.so.2 libpthread.so.0 librt.so.1".split()
LATE = "libarchive.so.13 libcurl.so.4 libexpat.so.1 libidn2.so.0 libpq.so.5 librnp.so.0 libssh.so.4".split()
CA_BUNDLES = ["etc/ssl/certs/ca-certificates.crt", "etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
              "etc/pki/tls/certs/ca-bundle.crt", "etc/ssl/ca-bundle.pem", "etc/ssl/cert.pem"]
PREFIX = "opt/any name"
CONFIGURATION = """
resource "time_static" "now" {
  provisioner "local-exec" {
    command = "export -p > environment"
  }
}
output "year" {
  value = time_static.now.year
}
"""
ENTER = 'mount --rbind /proc "$0/proc" && mount --rbind /dev "$0/dev" && exec unshare --root="$0" --wd=/work "$@"'


def place(source, destination):
    destination.parent.mkdir(parents=True, exist_ok=True)
    shutil.copy(source, destination)


def make_root(root, tarball):
    for folder in ("proc", "dev", "tmp", PREFIX):
        (root / folder).mkdir(parents=True)
    for path in output("dpkg-query", "--listfiles", "libc6").splitlines():
        if pathlib.Path(path).name in GLIBC or "/ld-linux" in path:
            place(path, root / path[1:].removeprefix("usr/"))
    place("/bin/sh", root / "bin/sh")
    output("tar", "--extract", "--strip-components=1", "--file", tarball, "--directory", root / PREFIX)
    for name in ("pravoc", "terraform"):
        (root / "bin" / name).symlink_to(f"/{PREFIX}/bin/pravoc")


class Confined(Project):
    """The project /work of a root. Its program sees nothing outside that root."""

    def __init__(self, root, configuration):
        shutil.rmtree(root / "work", ignore_errors=True)
        super().__init__(root / "work", configuration, peers.program("unshare"),
                         {"PATH": "/bin:/usr/bin", "HOME": "/tmp", "PRAVO_CACHE_DIR": "/tmp/cache"})

    def run(self, *arguments, name="pravoc", **options):
        return super().run("--map-root-user", "--mount", "sh", "-c", ENTER, self.path.parent, f"/bin/{name}",
                           *arguments, **options)


def check_libraries(root):
    notices = root / PREFIX / "share/doc/pravoc/third-party"
    rows = (notices / "bundled-libraries.txt").read_text().partition("SOURCE=VERSION\n")[2].splitlines()
    packages = dict(row.split()[:2] for row in rows)
    for library in (root / PREFIX / "lib/pravoc").iterdir():
        require(f"{library.name} has its notice", (notices / f"{packages[library.name]}.copyright").is_file())
    require("glibc is the host's", not packages.keys() & GLIBC)
    require("the licence texts are there", (notices / "common-licenses/LGPL-2.1").is_file())
    (root / "etc").mkdir()
    (root / "etc/ld.so.preload").write_text("\n".join(LATE))
    loaded = Confined(root, "").run("version")
    require("every library that is loaded on demand loads", not loaded.stderr, loaded)
    (root / "etc/ld.so.preload").unlink()


def check_run(root):
    provider = "registry.terraform.io/hashicorp/time"
    shutil.copytree(peers.MIRROR / provider, root / "mirror" / provider)
    project = Confined(root, CONFIGURATION)
    project.run("check")
    for arguments in (["init", "-plugin-dir=/mirror"], ["plan", "-out=saved"], ["apply", "saved"]):
        project.run(*arguments, name="terraform")
    require("the provider has run", int(project.run("output", "-raw", "year").stdout) > 2000)
    inherited = project.read("environment")
    require("a provisioner is not pointed to the bundled libraries",
            "HOME=" in inherited and "LD_" not in inherited and PREFIX not in inherited, inherited)


def check_authorities(root, site):
    """`init` downloads a signed archive over TLS."""
    site.provider("acme", "thing", ["1.0.0"])
    source = f"{site.host.replace('localhost', '127.0.0.1')}/acme/thing"
    text = f'terraform {{\n  required_providers {{\n    thing = {{ source = "{source}" }}\n  }}\n}}\n'
    Confined(root, text).says("init", "certificate", code=1)
    place(site.authority, root / "own/authority.pem")
    Confined(root, text).run("init", SSL_CERT_FILE="/own/authority.pem")
    output("openssl", "rehash", root / "own")
    Confined(root, text).run("init", SSL_CERT_DIR="/own")
    for bundle in reversed(CA_BUNDLES):
        place(site.authority, root / bundle)
        Confined(root, text).run("init")
        (root / bundle).unlink()
    place(site.authority, root / CA_BUNDLES[-1])
    Confined(root, text).says("init", "certificate", code=1, SSL_CERT_FILE="/dev/null")


def main():
    peers.environment("time")
    peers.program("patchelf")
    with tempfile.TemporaryDirectory() as name:
        directory = pathlib.Path(name)
        root = directory / "root"
        make_root(root, output(sys.executable, SOURCE / "tools/package/tarball.py", BUILD, directory).splitlines()[-1])
        check_libraries(root)
        check_run(root)
        with contextlib.closing(Site(directory / "site")) as site:
            check_authorities(root, site)


if __name__ == "__main__":
    main()
