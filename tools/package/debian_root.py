#!/usr/bin/env python3
"""usage: debian_root.py ROOT ARCHITECTURE PACKAGE.... Unpacks Debian packages and their dependencies into a new ROOT.

They come from this machine's apt sources. No maintainer script runs, so this needs neither root nor an emulator.
"""
import io
import os
import pathlib
import subprocess
import sys
import tarfile
import tempfile

from staging import output


def download(work: pathlib.Path, architecture: str, packages: list[str]) -> list[pathlib.Path]:
    for folder in ("lists/partial", "archives/partial"):
        (work / folder).mkdir(parents=True)
    (work / "status").touch()
    settings = {"Dir::State": work, "Dir::State::status": work / "status", "Dir::Cache": work,
                "APT::Architecture": architecture, "APT::Architectures": architecture, "Acquire::Languages": "none"}
    # The hooks are about the machine's own lists.
    (work / "apt.conf").write_text("#clear APT::Update;\n")
    work.chmod(0o755)  # as root, apt downloads as another user
    apt = ["apt-get", "-qq", f"-c={work}/apt.conf", *(f"-o={name}={value}" for name, value in settings.items())]
    output(*apt, "update")
    output(*apt, "install", "--download-only", "--no-install-recommends", *packages)
    return sorted(work.glob("archives/*.deb"))


def unpack(deb: pathlib.Path, root: pathlib.Path) -> None:
    """Also records the package, for `dpkg-query` and for scanners of images."""
    files = subprocess.check_output(["dpkg-deb", "--fsys-tarfile", deb])
    subprocess.run(["tar", "--extract", "--keep-directory-symlink", "--no-same-owner", "--no-same-permissions"],
                   input=files, cwd=root, check=True)
    with tarfile.open(fileobj=io.BytesIO(files)) as archive:
        names = "".join(f"{name[1:] or '/.'}\n" for name in archive.getnames())
    (root / f"var/lib/dpkg/info/{deb.name.partition('_')[0]}.list").write_text(names)
    with (root / "var/lib/dpkg/status").open("a") as status:
        status.write(output("dpkg-deb", "--field", deb) + "\nStatus: install ok installed\n\n")


def create(root: pathlib.Path, architecture: str, packages: list[str]) -> None:
    (root / "var/lib/dpkg/info").mkdir(parents=True)
    for name in ("bin", "sbin", "lib", "lib64"):
        (root / "usr" / name).mkdir(parents=True)
        (root / name).symlink_to(f"usr/{name}")
    with tempfile.TemporaryDirectory() as work:
        for deb in download(pathlib.Path(work), architecture, packages):
            unpack(deb, root)
    # From outside the root, an absolute link would lead to the host's file.
    for link in [path for path in root.rglob("*") if path.is_symlink() and path.readlink().is_absolute()]:
        target = root / link.readlink().relative_to("/")
        link.unlink()
        link.symlink_to(os.path.relpath(target, link.parent))


if __name__ == "__main__":
    if len(sys.argv) < 4:
        sys.exit(__doc__)
    create(pathlib.Path(sys.argv[1]).resolve(), sys.argv[2], sys.argv[3:])
