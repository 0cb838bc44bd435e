#!/usr/bin/env python3
"""usage: sources.py FOLDER. Unpacks the libraries of the WebAssembly build into FOLDER, unless they are there already.

They are those of Debian 12, whichever Debian this machine runs, and come from its apt mirror.
"""
import hashlib
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

SUITE = "bookworm"
KEYRING = "/usr/share/keyrings/debian-archive-keyring.gpg"
# Each version is the start of Debian's. What follows it changes with security updates.
SOURCES = {
    "antlr4-cpp-runtime": "4.9+dfsg-",
    "libyaml": "0.2.5-",
    "llvm-toolchain-14": "14.0.6-",
    "openssl": "3.0.",
    "re2": "20220601+dfsg-",
    "utf8proc": "2.8.0-",
    "zlib": "1.2.13.dfsg-",
}
# These have only headers or data, so their binary packages serve.
PACKAGES = {
    "libboost1.74-dev": "1.74.0+ds1-",
    "libcli11-dev": "2.1.2+ds-",
    "libfmt-dev": "9.1.0+ds1-",
    "libmsgpack-cxx-dev": "4.1.3-",
    "libtomlplusplus-dev": "3.3.0+ds-",
    "libutfcpp-dev": "3.2.3-",
    "nlohmann-json3-dev": "3.11.2-",
    "unicode-data": "15.0.0-",
}
LLVM_PARTS = ["LICENSE.TXT", "include/llvm-c", "lib/Demangle", "lib/Support",
              *(f"include/llvm/{name}" for name in ("ADT", "Config", "Demangle", "Support"))]
# File, pattern and replacement. The libraries are older than the compiler and its C++ library.
PATCHES = [
    ("re2/re2/unicode.py", r"from six.moves import urllib", "import urllib.request"),
    ("re2/re2/unicode.py", r'"/usr/share/unicode"', '"../usr/share/unicode"'),
    ("antlr4-cpp-runtime/runtime/src/Vocabulary.h", r"( const _[a-z]+Names);", r"\1{};"),
    ("antlr4-cpp-runtime/runtime/src/ANTLRInputStream.cpp", r"#if __cplusplus >= 201703L", "#if 0"),
    *((f"antlr4-cpp-runtime/runtime/src/atn/ATN.{kind}", r"= \(ATN &other", "= (const ATN &other")
      for kind in ("h", "cpp")),
    ("llvm-toolchain-14/lib/Support/Unix/Path.inc", r"#error GetMainExecutable.*", ""),
]


def run(*command: str | pathlib.Path, cwd: pathlib.Path | None = None) -> str:
    return subprocess.run(command, cwd=cwd, stdout=subprocess.PIPE, text=True, check=True).stdout


def debian_mirror() -> str:
    targets = run("apt-get", "indextargets", "--format", "$(REPO_URI)", "Created-By: Packages", "Label: Debian").split()
    if not targets:
        sys.exit("apt knows no Debian mirror; run `apt-get update`")
    return targets[0]


def download(work: pathlib.Path) -> None:
    for folder in ("lists/partial", "archives/partial", "none"):
        (work / folder).mkdir(parents=True)
    (work / "status").touch()
    mirror = debian_mirror()
    (work / "sources.list").write_text(
        "".join(f"{kind} [signed-by={KEYRING}] {mirror} {SUITE} main\n" for kind in ("deb", "deb-src")))
    # The hooks are about the machine's own lists.
    (work / "apt.conf").write_text("#clear APT::Update;\n")
    settings = {"Dir::State": work, "Dir::State::status": work / "status", "Dir::Cache": work,
                "Dir::Etc::sourcelist": work / "sources.list", "Dir::Etc::sourceparts": work / "none",
                "Acquire::Languages": "none", "APT::Sandbox::User": "root"}
    apt = ["apt-get", "-qq", f"-c={work}/apt.conf", *(f"-o={name}={value}" for name, value in settings.items())]
    run(*apt, "update")
    run(*apt, "source", "--download-only", "--only-source", *SOURCES, cwd=work)
    run(*apt, "download", *PACKAGES, cwd=work)


def pinned(work: pathlib.Path, name: str, version: str, suffix: str) -> pathlib.Path:
    found = [path for path in work.glob(f"{name}_*{suffix}") if path.name.startswith(f"{name}_{version}")]
    if not found:
        sys.exit(f"Debian's {name} no longer has the version {version}; review it, and update {__file__}")
    return found[0]


def unpack_llvm(work: pathlib.Path, target: pathlib.Path) -> None:
    """All of it would take a gigabyte."""
    [archive] = work.glob(f"{target.name}_*.orig.tar.xz")
    target.mkdir()
    run("tar", "--extract", "--file", archive, "--directory", target, "--strip-components=2", "--wildcards",
        "--no-wildcards-match-slash", *(f"*/llvm/{part}" for part in LLVM_PARTS))


def patch(folder: pathlib.Path) -> None:
    for name, pattern, replacement in PATCHES:
        text, count = re.subn(pattern, replacement, (folder / name).read_text())
        if count == 0:
            sys.exit(f"{name} no longer has `{pattern}`")
        (folder / name).write_text(text)


def generate_re2_tables(re2: pathlib.Path) -> None:
    """Debian's source has no generated files."""
    (re2 / "re2/perl_groups.cc").write_text(run("perl", "re2/make_perl_groups.pl", cwd=re2))
    for table in ("casefold", "groups"):
        (re2 / f"re2/unicode_{table}.cc").write_text(run(sys.executable, "-B", f"re2/make_unicode_{table}.py", cwd=re2))


def create(folder: pathlib.Path) -> None:
    folder.mkdir(parents=True)
    with tempfile.TemporaryDirectory() as temporary:
        work = pathlib.Path(temporary)
        download(work)
        for name, version in SOURCES.items():
            description = pinned(work, name, version, ".dsc")
            if name.startswith("llvm"):
                unpack_llvm(work, folder / name)
            else:
                # apt has verified the files.
                run("dpkg-source", "-q", "--no-check", "--no-copy", "--extract", description, folder / name)
        for name, version in PACKAGES.items():
            run("dpkg-deb", "--extract", pinned(work, name, version, ".deb"), folder)
    patch(folder)
    generate_re2_tables(folder / "re2")


def main(folder: pathlib.Path) -> None:
    stamp, digest = folder / "complete", hashlib.sha256(pathlib.Path(__file__).read_bytes()).hexdigest()
    if stamp.exists() and stamp.read_text() == digest:
        return
    shutil.rmtree(folder, ignore_errors=True)
    create(folder)
    stamp.write_text(digest)


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(pathlib.Path(sys.argv[1]).resolve())
