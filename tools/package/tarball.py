#!/usr/bin/env python3
"""usage: tarball.py BUILD DIR. Packs pravoc with every library that it loads, and prints the path."""
import os
import pathlib
import re
import shutil
import sys
import tempfile

from staging import GRPC_MODULE, ROOT, Target, cache_value, late_sonames, output, stage

CHARSETS = "ir/functions/charsets.cpp"
LIBRARY_DIR = "lib/pravoc"
# For the host's modules of name resolution, which glibc loads. The host's own copies fit only its own glibc.
GLIBC_FOR_MODULES = "libdl.so.2 libpthread.so.0 librt.so.1 libnsl.so.1 libnss_compat.so.2 libresolv.so.2".split()
MANIFEST_HEADER = f"""\
These files in {LIBRARY_DIR} are unmodified copies from Debian packages, and may be replaced by compatible builds.
PACKAGE.copyright is the notice of each; the licence texts that it finds in /usr/share/common-licenses are in
common-licenses/ here. `apt-get source SOURCE=VERSION` or Debian's snapshot archive provides the source code.
glibc/gconv has only the modules that pravoc uses, and a list of those.

FILE PACKAGE SOURCE=VERSION
"""


def needed_libraries(target: Target, binaries: list[pathlib.Path]) -> list[str]:
    """Every library that the binaries or the program's dlopen calls bring along."""
    found = set()
    pending = late_sonames() + GLIBC_FOR_MODULES + output("patchelf", "--print-needed", *binaries).split()
    while pending:
        if (soname := pending.pop()) not in found:
            found.add(soname)
            pending += output("patchelf", "--print-needed", target.library_dir / soname).split()
    return sorted(found)


def bundle(target: Target, sonames: list[str], directory: pathlib.Path, docs: pathlib.Path) -> None:
    files = {"glibc/gconv": (target.library_dir / "gconv", "libc6"),
             "glibc/locale/C.utf8/LC_CTYPE": (target.root / "usr/lib/locale/C.utf8/LC_CTYPE", "libc-bin")}
    for path, package in target.library_owners(sonames).items():
        name = "ld.so" if path.name.startswith("ld-linux") else path.name
        files[f"glibc/{name}" if package == "libc6" else name] = path, package
    listed = target.query("--show", "--showformat=${Package} ${source:Package}=${source:Version}\n")
    sources = dict(line.split() for line in listed)
    rows = []
    for name, (path, package) in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        output("cp", "--recursive", "--dereference", path, directory / name)
        target.copy_notice(package, docs)
        rows.append(f"{name} {package} {sources[package]}\n")
    (docs / "third-party/bundled-libraries.txt").write_text(MANIFEST_HEADER + "".join(sorted(rows)))
    shutil.copytree("/usr/share/common-licenses", docs / "third-party/common-licenses")


def drop_unused_encodings(gconv: pathlib.Path) -> None:
    """The program reads the list of iconv's modules at every start."""
    names = {f"{name}//" for name in re.findall(r'\{\{"[^"]+", "([^"]+)"', (ROOT / CHARSETS).read_text())}
    lists = [gconv / "gconv-modules", *gconv.glob("gconv-modules.d/*.conf")]
    rows = [line.split() for path in lists for line in path.read_text().splitlines() if line[:1].isalpha()]
    aliases = [row for row in rows if row[0] == "alias" and row[1] in names]
    names |= {"INTERNAL", *(row[2] for row in aliases)}
    modules = [row for row in rows if row[0] == "module" and {row[1], row[2]} <= names]
    for path in list(gconv.rglob("*")):
        if path.is_file() and not path.name.startswith("lib") and all(path.stem != row[3] for row in modules):
            path.unlink()
    lists[0].write_text("".join(" ".join(row) + "\n" for row in aliases + modules))


def main(build: pathlib.Path, directory: pathlib.Path) -> None:
    os.umask(0o022)
    target = Target(build)
    name = f"pravoc-{cache_value(build, 'CMAKE_PROJECT_VERSION')}-linux-{target.machine}"
    tarball = directory / f"{name}.tar.gz"
    with tempfile.TemporaryDirectory() as work:
        prefix = pathlib.Path(work) / name
        docs = stage(build, prefix)
        # It copies itself into provider mirrors, where it would not find the libraries.
        (prefix / "bin/pravoc-provider").unlink()
        (prefix / "share/man/man1/pravoc-provider.1").unlink()
        (prefix / LIBRARY_DIR).mkdir(parents=True)
        program = (prefix / "bin/pravoc").rename(prefix / LIBRARY_DIR / "pravoc")
        output("install", build / "bin/pravoc-launcher", prefix / "bin/pravoc")
        bundle(target, needed_libraries(target, [program, build / GRPC_MODULE]), program.parent, docs)
        drop_unused_encodings(program.parent / "glibc/gconv")
        # DT_RPATH, unlike DT_RUNPATH, also applies to the libraries' own dependencies (docs/decisions/tarball.md).
        output("patchelf", "--force-rpath", "--set-rpath", "$ORIGIN", program)
        directory.mkdir(parents=True, exist_ok=True)
        # Only tests pack the other builds, and they would spend most of their time on the compression.
        gzip = "gzip" if cache_value(build, "CMAKE_BUILD_TYPE") == "Release" else "gzip -1"
        output("tar", "--create", f"--use-compress-program={gzip}", "--sort=name", "--owner=0", "--group=0",
               "--numeric-owner", "--file", tarball, "--directory", work, name)
    print(tarball)


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(pathlib.Path(sys.argv[1]).resolve(), pathlib.Path(sys.argv[2]).resolve())
