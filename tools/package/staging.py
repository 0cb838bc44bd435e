"""What the release files have in common: the installed files, and the notices of their libraries."""
import pathlib
import re
import shutil
import subprocess
from typing import NamedTuple

ROOT = pathlib.Path(__file__).resolve().parents[2]
LICENCE_ROW = re.compile(r"^\| (.+) \| `(\S+)` \| (static|shared) \| (.+) \|$", re.M)
# The programs embed this module, so their own ELF headers do not name its libraries.
GRPC_MODULE = "generated/libpravo_grpc.so"


class Library(NamedTuple):
    name: str
    package: str
    use: str
    licence: str


def output(*command: str | pathlib.Path, cwd: pathlib.Path | None = None) -> str:
    return subprocess.run(command, cwd=cwd, stdout=subprocess.PIPE, text=True, check=True).stdout.strip()


def cache_value(build: pathlib.Path, variable: str) -> str:
    return "".join(re.findall(rf"^{variable}:\w+=(.+)$", (build / "CMakeCache.txt").read_text(), re.M))


def libraries() -> list[Library]:
    """tools/checks/licences.py keeps this table complete, the libraries that are loaded with dlopen included."""
    return [Library(*row) for row in LICENCE_ROW.findall((ROOT / "docs/reference/licences.md").read_text())]


def late_sonames() -> list[str]:
    return [soname for library in libraries() for soname in re.findall(r"`(lib\S+\.so[.\d]*)`", library.name)]


class Target:
    """The Debian system that a build is for: this one, or the sysroot of a cross build."""

    def __init__(self, build: pathlib.Path) -> None:
        self.root = pathlib.Path(cache_value(build, "CMAKE_SYSROOT") or "/")
        self.triplet = output(cache_value(build, "CMAKE_CXX_COMPILER"), "-print-multiarch")
        self.machine = self.triplet.partition("-")[0]
        self.library_dir = self.root / "usr/lib" / self.triplet

    def query(self, *arguments: str) -> list[str]:
        return output("dpkg-query", f"--admindir={self.root / 'var/lib/dpkg'}", *arguments).splitlines()

    def owners(self, *patterns: str) -> dict[pathlib.Path, str]:
        """The installed files that match, each with its package."""
        lines = (line.split(": ") for line in self.query("--search", *patterns))
        return {self.root / path[1:]: package.partition(":")[0] for package, path in lines if path.startswith("/")}

    def library_owners(self, sonames: list[str]) -> dict[pathlib.Path, str]:
        """dpkg knows some libraries under /lib and some under /usr/lib, and /usr/lib32 may hold namesakes."""
        # dpkg matches each pattern with every installed file.
        found = {path.name: (path, package) for path, package in self.owners(f"*/lib/{self.triplet}/*.so*").items()
                 if path.parent.name == self.triplet}
        return dict(found[soname] for soname in sonames)

    def copy_notice(self, package: str, docs: pathlib.Path) -> None:
        """A sysroot lacks the scripts that the build embeds."""
        notice = f"usr/share/doc/{package}/copyright"
        shutil.copyfile(self.root / notice if (self.root / notice).exists() else f"/{notice}",
                        docs / "third-party" / f"{package}.copyright")


def unpack_tarball(tarball: pathlib.Path, directory: pathlib.Path) -> tuple[str, str]:
    """Returns its version and its machine."""
    directory.mkdir(parents=True)
    output("tar", "--extract", "--strip-components=1", "--file", tarball, "--directory", directory)
    _, version, _, machine = tarball.name.removesuffix(".tar.gz").split("-")
    return version, machine


def stage(build: pathlib.Path, prefix: pathlib.Path) -> pathlib.Path:
    """Installs the programs with the notices of their static libraries, and returns the folder of the documentation."""
    output("cmake", "--install", build, "--component", "programs", "--strip", "--prefix", prefix)
    target = Target(build)
    docs = prefix / "share/doc/pravoc"
    (docs / "third-party").mkdir()
    # The first two only depend on the packages that hold the code; only Debian 13 has the third installed.
    archive = pathlib.Path(cache_value(build, "PRAVO_llvm_LLVMSupport_LIB"))
    [llvm] = target.owners(f"/{archive.relative_to(target.root)}").values()
    holders = {"g++": "libstdc++6", "llvm-dev": llvm, "libzstd-dev": "libzstd1"}
    text = ("Copyright 2026 The pravo maintainers\n\n"
            "pravo is licensed under the Apache License, Version 2.0: /usr/share/common-licenses/Apache-2.0\n\n"
            "The programs contain these libraries. Their copyright notices are in third-party/.\n\n")
    for library in libraries():
        if library.use == "static":
            text += f"  {library.name.replace('`', '')}: {library.licence}\n"
            target.copy_notice(holders.get(library.package, library.package), docs)
    (docs / "copyright").write_text(text)
    return docs
