#!/usr/bin/env python3
"""usage: deb.py BUILD DIR. Packs the component `programs` of a build tree as a .deb in DIR, and prints its path."""
import email.utils
import gzip
import os
import pathlib
import shutil
import sys
import tempfile
import time

from staging import GRPC_MODULE, ROOT, Target, cache_value, late_sonames, output, stage

MAINTAINER = os.environ.get("DEBEMAIL", "pravo maintainers <maintainers@pravo.invalid>")
DESCRIPTION = """compiler and runtime for Terraform configurations
 pravoc checks where ephemeral and sensitive values can flow, and plans and
 applies configurations with unmodified Terraform providers. pravoc-provider
 serves its built-in providers as plugins."""


def linked_packages(binaries: list[pathlib.Path]) -> list[str]:
    with tempfile.TemporaryDirectory() as name:
        # dpkg-shlibdeps insists on a source package around it, and on a binary package around the files.
        work = pathlib.Path(name)
        package = work / "debian/pravoc"
        (package / "DEBIAN").mkdir(parents=True)
        copies = [shutil.copy(binary, package) for binary in binaries]
        (work / "debian/control").write_text("Source: pravoc\n\nPackage: pravoc\nArchitecture: any\n")
        found = output("dpkg-shlibdeps", "-O", "--warnings=0", *copies, cwd=work)
    return found.removeprefix("shlibs:Depends=").split(", ")


def write_gzip(path: pathlib.Path, data: bytes) -> None:
    path.write_bytes(gzip.compress(data, mtime=0))


def stage_for_debian(build: pathlib.Path, root: pathlib.Path) -> None:
    (stage(build, root / "usr") / "LICENSE").unlink()
    # Debian's zsh reads site-functions only under /usr/local.
    (root / "usr/share/zsh/site-functions").rename(root / "usr/share/zsh/vendor-completions")
    for page in list(root.glob("usr/share/man/man1/*.1")):
        write_gzip(page.with_suffix(".1.gz"), page.read_bytes())
        page.unlink()
    overrides = root / "usr/share/lintian/overrides"
    overrides.mkdir(parents=True)
    shutil.copyfile(ROOT / "tools/package/pravoc.lintian-overrides", overrides / "pravoc")


def main(build: pathlib.Path, directory: pathlib.Path) -> None:
    os.umask(0o022)
    version = cache_value(build, "CMAKE_PROJECT_VERSION")
    architecture = output("dpkg", "--print-architecture")
    with tempfile.TemporaryDirectory() as name:
        root = pathlib.Path(name) / "root"
        stage_for_debian(build, root)
        docs = root / "usr/share/doc/pravoc"
        date = email.utils.formatdate(int(os.environ.get("SOURCE_DATE_EPOCH", time.time())))
        write_gzip(docs / "changelog.gz", f"pravoc ({version}) unstable; urgency=medium\n\n  * Version {version}.\n\n"
                                          f" -- {MAINTAINER}  {date.replace('-0000', '+0000')}\n".encode())
        depends = linked_packages([*root.glob("usr/bin/*"), build / GRPC_MODULE])
        depends += Target(build).library_owners(late_sonames()).values()
        control = {
            "Package": "pravoc",
            "Version": version,
            "Architecture": architecture,
            "Maintainer": MAINTAINER,
            "Installed-Size": output("du", "--apparent-size", "-sk", root).split()[0],
            "Depends": ", ".join(sorted({*depends, "ca-certificates"})),
            "Recommends": "git",
            "Suggests": "graphviz",
            "Section": "admin",
            "Priority": "optional",
            "Description": DESCRIPTION,
        }
        (root / "DEBIAN").mkdir()
        (root / "DEBIAN/control").write_text("".join(f"{field}: {value}\n" for field, value in control.items()))
        files = sorted(path.relative_to(root) for path in root.glob("usr/**/*") if path.is_file())
        (root / "DEBIAN/md5sums").write_text(output("md5sum", *files, cwd=root) + "\n")
        directory.mkdir(parents=True, exist_ok=True)
        deb = directory / f"pravoc_{version}_{architecture}.deb"
        output("dpkg-deb", "--root-owner-group", "--build", root, deb)
    print(deb)


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(pathlib.Path(sys.argv[1]).resolve(), pathlib.Path(sys.argv[2]).resolve())
