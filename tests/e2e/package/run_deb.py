#!/usr/bin/env python3
# ctest-labels: services
"""The Debian package runs a real provider with only the libraries that it declares, and without the checkout."""
import os
import pathlib
import re
import shutil
import sys
import tempfile

from installed import BUILD, SOURCE, output

import peers
from harness import require

CONTENTS = """bin/pravoc bin/pravoc-provider share/man/man1/pravoc.1.gz share/man/man1/pravoc-provider.1.gz
    share/bash-completion/completions/pravoc share/zsh/vendor-completions/_pravoc
    share/fish/vendor_completions.d/pravoc.fish share/doc/pravoc/copyright share/doc/pravoc/docs/README.md
    share/doc/pravoc/third-party/libssl-dev.copyright share/lintian/overrides/pravoc""".split()
CONFIGURATION = 'resource "time_static" "now" {}\noutput "year" {\n  value = time_static.now.year\n}\n'


def closure(depends):
    """The installed packages that a Depends field brings along."""
    listed = output("dpkg-query", "--show", "--showformat=${Package}\t${Depends},${Pre-Depends}\n")
    fields = dict(line.split("\t") for line in listed.splitlines())
    found, pending = set(), [depends]
    while pending:
        for package in set(re.findall(r"(?:^|[,|])\s*([a-z0-9][\w+.-]*)", pending.pop())) - found:
            found.add(package)
            pending.append(fields.get(package, ""))
    return found


def main():
    environment = peers.environment("time")
    strace = peers.program("strace")
    peers.program("dpkg-shlibdeps")
    with tempfile.TemporaryDirectory() as name:
        directory = pathlib.Path(name)
        deb = output(sys.executable, SOURCE / "tools/package/deb.py", BUILD, directory).splitlines()[-1]
        output("dpkg-deb", "--extract", deb, directory)
        for path in CONTENTS:
            require(f"the package has {path}", (directory / "usr" / path).is_file())
        depends = output("dpkg-deb", "--field", deb, "Depends")
        for library in ("libgrpc", "libcurl", "libarchive", "librnp", "libssh", "ca-certificates"):
            require(f"it declares {library}", library in depends, depends)

        # A packed provider, so that `init` loads libarchive. The peers may be inside the checkout.
        unpacked = next(peers.MIRROR.glob("*/hashicorp/time/*/*"))
        mirror = directory / "mirror/registry.terraform.io/hashicorp/time"
        shutil.make_archive(mirror / f"terraform-provider-time_{unpacked.parent.name}_{unpacked.name}", "zip", unpacked)
        work = directory / "work"
        work.mkdir()
        (work / "main.tf").write_text(CONFIGURATION)
        environment = {"PATH": environment["PATH"], "HOME": name, "TF_CLI_CONFIG_FILE": os.devnull}
        opened = ""
        for arguments in (["check"], ["init", f"-plugin-dir={directory}/mirror"], ["plan", "-out=saved"],
                          ["apply", "saved"], ["explain", "unused-variable"], ["output", "-raw", "year"]):
            shown = output(strace, "-f", "-z", "-e", "trace=%file", "-o", directory / "trace",
                           directory / "usr/bin/pravoc", *arguments, cwd=work, env=environment)
            opened += (directory / "trace").read_text()
        require("the provider has run", int(shown) > 2000)
        require("no file of the checkout is used", f'"{SOURCE}/' not in opened and f'"{BUILD}/' not in opened)
        libraries = set(re.findall(r'/(lib[^/"]+\.so[.\d]*)", O_RDONLY', opened))
        require("gRPC and libarchive were loaded",
                sum(bool(re.match(r"libgrpc\.|libarchive", n)) for n in libraries) == 2)
        declared = closure(depends)
        for line in output("dpkg-query", "--search", *(f"*/lib/*/{library}" for library in libraries)).splitlines():
            require(f"Depends covers {line}", line.partition(":")[0] in declared)


if __name__ == "__main__":
    main()
