#!/usr/bin/env python3
"""usage: tarball.py BUILD DIR. Packs pravoc with every library that it loads, except glibc, and prints the path."""
import os
import pathlib
import platform
import re
import shutil
import sys
import tempfile

from staging import GRPC_MODULE, cache_value, copy_notice, late_sonames, library_owners, output, stage

LIBRARY_DIR = "lib/pravoc"
MANIFEST_HEADER = f"""\
The files in {LIBRARY_DIR} are unmodified copies from these Debian packages, and may be replaced by compatible builds.
PACKAGE.copyright is the notice of each; the licence texts that it finds in /usr/share/common-licenses are in
common-licenses/ here. `apt-get source SOURCE=VERSION` or Debian's snapshot archive provides the source code.

FILE PACKAGE SOURCE=VERSION
"""


def needed_libraries(binaries: list[pathlib.Path]) -> dict[pathlib.Path, str]:
    """Every library that the binaries or the program's dlopen calls bring along, with its package."""
    late = library_owners(late_sonames())
    listed = output("ldd", *binaries, *late)
    if missing := re.findall(r"(\S+) => not found", listed):
        sys.exit(f"tarball.py: these libraries are not installed: {' '.join(sorted(set(missing)))}")
    found = late | library_owners(sorted(set(re.findall(r"(\S+) => /", listed))))
    return {path: package for path, package in found.items() if package != "libc6"}


def bundle(libraries: dict[pathlib.Path, str], prefix: pathlib.Path, docs: pathlib.Path) -> None:
    (prefix / LIBRARY_DIR).mkdir(parents=True)
    listed = output("dpkg-query", "--show", "--showformat=${Package} ${source:Package}=${source:Version}\n")
    sources = dict(line.split() for line in listed.splitlines())
    rows = []
    for path, package in libraries.items():
        shutil.copyfile(path, prefix / LIBRARY_DIR / path.name)
        copy_notice(package, docs)
        rows.append(f"{path.name} {package} {sources[package]}\n")
    (docs / "third-party/bundled-libraries.txt").write_text(MANIFEST_HEADER + "".join(sorted(rows)))
    shutil.copytree("/usr/share/common-licenses", docs / "third-party/common-licenses")


def main(build: pathlib.Path, directory: pathlib.Path) -> None:
    os.umask(0o022)
    name = f"pravoc-{cache_value(build, 'CMAKE_PROJECT_VERSION')}-linux-{platform.machine()}"
    tarball = directory / f"{name}.tar.gz"
    with tempfile.TemporaryDirectory() as work:
        prefix = pathlib.Path(work) / name
        docs = stage(build, prefix)
        # It copies itself into provider mirrors, where it would not find the libraries.
        (prefix / "bin/pravoc-provider").unlink()
        (prefix / "share/man/man1/pravoc-provider.1").unlink()
        program = prefix / "bin/pravoc"
        bundle(needed_libraries([program, build / GRPC_MODULE]), prefix, docs)
        # DT_RPATH, unlike DT_RUNPATH, also applies to the libraries' own dependencies (docs/decisions/tarball.md).
        output("patchelf", "--force-rpath", "--set-rpath", f"$ORIGIN/../{LIBRARY_DIR}", program)
        directory.mkdir(parents=True, exist_ok=True)
        output("tar", "--create", "--gzip", "--sort=name", "--owner=0", "--group=0", "--numeric-owner",
               "--file", tarball, "--directory", work, name)
    print(tarball)


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(pathlib.Path(sys.argv[1]).resolve(), pathlib.Path(sys.argv[2]).resolve())
