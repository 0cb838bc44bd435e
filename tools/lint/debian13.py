#!/usr/bin/env python3
"""Repeats the compile commands of a build with -fsyntax-only, and with the GCC and the LLVM headers of Debian 13.

Run it as `tools/dev debian13`, which installs both and prepares the build tree. The batches and precompiled headers are
those of the build, so that a missing #include fails here if it fails there. By default it takes the batches that
include a changed file (changes.py).
"""
import argparse
import concurrent.futures
import dataclasses
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys

import changes

ROOT = pathlib.Path(__file__).resolve().parents[2]
# Generated code, and what `tools/dev test` does not build.
OMITTED = (".S", ".pb.cc", "/empty.cpp", "_bench.cpp")
# They decide flags, generated headers and the versions of the compiler and of LLVM.
BUILD_SETTINGS = ("CMakeLists.txt", "tools/cmake/", "grammar/", "ir/program/ops.def", "tools/scripts/peers.sh")
# As in PravoToolchain.cmake. Each checkout installs its own copy of the compiler.
CCACHE = {"CCACHE_BASEDIR": str(ROOT), "CCACHE_NOHASHDIR": "1", "CCACHE_SLOPPINESS": "pch_defines,time_macros",
          "CCACHE_COMPILERCHECK": "%compiler% --version"}


@dataclasses.dataclass
class Unit:
    source: str
    flags: list[str]
    header: str | None  # the precompiled one

    def is_header(self) -> bool:
        return "c++-header" in self.flags

    def files(self) -> set[str]:
        """Those of the repository that it reads."""
        return changes.with_includes(ROOT, os.path.relpath(self.source, ROOT))


def read_unit(entry: dict[str, str]) -> Unit:
    unit = Unit(entry["file"], [], None)
    words = iter(shlex.split(entry["command"])[1:])
    for word in words:
        if word in ("-o", "-c"):
            next(words)
        elif word == "-include":
            unit.header = next(words)
        else:
            unit.flags.append(word)
    return unit


@dataclasses.dataclass
class Compiler:
    program: str
    llvm: str
    build: pathlib.Path

    def compile(self, unit: Unit) -> str:
        """The compiler's output if it fails; empty if it passes."""
        # LLVM's folder is replaced, not hidden: a header that version 19 lacks must not be found in it.
        flags = [re.sub(r"^/usr/lib/llvm-\d+/include$", self.llvm, flag) for flag in unit.flags]
        # The other libraries are the host's. PravoToolchain.cmake explains the warning.
        flags += ["--sysroot=/", "-idirafter", f"/usr/include/{os.uname().machine}-linux-gnu",
                  "-Wno-dangling-reference"]
        if unit.header is None:
            flags += ["-fsyntax-only", unit.source]
        else:
            # GCC looks for the precompiled header beside the text, where the build has its own.
            copy = self.build / "debian13" / pathlib.Path(unit.header).parent.name / "precompiled.h"
            if unit.is_header():
                copy.parent.mkdir(parents=True, exist_ok=True)
                # ccache would hash an earlier result as an input, and then find nothing of other checkouts.
                pathlib.Path(f"{copy}.gch").unlink(missing_ok=True)
                copy.write_text(pathlib.Path(unit.header).read_text().replace(f"{ROOT}/", ""))
            flags += ["-include", str(copy), unit.source]
            flags += ["-o", f"{copy}.gch"] if unit.is_header() else ["-fsyntax-only"]
        done = subprocess.run(["ccache", self.program, *flags], cwd=self.build, env=os.environ | CCACHE,
                              capture_output=True, text=True, errors="replace")
        return f"{done.stderr}{unit.source}: the compiler exited with {done.returncode}" if done.returncode else ""


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--build", type=pathlib.Path, required=True, help="a build tree with the generated headers")
    parser.add_argument("--compiler", required=True, help="g++ 14")
    parser.add_argument("--llvm", required=True, help="the include folder of LLVM 19")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("--all", action="store_true", help="also the batches that have not changed")
    parser.add_argument("files", nargs="*", help="only the batches that read these, relative to the repository")
    options = parser.parse_args()

    units = [read_unit(entry) for entry in json.loads((options.build / "compile_commands.json").read_text())]
    batches = [unit for unit in units if not unit.is_header() and not unit.source.endswith(OMITTED)]
    for path in options.files:
        if not any(path in unit.files() for unit in batches):
            parser.error(f"{path} is not a source of the build")
    wanted = None if options.all else set(options.files) or changes.changed_files(ROOT, BUILD_SETTINGS)
    if wanted is not None:
        # A source that comes or goes moves its neighbours to other batches, where they may lack an #include.
        folders = set() if options.files else {os.path.dirname(path) for path in wanted if path.endswith(".cpp")}
        batches = [unit for unit in batches if any(
            path in wanted or path.endswith(".cpp") and os.path.dirname(path) in folders for path in unit.files())]
    headers = [unit for unit in units if unit.is_header() and any(unit.header == batch.header for batch in batches)]
    failed = 0
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        compiler = Compiler(options.compiler, options.llvm, options.build.resolve())
        for stage in (headers, batches):
            for text in filter(None, pool.map(compiler.compile, stage)):
                print(text, flush=True)
                failed += 1
            if failed:
                break
    print(f"debian13: {len(batches)} batches, {failed} failures")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
